/**
 * Objects of Kubernetes in the files of a workspace. Trees of manifests are large, and most of them are nobody's
 * cluster: a look at the text decides which documents are read at all.
 */

import { memo } from '../../cache/memo.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Located, type Span, spanOf } from '../../source/span.ts'
import { parseYamlDocument, type YamlPart, yamlParts } from '../../syntax/yaml/yaml-document.ts'
import type { YamlProblem } from '../../syntax/yaml/yaml-problem.ts'
import type { YamlMapping, YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { itemsOf, textOf } from './fields.ts'

export interface KubernetesObject {
  readonly kind: string
  /** `apps`, `k8ssandra.io`; empty for the core's own. */
  readonly group: string
  readonly name: Located<string>
  readonly namespace: string | undefined
  readonly root: YamlMapping
  readonly file: SourceFile
  /** Words that somebody is typing: keys without their colon, which the rest is read without. */
  readonly unfinished: readonly Span[]
}

/** One document of a file, not read yet. */
export interface Manifest {
  readonly file: SourceFile
  readonly part: YamlPart
  /** As written at its beginning. */
  readonly kind: string
}

const kindAtRoot = /^kind[ \t]*:[ \t]*["']?(\w+)/m
const kindAnywhere = /["']?\bkind["']?[ \t]*:[ \t]*["']?(\w+)/

/** The documents of a file that are objects of some kind. */
export const manifestsOf = memo((file: SourceFile): readonly Manifest[] => {
  const { text } = file
  if (!/\.(?:ya?ml|json)$/i.test(file.path) || !text.includes('apiVersion')) return []
  return yamlParts(text).flatMap(part => {
    const document = text.slice(part.start, part.end)
    const kind = (kindAtRoot.exec(document) ?? kindAnywhere.exec(document))?.[1]
    return kind === undefined ? [] : [{ file, part, kind }]
  })
})

/** The object of a document, or those of its list. None where a template makes them. */
export const objectsOf = memo((manifest: Manifest): readonly KubernetesObject[] => {
  const { file, part } = manifest
  const document = file.text.slice(part.start, part.end)
  const { root, unfinished } = parsedAround(manifest)
  if (!root || (/\{[{%]/.test(document) && isTemplate(root, manifest))) return []
  const items = isList(manifest.kind) ? itemsOf(root, 'items') : []
  return (items.length > 0 ? items : [root]).flatMap(node => objectOf(node, file, unfinished))
})

function objectOf(root: YamlNode, file: SourceFile, unfinished: readonly Span[]): KubernetesObject[] {
  const kind = textOf(root, 'kind')?.value
  const name = textOf(root, 'metadata', 'name')
  if (root.kind !== 'mapping' || kind === undefined || !name) return []
  const version = textOf(root, 'apiVersion')?.value ?? ''
  const group = version.includes('/') ? version.slice(0, version.indexOf('/')) : ''
  return [{ kind, group, name, namespace: textOf(root, 'metadata', 'namespace')?.value, root, file, unfinished }]
}

/** Nobody types at more places at once. */
const mostUnfinished = 3

/** A key without its colon would take the rest of the document with it. */
function parsedAround({ file, part }: Manifest): { root: YamlNode | undefined; unfinished: readonly Span[] } {
  const unfinished: Span[] = []
  let { text } = file
  for (;;) {
    const { root, problems } = parseYamlDocument(file, { part, text })
    const word = problems.flatMap(problem => wordWithoutColon(problem, text) ?? [])[0]
    if (!word || unfinished.length === mostUnfinished) return { root, unfinished }
    unfinished.push(word)
    text = text.slice(0, word.start) + ' '.repeat(word.end - word.start) + text.slice(word.end)
  }
}

/** The line of the problem, or the one above, of which the next key seems to be a part. */
function wordWithoutColon({ kind, span }: YamlProblem, text: string): Span | undefined {
  if (kind !== 'key-without-colon' && kind !== 'second-colon') return undefined
  const lineStart = text.lastIndexOf('\n', span.start - 1) + 1
  const start = kind === 'second-colon' ? text.lastIndexOf('\n', lineStart - 2) + 1 : lineStart
  const [, blanks, word] =
    /^( *(?:- +)*)(\w[\w.-]*)[ \t]*\r?$/.exec(text.slice(start, start + 1000).split('\n', 1)[0]!) ?? []
  return word === undefined
    ? undefined
    : spanOf(span.file, start + blanks!.length, start + blanks!.length + word.length)
}

/** Helm and its like: expressions stand outside of texts that are data themselves. */
function isTemplate(root: YamlNode, { file, part }: Manifest): boolean {
  const data = blockTexts(root)
  const expression = /\{[{%]/g
  expression.lastIndex = part.start
  let next = 0
  for (let found = expression.exec(file.text); found && found.index < part.end; found = expression.exec(file.text)) {
    while (next < data.length && data[next]!.span.end <= found.index) next++
    const isData = next < data.length && data[next]!.span.start <= found.index
    if (!isData && !isInComment(file.text, found.index)) return true
  }
  return false
}

function isInComment(text: string, at: number): boolean {
  return /^\s*#/.test(text.slice(text.lastIndexOf('\n', at) + 1, at))
}

/** Block scalars, in the order of the text. */
function blockTexts(root: YamlNode): readonly YamlNode[] {
  const found: YamlNode[] = []
  const seen = new Set<YamlNode>()
  const visit = (node: YamlNode | undefined): void => {
    if (!node || seen.has(node)) return
    seen.add(node)
    if (node.kind === 'mapping') for (const { value } of node.entries) visit(value)
    else if (node.kind === 'sequence') node.items.forEach(visit)
    else if (node.style === 'literal' || node.style === 'folded') found.push(node)
  }
  visit(root)
  return found.sort((a, b) => a.span.start - b.span.start)
}

/** Objects of some kinds, alone or in a list; no other document is read. */
export function objectsOfKinds(
  manifests: readonly Manifest[],
  kinds: ReadonlySet<string>,
): readonly KubernetesObject[] {
  const words = [...kinds]
  return manifests
    .filter(({ kind, file }) => kinds.has(kind) || (isList(kind) && words.some(word => file.text.includes(word))))
    .flatMap(objectsOf)
    .filter(({ kind }) => kinds.has(kind))
}

export function isList(kind: string): boolean {
  return kind.endsWith('List')
}
