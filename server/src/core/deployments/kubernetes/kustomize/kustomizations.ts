/**
 * Builds Kustomize overlays: a kustomization takes objects from other folders and files, and applies its own changes. A
 * base that an overlay builds on is not a cluster by itself, and a patch is not an object.
 */

import { memoize } from '../../../cache/memoize.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { parseKubernetesYaml } from '../../../syntax/yaml/tool-yaml.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { type KubernetesObject, listManifests, parseKubernetesManifest } from '../objects.ts'
import { findManifestField, readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { applyJsonPatch } from './json-patch.ts'
import { applyStrategicMerge } from './strategic-merge.ts'
import { applyKustomizeTransformers } from './transformers.ts'

interface Kustomization {
  readonly file: SourceFile
  readonly folder: string
  readonly root: YamlMapping
  /** The workspace paths of files and folders. */
  readonly resources: readonly string[]
  readonly patches: readonly Patch[]
}

interface Patch {
  /** The documents of a patch file, or the inline patch. */
  readonly roots: readonly YamlNode[]
  /** If undefined, the patch applies to the object that it names. */
  readonly target: YamlNode | undefined
  readonly path: string | undefined
}

export function isKustomization({ path }: SourceFile): boolean {
  return /^(?:kustomization\.ya?ml|Kustomization)$/.test(baseName(path))
}

/** No real chain of overlays is longer. The limit also ends cycles. */
const maxDepth = 8
/** Nested overlays multiply, so at most this many are followed from one root. */
const maxOverlays = 500

/** Returns the objects as Kustomize builds them. Objects that no kustomization uses are returned unchanged. */
export function applyKustomizations(
  objects: readonly KubernetesObject[],
  { byPath, cache }: Pick<DeploymentSources, 'byPath' | 'cache'>,
): readonly KubernetesObject[] {
  if (objects.length === 0) return objects
  const files = [...byPath.values()].filter(isKustomization)
  const kustomizations = files.flatMap(file => {
    const patchFiles = listPatchPaths(file).map(path => byPath.get(path))
    const read = () => readKustomization(file, byPath)
    return cache.getOrCompute(`kustomization:${file.path}`, [file, ...patchFiles], read) ?? []
  })
  if (kustomizations.length === 0) return objects
  const byFolder = new Map(kustomizations.map(kustomization => [kustomization.folder, kustomization]))
  const used = new Set(
    kustomizations.flatMap(({ resources, patches }) => [...resources, ...patches.map(({ path }) => path)]),
  )
  const build = (
    kustomization: Kustomization,
    depth: number,
    budget: { overlays: number },
  ): readonly KubernetesObject[] =>
    kustomization.resources
      .flatMap(path => {
        const base = byFolder.get(path)
        if (base) return depth < maxDepth && budget.overlays-- > 0 ? build(base, depth + 1, budget) : []
        return objects.filter(({ file }) => file.path === path)
      })
      .map(getTransformer(kustomization))
  const roots = kustomizations.filter(({ folder }) => !used.has(folder))
  return [
    ...objects.filter(({ file }) => !used.has(file.path)),
    ...roots.flatMap(kustomization => build(kustomization, 0, { overlays: maxOverlays })),
  ]
}

function listPatchPaths(file: SourceFile): readonly string[] {
  const root = parseRoot(file)
  const listed = [...readKubernetesListField(root, 'patches'), ...readKubernetesListField(root, 'patchesJson6902')].map(
    item => findManifestField(item, 'path'),
  )
  const paths = [...readKubernetesListField(root, 'patchesStrategicMerge'), ...listed]
  return paths.flatMap(item => (item?.kind === 'scalar' ? joinPath(dirName(file.path), item.text) : []))
}

function readKustomization(file: SourceFile, byPath: DeploymentSources['byPath']): Kustomization | undefined {
  const root = parseRoot(file)
  if (root?.kind !== 'mapping') return undefined
  const folder = dirName(file.path)
  const resolvePaths = (key: string) =>
    readKubernetesListField(root, key).flatMap(item => (item.kind === 'scalar' ? joinPath(folder, item.text) : []))
  const loadPatch = (path: string, target?: YamlNode): Patch => {
    const source = byPath.get(path)
    return { path, target, roots: source ? parsePatchFile(source) : [] }
  }
  const listed = [
    ...readKubernetesListField(root, 'patches'),
    ...readKubernetesListField(root, 'patchesJson6902'),
  ].flatMap((item): Patch[] => {
    const path = readManifestString(item, 'path')?.value
    const target = findManifestField(item, 'target')
    if (path !== undefined) return [loadPatch(joinPath(folder, path), target)]
    const inline = findManifestField(item, 'patch')
    return inline?.kind === 'scalar' ? [{ path: undefined, target, roots: parseInlinePatch(inline) }] : []
  })
  return {
    file,
    folder,
    root,
    resources: [...new Set(['resources', 'bases', 'components'].flatMap(resolvePaths))],
    patches: [...resolvePaths('patchesStrategicMerge').map(path => loadPatch(path)), ...listed],
  }
}

const parseRoot = (file: SourceFile) => parseKubernetesYaml(file).root

const parsePatchFile = memoize((file: SourceFile): readonly YamlNode[] => {
  const objects = listManifests(file).flatMap(parseKubernetesManifest)
  const root = objects.length > 0 ? undefined : parseRoot(file)
  return root ? [root] : objects.map(object => object.root)
})

/** Parses an inline patch. Its spans refer to the patch text as a whole. */
function parseInlinePatch(scalar: YamlScalar): readonly YamlNode[] {
  const { root } = parseKubernetesYaml({ path: scalar.span.file.path, text: scalar.text })
  return root ? [root] : []
}

/** Memoized, so that the result keeps its identity until the object or the kustomization is edited. */
const getTransformer = memoize((kustomization: Kustomization) =>
  memoize((object: KubernetesObject) => transform(object, kustomization)),
)

function transform(object: KubernetesObject, { root, patches, file }: Kustomization): KubernetesObject {
  const applicable = patches.flatMap(patch => patch.roots.filter(document => appliesTo(document, patch.target, object)))
  const patchedRoot = applicable.reduce((current: YamlMapping, patch) => {
    if (patch.kind === 'sequence') return applyJsonPatch(current, patch.items)
    return patch.kind === 'mapping' ? applyStrategicMerge(current, patch, isBuiltIn(object)) : current
  }, object.root)
  const rename = (name: string) =>
    `${readManifestString(root, 'namePrefix')?.value ?? ''}${name}${readManifestString(root, 'nameSuffix')?.value ?? ''}`
  return {
    ...object,
    file,
    root: applyKustomizeTransformers(patchedRoot, object, { root, rename }),
    name: { ...object.name, value: rename(object.name.value) },
    namespace: readManifestString(root, 'namespace')?.value ?? object.namespace,
  }
}

/** Checks for a built-in kind, whose lists are merged by merge key. */
function isBuiltIn({ group }: KubernetesObject): boolean {
  return group === '' || group === 'apps' || group === 'batch'
}

/**
 * Checks whether a patch applies to an object. A target is an exact name or a regular expression; without a target, the
 * patch names its object itself.
 */
function appliesTo(patch: YamlNode, target: YamlNode | undefined, { kind, name }: KubernetesObject): boolean {
  const [targetKind, targetName] = target
    ? [readManifestString(target, 'kind')?.value, readManifestString(target, 'name')?.value]
    : [readManifestString(patch, 'kind')?.value ?? '', readManifestString(patch, 'metadata', 'name')?.value ?? '']
  const nameMatches =
    targetName === undefined || targetName === name.value || matchesNamePattern(targetName, name.value)
  return nameMatches && (targetKind === undefined || targetKind === kind)
}

/** Matches a name pattern. `.*` is the only regular expression syntax used in practice. */
function matchesNamePattern(pattern: string, name: string): boolean {
  const [start = '', ...rest] = pattern.split('.*')
  const end = rest.at(-1)
  return end !== undefined && name.startsWith(start) && name.endsWith(end)
}
