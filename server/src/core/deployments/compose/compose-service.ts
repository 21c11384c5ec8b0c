/**
 * Models a Compose service as layers: the services that it extends, then its own definition, then override files. Each
 * layer keeps its file, so that values keep their spans, interpolation variables and base folder.
 */

import type { MappedText } from '../../source/mapped-text.ts'
import { dirName, joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ComposeFile, findChildMapping, loadComposeFile } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeServiceLayer {
  readonly mapping: YamlMapping
  readonly composeFile: ComposeFile
}

export interface ComposeService {
  readonly name: string
  /** The first declaration of the service. */
  readonly span: Span
  /** From lowest to highest precedence. */
  readonly layers: readonly ComposeServiceLayer[]
}

export interface ComposeLayerValue {
  readonly node: YamlNode
  readonly composeFile: ComposeFile
}

/** Collects the services of a project. `files` is ordered from lowest to highest precedence. */
export function collectComposeServices(
  sources: ComposeWorkspaceFiles,
  files: readonly ComposeFile[],
): readonly ComposeService[] {
  const services = new Map<string, { name: string; span: Span; layers: ComposeServiceLayer[] }>()
  for (const file of files)
    for (const { key } of findChildMapping(file.root, 'services')?.entries ?? []) {
      const service = services.get(key.text) ?? { name: key.text, span: key.span, layers: [] }
      service.layers.push(...resolveLayers(sources, file, key.text, new Set()))
      services.set(key.text, service)
    }
  return [...services.values()]
}

/** No real `extends` chain is longer. */
const maxLayers = 50

function resolveLayers(
  sources: ComposeWorkspaceFiles,
  file: ComposeFile,
  name: string,
  seen: Set<YamlMapping>,
): readonly ComposeServiceLayer[] {
  const mapping = findChildMapping(findChildMapping(file.root, 'services'), name)
  if (!mapping || seen.has(mapping) || seen.size > maxLayers) return []
  seen.add(mapping)
  const layer = { mapping, composeFile: file }
  const base = findYamlEntry(mapping, 'extends')?.value
  if (!base) return [layer]
  const readText = (node: YamlNode | undefined) => readComposeScalar(node, file.environment)?.text
  const path = base.kind === 'mapping' ? readText(findYamlEntry(base, 'file')?.value) : undefined
  const service = base.kind === 'mapping' ? readText(findYamlEntry(base, 'service')?.value) : readText(base)
  const baseFile = path === undefined ? file : loadExtendedFile(sources, file, path)
  return baseFile && service !== undefined ? [...resolveLayers(sources, baseFile, service, seen), layer] : [layer]
}

/** Loads an extended file. Its paths are relative to its own folder, but its variables are the project's. */
function loadExtendedFile(sources: ComposeWorkspaceFiles, { folder, environment }: ComposeFile, path: string) {
  const resolvedPath = joinPath(folder, path)
  return loadComposeFile(sources, resolvedPath, { folder: dirName(resolvedPath), environment })
}

/**
 * Returns each layer's value at a key path, from lowest to highest precedence. `!reset` and `!override` discard the
 * values of earlier layers.
 */
export function getComposeLayerValues(
  { layers }: ComposeService,
  ...keys: readonly string[]
): readonly ComposeLayerValue[] {
  let values: ComposeLayerValue[] = []
  for (const { mapping, composeFile } of layers) {
    const node = keys.slice(0, -1).reduce<YamlMapping | undefined>(findChildMapping, mapping)
    const value = findYamlEntry(node, keys.at(-1)!)?.value
    if (value?.tag === '!reset' || value?.tag === '!override') values = []
    if (value && value.tag !== '!reset') values.push({ node: value, composeFile })
  }
  return values
}

/** Returns the interpolated scalar at a key path, from the layer with the highest precedence. */
export function getServiceScalar(service: ComposeService, ...keys: readonly string[]): MappedText | undefined {
  const last = getComposeLayerValues(service, ...keys).at(-1)
  return last && readComposeScalar(last.node, last.composeFile.environment)
}
