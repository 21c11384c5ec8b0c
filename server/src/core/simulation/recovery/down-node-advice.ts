/**
 * What to do about nodes that are down. Rules, `explain`, `simulate`, plans and the panel all take it from here,
 * because a replacement or a removal loses the data that has no replica on a live node.
 */

import { omitNetwork } from '../../analysis/failure/simulated-cluster.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { getTotalRf, omitDatacenters } from '../../analysis/ring/cluster-topology.ts'
import { memoizeWithKey } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds } from '../../catalog/cql-replication.ts'
import { mentionPlan } from '../../format/commands.ts'
import { formatDuration } from '../../format/duration.ts'
import { msg } from '../../format/message-template.ts'
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { text, type Wording } from '../../format/text.ts'
import { getRingReplication, listReplicaDatacenters } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { holdsData } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { findKeyspaceListProblem } from '../../model/observed/keyspace-evidence.ts'
import { findUnansweredView } from '../../model/observed/state-doubts.ts'
import { addDownNodes } from '../assessment/down-node-impact.ts'
import { simulateRequestIfCertain } from '../assessment/simulate-failure.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { assumedKeyspaceName, buildScenario, type Scenario } from '../scenario/scenario.ts'
import { getOutageSettings, type OutageSettings } from './failure-timeline.ts'

export interface DownNodeAdvice {
  /** `unverified`: some replication or some node is unknown. `only-here`: the nodes may have the only copy. */
  readonly copies: 'elsewhere' | 'unverified' | 'only-here'
  /** The keyspaces for which it is not certain that every range has a replica on a node that is up. */
  readonly keyspacesAtRisk: readonly string[]
  /** The first thing to do. Like `fallback`, it is one line without a final period. */
  readonly start: string
  /** What to do if the nodes cannot come back. */
  readonly fallback: Wording
  /** The same advice as a step before another outage: a phrase in lower case, and sentences without their periods. */
  readonly restore: { readonly action: string; readonly conditions: readonly Wording[] }
}

export interface AdviceOptions {
  /** The nodes to advise on, if not all of the failure. */
  readonly nodes?: readonly Node[]
  /** The nodes are to leave the ring for good, instead of being replaced. */
  readonly removes?: boolean
  /** A finding has named the nodes in its headline. */
  readonly omitsNames?: boolean
}

/** The same advice for the page of a rule, which knows no cluster. */
export const generalDownNodeAdvice: readonly Wording[] = [
  `Start the node again. Hints cover an outage of up to max_hint_window (3 hours by default). After a longer one, run ${formatRepair(onThatNode)}.`,
  text`After gc_grace_seconds, its old data can bring deleted rows back. Then, or if it cannot start, use ${mentionPlan('replace-node', '--node NODE')}, which checks that live nodes have all its data.`,
  'Never replace or remove a node that has the only copy of some data. Start it with its disk, or restore a backup.',
]

/** Without `failure`, the advice holds for any one node. Without `scenario`, it holds for any cluster. */
export function adviseOnDownNodes(
  scenario: Scenario | undefined,
  failure?: Failure,
  {
    removes,
    omitsNames,
    nodes = scenario && failure ? listDownNodes(scenario.cluster, failure) : [],
  }: AdviceOptions = {},
): DownNodeAdvice {
  const keyspacesAtRisk = scenario ? listKeyspacesAtRisk(scenario, failure) : []
  const [it, its, has] = nodes.length > 1 ? ['them', 'their', 'they have'] : ['it', 'its', 'it has']
  const named = omitsNames ? [] : nodes
  const subject = named.length > 0 ? msg`${named}` : `the node${nodes.length > 1 ? 's' : ''}`
  const repair = `To repair ${it}, run ${formatRepair({ on: it, isOneNode: nodes.length < 2 })}`

  // Old data is better than none, so gc_grace_seconds sets no limit for the only copy.
  if (keyspacesAtRisk.length > 0) {
    const data = describeData(keyspacesAtRisk)
    const fallback = removes
      ? `Look for ${its} old volumes or a backup first: ${data} may have no other copy, and \`nodetool removenode\` gives that up`
      : `Do not replace or remove ${subject}, which can lose ${data}. If a disk is lost, restore it from a backup`
    return {
      copies: 'only-here',
      keyspacesAtRisk,
      start: `Start ${subject} again with ${its} data, because ${data} may have no other copy`,
      fallback,
      restore: { action: `start ${subject} again with ${its} data and repair ${it}`, conditions: [repair, fallback] },
    }
  }

  const grace =
    scenario && failure && findGraceSeconds(scenario.cluster, getOutageSettings(scenario.cluster, failure, undefined))
  const limit = grace ? `${formatDuration(grace * 1000, 'rounded')} (gc_grace_seconds)` : 'gc_grace_seconds'
  const command = removes
    ? `remove ${it} with \`nodetool removenode HOST_ID\`, then run ${formatRepair()}`
    : text`use ${mentionPlan('replace-node', `--node ${toArgument(named[0]?.name, 'NODE')}`)}`

  // No known keyspace is at risk, but one that the files do not show may be.
  const isVerified = scenario !== undefined && knowsEveryReplica(scenario)
  return {
    copies: isVerified ? 'elsewhere' : 'unverified',
    keyspacesAtRisk,
    start: `Start ${subject} again, unless ${has} been down for more than ${limit}`,
    fallback: text`If ${subject} cannot come back${isVerified ? '' : ', and every keyspace has replicas on live nodes'}, ${command}`,
    restore: {
      action: `start ${subject} and repair ${it}`,
      conditions: [
        repair,
        `If ${has} been down for more than ${limit}, do not start ${it}, because deleted rows can come back`,
        text`Instead, ${command}${isVerified ? '' : ', once you know that every keyspace has replicas on live nodes'}`,
      ],
    },
  }
}

