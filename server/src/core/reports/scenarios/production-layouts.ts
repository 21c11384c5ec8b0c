/** What to offer if the files do not show production: they have only what developers run, or too few of its nodes. */

import { unique } from '../../collections/lists.ts'
import { isForDevelopment } from '../../model/assembly/assumed-production.ts'
import { assumedFactor, lacksLayout } from '../../model/cluster/assumed-layout.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface ProductionLayout {
  readonly title: string
  /** In the syntax of `--replication`. */
  readonly replication: string
}

const layoutTitles = ['One datacenter', 'Two datacenters', 'Three datacenters']
const exampleNames = ['east', 'west', 'north']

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
