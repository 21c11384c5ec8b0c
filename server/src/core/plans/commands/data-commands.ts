/**
 * The commands that move or delete data. Each function builds a command together with its `data` tag, so that the
 * data-safety check sees what the operator will run.
 */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import type { DataOperation } from '../../changes/data-operation.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { formatRemoveNode } from '../../simulation/recovery/leaving-nodes.ts'
import { knownValue } from '../../source/fact.ts'
import { buildRebuildRetry } from '../membership/streamed-ranges.ts'
import { formatNames, formatNodes } from '../output/name-lists.ts'
import type { PlanRequest, PlanStepAction } from '../procedure.ts'
import { findKeyspace, findRfByDatacenter, isMappedTo } from '../replication/replication-edits.ts'
import { nodetoolCommands, quoteCqlName } from './operator-commands.ts'

export const listNames = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name)

export const listDatacenterNodes = ({ datacenters }: Cluster, name: string): readonly Node[] =>
  datacenters.find(datacenter => datacenter.name === name)?.nodes ?? []

function describeEachNode(datacenters: readonly Datacenter[]): string {
  const names = listNames(datacenters)
  if (names.length === 0) return 'each node'
  return `each node of ${names.length === 1 ? 'datacenter' : 'datacenters'} ${formatList(names, names.length)}`
}

const repairChecks = { verify: 'The command exits with status 0. If not, run it again on that node.', undo: [] }

/**
 * Builds a full repair of a keyspace, or of all keyspaces. With `-pr`, each range is repaired once instead of once per
 * replica, but the command must then run in every datacenter that has replicas.
 */
export function buildRepairAction(cluster: Cluster, keyspace?: string): PlanStepAction {
  const factors = keyspace === undefined ? undefined : findRfByDatacenter(findKeyspace(cluster, keyspace))
  return buildReplicaRepairAction(cluster, keyspace, factors)
}

/** Like `buildRepairAction`, for a keyspace that has the replication `factors` by then. Undefined means every node. */
export function buildReplicaRepairAction(
  cluster: Cluster,
  keyspace: string | undefined,
  factors: RfByDatacenter | undefined,
): PlanStepAction {
  const datacenters = cluster.datacenters.filter(({ name }) => !factors || (factors.get(name) ?? 0) > 0)
  const isEverywhere = datacenters.length === cluster.datacenters.length || cluster.nodesWithoutDatacenter.length > 0
  const nodes = isEverywhere ? cluster.nodes : datacenters.flatMap(datacenter => datacenter.nodes)
  const keyspaces = keyspace === undefined ? [] : [keyspace]
  return {
    kind: 'run',
    on: `${isEverywhere ? 'each node' : describeEachNode(datacenters)}, one at a time`,
    command: ['nodetool repair -full -pr', ...keyspaces.map(quoteShellWord)].join(' '),
    ...repairChecks,
    data: { kind: 'repair', keyspaces, nodes: listNames(nodes), isPrimaryRangeOnly: true },
  }
}

/** Builds a full repair of all ranges that one node stores. */
export function buildNodeRepairAction(node: string, label = node): PlanStepAction {
  return {
    kind: 'run',
    on: `node ${label}`,
    command: 'nodetool repair -full',
    ...repairChecks,
    data: { kind: 'repair', keyspaces: [], nodes: [node] },
  }
}

/** A rebuild that copies nothing also exits with status 0, so the data itself is compared. */
export function describeRebuildCheck(
  cluster: Cluster,
  { nodes, keyspaces, sourceDatacenter }: RebuildOperation,
): string {
  const target = cluster.datacenters.find(datacenter => datacenter.nodes.some(({ name }) => name === nodes[0]))?.name
  const [table] = cluster.keyspaces
    .filter(keyspace => !keyspace.isSystem && (keyspaces.length === 0 || keyspaces.includes(keyspace.name)))
    .filter(keyspace => isMappedTo(keyspace, target ?? ''))
    .flatMap(({ name, tables }) => tables.map(table => `${quoteCqlName(name)}.${quoteCqlName(table.name.value)}`))
  return joinSentences(
    `The Load of each rebuilt node in ${code(nodetoolCommands.status)} has grown by its share of the data.`,
    `At LOCAL_QUORUM, ${code(`SELECT * FROM ${table ?? 'KEYSPACE.TABLE'} LIMIT 100`)} returns the same rows`,
    `in ${target} as in ${sourceDatacenter}.`,
  )
}

type RebuildOperation = Extract<DataOperation, { kind: 'rebuild' }>

