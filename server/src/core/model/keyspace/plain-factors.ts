/** A replication as plain numbers, in the form that plans and advice change it. */

import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'

export type RfByDatacenter = ReadonlyMap<string, number>

/** A number is the RF of SimpleStrategy. */
export function toRingReplication(factors: RfByDatacenter | number): RingReplication {
  if (typeof factors === 'number') return { kind: 'simple', rf: { total: factors, transient: 0 } }
  const entries = [...factors].map(([name, total]) => [name, { total, transient: 0 }] as const)
  return { kind: 'networkTopology', rfByDatacenter: new Map(entries) }
}

export function toFactors(replication: RingReplication): RfByDatacenter | number {
  if (replication.kind === 'simple') return replication.rf.total
  return new Map([...replication.rfByDatacenter].map(([name, { total }]) => [name, total]))
}
