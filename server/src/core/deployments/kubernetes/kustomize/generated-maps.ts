/** ConfigMaps that a kustomization makes of files and values beside it. */

import { baseName, folderOf, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { type Span, spanOf } from '../../../source/span.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { itemsOf, textOf } from '../fields.ts'
import type { KubernetesObject } from '../objects.ts'
import { isKustomization } from './kustomizations.ts'

/** As objects that were written so; what is in a file stands at its place there. */
export function generatedMaps({ byPath, cache }: DeploymentSources): readonly KubernetesObject[] {
  const maps: KubernetesObject[] = []
  for (const file of byPath.values()) {
    if (!isKustomization(file) || !file.text.includes('configMapGenerator')) continue
    const paths = itemsOf(parseYamlDocument(file).root, 'configMapGenerator').flatMap(map => pathsOf(map, file))
    const make = () => mapsOf(file, byPath)
    const files = paths.map(path => byPath.get(path))
    maps.push(...cache.getOrCompute(`generated:${file.path}`, [file, ...files], make))
  }
  return maps
}

function mapsOf(file: SourceFile, byPath: DeploymentSources['byPath']): readonly KubernetesObject[] {
  return itemsOf(parseYamlDocument(file).root, 'configMapGenerator').flatMap((map): KubernetesObject[] => {
    const name = textOf(map, 'name')
    if (!name) return []
    const entries = [
      ...itemsOf(map, 'literals').flatMap(item => literalOf(item)),
      ...itemsOf(map, 'files').flatMap(item => fileOf(item, file, byPath)),
    ]
    const data: YamlMapping = { kind: 'mapping', entries, flow: false, span: map.span }
    const root = { ...data, entries: [{ key: scalarOf('data', map.span), value: data, span: map.span }] }
    return [{ kind: 'ConfigMap', group: '', name, namespace: undefined, root, file, unfinished: [] }]
  })
}

/** `path`, or `key=path`. */
function partsOf(item: YamlNode): readonly [string, string] | undefined {
  if (item.kind !== 'scalar') return undefined
  const equals = item.text.indexOf('=')
  return equals < 0 ? [baseName(item.text), item.text] : [item.text.slice(0, equals), item.text.slice(equals + 1)]
}

function pathsOf(map: YamlNode, { path }: SourceFile): readonly string[] {
  return itemsOf(map, 'files').flatMap(item => {
    const parts = partsOf(item)
    return parts ? [joinPath(folderOf(path), parts[1])] : []
  })
}

function fileOf(item: YamlNode, { path }: SourceFile, byPath: DeploymentSources['byPath']): readonly YamlEntry[] {
  const [key, where] = partsOf(item) ?? []
  const source = where === undefined ? undefined : byPath.get(joinPath(folderOf(path), where))
  if (!source || key === undefined) return []
  const whole = spanOf(source, 0, source.text.length)
  return [{ key: scalarOf(key, item.span), value: scalarOf(source.text, whole), span: item.span }]
}

function literalOf(item: YamlNode): readonly YamlEntry[] {
  const parts = item.kind === 'scalar' && item.text.includes('=') ? partsOf(item) : undefined
  if (!parts) return []
  return [{ key: scalarOf(parts[0], item.span), value: scalarOf(parts[1], item.span), span: item.span }]
}

function scalarOf(text: string, span: Span): YamlScalar {
  return { kind: 'scalar', text, style: 'plain', placeholder: false, span }
}
