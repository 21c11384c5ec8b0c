/** Implements Kustomize's `configMapGenerator`, which creates ConfigMaps from files and literals. */

import { baseName, dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import type { KubernetesObject } from '../objects.ts'
import { readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { isKustomization } from './kustomizations.ts'

/** Generates the ConfigMaps as if they were written as manifests. The content of a file keeps its span in that file. */
export function generateConfigMaps({ byPath, cache }: DeploymentSources): readonly KubernetesObject[] {
  const maps: KubernetesObject[] = []
  for (const file of byPath.values()) {
    if (!isKustomization(file) || !file.text.includes('configMapGenerator')) continue
    const paths = readKubernetesListField(parseKubernetesYaml(file).root, 'configMapGenerator').flatMap(generator =>
      listSourcePaths(generator, file),
    )
    const generate = () => runGenerators(file, byPath)
    const files = paths.map(path => byPath.get(path))
    maps.push(...cache.getOrCompute(`generated:${file.path}`, [file, ...files], generate))
  }
  return maps
}

function runGenerators(file: SourceFile, byPath: DeploymentSources['byPath']): readonly KubernetesObject[] {
  return readKubernetesListField(parseKubernetesYaml(file).root, 'configMapGenerator').flatMap(
    (generator): KubernetesObject[] => {
      const name = readManifestString(generator, 'name')
      if (!name) return []
      const entries = [
        ...readKubernetesListField(generator, 'literals').flatMap(item => readLiteralEntry(item)),
        ...readKubernetesListField(generator, 'files').flatMap(item => readFileEntry(item, file, byPath)),
      ]
      const data: YamlMapping = { kind: 'mapping', entries, flow: false, span: generator.span }
      const root = {
        ...data,
        entries: [{ key: createScalar('data', generator.span), value: data, span: generator.span }],
      }
      return [{ kind: 'ConfigMap', group: '', name, namespace: undefined, root, file }]
    },
  )
}

/** Splits `path` or `key=path` into key and path. */
function splitSource(item: YamlNode): readonly [string, string] | undefined {
  if (item.kind !== 'scalar') return undefined
  const equals = item.text.indexOf('=')
  return equals < 0 ? [baseName(item.text), item.text] : [item.text.slice(0, equals), item.text.slice(equals + 1)]
}

function listSourcePaths(generator: YamlNode, { path }: SourceFile): readonly string[] {
  return readKubernetesListField(generator, 'files').flatMap(item => {
    const parts = splitSource(item)
    return parts ? [joinPath(dirName(path), parts[1])] : []
  })
}

function readFileEntry(
  item: YamlNode,
  { path }: SourceFile,
  byPath: DeploymentSources['byPath'],
): readonly YamlEntry[] {
  const [key, relativePath] = splitSource(item) ?? []
  const source = relativePath === undefined ? undefined : byPath.get(joinPath(dirName(path), relativePath))
  if (!source || key === undefined) return []
  const fileSpan = createSpan(source, 0, source.text.length)
  return [{ key: createScalar(key, item.span), value: createScalar(source.text, fileSpan), span: item.span }]
}

function readLiteralEntry(item: YamlNode): readonly YamlEntry[] {
  const parts = item.kind === 'scalar' && item.text.includes('=') ? splitSource(item) : undefined
  if (!parts) return []
  return [{ key: createScalar(parts[0], item.span), value: createScalar(parts[1], item.span), span: item.span }]
}

function createScalar(text: string, span: Span): YamlScalar {
  return { kind: 'scalar', text, style: 'plain', placeholder: false, span }
}