/** Advises on the members that saved output shows as stopped. Returns undefined if there are none. */
export function adviseOnSavedState(scenario: Scenario, options?: AdviceOptions): DownNodeAdvice | undefined {
  const nodes = (scenario.savedState?.down ?? []).filter(
    ({ observed }) => observed!.state === 'down' && observed!.mode !== 'joining' && !findUnansweredView(observed),
  )
  return nodes.length > 0
    ? adviseOnDownNodes(scenario, addDownNodes(scenario, noFailure), { nodes, ...options })
    : undefined
}

/** Advises on some nodes, in addition to those that saved output shows as down. Without any, it advises on those. */
export function adviseOnNodes(cluster: Cluster, isLost: (node: Node) => boolean): DownNodeAdvice {
  const scenario = buildScenario(cluster)
  const all = getClusterAnalysisInput(scenario.cluster).nodes
  const hosts = new Set(all.flatMap((node, index) => (isLost(node) ? index : [])))
  if (hosts.size === 0) return adviseOnSavedState(scenario) ?? adviseOnDownNodes(scenario)
  return adviseOnDownNodes(scenario, addDownNodes(scenario, { ...noFailure, hosts }), { nodes: all.filter(isLost) })
}

export function describeData(keyspaces: readonly string[]): string {
  const names = keyspaces.filter(name => name !== assumedKeyspaceName)
  return names.length > 0 ? msg`part of [keyspace|keyspaces] ${names}` : 'some data'
}

const knowsEveryReplica = ({ assumedKeyspaces, skippedKeyspaces, savedState, cluster }: Scenario): boolean =>
  assumedKeyspaces.size + skippedKeyspaces.size === 0 && !savedState?.isPartial && !findKeyspaceListProblem(cluster)

const listDownNodes = (cluster: Cluster, { hosts }: Failure): readonly Node[] =>
  getClusterAnalysisInput(cluster).nodes.filter((_, index) => hosts.has(index))

/** Returns a name for a command that can be pasted. A name that a shell could misread is left to the reader. */
export const toArgument = (name = '', placeholder = 'NAME'): string => (/^\w[\w.-]*$/.test(name) ? name : placeholder)

/**
 * Returns the shortest gc_grace_seconds above 0. A keyspace whose tables are not in the files is assumed to use the
 * default.
 */
export function findGraceSeconds({ keyspaces }: Cluster, { tables = [] }: OutageSettings): number {
  const graces = tables.map(({ gcGraceSeconds }) => gcGraceSeconds).filter(seconds => seconds > 0)
  const hasUnseenTables =
    graces.length === 0 || keyspaces.some(keyspace => !keyspace.isSystem && keyspace.tables.length === 0)
  return Math.min(...graces, hasUnseenTables ? defaultGcGraceSeconds : Number.POSITIVE_INFINITY)
}

const listDataKeyspaces = (cluster: Cluster): readonly Keyspace[] =>
  cluster.keyspaces.filter(keyspace => getRingReplication(keyspace) && holdsData(cluster, keyspace))

export function hasSingleReplica(keyspace: Keyspace): boolean {
  const replication = getRingReplication(keyspace)
  return replication !== undefined && getTotalRf(replication) === 1
}

/** A single replica misses no write that succeeded, so it needs no repair, and no deleted data can come back. */
export const hasOnlySingleReplicas = (scenario: Scenario): boolean =>
  knowsEveryReplica(scenario) && listDataKeyspaces(scenario.cluster).every(hasSingleReplica)

function listKeyspacesAtRisk({ cluster }: Scenario, failure: Failure | undefined): readonly string[] {
  if (failure) return getKeyspacesAtRisk(cluster, failure)
  return listDataKeyspaces(cluster).flatMap(keyspace => (hasSingleReplica(keyspace) ? keyspace.name : []))
}

const getKeyspacesAtRisk = memoizeWithKey(findKeyspacesAtRisk, (cluster, failure) => [cluster, failure])

/** The network is ignored. */
function findKeyspacesAtRisk(cluster: Cluster, failure: Failure): readonly string[] {
  const simulated = omitNetwork(getClusterAnalysisInput(cluster).simulated)
  const joining = [...(simulated.joiningDatacenters ?? [])]
  const survivor = simulated.topology.nodes.find(
    (node, index) => !failure.hosts.has(index) && node.coordinates !== false && !joining.includes(node.datacenter),
  )
  return listDataKeyspaces(cluster).flatMap(keyspace => {
    const replication = getRingReplication(keyspace)!
    if (listReplicaDatacenters(cluster, replication).every(name => joining.includes(name))) return []
    // Replicas in a joining datacenter are still empty.
    const populated = joining.length > 0 ? omitDatacenters(replication, joining) : replication
    const read = survivor && ({ operation: 'read', level: 'ONE', datacenter: survivor.datacenter } as const)
    return read && simulateRequestIfCertain(simulated, populated, read, failure)?.verdict === 'survives'
      ? []
      : keyspace.name
  })
}
