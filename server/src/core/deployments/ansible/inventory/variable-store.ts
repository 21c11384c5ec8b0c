/**
 * The variables that each host of an inventory has in every play: inline variables, and the `group_vars` and
 * `host_vars` next to the inventory and next to its playbook.
 */
import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createJinjaDict, createJinjaList, createJinjaString, type JinjaValue } from '../jinja/value.ts'
import type { Inventory, InventoryGroup, InventoryHost } from './inventory.ts'
import { type AnsibleVariableSet, readVariablesFile } from './variables-file.ts'

export interface AnsibleVariableStore {
  /** The path of the inventory. */
  readonly path: string
  readonly inventory: Inventory
  /**
   * Returns the unrendered value. Host variables take precedence over group variables. Undefined if neither sets it.
   */
  readonly getVariable: (host: InventoryHost, name: string) => JinjaValue | undefined
  /** Checks whether encrypted files set variables of the host. */
  readonly hasUnknownVariables: (host: InventoryHost) => boolean
  /** The magic variable `groups`. */
  readonly groups: JinjaValue
  /** Returns a token that stays the same object until the named variable changes for any host. */
  readonly getChangeToken: (name: string) => unknown
}

/** Returns the variable files of a group or host, from lowest to highest precedence. */
export type VariableFileLookup = (kind: 'group_vars' | 'host_vars', name: string) => readonly SourceFile[]

interface Layer {
  readonly values: ReadonlyMap<string, JinjaValue>
  readonly hasUnknownVariables: boolean
}

/**
 * Creates the variable store of an inventory. In `folders`, the inventory's folder comes first, then the playbook's
 * folder, which takes precedence.
 */
export function createAnsibleVariableStore(
  path: string,
  inventory: Inventory,
  folders: readonly VariableFileLookup[],
  cache: GenerationalCache,
): AnsibleVariableStore {
  const groupLayers = new Map<string, Layer>()
  const hostLayers = new Map<InventoryHost, readonly [Layer, Layer]>()
  const readFiles = (kind: 'group_vars' | 'host_vars', owner: string) =>
    folders.map(lookup => lookup(kind, owner).map(file => readVariablesFile(file, cache)))
  const allGroupFiles = readFiles('group_vars', 'all')
  const getGroupLayer = (groups: readonly InventoryGroup[]): Layer => {
    const key = groups.map(group => group.name).join(' ')
    const cached = groupLayers.get(key)
    if (cached) return cached
    const groupFiles = groups.map(group => readFiles('group_vars', group.name))
    const layer = mergeLayers(`groups ${key} of ${path}`, cache, [
      ...[inventory.groups.get('all')!, ...groups].flatMap(group => group.variables.map(toVariables)),
      ...allGroupFiles.flat(),
      ...folders.flatMap((_, i) => groupFiles.flatMap(files => files[i]!)),
    ])
    groupLayers.set(key, layer)
    return layer
  }
  const getHostLayers = (host: InventoryHost): readonly [Layer, Layer] => {
    const cached = hostLayers.get(host)
    if (cached) return cached
    const hostLayer = mergeLayers(`host ${host.name} of ${path}`, cache, [
      ...host.variables.map(toVariables),
      ...readFiles('host_vars', host.name).flat(),
    ])
    const pair = [hostLayer, getGroupLayer(host.groups)] as const
    hostLayers.set(host, pair)
    return pair
  }
  const getVariable = (host: InventoryHost, variableName: string) => {
    const [hostLayer, groupLayer] = getHostLayers(host)
    return hostLayer.values.get(variableName) ?? groupLayer.values.get(variableName)
  }
  const groups = createGroupsValue(path, inventory, cache)
  const changeTokens = new Map<string, unknown>([['groups', groups]])
  return {
    path,
    inventory,
    getVariable,
    groups,
    hasUnknownVariables: host => getHostLayers(host).some(layer => layer.hasUnknownVariables),
    getChangeToken(variableName) {
      const cached = changeTokens.get(variableName)
      if (cached) return cached
      const values = [...inventory.hosts.values()].map(host => getVariable(host, variableName))
      const token = cache.getOrCompute(`${variableName} of all of ${path}`, values, () => ({}))
      changeTokens.set(variableName, token)
      return token
    },
  }
}

const toVariables = (values: ReadonlyMap<string, JinjaValue>): AnsibleVariableSet => ({
  values,
  hasUnknownVariables: false,
})

/** Merges layers of variables. A later layer replaces a variable as a whole. */
function mergeLayers(key: string, cache: GenerationalCache, layers: readonly AnsibleVariableSet[]): Layer {
  if (layers.length === 1) return layers[0]!
  return cache.getOrCompute(
    `variables of ${key}`,
    layers.flatMap(layer => [layer.values, layer.hasUnknownVariables]),
    () => {
      const values = new Map<string, JinjaValue>()
      for (const layer of layers) for (const [name, value] of layer.values) values.set(name, value)
      return { values, hasUnknownVariables: layers.some(layer => layer.hasUnknownVariables) }
    },
  )
}

function createGroupsValue(path: string, { groups }: Inventory, cache: GenerationalCache): JinjaValue {
  const names = [...groups.keys()]
  const lists = names.map(group => {
    const { hosts } = groups.get(group)!
    const inputs = hosts.flatMap(host => [host.name, host.span])
    return cache.getOrCompute(`hosts of ${group} of ${path}`, inputs, () =>
      createJinjaList(hosts.map(host => createJinjaString(host.name, host.span))),
    )
  })
  return cache.getOrCompute(`groups of ${path}`, [...names, ...lists], () =>
    createJinjaDict(new Map(names.map((group, i) => [group, lists[i]!]))),
  )
}
