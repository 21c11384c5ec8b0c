/** Outlines of YAML files. Aliases are expanded, so an edit of an anchor appears wherever the anchor is used. */
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { createLeafPart, createParentPart, type Outline, type OutlinePart } from './outline.ts'
import { outlineLines } from './text-outline.ts'

/** Compose accepts these as a mapping or as a list of `NAME=value`. */
const assignmentLists: ReadonlySet<string> = new Set(['environment', 'labels', 'sysctls'])
/** Lists that Compose and Kubernetes treat as sets. */
const unorderedLists: ReadonlySet<string> = new Set([
  ...assignmentLists,
  ...'aliases cap_add cap_drop depends_on expose extra_hosts networks ports volumeMounts volumes'.split(' '),
])

/** Outlines the documents of a file. The key of a Kubernetes object is its kind and name: `StatefulSet db`. */
export function outlineYamlDocuments(roots: readonly YamlNode[]): Outline {
  const parts = roots.map(root => {
    const kind = findText(root, 'kind')
    const metadata = root.kind === 'mapping' ? findYamlEntry(root, 'metadata')?.value : undefined
    return outlineNode(kind === undefined ? '' : `${kind} ${findText(metadata, 'name') ?? ''}`, root, root.span)
  })
  return { parts, isOrdered: false }
}

function findText(node: YamlNode | undefined, key: string): string | undefined {
  const value = node?.kind === 'mapping' ? findYamlEntry(node, key)?.value : undefined
  return value?.kind === 'scalar' ? value.text : undefined
}

function outlineNode(key: string, node: YamlNode | undefined, span: Span): OutlinePart {
  if (!node) return createLeafPart(key, '', span)
  if (node.kind === 'scalar')
    return node.style === 'literal'
      ? { ...createParentPart(key, outlineLines(node.span), span), isText: true }
      : { ...createLeafPart(key, `${node.tag ?? ''}${node.text}`, span), scalar: { value: node.text, span: node.span } }
  const parts =
    node.kind === 'mapping'
      ? [...new Map(node.entries.map(entry => [entry.key.text, entry]))].map(([name, entry]) =>
          outlineNode(name, entry.value, entry.span),
        )
      : node.items.flatMap(item => (item ? outlineItem(key, item) : []))
  const tag = node.tag === undefined ? [] : [createLeafPart('', node.tag, span)]
  const isOrdered = node.kind === 'sequence' && !unorderedLists.has(key)
  return createParentPart(key, { parts: [...tag, ...parts], isOrdered }, span)
}

/** The name of an Ansible play or task is only printed. That of a handler is how tasks notify it. */
function hasDescriptiveName(listKey: string, item: YamlNode): boolean {
  const { path, text } = item.span.file
  if (listKey === '') return path.includes('tasks/') || findText(item, 'hosts') !== undefined
  return ['tasks', 'pre_tasks', 'post_tasks'].includes(listKey) && !text.includes('apiVersion')
}

function outlineItem(listKey: string, item: YamlNode): OutlinePart {
  if (item.kind === 'mapping' && hasDescriptiveName(listKey, item)) {
    const entries = item.entries.filter(({ key }) => key.text !== 'name')
    return { ...outlineNode('', { ...item, entries }, item.span), key: findText(item, 'name') ?? '' }
  }
  if (item.kind !== 'scalar' || !assignmentLists.has(listKey))
    return outlineNode(findText(item, 'mountPath') ?? findText(item, 'name') ?? '', item, item.span)
  const [name = '', ...value] = item.text.split('=')
  return createLeafPart(name, value.join('='), item.span)
}
