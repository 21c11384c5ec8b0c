/** What the change of a remedy does to the factors, levels and racks that a keyspace has today. */

import { compareLevels } from '../analysis/requests/level-order.ts'
import { formatList } from '../format/text-format.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import { dropsReplicas, type Factors, findFactors, type LevelChange, type RemedyChange } from './remedy-change.ts'

export const isWeaker = (change: LevelChange): boolean => compareLevels(change) < 0

export interface FactorChange {
  readonly datacenter: string
  readonly from: number
  readonly to: number
}

export const isLowering = ({ from, to }: FactorChange): boolean => to < from

/** A node holds one copy at most, so going from RF 5 to RF 3 on three nodes loses none. */
export function losesCopies(keyspace: Keyspace, change: RemedyChange): boolean {
  const { datacenters } = keyspace.cluster!
  const lowered = listFactorChanges(keyspace, change.replication).filter(isLowering)
  return datacenters.some(
    ({ name, nodes }) =>
      (dropsReplicas({ keyspace }, change) || lowered.some(({ datacenter }) => datacenter === name)) &&
      (change.replication![name]! < nodes.length || !isClusterComplete(keyspace.cluster!)),
  )
}

/** Empty for a change of strategy, where the old factors say nothing about a datacenter. */
export function listFactorChanges(keyspace: Keyspace, replication: Factors = {}): readonly FactorChange[] {
  const factors = findFactors(keyspace)
  return Object.entries(factors ? replication : {})
    .map(([datacenter, to]) => ({ datacenter, from: factors!.get(datacenter) ?? 0, to }))
    .filter(({ from, to }) => from !== to)
}

export const formatDatacenters = (changes: readonly FactorChange[]): string =>
  formatList(
    changes.map(({ datacenter }) => datacenter),
    5,
  )