/** Builds the rebuild of one keyspace in a datacenter, or of all its keyspaces. */
export function buildRebuildAction(
  cluster: Cluster,
  target: string,
  source: string,
  keyspace?: string,
): PlanStepAction {
  const option = keyspace === undefined ? '' : `-ks ${quoteShellWord(keyspace)} `
  const data: RebuildOperation = {
    kind: 'rebuild',
    keyspaces: keyspace === undefined ? [] : [keyspace],
    nodes: listNames(listDatacenterNodes(cluster, target)),
    sourceDatacenter: source,
  }
  const leave = `Move the clients out of the new replicas in datacenter ${target}. If they wrote there, repair:`
  return {
    kind: 'run',
    on: `each node of datacenter ${target}`,
    command: `nodetool rebuild ${option}-- ${quoteShellWord(source)}`,
    verify: `The command exits with status 0. ${describeRebuildCheck(cluster, data)}`,
    ...buildRebuildRetry(cluster.version.series),
    undo: [{ kind: 'do', instruction: leave }, buildRepairAction(cluster, keyspace)],
    data,
  }
}

/** Builds the cleanup of one keyspace, or of all keyspaces. `on` describes the nodes. */
export function buildCleanupAction(nodes: readonly Node[], on: string, keyspace?: string): PlanStepAction {
  const keyspaces = keyspace === undefined ? [] : [keyspace]
  return {
    kind: 'run',
    on: `${on}, one at a time`,
    command: [nodetoolCommands.cleanup, ...keyspaces.map(quoteShellWord)].join(' '),
    verify: 'The command exits with status 0, and `nodetool compactionstats` lists no Cleanup task.',
    undo: 'A cleanup deletes the data that a node no longer owns.',
    isIrreversible: true,
    data: { kind: 'cleanup', keyspaces, nodes: listNames(nodes) },
  }
}

/** Returns a node's name with its address, by which nodetool lists it. */
function describeWithAddress({ name, addresses }: Node): string {
  const address = knownValue(addresses.effectiveBroadcast)
  return address === undefined || address === name ? name : `${name} (${address})`
}

/** The operator's confirmation that nodes are dead. */
export function buildConfirmDeadAction(nodes: readonly Node[]): PlanStepAction {
  return {
    kind: 'do',
    instruction: joinSentences(
      `Make sure that Cassandra cannot start again on the dead ${formatNodes(nodes)}.`,
      'Keep any old disks until the plan is finished.',
    ),
    verify: `On every live node, ${code(nodetoolCommands.status)} shows ${formatNames(nodes.map(describeWithAddress))} as DN.`,
    data: { kind: 'confirm-dead', nodes: listNames(nodes) },
  }
}

export function listRemoveNodeActions(
  cluster: Cluster,
  nodes: readonly Node[],
  isForced: boolean,
  hostIds: PlanRequest['hostIds'],
): readonly PlanStepAction[] {
  const hasService = hasMetadataService(cluster.version.series)
  const build = (group: readonly Node[], on: string, hostId: string): PlanStepAction => ({
    kind: 'run',
    on,
    command: formatRemoveNode(cluster, isForced, hostId),
    verify: joinSentences(
      `${code(nodetoolCommands.status)} no longer lists the dead node.`,
      '`nodetool removenode status` shows the progress.',
      !hasService && 'The command also succeeds if a stream fails, so never skip the repair.',
    ),
    // `force` drops every leaving node, also one that is being decommissioned (forceRemoveCompletion).
    retry: hasService
      ? "If it fails, run `nodetool abortremovenode --node HOST_ID` with the dead node's ID, and repeat the command."
      : 'If it still waits although no node streams or shows as UL, run `nodetool removenode force` on the same node.',
    undo: 'A removed node can join again only with empty data directories.',
    isIrreversible: true,
    data: { kind: 'remove-node', nodes: listNames(group) },
  })
  if (hostIds && nodes.every(({ name }) => hostIds.has(name)))
    return nodes.map(node => build([node], `one live node, for ${node.name}`, quoteShellWord(hostIds.get(node.name)!)))
  const names = `${nodes.length > 1 ? 'each of ' : ''}${formatNames(nodes.map(describeWithAddress))}`
  return [build(nodes, `one live node, for ${names}, with its Host ID from \`nodetool status\``, 'HOST_ID')]
}

/**
 * Builds the first start of a node that streams its data, as a new node or in place of a dead one. Its Retry never
 * resumes, because that skips what was written in between.
 */
export function buildStreamingStartAction(node: string, option?: string): PlanStepAction {
  const withOption = option === undefined ? '' : ` and the JVM option ${code(option)}`
  return {
    kind: 'do',
    instruction: `Start Cassandra on node ${node} with empty data directories${withOption}.`,
    verify: joinSentences(
      `${code(nodetoolCommands.netstats)} on it shows "Mode: NORMAL".`,
      `On another node, ${code(nodetoolCommands.status)} shows it as UN, with its share of the Load.`,
    ),
    retry: 'If streaming fails or the new node exits, stop it as the undo of this step says, and start again.',
    retryData: [{ kind: 'start-empty', nodes: [node] }],
  }
}
