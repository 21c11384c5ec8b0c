/**
 * Strategic merge patch as Kustomize applies it: mappings are merged key by key, and lists by their merge key if it is
 * known.
 */
import type { YamlEntry, YamlMapping, YamlNode, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { isNullYamlNode, readManifestString } from '../resource-fields.ts'

/** The merge key of each list, by the list's field name. */
const mergeKeys: { readonly [list: string]: string } = {
  containers: 'name',
  initContainers: 'name',
  env: 'name',
  volumes: 'name',
  volumeMounts: 'mountPath',
  ports: 'containerPort',
}

/** Applies a patch. `usesMergeKeys` is only set for built-in Kubernetes kinds, because only their lists are merged. */
export function applyStrategicMerge(object: YamlMapping, patch: YamlMapping, usesMergeKeys: boolean): YamlMapping {
  const patchEntries = new Map(patch.entries.map(entry => [entry.key.text, entry]))
  if (readManifestString(patch, '$patch')?.value === 'replace') return stripDirectives(patch)
  const kept = object.entries.flatMap((entry): YamlEntry[] => {
    const patchEntry = patchEntries.get(entry.key.text)
    patchEntries.delete(entry.key.text)
    if (!patchEntry) return [entry]
    if (!patchEntry.value || isNullYamlNode(patchEntry.value)) return []
    return [{ ...patchEntry, value: mergeValue(entry, patchEntry.value, usesMergeKeys) }]
  })
  const added = stripDirectives({ ...patch, entries: [...patchEntries.values()] }).entries
  return { ...object, flow: false, entries: [...kept, ...added] }
}

function mergeValue({ key, value: base }: YamlEntry, override: YamlNode, usesMergeKeys: boolean): YamlNode {
  if (base?.kind === 'mapping' && override.kind === 'mapping') return applyStrategicMerge(base, override, usesMergeKeys)
  const mergeKey = usesMergeKeys ? mergeKeys[key.text] : undefined
  if (mergeKey === undefined || base?.kind !== 'sequence' || override.kind !== 'sequence') return override
  return mergeList(base, override, mergeKey)
}

/** Merges two lists by key. As in Kustomize, the items that the patch adds come first. */
function mergeList(base: YamlSequence, override: YamlSequence, mergeKey: string): YamlSequence {
  const patches = new Map(override.items.map(item => [readManifestString(item, mergeKey)?.value, item]))
  const kept = base.items.flatMap(item => {
    const patch = patches.get(readManifestString(item, mergeKey)?.value)
    patches.delete(readManifestString(item, mergeKey)?.value)
    if (patch?.kind !== 'mapping' || item?.kind !== 'mapping') return [item]
    return readManifestString(patch, '$patch')?.value === 'delete' ? [] : [applyStrategicMerge(item, patch, true)]
  })
  return { ...base, flow: false, items: [...patches.values(), ...kept] }
}

function stripDirectives(mapping: YamlMapping): YamlMapping {
  const entries = mapping.entries.filter(({ key, value }) => key.text !== '$patch' && value && !isNullYamlNode(value))
  return { ...mapping, entries }
}
