/** The restart batches as text, for `resilience`. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList, formatTruncatedList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { assumedKeyspaceName } from '../../simulation/scenario/scenario.ts'
import { type ClusterFault, listUnstartableHosts } from '../../simulation/verdict/cluster-faults.ts'
import type { ClusterRestartPlan, InterruptedWorkload } from '../../simulation/verdict/restart-plan.ts'
import { nameViews } from '../../simulation/wording/dependency-messages.ts'
import { blameFault, describeFaults, offerSuppression } from '../../simulation/wording/fault-messages.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import { buildReportListBlock, type ReportBlock } from '../document.ts'

const maxNodesPerBatch = 12

const replicationHint = 'If you know the replication, enter it with `--replication`. If keyspaces differ, try each.'

export const noFailoverNote = 'A restart does not count on a failover to another datacenter.'

/** Each batch counts on the nodes of the earlier ones working again, so no order is safe beside a fault. */
export function buildFaultBlocks(faults: readonly ClusterFault[]): readonly ReportBlock[] {
  const nodes = listUnstartableHosts(faults)
  const first = describeFaults(faults)[0]!.first
  const reason = nodes.length > 0 ? msg`[node|nodes] ${nodes} will not come back` : blameFault(first)
  return buildReportListBlock('Rolling restart', [
    `Do not begin a rolling restart, because ${reason}.`,
    `Fix what \`foretell check\` reports, and run this command again to get the order. ${offerSuppression(first)}.`,
  ])
}

/** The batches count only the known nodes, and would contradict a scorecard that has assumed ones. */
const knowsNodes = ({ nodes }: Cluster): boolean =>
  nodes.length > 1 && !nodes.some(({ isAssumed, draft }) => isAssumed || draft.listed?.isCounted)

export const offersRestarts = (cluster: Cluster, { batches }: ClusterRestartPlan): boolean =>
  knowsNodes(cluster) && batches.length > 0

/** `conditions` are further sentences about what can go wrong in the offered restarts. */
export function buildRestartBlocks(
  cluster: Cluster,
  plan: ClusterRestartPlan,
  conditions: readonly string[],
  verbose: boolean,
): readonly ReportBlock[] {
  const { nodes } = cluster
  const { batches, sequentialReason, blockedNodes, interruptedWorkloads } = plan
  if (!knowsNodes(cluster)) return []

  const heading = `Rolling restart${plan.isReplicationEntered ? ', with the replication that you entered' : ''}`
  const notes = [...describeInterruptions(interruptedWorkloads, cluster), ...conditions]

  if (plan.isDisputed)
    return buildReportListBlock(heading, [
      `Do not restart a node before you have saved the output again, because ${sequentialReason}.`,
    ])

  // If some nodes must not be restarted now, that comes first, and the others are only offered one at a time.
  if (blockedNodes.length > 0) {
    const maxNames = verbose ? nodes.length : maxNodesPerBatch
    const blocked = batches.length === 0 ? 'any node' : formatList(blockedNodes, maxNames, 'or')
    const asksForReplication =
      !plan.isReplicationEntered && cluster.keyspaces.some(({ name }) => name === assumedKeyspaceName)
    const offer = `${notes.length > 0 ? 'If you accept that, you' : 'You'} can restart ${batches.length > 1 ? 'one at a time: ' : ''}`
    return buildReportListBlock(heading, [
      `Do not restart ${blocked} now, because ${sequentialReason}.`,
      ...describeUnprovenNodes(plan, maxNames),
      ...(asksForReplication ? [replicationHint] : []),
      ...(batches.length === 0 ? [] : [...notes, `${offer}${formatList(batches.flat(), maxNames)}.`]),
    ])
  }

  // A table in which every batch has one node would say no more than this sentence.
  if (sequentialReason !== undefined || batches.length === nodes.length)
    return buildReportListBlock(heading, [...notes, adviseOneAtATime(plan)])

  const rows = batches.map((batch, index) => [
    String(index + 1),
    formatTruncatedList(batch, verbose ? batch.length : maxNodesPerBatch),
  ])
  return [{ kind: 'table', heading, columns: ['Batch', 'Nodes that can be down together'], rows, notes }]
}

function adviseOneAtATime({ sequentialReason, interruptedWorkloads }: ClusterRestartPlan): string {
  if (sequentialReason) return `Restart one node at a time, because ${sequentialReason}.`
  return msg`Restart one node at a time${interruptedWorkloads.length > 0 && ' to keep those errors to a minimum'}.`
}

function describeUnprovenNodes(
  { blockedNodes, criticalNodes, unprovenReason }: ClusterRestartPlan,
  maxNames: number,
): readonly string[] {
  if (unprovenReason === undefined || criticalNodes.length === blockedNodes.length) return []
  if (criticalNodes.length === 0) return [`No restart is known to be safe, because ${unprovenReason}.`]
  return [
    `A restart of ${formatList(criticalNodes, maxNames, 'or')} can break a quorum.`,
    `The other nodes are not known to be safe, because ${unprovenReason}.`,
  ]
}

/** Keyspaces that are interrupted at the same level for the same clients share a sentence. */
function describeInterruptions(workloads: readonly InterruptedWorkload[], { datacenters }: Cluster): readonly string[] {
  const getCause = ({ level, login, views, needsFailover, operation }: InterruptedWorkload): string =>
    [level, operation === 'truncate', login, views && nameViews(views), needsFailover].join()
  const byKeyspace = groupBy(workloads, workload => `${workload.keyspace} ${getCause(workload)}`)
  const located = [...byKeyspace.values()].map(group => {
    const clients = unique(group.map(({ clientDatacenter }) => clientDatacenter))
    return { ...group[0]!, where: datacenters.length > 1 ? ` in ${formatList(clients, 5)}` : '' }
  })
  return [...groupBy(located, workload => `${getCause(workload)} ${workload.where}`).values()].map(group => {
    const { level, login, where, views, needsFailover, operation } = group[0]!
    const effect = 'can fail, even while only one node restarts.'
    if (login === 'assumed')
      return `If system_auth still has its default replication, logins and requests${where} ${effect}`
    if (login) return `Logins and requests${where} ${effect}`
    const keyspaces = nameKeyspaces(group)
    if (operation === 'truncate') return `TRUNCATE in ${keyspaces} fails while any node restarts.`
    const requests = views
      ? `${level} writes that update ${nameViews(views)} in ${keyspaces}`
      : `${level} on ${keyspaces}`
    return joinSentences(
      `${requests} can fail${where && ` for clients${where}`}, even while only one node restarts.`,
      needsFailover && noFailoverNote,
    )
  })
}
