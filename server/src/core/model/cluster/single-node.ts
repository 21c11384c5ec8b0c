/** Detects single-node clusters and labs, which need little advice about redundancy or production settings. */

import { memoize } from '../../cache/memoize.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { Node, SeedEntry } from '../node/node.ts'
import { getRawNodeSetting } from '../node/setting.ts'
import type { Cluster } from './cluster.ts'
import { mayHaveExternalNodes } from './further-nodes.ts'
import { getKnowledge } from './knowledge.ts'

/** Checks whether the cluster has one node and nothing suggests that the workspace shows only a part of it. */
export function isSingleNodeCluster(cluster: Cluster): boolean {
  const { nodes, templates, config, isOnlyCluster } = cluster
  const [node] = nodes
  if (!node || nodes.length > 1 || templates.length > 0 || node.wireguard.length > 0) return false
  if (isOnlyCluster && (config.nodes.size > 1 || config.datacenters.size > 1)) return false
  const { mayHaveOtherNodes, isScaled, otherDatacenters } = node.deployment ?? {}
  if (mayHaveOtherNodes || isScaled || otherDatacenters?.length) return false

  if (getKnowledge(cluster).extent !== 'open') return true
  // The files leave the size open, so the seeds decide: a lone node lists only itself.
  if (node.yaml?.isExcerpt) return false
  if (node.seeds.kind === 'known') return node.seeds.value.every(({ value }) => isOwnHostName(node, value))
  if (node.seeds.kind !== 'unknown' || node.seeds.span === undefined) return false
  // An unknown image hides the seeds, but if the deployment passes none, they cannot name other nodes.
  return isDeploymentDefault(node.seeds.span) || isOwnAddress(node, node.seeds.span)
}

/** Unlike `isSingleNodeCluster`, this includes a node with a tunnel that leads to no other node. */
export const hasExactlyOneNode = (cluster: Cluster): boolean =>
  isSingleNodeCluster(cluster) || (cluster.nodes.length === 1 && getKnowledge(cluster).extent !== 'open')

/**
 * Checks whether the cluster has one node, and foretell.yaml asks nothing of it. Its owner knows that nothing works
 * while that node is down, so outage results and advice to add machines are left out unless they are asked for.
 */
export function isSingleNodeWithoutGoal(cluster: Cluster): boolean {
  const { assertions, workloads, longestOutageMillis } = cluster.config
  return isSingleNodeCluster(cluster) && assertions.length + workloads.length === 0 && !longestOutageMillis
}

/**
 * Checks whether the cluster is a single node in a container or on a loopback address. A single host with a network
 * address may be a small production server, so it is not included.
 */
export function isDevelopmentCluster(cluster: Cluster): boolean {
  return isSingleNodeCluster(cluster) && runsForDevelopers(cluster.nodes[0]!)
}

export const isContainerNode = ({ deployment }: Node): boolean =>
  deployment !== undefined && deployment.kind !== 'ansible'

const runsForDevelopers = (node: Node): boolean =>
  isContainerNode(node) || isLoopback(knownValue(node.addresses.effectiveBroadcast) ?? '')

/** Checks for a node for development that gets none of the keyspaces in the files. */
export const isIdleContainer = (cluster: Cluster): boolean =>
  isDevelopmentCluster(cluster) && cluster.keyspaces.length === 0

/**
 * Checks whether the whole cluster runs in local virtual machines, or on one Compose host from a file whose name does
 * not say that it is for production.
 */
export const isLabCluster = memoize((cluster: Cluster): boolean => {
  const { nodes, observed } = cluster
  if (observed || nodes.length === 0) return false
  if (nodes.every(({ deployed }) => deployed?.isLocalVm)) return true
  const machine = nodes[0]!.deployed?.machine
  if (machine === undefined || getKnowledge(cluster).extent === 'open') return false
  if (detectEnvironment(machine) === 'production') return false
  return nodes.every(({ deployed, wireguard }) => deployed?.machine === machine && wireguard.length === 0)
})

/** Checks whether a container's unknown seed is its own unknown address, such as `status.podIP`. */
function isOwnAddress(node: Node, seeds: Span): boolean {
  const address = getRawNodeSetting(node, 'broadcast_address')
  if (!node.deployed?.pod || address.kind !== 'unknown' || !address.span) return false
  return getSpanText(seeds).replaceAll('"', '') === getSpanText(address.span)
}

function isOwnHostName(node: Node, { host }: SeedEntry): boolean {
  const ownNames = ['listen_address', 'broadcast_address'].map(name => knownValue(getRawNodeSetting(node, name)))
  return ownNames.includes(host)
}

export const isSetupForDevelopers = (nodes: readonly Node[]): boolean =>
  nodes.length === 1 &&
  !nodes[0]!.observed &&
  runsForDevelopers(nodes[0]!) &&
  !nodes[0]!.deployment?.isScaled &&
  (nodes[0]!.seeds.kind === 'unknown' || !mayHaveExternalNodes(nodes))

/** foretell.yaml describes production, unless it states the one node itself. */
export const takesStatedFacts = ({ nodes, stated }: Pick<Cluster, 'nodes' | 'stated'>): boolean =>
  stated !== undefined || !isSetupForDevelopers(nodes)
