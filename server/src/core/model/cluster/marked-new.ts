/**
 * Reads `state: new` and `state: joining` of foretell.yaml. The nodes of a marked datacenter inherit its mark
 * (`applyMachineConfig`), and only their marks are read here, so both spellings mean the same.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Node } from '../node/node.ts'
import type { Cluster, Datacenter } from './cluster.ts'
import { getKnowledge } from './knowledge.ts'

export const isMarkedNode = ({ config }: Pick<Node, 'config'>): boolean => config.state !== undefined

/** Checks whether the whole datacenter is marked, so that it has no data yet. */
export function isMarkedDatacenter({ nodes, config }: Datacenter): boolean {
  const known = nodes.filter(({ isAssumed }) => !isAssumed)
  return known.length > 0 ? known.every(isMarkedNode) : config?.state !== undefined
}

/** If every node is marked, the cluster itself is new, and each datacenter needs its seeds and replicas at once. */
const mayHaveJoinedNodes = memoize(
  (cluster: Cluster): boolean => !cluster.nodes.every(isMarkedNode) || getKnowledge(cluster).extent === 'open',
)

/** Checks for a marked datacenter that joins a running cluster. */
export const isBeingAdded = (datacenter: Datacenter): boolean =>
  isMarkedDatacenter(datacenter) && mayHaveJoinedNodes(datacenter.cluster)

/** Like `isBeingAdded`, also for a datacenter of which the files have no node yet. */
export function isNameBeingAdded({ datacenters, config }: Cluster, name: string): boolean {
  const datacenter = datacenters.find(other => other.name === name)
  return datacenter ? isBeingAdded(datacenter) : config.datacenters.get(name)?.state !== undefined
}

/** Checks for a marked node that joins a running cluster. */
export const isNodeBeingAdded = (cluster: Cluster, node: Node): boolean =>
  isMarkedNode(node) && mayHaveJoinedNodes(cluster)

/** Checks whether some node of the datacenter is marked, so that its present size is not the final one. */
export const isGrowing = ({ nodes }: Datacenter): boolean => nodes.some(isMarkedNode)

/** A datacenter is `joining` from its first start until its rebuild, so its nodes may not have started either. */
export const mayNotHaveStarted = ({ nodes }: Datacenter, { config }: Node): boolean =>
  config.state === 'new' || nodes.every(node => node.config.state === 'joining')
