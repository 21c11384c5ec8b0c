/** Reads a kustomization file: its keys, and the paths that it refers to. */
import { memoize } from '../../../cache/memoize.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { Located } from '../../../source/span.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { ComposeWorkspaceFiles } from '../../compose/tracked-sources.ts'
import { defineKeyTable, keepReadable, type SkippedInput } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'
import { readKubernetesListField, readManifestString } from '../resource-fields.ts'

/**
 * The fields of the Kustomization type. A `$(NAME)` of `vars` stays a placeholder. Plugins and `openapi` are in
 * neither list, because they can change any field or the way in which patches are merged.
 */
export const kustomizationKeys = defineKeyTable({
  modeled: `bases commonAnnotations commonLabels components configMapGenerator configurations helmCharts imageTags images
    labels namePrefix nameSuffix namespace patches patchesJson6902 patchesStrategicMerge replacements replicas resources
    secretGenerator vars`,
  inert: 'apiVersion buildMetadata crds generatorOptions helmGlobals kind metadata sortOptions validators',
})

export interface Kustomization {
  readonly file: SourceFile
  readonly root: YamlNode | undefined
  /** The workspace paths of files and folders. */
  readonly resources: readonly Located<string>[]
  readonly components: readonly Located<string>[]
  readonly patchPaths: readonly string[]
}

/** What a step of the build needs besides the objects. */
export interface KustomizeContext {
  readonly kustomization: Kustomization
  readonly byPath: ComposeWorkspaceFiles['byPath']
}

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export const isKustomization = ({ path }: SourceFile): boolean => fileNames.includes(baseName(path))

export const readKustomization = memoize((file: SourceFile): Kustomization => {
  const { root } = parseKubernetesYaml(file)
  const list = (...keys: readonly string[]) => keys.flatMap(key => readKubernetesListField(root, key))
  const resolve = (item: YamlNode, ...keys: readonly string[]) => {
    const path = readManifestString(item, ...keys)
    return path && !path.value.includes('\n') ? [{ ...path, value: joinPath(dirName(file.path), path.value) }] : []
  }
  const resources = list('resources', 'bases').flatMap(item => resolve(item))
  const patches = [
    ...list('patchesStrategicMerge', 'patches').flatMap(item => resolve(item)),
    ...list('patches', 'patchesJson6902').flatMap(item => resolve(item, 'path')),
  ]
  return {
    file,
    root,
    resources: [...new Map(resources.map(path => [path.value, path])).values()],
    components: list('components').flatMap(item => resolve(item)),
    patchPaths: patches.map(({ value }) => value),
  }
})

export function findKustomization(byPath: KustomizeContext['byPath'], folder: string): Kustomization | undefined {
  const file = fileNames.flatMap(name => keepReadable(byPath.get(joinPath(folder, name))) ?? [])[0]
  return file && readKustomization(file)
}

/** Finds a file by its path relative to the kustomization. */
export function findKustomizeInput({ kustomization, byPath }: KustomizeContext, path: string): SourceFile | undefined {
  return keepReadable(byPath.get(joinPath(dirName(kustomization.file.path), path)))
}

/** Records that an object may differ from what Kustomize builds. It is listed if the object matters to a node. */
export function markObjectUnknown(object: KubernetesObject, skipped: SkippedInput): KubernetesObject {
  return { ...object, skipped: [...(object.skipped ?? []), skipped] }
}

/** Changes an object's name or namespace, and remembers the old ones. */
export function renameObject(
  object: KubernetesObject,
  id: Pick<KubernetesObject, 'name' | 'namespace'>,
): KubernetesObject {
  const { name, namespace, earlierIds = [] } = object
  if (id.name.value === name.value && id.namespace === namespace) return object
  return { ...object, ...id, earlierIds: [...earlierIds, { name: name.value, namespace }] }
}
