/** What to offer if the files do not show production: they have only what developers run, or too few of its nodes. */

import { unique } from '../collections/lists.ts'
import { isForDevelopment } from '../model/assembly/assumed-production.ts'
import { type Cluster, hasKnownNodes } from '../model/cluster/cluster.ts'
import { needsAssumedNodes } from '../model/cluster/complete-cluster.ts'
import { assumedFactor } from '../simulation/scenario/scenario.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface ProductionLayout {
  readonly title: string
  /** In the syntax of `--replication`. */
  readonly replication: string
}

const layoutTitles = ['One datacenter', 'Two datacenters', 'Three datacenters']
const exampleNames = ['east', 'west', 'north']

/**
 * Checks whether nodes are missing, and no keyspace says how many. The replication would then be assumed from the few
 * nodes in the files, such as RF 1 for one cassandra.yaml.
 */
export const lacksLayout = (cluster: Cluster): boolean =>
  hasKnownNodes(cluster) &&
  cluster.keyspaces.every(({ isSystem }) => isSystem) &&
  (cluster.nodes.length < assumedFactor || cluster.datacenters.some(({ nodes }) => nodes.length < assumedFactor)) &&
  needsAssumedNodes(cluster)

/** Gives a question about a cluster that lacks its layout the smallest one, until the user enters another. */
export function assumeLayout<Question extends { readonly cluster: string; readonly replication?: string | undefined }>(
  { clusters }: Pick<Snapshot, 'clusters'>,
  question: Question,
): Question {
  const cluster = clusters.find(other => (question.cluster || other.name) === other.name && lacksLayout(other))
  return cluster && question.replication === undefined
    ? { ...question, cluster: cluster.name, replication: listLayouts([cluster])[0]?.replication }
    : question
}

/** Empty if the files describe a real cluster well enough, or none at all. */
export function listProductionLayouts({ clusters }: Pick<Snapshot, 'clusters'>): readonly ProductionLayout[] {
  const real = clusters.filter(cluster => !isForDevelopment(cluster))
  return clusters.length > 0 && real.length <= 1 && real.every(lacksLayout) ? listLayouts(real) : []
}

/** The datacenters in the files are part of every layout. */
function listLayouts(clusters: readonly Cluster[]): readonly ProductionLayout[] {
  const known = clusters.flatMap(({ datacenters }) => datacenters.map(({ name }): string => name))
  const entries = unique([...known, ...exampleNames]).map(name => `${name}:${assumedFactor}`)
  return entries
    .slice(0, Math.max(known.length, layoutTitles.length))
    .map((_, index) => ({
      title: layoutTitles[index] ?? `${index + 1} datacenters`,
      replication: entries.slice(0, index + 1).join(','),
    }))
    .slice(Math.max(0, known.length - 1))
}

export const productionOffer = 'To simulate production, add its replication, such as `--replication east:3,west:3`.'

export const unknownReplicationText = `The files have no nodes, and no keyspace with a known replication. ${productionOffer}`
