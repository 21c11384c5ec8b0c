/**
 * Kustomize: a folder's objects are those of other folders and files with changes of its own. What another one builds
 * on is no cluster by itself, and a patch is no object.
 */

import { memo } from '../../../cache/memo.ts'
import { baseName, folderOf, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { fieldOf, itemsOf, textOf } from '../fields.ts'
import { type KubernetesObject, manifestsOf, objectsOf } from '../objects.ts'
import { patchedByPaths } from './json-patch.ts'
import { withStatedFields } from './stated-fields.ts'
import { patched } from './strategic-merge.ts'

interface Kustomization {
  readonly file: SourceFile
  readonly folder: string
  readonly root: YamlMapping
  /** Files and folders, by their paths in the workspace. */
  readonly resources: readonly string[]
  readonly patches: readonly Patch[]
}

interface Patch {
  /** Documents of a file, or one that stands in the kustomization itself. */
  readonly roots: readonly YamlNode[]
  /** Missing: the object that the patch names. */
  readonly target: YamlNode | undefined
  readonly path: string | undefined
}

export function isKustomization({ path }: SourceFile): boolean {
  return /^(?:kustomization\.ya?ml|Kustomization)$/.test(baseName(path))
}

/** No chain of folders is longer; one that leads back to itself ends here. */
const deepest = 8
/** Overlays of overlays multiply: from one root no more are followed. */
const mostOverlays = 500

/** The objects as Kustomize builds them, where it does, and all others as they are. */
export function customized(
  objects: readonly KubernetesObject[],
  { byPath, cache }: Pick<DeploymentSources, 'byPath' | 'cache'>,
): readonly KubernetesObject[] {
  if (objects.length === 0) return objects
  const files = [...byPath.values()].filter(isKustomization)
  const all = files.flatMap(file => {
    const patchFiles = patchPaths(file).map(path => byPath.get(path))
    const make = () => kustomizationOf(file, byPath)
    return cache.getOrCompute(`kustomization:${file.path}`, [file, ...patchFiles], make) ?? []
  })
  if (all.length === 0) return objects
  const byFolder = new Map(all.map(one => [one.folder, one]))
  const used = new Set(all.flatMap(({ resources, patches }) => [...resources, ...patches.map(({ path }) => path)]))
  const build = (one: Kustomization, depth: number, left: { overlays: number }): readonly KubernetesObject[] =>
    one.resources
      .flatMap(path => {
        const below = byFolder.get(path)
        if (below) return depth < deepest && left.overlays-- > 0 ? build(below, depth + 1, left) : []
        return objects.filter(({ file }) => file.path === path)
      })
      .map(changesOf(one))
  const roots = all.filter(({ folder }) => !used.has(folder))
  return [
    ...objects.filter(({ file }) => !used.has(file.path)),
    ...roots.flatMap(one => build(one, 0, { overlays: mostOverlays })),
  ]
}

function patchPaths(file: SourceFile): readonly string[] {
  const root = rootOf(file)
  const listed = [...itemsOf(root, 'patches'), ...itemsOf(root, 'patchesJson6902')].map(item => fieldOf(item, 'path'))
  const paths = [...itemsOf(root, 'patchesStrategicMerge'), ...listed]
  return paths.flatMap(item => (item?.kind === 'scalar' ? joinPath(folderOf(file.path), item.text) : []))
}

function kustomizationOf(file: SourceFile, byPath: DeploymentSources['byPath']): Kustomization | undefined {
  const root = rootOf(file)
  if (root?.kind !== 'mapping') return undefined
  const folder = folderOf(file.path)
  const pathsOf = (key: string) =>
    itemsOf(root, key).flatMap(item => (item.kind === 'scalar' ? joinPath(folder, item.text) : []))
  const patchAt = (path: string, target?: YamlNode): Patch => {
    const source = byPath.get(path)
    return { path, target, roots: source ? rootsOf(source) : [] }
  }
  const listed = [...itemsOf(root, 'patches'), ...itemsOf(root, 'patchesJson6902')].flatMap((item): Patch[] => {
    const path = textOf(item, 'path')?.value
    const target = fieldOf(item, 'target')
    if (path !== undefined) return [patchAt(joinPath(folder, path), target)]
    const inline = fieldOf(item, 'patch')
    return inline?.kind === 'scalar' ? [{ path: undefined, target, roots: rootsOfText(inline) }] : []
  })
  return {
    file,
    folder,
    root,
    resources: [...new Set(['resources', 'bases', 'components'].flatMap(pathsOf))],
    patches: [...pathsOf('patchesStrategicMerge').map(path => patchAt(path)), ...listed],
  }
}

const rootOf = memo((file: SourceFile) => parseYamlDocument(file).root)

const rootsOf = memo((file: SourceFile): readonly YamlNode[] => {
  const objects = manifestsOf(file).flatMap(objectsOf)
  const root = objects.length > 0 ? undefined : rootOf(file)
  return root ? [root] : objects.map(object => object.root)
})

/** A patch that stands in the kustomization as a text; its places are those of the text as a whole. */
function rootsOfText(scalar: YamlScalar): readonly YamlNode[] {
  const { root } = parseYamlDocument({ path: scalar.span.file.path, text: scalar.text })
  return root ? [root] : []
}

/** The same object for the same changes, as long as neither of them is edited. */
const changesOf = memo((one: Kustomization) => memo((object: KubernetesObject) => changed(object, one)))

function changed(object: KubernetesObject, { root, patches, file }: Kustomization): KubernetesObject {
  const fitting = patches.flatMap(patch => patch.roots.filter(one => isFor(one, patch.target, object)))
  const patchedRoot = fitting.reduce((below: YamlMapping, patch) => {
    if (patch.kind === 'sequence') return patchedByPaths(below, patch.items)
    return patch.kind === 'mapping' ? patched(below, patch, isBuiltIn(object)) : below
  }, object.root)
  const renamed = (name: string) =>
    `${textOf(root, 'namePrefix')?.value ?? ''}${name}${textOf(root, 'nameSuffix')?.value ?? ''}`
  return {
    ...object,
    file,
    root: withStatedFields(patchedRoot, object, { root, renamed }),
    name: { ...object.name, value: renamed(object.name.value) },
    namespace: textOf(root, 'namespace')?.value ?? object.namespace,
  }
}

/** Kinds whose lists are merged by what names an item. */
function isBuiltIn({ group }: KubernetesObject): boolean {
  return group === '' || group === 'apps' || group === 'batch'
}

/** Targets are whole names or expressions; without one the patch names its object itself. */
function isFor(patch: YamlNode, target: YamlNode | undefined, { kind, name }: KubernetesObject): boolean {
  const [wantedKind, wantedName] = target
    ? [textOf(target, 'kind')?.value, textOf(target, 'name')?.value]
    : [textOf(patch, 'kind')?.value ?? '', textOf(patch, 'metadata', 'name')?.value ?? '']
  const isNamed = wantedName === undefined || wantedName === name.value || matches(wantedName, name.value)
  return isNamed && (wantedKind === undefined || wantedKind === kind)
}

/** Only `.*` of all expressions is in use. */
function matches(wanted: string, name: string): boolean {
  const [start = '', ...others] = wanted.split('.*')
  const end = others.at(-1)
  return end !== undefined && name.startsWith(start) && name.endsWith(end)
}
