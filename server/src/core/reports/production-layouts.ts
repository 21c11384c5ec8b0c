/** What to offer an application whose files show only what its developers run. */

import { isForDevelopment } from '../model/assembly/assumed-production.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

export interface ProductionLayout {
  readonly title: string
  /** In the syntax of `--replication`. */
  readonly replication: string
}

const commonLayouts: readonly ProductionLayout[] = [
  { title: 'One datacenter', replication: 'east:3' },
  { title: 'Two datacenters', replication: 'east:3,west:3' },
  { title: 'Three datacenters', replication: 'east:3,west:3,north:3' },
]

/** Empty if the files describe a real cluster, or none at all. */
export const listProductionLayouts = ({ clusters }: Pick<Snapshot, 'clusters'>): readonly ProductionLayout[] =>
  clusters.length > 0 && clusters.every(isForDevelopment) ? commonLayouts : []

export const productionOffer = 'To simulate production, add its replication, such as `--replication east:3,west:3`.'

export const unknownReplicationText = `The files have no nodes, and no keyspace with a known replication. ${productionOffer}`
