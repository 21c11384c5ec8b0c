/**
 * What to do about nodes that have started with a mistake. Every surface takes the advice to empty such a node from
 * here, so that it always has a check on a running node. Each text is worded to follow a comma.
 */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { code, msg } from '../../format/message-template.ts'
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { chooseRunningNode, getMainRing } from '../../model/cluster/rank-sides.ts'
import { isOwnSeed } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { buildScenario, type Scenario } from '../scenario/scenario.ts'
import { adviseOnDownNodes, adviseOnNodes, type DownNodeAdvice, describeData } from './down-node-advice.ts'
import {
  checksRemainingNodes,
  formatDecommission,
  formatRemoveNode,
  interruptedDecommissionAdvice,
  listReplicaShortages,
  needsForce,
} from './leaving-nodes.ts'

export interface FreshStart {
  /** A `member` may have joined the ring, and so may a `stopped` node. One that is `apart` should not have. */
  readonly place: 'member' | 'stopped' | 'apart'
  /** A node without the mistake, if the caller can name one. */
  readonly witness?: Node | undefined
  /** Some node is in its own seed list, so it would join without its data. */
  readonly isSeed: boolean
  /** All the nodes that have the mistake, which may together hold the only copy of some data. */
  readonly affected?: readonly Node[]
}

/** For nodes that disagree, when the evidence does not show which of them are wrong. */
export const undecidedAdvice =
  'keep the data of all nodes, because it is unclear which are right. Save `nodetool status` and `nodetool describecluster` from only the ring that your clients use, and check again'

/** Says how nodes start over with the corrected files. Without `nodes`, the advice holds for any one node. */
export function adviseOnFreshStart(cluster: Cluster, nodes: readonly Node[], start: FreshStart): string {
  const { place, affected = nodes } = start
  const [it, its, they] = nodes.length > 1 ? ['them', 'their', 'they'] : ['it', 'its', 'it']
  const keep = (reason: string) => `keep ${its} data and leave ${it} as ${they} last ran, because ${reason}`
  if (place === 'apart') {
    if (nodes.some(node => getMainRing(cluster).has(node))) return keep(`saved output shows ${it} in the ring`)
    // A node outside the ring has no replica of it, whatever the RF.
    return joinSteps([
      checkAbsence(start, it),
      `back up any rows that clients wrote to ${it}`,
      ...listRestartSteps(start, nodes.length),
      'write those rows again',
    ])
  }
  const { copies, keyspacesAtRisk } = assessCopies(cluster, affected)
  if (copies === 'only-here') return keep(`${describeData(keyspacesAtRisk)} may have no other copy`)
  const steps = joinSteps([
    copies === 'unverified' && 'check that other nodes have replicas of every keyspace',
    ...listLeavingSteps(cluster, nodes.length > 0 ? nodes : cluster.nodes, place),
    checkAbsence(start, 'it'),
    ...listRestartSteps(start, 1),
  ])
  const advice = place === 'member' ? `${steps}. ${interruptedDecommissionAdvice}` : steps
  return nodes.length > 1 ? `take one node at a time: ${advice}` : advice
}

/**
 * Says how one of these nodes gets its data, if it has joined without streaming. A repair copies from other replicas.
 * At RF 1 there are none: the rows are on the old owners, which get their ranges back when the node leaves.
 */
