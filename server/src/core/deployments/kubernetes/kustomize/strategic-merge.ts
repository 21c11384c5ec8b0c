/**
 * Strategic merge patch as Kustomize applies it: mappings are merged key by key, and lists by their merge key if it is
 * known.
 */
import type { YamlEntry, YamlMapping, YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { isNullYamlNode, readKubernetesListField, readManifestString } from '../resource-fields.ts'
import { setField, withEntries, withItems } from './tree-edits.ts'

/** The merge keys of each list, by the list's field name. The first one that an item has identifies it. */
const mergeKeys: ReadonlyMap<string, readonly string[]> = new Map([
  ['containers', ['name']],
  ['initContainers', ['name']],
  ['env', ['name']],
  ['volumes', ['name']],
  ['volumeMounts', ['mountPath']],
  ['hostAliases', ['ip']],
  ['ports', ['containerPort', 'port']],
])

export const readPatchDirective = (node: YamlNode | undefined): string | undefined =>
  readManifestString(node, '$patch')?.value

/** Applies a patch. `usesMergeKeys` is only set for built-in Kubernetes kinds, because only their lists are merged. */
export function applyStrategicMerge(
  object: YamlNode | undefined,
  patch: YamlMapping,
  usesMergeKeys: boolean,
): YamlMapping {
  const base = object?.kind === 'mapping' && readPatchDirective(patch) !== 'replace' ? object : undefined
  const entries = new Map(base?.entries.map(entry => [entry.key.text, entry]))
  for (const entry of patch.entries) {
    const { key, value } = entry
    if (key.text.startsWith('$')) continue
    if (!value || isNullYamlNode(value) || readPatchDirective(value) === 'delete') entries.delete(key.text)
    else entries.set(key.text, { ...entry, value: mergeValue(entries.get(key.text), key.text, value, usesMergeKeys) })
  }
  const isUnchanged = ({ value }: YamlEntry, i: number) => value === patch.entries[i]?.value
  const merged = [...entries.values()]
  return merged.length === patch.entries.length && merged.every(isUnchanged)
    ? patch
    : withEntries(base ?? patch, merged)
}

function mergeValue(base: YamlEntry | undefined, name: string, override: YamlNode, usesMergeKeys: boolean): YamlNode {
  if (override.kind === 'mapping') return applyStrategicMerge(base?.value, override, usesMergeKeys)
  const keys = usesMergeKeys ? mergeKeys.get(name) : undefined
  return keys && override.kind === 'sequence' ? mergeList(base?.value, override, keys) : override
}

/** Merges two lists by key. As in Kustomize, the items of the patch come first. */
function mergeList(base: YamlNode | undefined, override: YamlSequence, keys: readonly string[]): YamlSequence {
  const identify = (item: YamlNode | undefined) => keys.flatMap(key => readManifestString(item, key)?.value ?? [])[0]
  const isListDirective = (item: YamlNode | undefined) => identify(item) === undefined && readPatchDirective(item)
  const isReplaced = override.items.some(item => isListDirective(item) && readPatchDirective(item) !== 'merge')
  const remaining = new Map(
    base?.kind === 'sequence' && !isReplaced ? base.items.map(item => [identify(item), item]) : [],
  )
  const patched = override.items.flatMap(item => {
    if (item?.kind !== 'mapping' || isListDirective(item)) return []
    const existing = remaining.get(identify(item))
    remaining.delete(identify(item))
    return readPatchDirective(item) === 'delete' ? [] : [applyStrategicMerge(existing, item, true)]
  })
  return withItems(base ?? override, [...patched, ...remaining.values()])
}

/** Any merge leaves one item of each name in the containers' `env`: the last one, at the position of the first. */
export function removeDuplicateVariables(object: YamlMapping): YamlMapping {
  const path = ['spec', 'template', 'spec', 'containers']
  return readKubernetesListField(object, ...path).reduce<YamlMapping>((root, container, index) => {
    const items = readKubernetesListField(container, 'env')
    const unique = new Map(items.map(item => [readManifestString(item, 'name')?.value, item]))
    if (unique.size === items.length) return root
    return setField(root, [...path, `${index}`, 'env'], withItems(items[0]!, [...unique.values()]))
  }, object)
}
