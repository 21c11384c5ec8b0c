/** Merges the outputs of one cluster into one set of facts, and decides which nodes are its members. */

import { sumBy } from '../../collections/lists.ts'
import { allAspects, type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { located } from '../../source/span.ts'
import type {
  ClusterOutput,
  KeyspaceRecord,
  NodeRecord,
  SettingsOutput,
} from '../../syntax/saved-output/saved-output.ts'
import { listConflictingOutputs } from './conflicting-outputs.ts'
import { showsDefaultLocation } from './default-location.ts'
import {
  findOutputClusterName,
  findSettingsAddress,
  getKeyKind,
  type IdentityKey,
  isSettingsOutput,
  memberListKinds,
  toHostKey,
} from './identity-keys.ts'
import { judgeJoin } from './joining-members.ts'
import type { KeyedOutput } from './keyed-outputs.ts'
import { matchRecords, type NodeRecords } from './match-records.ts'
import type { ObservedCluster, ObservedNode } from './observed.ts'
import { findPrintedSetting } from './observed-settings.ts'
import { findStateDoubts } from './state-doubts.ts'

export interface MergedOutputs {
  readonly cluster: ObservedCluster
  readonly nodes: ReadonlyMap<ObservedNode, readonly IdentityKey[]>
  /** The addresses in outputs that cannot be matched to the members, because those have only names. */
  readonly unmatchedAddresses: ReadonlySet<string>
  readonly notAnalyzed: readonly NotAnalyzed[]
}

export function mergeOutputs(keyed: readonly KeyedOutput[]): MergedOutputs {
  const outputs = keyed.map(({ output }) => output)
  const clusterOutputs = outputs.filter((output): output is ClusterOutput => !isSettingsOutput(output))
  const allRecords = matchRecords(keyed)
  const fullList = findFullList(clusterOutputs)
  const keyspaces = mergeKeyspaces(clusterOutputs)
  const { members, replacements, unmatched, unmatchedDown } = selectMembers(allRecords, fullList, keyspaces)

  const replaced = new Set(allRecords.flatMap(listReplacedKeys))
  const others = allRecords.filter(records => !isListed(records, fullList))
  const shown = new Map<ObservedNode, readonly IdentityKey[]>(
    [...members, ...others].map(records => {
      const isReplaced = [...records.keys].some(key => replaced.has(key))
      const node = mergeRecords(records, isListed(records, fullList), replacements.get(records), keyspaces)
      return [isReplaced && node.mode !== 'joining' ? { ...node, state: 'down' as const } : node, [...records.keys]]
    }),
  )

  const shownMembers = [...shown.keys()].filter(({ isMember }) => isMember)
  const doubts = findStateDoubts({ outputs: clusterOutputs, members: shownMembers, allRecords, unmatchedDown })
  const nodes = new Map(
    [...shown].map(([node, keys]) => {
      const doubt = doubts.get(node)
      return [doubt ? { ...node, state: 'unknown' as const, doubt } : node, keys]
    }),
  )

  const findSetting = (name: string) =>
    outputs.filter(isSettingsOutput).flatMap(output => findPrintedSetting(output, name)?.value ?? [])[0]
  const findClass = (field: 'snitch' | 'partitioner', setting: string) => {
    const name = findFirst(clusterOutputs, field) ?? findSetting(setting)
    return name && located(name.value.slice(name.value.lastIndexOf('.') + 1), name.span)
  }

  const counts = clusterOutputs.map(({ datacenters = [] }) => sumBy(datacenters, ({ nodes }) => nodes))
  const hasMemberList = fullList !== undefined && counts.every(count => count <= members.length)
  const cluster: ObservedCluster = {
    outputs,
    members: [...nodes.keys()].filter(({ isMember }) => isMember),
    areMembersPresent: clusterOutputs.some(
      ({ kind, timing }) => timing === 'present' && memberListKinds.includes(kind),
    ),
    hasMemberList,
    hasAllMembers:
      hasMemberList && findFullList(clusterOutputs.filter(output => !output.mayBeIncomplete)) !== undefined,
    hasAllKeyspaces: clusterOutputs.some(listsAllKeyspaces),
    keyspaces,
    clusterName: outputs.map(findOutputClusterName).find(Boolean),
    snitch: findClass('snitch', 'endpoint_snitch'),
    partitioner: findClass('partitioner', 'partitioner') ?? inferPartitioner([...nodes.keys()]),
    version:
      clusterOutputs.flatMap(output => findFirst(output.nodes, 'version') ?? [])[0] ??
      findFirst(outputs.filter(isSettingsOutput), 'version'),
  }

  const reason =
    'Its nodes cannot be matched to those of the other output, because their names differ. ' +
    'Run every nodetool command with -r, or none.'
  const firstUnmatched = new Set(unmatched.filter(isInRing).map(({ views }) => views[0]!.output))
  const assigned = new Set(allRecords.flatMap(({ settings }) => settings))
  const anonymous = outputs.filter(output => output.kind === 'nodetool-get' && !assigned.has(output))
  const notAnalyzed = [
    ...[...firstUnmatched].map(({ span }) => notAnalyzedAt(span, reason, allAspects)),
    ...anonymous.map(({ span }) => notAnalyzedAt(span, anonymousSettingReason, allAspects)),
    ...listConflictingOutputs(clusterOutputs, members),
  ]

  const unmatchedAddresses = new Set([...unmatched, ...unmatchedDown].flatMap(({ keys }) => listHosts(keys, 'ip')))
  return { cluster, nodes, unmatchedAddresses, notAnalyzed }
}

const anonymousSettingReason =
  'This output does not show which node printed it. Save it in one file with the `nodetool info` of that node.'

function findFirst<T, K extends keyof T>(items: readonly T[], field: K): T[K] | undefined {
  return items.find(item => item[field] !== undefined)?.[field]
}

/** Finds the most reliable list of all members. `system.peers` counts only together with `system.local`. */
function findFullList(outputs: readonly ClusterOutput[]): ClusterOutput | undefined {
  const findWhole = (kind: string) =>
    outputs.find(output => output.kind === kind && !output.isIncomplete && output.nodes.length > 0)
  return memberListKinds
    .filter(kind => kind !== 'system-peers' || findWhole('system-local'))
    .map(findWhole)
    .find(Boolean)
}

function isListed({ views }: NodeRecords, fullList: ClusterOutput | undefined): boolean {
  return views.some(
    ({ output: { kind } }) =>
      memberListKinds.includes(kind) ||
      (kind === 'system-local' && (fullList?.kind ?? 'system-peers') === 'system-peers'),
  )
}

const listReplacedKeys = ({ views }: NodeRecords): readonly IdentityKey[] =>
  views.flatMap(({ record }) => (record.replaces === undefined ? [] : toHostKey(record.replaces)))

const isInRing = ({ views }: NodeRecords): boolean =>
  views.some(({ output: { kind } }) => kind === 'status' || kind === 'ring')

/**
 * Selects the members. `replacements` maps a joining node to the dead node that the ring no longer shows, and
 * `unmatched` and `unmatchedDown` are rows that may repeat other members under another name.
 */
function selectMembers(
  allRecords: readonly NodeRecords[],
  fullList: ClusterOutput | undefined,
  keyspaces: readonly KeyspaceRecord[],
) {
  const listed = allRecords.filter(records => isListed(records, fullList))
  const replacements = new Map<NodeRecords, string>()
  if (!fullList || fullList.kind === 'system-peers')
    return { members: listed, replacements, unmatched: [], unmatchedDown: [] }

  const isInFullList = ({ views }: NodeRecords) => views.some(({ output }) => output === fullList)
  const certain = listed.filter(isInFullList)
  const hasKind = ({ keys }: NodeRecords, kind: string) => [...keys].some(key => getKeyKind(key) === kind)
  const comparableKinds = ['id', 'ip', 'name'].filter(kind => certain.every(records => hasKind(records, kind)))
  const isDistinct = (records: NodeRecords) => comparableKinds.some(kind => hasKind(records, kind))

  const extras = listed.filter(records => !isInFullList(records))
  const joining = certain.filter(({ views }) => views[0]!.record.mode === 'joining')
  const ringKeys = new Set(listed.filter(isInRing).flatMap(({ keys }) => [...keys]))

  // describecluster keeps a node as UNREACHABLE while it is replaced, and for three days after it was removed.
  const unreachable = extras.filter(
    ({ views }) =>
      views.every(({ output }) => output.kind === 'describecluster') && views[0]!.record.state?.value !== 'up',
  )
  for (const records of joining.filter(isInRing)) {
    const hasGossip = records.views.some(({ output }) => output.kind === 'gossipinfo')
    const isPlainJoin = hasGossip || judgeJoin(records.views, keyspaces) === 'join'
    const suspects = isPlainJoin
      ? []
      : unreachable.filter(isDistinct).map(({ views }) => views[0]!.record.address?.value)
    const dead = [...records.views.map(({ record }) => record.replaces), ...suspects].find(Boolean)
    if (dead !== undefined && !ringKeys.has(toHostKey(dead))) replacements.set(records, dead)
  }

  const deadKeys = new Set([...replacements.values()].map(toHostKey))
  const remaining = extras.filter(
    records => !unreachable.includes(records) && ![...records.keys].some(key => deadKeys.has(key)),
  )
  return {
    members: [...certain, ...remaining.filter(isDistinct)],
    replacements,
    unmatched: remaining.filter(records => !isDistinct(records)),
    unmatchedDown: unreachable.filter(records => !isDistinct(records)),
  }
}

const listHosts = (keys: ReadonlySet<IdentityKey>, kind: string): readonly string[] =>
  [...keys].flatMap(key => (getKeyKind(key) === kind ? key.slice(kind.length + 1) : []))

function mergeRecords(
  { keys, views, settings }: NodeRecords,
  isMember: boolean,
  replaces: string | undefined,
  keyspaces: readonly KeyspaceRecord[],
): ObservedNode {
  const records = views.map(({ record }) => record)
  // A node that sees another one as down may not have its gossip, and then shows a default location for it.
  const byTrust = [...records.filter(({ state }) => state?.value === 'up'), ...records]
  const states = records.map(({ state }) => state?.value)

  const printed = [
    ...records.flatMap(({ address }) => address?.value ?? []),
    ...settings.flatMap(output => findSettingsAddress(output) ?? []),
  ]
  const printedIp = printed.map(toHostKey).find(key => getKeyKind(key) === 'ip')
  const tokens = findTokens(records)
  const datacenter = findFirst(byTrust, 'datacenter')
  const hidesDeadNode = judgeJoin(views, keyspaces) === 'replacement'

  return {
    span: (records[0] ?? settings[0]!).span,
    address: printedIp?.slice('ip '.length) ?? printed[0],
    aliases: [...listHosts(keys, 'ip'), ...listHosts(keys, 'name')],
    hostId: findFirst(records, 'hostId'),
    state: (['down', 'up'] as const).find(state => states.includes(state)) ?? 'unknown',
    mode: records.find(({ mode = 'normal' }) => mode !== 'normal')?.mode ?? 'normal',
    datacenter,
    rack: findFirst(byTrust, 'rack'),
    hasDefaultLocation: views.some(view => view.record.datacenter === datacenter && showsDefaultLocation(view)),
    tokenCount: findFirst(records, 'tokenCount') ?? (tokens && located(tokens.value.length, tokens.span)),
    tokens,
    version: findFirst(records, 'version') ?? findFirst(settings, 'version'),
    isReplacement: replaces !== undefined || hidesDeadNode,
    isReplacementUnsure: replaces !== undefined && !hidesDeadNode && findFirst(records, 'replaces') === undefined,
    replaces,
    isMember,
    views,
    settings,
    logSettings: settings.findLast(({ kind }) => kind === 'log-settings'),
    tableSettings: mergeCurrentSettings(settings),
  }
}

/** Adds the values that nodetool printed to the settings table, which wins where both have one. */
function mergeCurrentSettings(outputs: readonly SettingsOutput[]): SettingsOutput | undefined {
  const table = outputs.findLast(({ kind }) => kind === 'settings-table')
  const printed = outputs.filter(({ kind }) => kind === 'nodetool-get')
  if (!printed[0]) return table
  const settings = [...printed, ...(table ? [table] : [])].flatMap(output => output.settings)
  const byName = new Map(settings.map(setting => [setting.name.value, setting]))
  return { ...(table ?? printed[0]), settings: [...byName.values()] }
}

/** A list of tokens that disagrees with the node's token count is cut off or out of date. */
function findTokens(records: readonly NodeRecord[]): ObservedNode['tokens'] {
  const count = findFirst(records, 'tokenCount')?.value
  const record = records.find(({ tokens }) => tokens?.length && tokens.length === (count ?? tokens.length))
  return record && located(record.tokens!, record.span)
}

const maxMurmur3Token = 2n ** 63n - 1n

function inferPartitioner(nodes: readonly ObservedNode[]): ObservedCluster['partitioner'] {
  const tokens = nodes.find(node => node.tokens?.value.some(token => token > maxMurmur3Token))?.tokens
  return tokens && located('RandomPartitioner', tokens.span)
}

/** Every cluster has `system_auth` and `system_traces`, so a list without them is the result of a filter. */
export function listsAllKeyspaces({ isIncomplete, mayBeIncomplete, keyspaces }: ClusterOutput): boolean {
  const names = keyspaces.map(({ name }) => name.value)
  return !isIncomplete && !mayBeIncomplete && names.includes('system_auth') && names.includes('system_traces')
}

function mergeKeyspaces(outputs: readonly ClusterOutput[]): readonly KeyspaceRecord[] {
  const byName = new Map<string, KeyspaceRecord>()
  for (const keyspace of outputs.flatMap(({ keyspaces }) => keyspaces))
    if (!byName.has(keyspace.name.value)) byName.set(keyspace.name.value, keyspace)
  return [...byName.values()]
}