export function adviseOnMissingData(cluster: Cluster, nodes: readonly Node[]): string {
  const { copies, keyspacesAtRisk } = assessCopies(cluster, nodes)
  const repair = `run ${formatRepair(onThatNode)} before any cleanup. Until then, reads ${nodes.length > 1 ? '' : 'below a quorum '}can miss rows`
  // The only node of a datacenter has nobody to hand its ranges to, and an operator decommissions its pods itself.
  const canLeave = ({ nodes: all }: Pick<Cluster, 'nodes'>) => all.length > 1 || !nodes.includes(all[0]!)
  if (copies === 'elsewhere' || !cluster.datacenters.every(canLeave)) return repair
  if (nodes.some(({ deployed }) => deployed?.operator))
    return `${repair}. A repair cannot restore rows at RF 1, which stay on their old nodes`
  const single = assessCopies(cluster, []).keyspacesAtRisk.filter(name => keyspacesAtRisk.includes(name))
  if (single.length === 0) {
    const command = formatDecommission(mayNeedForce(buildScenario(cluster), nodes))
    return `${repair}. If rows are still missing, as at RF 1, run ${code(command)} on ${nodes.length > 1 ? 'all such nodes, and then add them' : 'it, and add it'} again. ${interruptedDecommissionAdvice}`
  }
  const others = cluster.nodes.filter(node => !nodes.includes(node))
  // If any node may be affected, so may those that stay seeds.
  const start: FreshStart = {
    place: 'member',
    witness: chooseRunningNode(cluster, others),
    isSeed: others.length === 0 || nodes.some(node => isOwnSeed(cluster, node)),
  }
  const steps = joinSteps([
    ...listLeavingSteps(cluster, nodes, 'member'),
    nodes.length > 1 && 'do the same for every other such node',
    checkAbsence(start, 'it'),
    ...listRestartSteps(start, 1),
  ])
  return msg`reads can miss rows, and no repair can restore [keyspace|keyspaces] ${single} at RF 1, so do this before any cleanup: ${steps}. ${interruptedDecommissionAdvice}`
}

type Step = string | false

function joinSteps(all: readonly Step[]): string {
  const steps = all.filter(Boolean).map((step, index) => `(${index + 1}) ${step}`)
  return `${steps.slice(0, -1).join(', ')}, and ${steps.at(-1)}`
}

function assessCopies(cluster: Cluster, nodes: readonly Node[]): DownNodeAdvice {
  const names = new Set(nodes.map(({ name }) => name))
  return names.size > 0
    ? adviseOnNodes(cluster, ({ name }) => names.has(name))
    : adviseOnDownNodes(buildScenario(cluster))
}

const checkAbsence = ({ witness }: FreshStart, it: string): string =>
  `go on only if \`nodetool status\` on ${witness?.name ?? 'another node'} does not list ${it}`

/** A keyspace with an unknown RF may need every node. */
const mayNeedForce = ({ cluster, skippedKeyspaces }: Scenario, candidates: readonly Node[]): boolean =>
  skippedKeyspaces.size > 0 ? checksRemainingNodes(cluster) : candidates.some(node => needsForce(cluster, [node]))

/** The steps work for any one of `candidates`. */
function listLeavingSteps(
  declared: Cluster,
  candidates: readonly Node[],
  place: 'member' | 'stopped',
): readonly Step[] {
  const scenario = buildScenario(declared)
  const { cluster, assumedKeyspaces, skippedKeyspaces } = scenario
  const isForced = mayNeedForce(scenario, candidates)
  const remove = (how: string) => `remove it from the ring if it has joined (${how})`
  if (place === 'stopped') return [remove(`${code(formatRemoveNode(cluster, isForced, 'HOST_ID'))} on another node`)]
  // An assumed keyspace is in every datacenter, but no real one is in the misspelled datacenter of a single node.
  const shortages = candidates
    .flatMap(node => listReplicaShortages(cluster, [node]))
    .filter(({ keyspace, remaining }) => remaining > 0 || !assumedKeyspaces.has(keyspace))
  const losesQuorum = shortages.some(({ rf, remaining }) => remaining < computeQuorum(rf))
  return [
    // No node takes over these replicas, so a write that only this node has would be lost.
    shortages.length + skippedKeyspaces.size > 0 && `run ${formatRepair(onThatNode)}`,
    remove(`${code(formatDecommission(isForced))}${losesQuorum ? '; quorums fail until it is back' : ''}`),
  ]
}

/** The nodes of a separate ring all stop first. One that still ran would gossip its ring into the other. */
function listRestartSteps({ place, isSeed, witness }: FreshStart, count: number): readonly Step[] {
  const seed = witness ? ` (list ${witness.name} there)` : ''
  return [
    place !== 'stopped' && (count > 1 ? 'stop them all' : 'stop it'),
    `empty ${count > 1 ? 'their' : 'its'} data, commitlog and hints directories`,
    isSeed && `take ${count > 1 ? 'each' : 'it'} out of its own seed list until it has joined${seed}`,
    `start ${count > 1 ? 'them one at a time' : 'it again'} with the corrected files`,
  ]
}
