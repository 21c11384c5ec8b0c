/**
 * Models a Compose service as layers: the services that it extends, then its own definition, then override files. Each
 * layer keeps its file, so that values keep their spans, interpolation variables and base folder.
 */

import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import type { MappedText } from '../../source/mapped-text.ts'
import { dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../skipped-input.ts'
import { type ComposeFile, findChildMapping, loadComposeFile, resolveComposePath } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeServiceLayer {
  /** The name that the mapping is declared under. */
  readonly name: string
  readonly mapping: YamlMapping
  readonly composeFile: ComposeFile
}

export interface ComposeService {
  readonly name: string
  /** The first declaration of the service. */
  readonly span: Span
  /** From lowest to highest precedence. */
  readonly layers: readonly ComposeServiceLayer[]
  /** Set if the chain of `extends` ends at a service that was not found. */
  readonly missingBase?: SkippedInput | undefined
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
  const services = new Map<string, ComposeService>()
  for (const file of files)
    for (const { key, value } of findChildMapping(file.root, 'services')?.entries ?? []) {
      const earlier = value?.tag === '!override' ? undefined : services.get(key.text)
      const { layers, missingBase } = resolveLayers(sources, file, key.text)
      if (value?.tag === '!reset') services.delete(key.text)
      else
        services.set(key.text, {
          name: key.text,
          span: earlier?.span ?? key.span,
          layers: [...(earlier?.layers ?? []), ...layers],
          missingBase: earlier?.missingBase ?? missingBase,
        })
    }
  return [...services.values()]
}

/** Follows the chain of `extends` from a service. */
function resolveLayers(
  sources: ComposeWorkspaceFiles,
  file: ComposeFile,
  name: string,
): Pick<ComposeService, 'layers' | 'missingBase'> {
  const chain: ComposeServiceLayer[] = []
  const seen = new Set<YamlMapping>()
  for (let layer = findLayer(file, name); layer; ) {
    chain.push(layer)
    seen.add(layer.mapping)
    const base = findYamlEntry(layer.mapping, 'extends')?.value
    if (!base) break
    throwIfOverLimit(inputLimits.composeExtendsDepth, chain.length, base.span)
    layer = findBaseLayer(sources, layer.composeFile, base)
    if (layer && !seen.has(layer.mapping)) continue
    const problem = layer ? 'The services extend each other in a cycle' : 'The extended service was not found'
    const reason = `${problem}, so everything that this service inherits is unknown.`
    return { layers: chain.reverse(), missingBase: { span: base.span, reason, hidesNodes: true } }
  }
  return { layers: chain.reverse() }
}

function findLayer(composeFile: ComposeFile | undefined, name: string): ComposeServiceLayer | undefined {
  const mapping = findChildMapping(findChildMapping(composeFile?.root, 'services'), name)
  return composeFile && mapping && { name, mapping, composeFile }
}

/** The paths of an extended file are relative to its own folder, but its variables are the project's. */
function findBaseLayer(
  sources: ComposeWorkspaceFiles,
  file: ComposeFile,
  base: YamlNode,
): ComposeServiceLayer | undefined {
  const readText = (node: YamlNode | undefined) => readComposeScalar(node, file.environment)?.text
  const path = base.kind === 'mapping' ? readText(findYamlEntry(base, 'file')?.value) : undefined
  const name = readText(base.kind === 'mapping' ? findYamlEntry(base, 'service')?.value : base) ?? ''
  if (path === undefined) return findLayer(file, name)
  const resolvedPath = resolveComposePath(file, path)
  return findLayer(loadComposeFile(sources, resolvedPath, { ...file, folder: dirName(resolvedPath) }), name)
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
    let node: YamlNode | undefined = mapping
    for (const key of keys) {
      node = node?.kind === 'mapping' ? findYamlEntry(node, key)?.value : undefined
      if (node?.tag === '!reset' || node?.tag === '!override') values = []
      if (node?.tag === '!reset') node = undefined
    }
    if (node) values.push({ node, composeFile })
  }
  return values
}

/** Returns the interpolated scalar at a key path, from the layer with the highest precedence. */
export function getServiceScalar(service: ComposeService, ...keys: readonly string[]): MappedText | undefined {
  const last = getComposeLayerValues(service, ...keys).at(-1)
  return last && readComposeScalar(last.node, last.composeFile.environment)
}
