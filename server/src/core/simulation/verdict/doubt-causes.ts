/** Relates a doubt to the mistake that causes it, and to the failures that it may explain. */

import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { unique } from '../../collections/lists.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Fault } from '../../model/fault.ts'
import { knownValue } from '../../source/fact.ts'
import type { AssessedCluster, RequestResult } from './assess-failure.ts'
import type { Doubt } from './doubts.ts'
import { isSplitDoubt } from './network-doubts.ts'

export type Mistake = Pick<Fault, 'rule' | 'headline' | 'span'>

/** Finds the finding that keeps an answer unknown, whatever foretell.yaml states. */
export function findDoubtCause(subject: AssessedCluster): Mistake | undefined {
  const { doubts, scenario } = subject
  if (doubts.length === 0) return undefined

  const keyspaces = scenario.cluster.keyspaces.filter(({ name }) => subject.expected.coversKeyspace(name))
  const misplacements = unique(keyspaces.flatMap(({ name }) => subject.findMisplacement(name) ?? []))
  const isAboutNames = doubts.some(({ reason }) => reason === 'unresolved-name' || reason === 'unmatched-datacenters')
  if (misplacements[0] && (isAboutNames || scenario.cluster.nodesWithoutDatacenter.length > 0)) return misplacements[0]

  // A mistake can keep its file from being read, or its node from reaching the others.
  const unread = doubts.flatMap(doubt => (doubt.reason === 'not-analyzed' ? doubt.entries.map(({ file }) => file) : []))
  const faults = subject.listFaults()
  return (
    [...misplacements, ...faults].find(({ span }) => unread.includes(span.file.path)) ??
    faults.find(({ reach, preventsStart }) => reach.kind !== 'requests' && !preventsStart && doubts.some(isSplitDoubt))
  )
}

/** Finds a split of the network that touches the replicas of these requests. Without any request, any split does. */
export function findOwnSplit(
  cluster: Cluster,
  doubts: readonly Doubt[],
  requests: readonly RequestResult[],
): Doubt | undefined {
  const isAnywhere = ({ level, replication, unmet }: RequestResult): boolean =>
    !isLocalLevel(level) || replication.kind === 'simple' || unmet !== undefined
  const splits = doubts.filter(isSplitDoubt)
  if (requests.length === 0 || requests.some(isAnywhere)) return splits[0]

  const used = requests.map(({ outcome }) => outcome.clientDatacenter)
  return splits.find(doubt => listDatacenters(cluster, doubt).some(name => name === undefined || used.includes(name)))
}

/** An undefined name stands for a host that may matter to any datacenter, such as a gateway. */
function listDatacenters({ nodes }: Cluster, doubt: Doubt): readonly (string | undefined)[] {
  if (doubt.reason === 'split-datacenters') return doubt.names
  const members =
    doubt.reason === 'broken-route'
      ? [...doubt.fault.sources, ...doubt.fault.targets].flatMap(end => end.nodes)
      : ('nodes' in doubt ? doubt.nodes : []).map(name => nodes.find(node => node.name === name))
  return members.map(node => node && knownValue(node.location.datacenter))
}
