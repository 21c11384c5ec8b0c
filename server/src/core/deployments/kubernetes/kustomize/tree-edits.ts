/** Immutable edits of a YAML tree. Unchanged nodes keep their spans, so findings point to the file that set a value. */
import { createSpan, type Span } from '../../../source/span.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'

export function createScalar(text: string, span: Span): YamlScalar {
  return { kind: 'scalar', text, style: 'plain', tag: '!!str', placeholder: false, span }
}

/** An edited collection gets an empty span, because its text in the file is no longer its content. */
const collapse = ({ file, start }: Span): Span => createSpan(file, start, start)

export function withEntries({ span }: YamlNode, entries: readonly YamlEntry[]): YamlMapping {
  return { kind: 'mapping', flow: false, entries, span: collapse(span) }
}

export function withItems({ span }: YamlNode, items: YamlSequence['items']): YamlSequence {
  return { kind: 'sequence', flow: false, items, span: collapse(span) }
}

/** Returns the value of a key, or the item at an index. */
export function getChild(node: YamlNode | undefined, key: string): YamlNode | undefined {
  if (node?.kind === 'sequence') return /^\d+$/.test(key) ? node.items[Number(key)] : undefined
  return node?.kind === 'mapping' ? node.entries.findLast(entry => entry.key.text === key)?.value : undefined
}

export const getAtPath = (root: YamlNode | undefined, path: readonly string[]): YamlNode | undefined =>
  path.reduce(getChild, root)

/** Sets the value at a path, and creates any missing parent mappings. */
export function setAtPath(node: YamlNode | undefined, path: readonly string[], value: YamlNode): YamlNode {
  const [name, ...rest] = path
  if (name === undefined) return value
  const child = setAtPath(getChild(node, name), rest, value)
  if (node?.kind === 'sequence') return withItems(node, node.items.toSpliced(Number(name), 1, child))
  const entries = node?.kind === 'mapping' ? node.entries : []
  const index = entries.findLastIndex(({ key }) => key.text === name)
  const entry = { ...(entries[index] ?? { key: createScalar(name, value.span), span: value.span }), value: child }
  return withEntries(node ?? value, index < 0 ? [...entries, entry] : entries.with(index, entry))
}

export const setField = (root: YamlMapping, path: readonly string[], value: YamlNode): YamlMapping =>
  setAtPath(root, path, value) as YamlMapping
