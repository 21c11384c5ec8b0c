/**
 * Finds Kubernetes objects in the files of a workspace. Manifest trees are large and mostly unrelated to Cassandra, so
 * a text scan decides which documents are parsed.
 */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { parseKubernetesYaml, splitYamlDocuments, type YamlDocumentRange } from '../../syntax/yaml/tool-yaml.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../skipped-input.ts'
import { readKubernetesListField, readManifestString } from './resource-fields.ts'

export interface KubernetesObject {
  readonly kind: string
  /** The API group, such as `apps` or `k8ssandra.io`. Empty for the core group. */
  readonly group: string
  readonly name: Located<string>
  readonly namespace: string | undefined
  readonly root: YamlMapping
  /** The manifest, or the outermost kustomization that builds the object. */
  readonly file: SourceFile
  /** The paths of the kustomizations that the object has passed through, outermost first. */
  readonly overlays?: readonly string[]
  /** The names and namespaces that the object had before a kustomization changed them. */
  readonly earlierIds?: readonly { readonly name: string; readonly namespace: string | undefined }[]
  /** What Kustomize may do to the object, but was not applied. */
  readonly skipped?: readonly SkippedInput[]
}

/** Matches the text of a manifest that may declare Cassandra or a related database. */
export const databasePattern = /cassandra|k8ssandra|casskop|cass-management|scylla|datastax|elassandra/i

export const mentionsDatabase = memoize((file: SourceFile): boolean => databasePattern.test(file.text))

/** One document of a file, not yet parsed. */
export interface KubernetesManifest {
  readonly file: SourceFile
  readonly part: YamlDocumentRange
  /** The kind as written at the start of the document. */
  readonly kind: string
}

const rootKindPattern = /^kind[ \t]*:[ \t]*["']?(\w+)/m
const anyKindPattern = /["']?\bkind["']?[ \t]*:[ \t]*["']?(\w+)/

/** Lists the documents of a file that declare a kind. */
export const listManifests = memoize((file: SourceFile): readonly KubernetesManifest[] => {
  const { text } = file
  if (!/\.(?:ya?ml|json)$/i.test(file.path) || !text.includes('apiVersion')) return []
  return splitYamlDocuments(text).flatMap(part => {
    const document = text.slice(part.start, part.end)
    const kind = (rootKindPattern.exec(document) ?? anyKindPattern.exec(document))?.[1]
    return kind === undefined ? [] : [{ file, part, kind }]
  })
})

/** Parses the object in a document, or the items of a list. Returns none for a template. */
export const parseKubernetesManifest = memoize((manifest: KubernetesManifest): readonly KubernetesObject[] => {
  const { file, part } = manifest
  const document = file.text.slice(part.start, part.end)
  if (hasExpressionBeforeBlockScalars(document)) return []
  const { root } = parseKubernetesYaml(file, part)
  if (!root || (/\{[{%]/.test(document) && isTemplate(root, manifest))) return []
  const items = isKubernetesListKind(manifest.kind) ? readKubernetesListField(root, 'items') : []
  return (items.length > 0 ? items : [root]).flatMap(node => readObject(node, file))
})

function readObject(root: YamlNode, file: SourceFile): KubernetesObject[] {
  const kind = readManifestString(root, 'kind')?.value
  const name = readManifestString(root, 'metadata', 'name')
  if (root.kind !== 'mapping' || kind === undefined || !name) return []
  const version = readManifestString(root, 'apiVersion')?.value ?? ''
  const group = version.includes('/') ? version.slice(0, version.indexOf('/')) : ''
  return [
    {
      kind,
      group,
      name,
      namespace: readManifestString(root, 'metadata', 'namespace')?.value,
      root,
      file,
    },
  ]
}

/** Recognizes most templates without parsing them, which is slow because they are full of syntax errors. */
function hasExpressionBeforeBlockScalars(document: string): boolean {
  for (const { index } of document.matchAll(/\{[{%]/g))
    if (!isInComment(document, index)) return !/[|>][-+\d]{0,2}(?:[ \t]|$)/m.test(document.slice(0, index))
  return false
}

/** Detects templates such as Helm's, which have expressions outside block scalars. Block scalars are data. */
function isTemplate(root: YamlNode, { file, part }: KubernetesManifest): boolean {
  const blockScalars = listBlockScalars(root)
  const expression = /\{[{%]/g
  expression.lastIndex = part.start
  let next = 0
  for (let match = expression.exec(file.text); match && match.index < part.end; match = expression.exec(file.text)) {
    while (next < blockScalars.length && blockScalars[next]!.span.end <= match.index) next++
    const isData = next < blockScalars.length && blockScalars[next]!.span.start <= match.index
    if (!isData && !isInComment(file.text, match.index)) return true
  }
  return false
}

function isInComment(text: string, offset: number): boolean {
  return /^\s*#/.test(text.slice(text.lastIndexOf('\n', offset) + 1, offset))
}

/** Lists the block scalars in document order. */
function listBlockScalars(root: YamlNode): readonly YamlNode[] {
  const scalars: YamlNode[] = []
  const seen = new Set<YamlNode>()
  const visit = (node: YamlNode | undefined): void => {
    if (!node || seen.has(node)) return
    seen.add(node)
    if (node.kind === 'mapping') for (const { value } of node.entries) visit(value)
    else if (node.kind === 'sequence') node.items.forEach(visit)
    else if (node.style === 'literal' || node.style === 'folded') scalars.push(node)
  }
  visit(root)
  return scalars.sort((a, b) => a.span.start - b.span.start)
}

/** Parses the objects of the given kinds, standalone or in a list. No other document is parsed. */
export function findKubernetesObjectsByKind(
  manifests: readonly KubernetesManifest[],
  kinds: ReadonlySet<string>,
): readonly KubernetesObject[] {
  const kindNames = [...kinds]
  return manifests
    .filter(
      ({ kind, file }) =>
        kinds.has(kind) || (isKubernetesListKind(kind) && kindNames.some(name => file.text.includes(name))),
    )
    .flatMap(parseKubernetesManifest)
    .filter(({ kind }) => kinds.has(kind))
}

export function isKubernetesListKind(kind: string): boolean {
  return kind.endsWith('List')
}
