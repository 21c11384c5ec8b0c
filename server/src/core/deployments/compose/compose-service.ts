/**
 * One service of a project as layers: what it extends lies under its own lines, and files that are merged lie over
 * them. Each layer keeps its file, so that values keep their places, their variables and their relative paths.
 */

import type { PlacedText } from '../../source/placed-text.ts'
import { folderOf, joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { blockAt, type ComposeFile, composeFile } from './compose-files.ts'
import { textOf } from './compose-value.ts'
import type { FilesAround } from './files-around.ts'

export interface ServiceLayer {
  readonly mapping: YamlMapping
  readonly of: ComposeFile
}

export interface ComposeService {
  readonly name: string
  /** Where it is declared first. */
  readonly span: Span
  /** The one that counts most comes last. */
  readonly layers: readonly ServiceLayer[]
}

export interface LayeredValue {
  readonly node: YamlNode
  readonly of: ComposeFile
}

/** Services of all files of a project; files that count more come later. */
export function servicesOf(sources: FilesAround, files: readonly ComposeFile[]): readonly ComposeService[] {
  const services = new Map<string, { name: string; span: Span; layers: ServiceLayer[] }>()
  for (const file of files)
    for (const { key } of blockAt(file.root, 'services')?.entries ?? []) {
      const service = services.get(key.text) ?? { name: key.text, span: key.span, layers: [] }
      service.layers.push(...layersOf(sources, file, key.text, new Set()))
      services.set(key.text, service)
    }
  return [...services.values()]
}

/** No chain of `extends` that people write is longer. */
const mostLayers = 50

function layersOf(
  sources: FilesAround,
  file: ComposeFile,
  name: string,
  seen: Set<YamlMapping>,
): readonly ServiceLayer[] {
  const mapping = blockAt(blockAt(file.root, 'services'), name)
  if (!mapping || seen.has(mapping) || seen.size > mostLayers) return []
  seen.add(mapping)
  const own = { mapping, of: file }
  const base = entryOf(mapping, 'extends')?.value
  if (!base) return [own]
  const text = (node: YamlNode | undefined) => textOf(node, file.environment)?.text
  const path = base.kind === 'mapping' ? text(entryOf(base, 'file')?.value) : undefined
  const service = base.kind === 'mapping' ? text(entryOf(base, 'service')?.value) : text(base)
  const from = path === undefined ? file : otherFile(sources, file, path)
  return from && service !== undefined ? [...layersOf(sources, from, service, seen), own] : [own]
}

/** Paths in an extended file begin at its own folder; variables are those of the project. */
function otherFile(sources: FilesAround, { folder, environment }: ComposeFile, path: string) {
  const other = joinPath(folder, path)
  return composeFile(sources, other, { folder: folderOf(other), environment })
}

/** What the layers have for a key, the one that counts most last; `!reset` and `!override` take away what is below. */
export function valuesOf({ layers }: ComposeService, ...keys: readonly string[]): readonly LayeredValue[] {
  let values: LayeredValue[] = []
  for (const { mapping, of } of layers) {
    const node = keys.slice(0, -1).reduce<YamlMapping | undefined>(blockAt, mapping)
    const value = entryOf(node, keys.at(-1)!)?.value
    if (value?.tag === '!reset' || value?.tag === '!override') values = []
    if (value && value.tag !== '!reset') values.push({ node: value, of })
  }
  return values
}

export function scalarOf(service: ComposeService, ...keys: readonly string[]): PlacedText | undefined {
  const last = valuesOf(service, ...keys).at(-1)
  return last && textOf(last.node, last.of.environment)
}
