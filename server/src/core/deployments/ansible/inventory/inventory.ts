/** Hosts and groups of an inventory, put together from its files in Ansible's order. */

import { addTo } from '../../../collections/groups.ts'
import type { Span } from '../../../source/span.ts'
import type { Value } from '../jinja/value.ts'
import { mostHosts } from './host-range.ts'
import type { HostLine, InventoryPart } from './inventory-parts.ts'

export interface InventoryHost {
  readonly name: string
  /** Where it is named first. */
  readonly span: Span
  /** Variables beside its name, of each place in order. */
  readonly variables: readonly ReadonlyMap<string, Value>[]
  /** All groups that it is in, `all` left out, those whose variables count least first. */
  readonly groups: readonly InventoryGroup[]
}

export interface InventoryGroup {
  readonly name: string
  /** Where its hosts or children are listed first; missing for one that is only spoken of. */
  readonly span?: Span
  readonly variables: readonly ReadonlyMap<string, Value>[]
  /** Its hosts and those of its children, in the order that templates see. */
  readonly hosts: readonly InventoryHost[]
}

export interface Inventory {
  readonly hosts: ReadonlyMap<string, InventoryHost>
  readonly groups: ReadonlyMap<string, InventoryGroup>
}

interface Group {
  readonly name: string
  span?: Span
  readonly children: Group[]
  readonly parents: Group[]
  readonly own: Set<Host>
  readonly variables: ReadonlyMap<string, Value>[]
  readonly hosts: InventoryHost[]
  depth: number
}

interface Host extends InventoryHost {
  readonly variables: ReadonlyMap<string, Value>[]
  readonly groups: Group[]
}

interface Assembly {
  readonly groups: Map<string, Group>
  readonly hosts: Map<string, Host>
  /** Children that are named before they are groups, with their parents. */
  readonly pending: Map<string, string[]>
}

export function assembleInventory(parts: readonly InventoryPart[]): Inventory {
  const assembly: Assembly = { groups: new Map(), hosts: new Map(), pending: new Map() }
  addChild(groupOf(assembly, 'all'), groupOf(assembly, 'ungrouped'))
  for (const part of parts) addPart(assembly, part)
  for (const [child, parents] of assembly.pending)
    for (const parent of parents) addChild(groupOf(assembly, parent), groupOf(assembly, child))
  const all = groupOf(assembly, 'all')
  const ungrouped = groupOf(assembly, 'ungrouped')
  for (const group of assembly.groups.values()) if (group !== all && group.parents.length === 0) addChild(all, group)
  const grouped = new Set<Host>()
  for (const group of assembly.groups.values())
    if (group !== all && group !== ungrouped) for (const host of group.own) grouped.add(host)
  for (const host of assembly.hosts.values()) {
    if (grouped.has(host)) ungrouped.own.delete(host)
    else ungrouped.own.add(host)
  }
  for (const group of assembly.groups.values()) group.hosts.push(...hostsBelow(group))
  groupHosts(assembly)
  return assembly
}

function groupOf({ groups }: Assembly, name: string): Group {
  const there = groups.get(name)
  if (there) return there
  const group: Group = { name, children: [], parents: [], own: new Set(), variables: [], hosts: [], depth: 0 }
  groups.set(name, group)
  return group
}

function addPart(assembly: Assembly, part: InventoryPart): void {
  const { groups, pending } = assembly
  if (part.kind === 'group') {
    const group = groupOf(assembly, part.name)
    if (part.isOnlyNamed) return
    group.span ??= part.span
    for (const parent of pending.get(part.name) ?? []) addChild(groupOf(assembly, parent), group)
    pending.delete(part.name)
  } else if (part.kind === 'child') {
    const child = groups.get(part.name)
    if (child) addChild(groupOf(assembly, part.group), child)
    else addTo(pending, part.name, part.group)
  } else if (part.kind === 'variables') groupOf(assembly, part.group).variables.push(part.variables)
  else addHosts(assembly, part)
}

function addHosts(assembly: Assembly, { names, group, variables, span }: HostLine): void {
  const { hosts } = assembly
  for (const name of names) {
    if (hosts.size >= mostHosts && !hosts.has(name)) return
    const host = hosts.get(name) ?? { name, span, variables: [], groups: [] }
    hosts.set(name, host)
    if (variables.size > 0) host.variables.push(variables)
    groupOf(assembly, group).own.add(host)
  }
}

const deepest = 100

/** A group is never below itself. */
function addChild(parent: Group, child: Group): void {
  if (parent.depth >= deepest || parent.children.includes(child) || below(child).includes(parent)) return
  parent.children.push(child)
  child.parents.push(parent)
  deepen(child, parent.depth + 1)
}

function deepen(group: Group, depth: number): void {
  if (group.depth >= depth || depth > deepest) return
  group.depth = depth
  for (const child of group.children) deepen(child, depth + 1)
}

/** The group and all below it, level by level. */
function below(group: Group): readonly Group[] {
  const all = new Set([group])
  for (const one of all) for (const child of one.children) all.add(child)
  return [...all]
}

function hostsBelow(group: Group): ReadonlySet<Host> {
  const hosts = new Set<Host>()
  for (const one of below(group)) for (const host of one.own) hosts.add(host)
  return hosts
}

/** By depth, priority and name: later groups win. */
function groupHosts({ groups }: Assembly): void {
  const priorityOf = ({ variables }: Group): number => {
    const value = variables.findLast(one => one.has('ansible_group_priority'))?.get('ansible_group_priority')
    if (value?.kind === 'text') return Number(value.text) || 1
    return value?.kind === 'whole' ? Number(value.value) : 1
  }
  const ordered = [...groups.values()]
    .filter(({ name }) => name !== 'all')
    .map(group => ({ group, priority: priorityOf(group) }))
    .sort((a, b) => a.group.depth - b.group.depth || a.priority - b.priority || (a.group.name < b.group.name ? -1 : 1))
  for (const { group } of ordered) for (const host of group.hosts) (host as Host).groups.push(group)
}
