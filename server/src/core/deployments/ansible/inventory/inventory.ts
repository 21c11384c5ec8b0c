/** The hosts and groups of an Ansible inventory, assembled from its files in the order that Ansible uses. */

import { addToGroup } from '../../../collections/group-by.ts'
import { inputLimits, throwIfOverLimit } from '../../../source/limits.ts'
import type { Span } from '../../../source/span.ts'
import type { JinjaValue } from '../jinja/value.ts'
import type { InventoryEntry, InventoryHostEntry } from './inventory-entries.ts'

export interface InventoryHost {
  readonly name: string
  /** The first mention of the host. */
  readonly span: Span
  /** Inline variables, one map for each entry of the host, in order. */
  readonly variables: readonly ReadonlyMap<string, JinjaValue>[]
  /** All groups of the host except `all`, from lowest to highest variable precedence. */
  readonly groups: readonly InventoryGroup[]
}

export interface InventoryGroup {
  readonly name: string
  /** The first place that lists the group's hosts or children. Undefined for a group that is only referenced. */
  readonly span?: Span
  readonly variables: readonly ReadonlyMap<string, JinjaValue>[]
  /** The hosts of the group and of its children, in the order that templates see them. */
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
  readonly directHosts: Set<Host>
  readonly variables: ReadonlyMap<string, JinjaValue>[]
  readonly hosts: InventoryHost[]
  depth: number
}

interface Host extends InventoryHost {
  readonly variables: ReadonlyMap<string, JinjaValue>[]
  readonly groups: Group[]
}

interface InventoryBuilder {
  readonly groups: Map<string, Group>
  readonly hosts: Map<string, Host>
  /** Child groups that are referenced before they are declared, with their parents. */
  readonly pendingChildren: Map<string, string[]>
}

export function assembleInventory(entries: readonly InventoryEntry[]): Inventory {
  const builder: InventoryBuilder = { groups: new Map(), hosts: new Map(), pendingChildren: new Map() }
  addChild(getOrCreateGroup(builder, 'all'), getOrCreateGroup(builder, 'ungrouped'))
  for (const entry of entries) addEntry(builder, entry)
  for (const [child, parents] of builder.pendingChildren)
    for (const parent of parents) addChild(getOrCreateGroup(builder, parent), getOrCreateGroup(builder, child))
  const all = getOrCreateGroup(builder, 'all')
  const ungrouped = getOrCreateGroup(builder, 'ungrouped')
  for (const group of builder.groups.values()) if (group !== all && group.parents.length === 0) addChild(all, group)
  const grouped = new Set<Host>()
  for (const group of builder.groups.values())
    if (group !== all && group !== ungrouped) for (const host of group.directHosts) grouped.add(host)
  for (const host of builder.hosts.values()) {
    if (grouped.has(host)) ungrouped.directHosts.delete(host)
    else ungrouped.directHosts.add(host)
  }
  for (const group of builder.groups.values()) group.hosts.push(...collectHosts(group))
  assignGroupsToHosts(builder)
  return builder
}

function getOrCreateGroup({ groups }: InventoryBuilder, name: string): Group {
  const existing = groups.get(name)
  if (existing) return existing
  const group: Group = { name, children: [], parents: [], directHosts: new Set(), variables: [], hosts: [], depth: 0 }
  groups.set(name, group)
  return group
}

function addEntry(builder: InventoryBuilder, entry: InventoryEntry): void {
  const { groups, pendingChildren } = builder
  if (entry.kind === 'group') {
    const group = getOrCreateGroup(builder, entry.name)
    if (entry.isVarsOnly) return
    group.span ??= entry.span
    for (const parent of pendingChildren.get(entry.name) ?? []) addChild(getOrCreateGroup(builder, parent), group)
    pendingChildren.delete(entry.name)
  } else if (entry.kind === 'child') {
    const child = groups.get(entry.name)
    if (child) addChild(getOrCreateGroup(builder, entry.group), child)
    else addToGroup(pendingChildren, entry.name, entry.group)
  } else if (entry.kind === 'variables') getOrCreateGroup(builder, entry.group).variables.push(entry.variables)
  else addHosts(builder, entry)
}

function addHosts(builder: InventoryBuilder, { names, group, variables, span }: InventoryHostEntry): void {
  const { hosts } = builder
  for (const name of names) {
    const host = hosts.get(name) ?? { name, span, variables: [], groups: [] }
    hosts.set(name, host)
    throwIfOverLimit(inputLimits.ansibleHosts, hosts.size, span)
    if (variables.size > 0) host.variables.push(variables)
    getOrCreateGroup(builder, group).directHosts.add(host)
  }
}

/** Adds a child group, unless that would create a cycle. */
function addChild(parent: Group, child: Group): void {
  if (parent.children.includes(child) || listSubtree(child).includes(parent)) return
  parent.children.push(child)
  child.parents.push(parent)
  propagateDepth(child, parent.depth + 1)
}

function propagateDepth(group: Group, depth: number): void {
  if (group.depth >= depth) return
  if (group.span) throwIfOverLimit(inputLimits.ansibleGroupDepth, depth, group.span)
  group.depth = depth
  for (const child of group.children) propagateDepth(child, depth + 1)
}

/** Lists a group and its descendants in breadth-first order. */
function listSubtree(group: Group): readonly Group[] {
  const visited = new Set([group])
  for (const parent of visited) for (const child of parent.children) visited.add(child)
  return [...visited]
}

function collectHosts(group: Group): ReadonlySet<Host> {
  const hosts = new Set<Host>()
  for (const descendant of listSubtree(group)) for (const host of descendant.directHosts) hosts.add(host)
  return hosts
}

/** Fills in the groups of each host, sorted by depth, priority and name. Later groups take precedence. */
function assignGroupsToHosts({ groups }: InventoryBuilder): void {
  const getPriority = ({ variables }: Group): number => {
    const value = variables.findLast(map => map.has('ansible_group_priority'))?.get('ansible_group_priority')
    if (value?.kind === 'text') return Number(value.text) || 1
    return value?.kind === 'whole' ? Number(value.value) : 1
  }
  const ordered = [...groups.values()]
    .filter(({ name }) => name !== 'all')
    .map(group => ({ group, priority: getPriority(group) }))
    .sort((a, b) => a.group.depth - b.group.depth || a.priority - b.priority || (a.group.name < b.group.name ? -1 : 1))
  for (const { group } of ordered) for (const host of group.hosts) (host as Host).groups.push(group)
}
