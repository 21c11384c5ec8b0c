/** The nodes that mend a shortage: their racks, the words for them, and the plans that add them. */

import { groupBy } from '../../collections/group-by.ts'
import { msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { formatList } from '../../format/text-format.ts'
import { type AddedNode, canGrow, hasDatacenter, listNewRacks } from '../../model/cluster/added-nodes.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { isSetupForDevelopers } from '../../model/cluster/single-node.ts'

export const listRange = (from: number, to: number): readonly number[] =>
  Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => from + index)

export const canNameLocations = ({ nodes }: Datacenter): boolean => nodes[0]!.location.source !== 'simple-snitch'

/** The plan for a Kubernetes operator can only fill the racks that the resource has. */
export const canAddRacks = (datacenter: Datacenter): boolean =>
  canNameLocations(datacenter) && !datacenter.nodes[0]!.deployed?.operator

/**
 * Where each rack has one node, so does each new rack. A datacenter with a single node follows the others. Otherwise
 * the smallest racks get the nodes. If the racks are unknown, the user has to choose.
 */
export function chooseRacks(datacenter: Datacenter, count: number): readonly string[] {
  const { racks, nodes, cluster } = datacenter
  if (!canGrow(datacenter)) return listRange(1, count).map(() => 'RACK')

  const usesRacks = cluster.datacenters.some(other => other.racks.length > 1)
  if (canAddRacks(datacenter) && usesRacks && racks.length === nodes.length) return inventNames(racks, count, 'rack')

  const sizes = racks.map(rack => ({ name: rack.name as string, size: rack.nodes.length }))
  return listRange(1, count).map(() => {
    const smallest = sizes.reduce((a, b) => (b.size < a.size ? b : a))
    smallest.size++
    return smallest.name
  })
}

/** Continues the numbering of existing names, as in `r1`, `r2`, `r3`. */
export function inventNames(
  existing: readonly { readonly name: string }[],
  count: number,
  noun: string,
): readonly string[] {
  const prefix = /^(\D+)\d$/.exec(existing[0]!.name)?.[1] ?? noun
  return listRange(existing.length + 1, 2 * existing.length + count)
    .map(number => `${prefix}${number}`)
    .filter(name => !existing.some(other => other.name === name))
    .slice(0, Math.max(0, count))
}

/** Returns an imperative phrase in lower case, such as `add a node to west in a new rack`. */
export function describeNewNodes(cluster: Cluster, added: readonly AddedNode[]): string {
  const groups = [...groupBy(added, ({ datacenter }) => datacenter)]
  const count = (number: number, noun: string): string => (number === 1 ? `a ${noun}` : `${number} ${noun}s`)
  if (!hasDatacenter(cluster, groups[0]![0]))
    return `add ${count(groups.length, 'datacenter')} with ${count(groups[0]![1].length, 'node')}`

  // Datacenters that get the same share a phrase.
  const alike = groupBy(groups, ([, nodes]) => `${nodes.length} ${listNewRacks(cluster, nodes).length}`)
  const phrases = [...alike.values()].map(group => {
    const nodes = group[0]![1]
    const racks = listNewRacks(cluster, nodes).length
    const where = `${group.length > 1 ? 'each of ' : ''}${formatList(
      group.map(([name]) => name),
      5,
    )}`
    if (racks > 0 && racks < nodes.length)
      return `${count(racks, 'rack')} with ${count(nodes.length / racks, 'node')}${racks > 1 ? ' each' : ''} to ${where}`
    return msg`${count(nodes.length, 'node')} to ${where}${racks > 0 && ` in ${count(racks, 'new rack')}`}`
  })
  return `add ${formatList(phrases, 5)}`
}

/** Returns sentences without their periods. */
export function listNewNodeConditions(cluster: Cluster, added: readonly AddedNode[]): readonly string[] {
  const racks = listNewRacks(cluster, added).length
  const isAlone = racks === added.length
  const receiver = isAlone
    ? `${racks === 1 ? 'the' : 'each'} new node`
    : `the first node of ${racks === 1 ? 'the' : 'each'} new rack`

  return [
    racks > 0 && `Give ${receiver} enough disk space for a full copy of the data`,
    mayLackFiles(cluster, added) &&
      (added.length === 1
        ? 'If that node exists already, list it in foretell.yaml instead'
        : 'If those nodes exist already, list them in foretell.yaml instead'),
  ].filter(sentence => sentence !== false)
}

/** A datacenter that is smaller than the usual RF may only lack files. Saved output and deployments show every node. */
function mayLackFiles({ observed, nodes, datacenters }: Cluster, added: readonly AddedNode[]): boolean {
  if (observed || (nodes.some(({ deployment }) => deployment) && !isSetupForDevelopers(nodes))) return false
  const grows = ({ name }: Datacenter): boolean => added.some(({ datacenter }) => datacenter === name)
  return datacenters.some(datacenter => grows(datacenter) && datacenter.nodes.length < 3)
}

/** A plan that adds nodes edits the files of the others, or takes their addresses from saved output. */
export const needsSavedOutput = (cluster: Cluster): boolean =>
  ['named', 'counted'].includes(getKnowledge(cluster).hosts)

/** A new datacenter gets the replicas of `keyspace` in the same plan. */
export function linkNodePlans(cluster: Cluster, added: readonly AddedNode[], keyspace: string): readonly PlanLink[] {
  return [...groupBy(added, ({ datacenter }) => datacenter)].map(([dc, nodes]): PlanLink => {
    const racks = nodes.map(({ rack }) => rack)
    return hasDatacenter(cluster, dc)
      ? { procedure: 'add-node', options: { dc }, racks }
      : { procedure: 'add-datacenter', options: { dc, keyspace }, racks }
  })
}
