/**
 * An inventory with the files of variables beside it and beside its playbook: what every host of it has, whatever play
 * runs there.
 */
import type { GenerationalCache } from '../../../cache/generational-cache.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { dictionary, list, text, type Value } from '../jinja/value.ts'
import type { Inventory, InventoryGroup, InventoryHost } from './inventory.ts'
import { readVariables, type Variables } from './variables-file.ts'

export interface Site {
  /** Of the inventory. */
  readonly path: string
  readonly inventory: Inventory
  /** As written, by precedence of hosts over groups; undefined where neither has it. */
  readonly variable: (host: InventoryHost, name: string) => Value | undefined
  /** Encrypted files set variables of this host. */
  readonly isClosed: (host: InventoryHost) => boolean
  /** The magic variable `groups`. */
  readonly groups: Value
  /** The same object as long as no host's variable of that name is another one. */
  readonly column: (name: string) => unknown
}

/** Files of variables of a group or a host, in the order in which they count. */
export type VariableFiles = (kind: 'group_vars' | 'host_vars', name: string) => readonly SourceFile[]

interface Layer {
  readonly values: ReadonlyMap<string, Value>
  readonly isClosed: boolean
}

/** `folders`: files beside the inventory first, then those beside the playbook, which win. */
export function makeSite(
  name: string,
  inventory: Inventory,
  folders: readonly VariableFiles[],
  cache: GenerationalCache,
): Site {
  const shared = new Map<string, Layer>()
  const layers = new Map<InventoryHost, readonly [Layer, Layer]>()
  const read = (kind: 'group_vars' | 'host_vars', of: string) =>
    folders.map(files => files(kind, of).map(file => readVariables(file, cache)))
  const ofAll = read('group_vars', 'all')
  const layerOfGroups = (groups: readonly InventoryGroup[]): Layer => {
    const key = groups.map(group => group.name).join(' ')
    const there = shared.get(key)
    if (there) return there
    const ofGroups = groups.map(group => read('group_vars', group.name))
    const layer = merged(`groups ${key} of ${name}`, cache, [
      ...[inventory.groups.get('all')!, ...groups].flatMap(group => group.variables.map(open)),
      ...ofAll.flat(),
      ...folders.flatMap((_, i) => ofGroups.flatMap(files => files[i]!)),
    ])
    shared.set(key, layer)
    return layer
  }
  const layersOf = (host: InventoryHost): readonly [Layer, Layer] => {
    const there = layers.get(host)
    if (there) return there
    const own = merged(`host ${host.name} of ${name}`, cache, [
      ...host.variables.map(open),
      ...read('host_vars', host.name).flat(),
    ])
    const both = [own, layerOfGroups(host.groups)] as const
    layers.set(host, both)
    return both
  }
  const variable = (host: InventoryHost, variableName: string) => {
    const [own, groups] = layersOf(host)
    return own.values.get(variableName) ?? groups.values.get(variableName)
  }
  const groups = groupsValue(name, inventory, cache)
  const columns = new Map<string, unknown>([['groups', groups]])
  return {
    path: name,
    inventory,
    variable,
    groups,
    isClosed: host => layersOf(host).some(layer => layer.isClosed),
    column(variableName) {
      const there = columns.get(variableName)
      if (there) return there
      const values = [...inventory.hosts.values()].map(host => variable(host, variableName))
      const column = cache.getOrCompute(`${variableName} of all of ${name}`, values, () => ({}))
      columns.set(variableName, column)
      return column
    },
  }
}

const open = (values: ReadonlyMap<string, Value>): Variables => ({ values, isClosed: false })

/** Later ones win, each variable as a whole. */
function merged(key: string, cache: GenerationalCache, all: readonly Variables[]): Layer {
  if (all.length === 1) return all[0]!
  return cache.getOrCompute(
    `variables of ${key}`,
    all.flatMap(one => [one.values, one.isClosed]),
    () => {
      const values = new Map<string, Value>()
      for (const one of all) for (const [name, value] of one.values) values.set(name, value)
      return { values, isClosed: all.some(one => one.isClosed) }
    },
  )
}

function groupsValue(name: string, { groups }: Inventory, cache: GenerationalCache): Value {
  const names = [...groups.keys()]
  const lists = names.map(group => {
    const { hosts } = groups.get(group)!
    const spans = hosts.flatMap(host => [host.name, host.span])
    return cache.getOrCompute(`hosts of ${group} of ${name}`, spans, () =>
      list(hosts.map(host => text(host.name, host.span))),
    )
  })
  return cache.getOrCompute(`groups of ${name}`, [...names, ...lists], () =>
    dictionary(new Map(names.map((group, i) => [group, lists[i]!]))),
  )
}
