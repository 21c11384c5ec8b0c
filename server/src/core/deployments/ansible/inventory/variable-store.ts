/**
 * The variables that each host of an inventory has in every play: inline variables, and the `group_vars` and
 * `host_vars` next to the inventory and next to its playbook.
 */
import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import { createJinjaDict, createJinjaList, createJinjaString, type JinjaValue } from '../jinja/value.ts'
import type { Inventory, InventoryGroup, InventoryHost } from './inventory.ts'
import { type AnsibleVariableSet, findVariable } from './variables-file.ts'

export interface AnsibleVariableStore {
  readonly inventory: Inventory
  /**
   * Returns the unrendered value. Host variables take precedence over group variables. Undefined if neither sets it.
   */
  readonly getVariable: (host: InventoryHost, name: string) => JinjaValue | undefined
  /** Returns the variables of the host itself, and those of its groups. */
  readonly getLayers: (host: InventoryHost) => readonly AnsibleVariableSet[]
  /** The magic variable `groups`. */
  readonly groups: JinjaValue
  /** Returns a token that stays the same object until the named variable changes for any host. */
  readonly getChangeToken: (name: string) => unknown
}

/** Returns the variables in the files of a group or host, from lowest to highest precedence. */
export type VariableFileLookup = (kind: 'group_vars' | 'host_vars', name: string) => readonly AnsibleVariableSet[]

/**
 * Creates the variable store of an inventory. `path` must be unique for the inventory and folders. In `folders`, the
 * inventory's folder comes first, then the playbook's folder, which takes precedence.
 */
export function createAnsibleVariableStore(
  path: string,
  inventory: Inventory,
  folders: readonly VariableFileLookup[],
  cache: GenerationalCache,
): AnsibleVariableStore {
  const groupLayers = new Map<string, AnsibleVariableSet>()
  const hostLayers = new Map<InventoryHost, readonly [AnsibleVariableSet, AnsibleVariableSet]>()
  const readFiles = (kind: 'group_vars' | 'host_vars', owner: string) => folders.map(lookup => lookup(kind, owner))
  const allGroupFiles = readFiles('group_vars', 'all')

  const getGroupLayer = (groups: readonly InventoryGroup[]): AnsibleVariableSet => {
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

  const getHostLayers = (host: InventoryHost): readonly [AnsibleVariableSet, AnsibleVariableSet] => {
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

  const getVariable = (host: InventoryHost, variableName: string) => findVariable(getHostLayers(host), variableName)
  const groups = createGroupsValue(path, inventory, cache)
  const changeTokens = new Map<string, unknown>([['groups', groups]])
  return {
    inventory,
    getVariable,
    getLayers: getHostLayers,
    groups,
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

const toVariables = (values: ReadonlyMap<string, JinjaValue>): AnsibleVariableSet => ({ values })

/**
 * Merges layers of variables. A later layer replaces a variable as a whole, and an unreadable one hides those that it
 * may define.
 */
function mergeLayers(key: string, cache: GenerationalCache, layers: readonly AnsibleVariableSet[]): AnsibleVariableSet {
  if (layers.length === 1) return layers[0]!
  return cache.getOrCompute(
    `variables of ${key}`,
    layers.flatMap(layer => [layer.values, layer.fallback]),
    () => {
      const values = new Map<string, JinjaValue>()
      for (const layer of layers) {
        if (layer.fallback)
          for (const name of values.keys()) if (name.startsWith(layer.fallbackPrefix ?? '')) values.delete(name)
        for (const [name, value] of layer.values) values.set(name, value)
      }
      const unreadable = layers.filter(({ fallback }) => fallback)
      return { ...(unreadable.findLast(({ fallbackPrefix }) => !fallbackPrefix) ?? unreadable.at(-1)), values }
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
