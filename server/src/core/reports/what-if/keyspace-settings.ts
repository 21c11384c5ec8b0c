/** The current values of a keyspace, with which the controls of the what-if panel start. */

import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { isSerialLevel, listAllowedLevels } from '../../analysis/requests/consistency-level.ts'
import { consistencyLevelOrder } from '../../analysis/requests/level-order.ts'
import { unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { isSketch, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { listKeyspaceRequests, useKindByOperation } from '../../simulation/requests/workload-requests.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import { describeOverlap } from '../keyspace/read-after-write.ts'

export interface KeyspaceSettings {
  /** As `--replication` takes them: the name is a datacenter, `SimpleStrategy`, or empty for every datacenter. */
  readonly factors: readonly (readonly [name: string, rf: number])[]
  readonly isPerDatacenter: boolean
  readonly isAssumed: boolean
  /** Where another RF goes in the question: in `values`, or in `replication` for all keyspaces. */
  readonly triedIn: 'values' | 'replication' | undefined
  readonly levels: readonly LevelSetting[]
  /** Whether reads see the latest write, with the replicas that each needs. */
  readonly overlap: string | undefined
}

export interface LevelSetting {
  readonly kind: 'read' | 'write'
  /** Clients may differ. */
  readonly used: readonly ConsistencyLevel[]
  readonly isAssumed: boolean
  readonly choices: readonly ConsistencyLevel[]
}

export const getKeyspaceSettings = memoizeByKey((scenario: Scenario, name: string): KeyspaceSettings | undefined => {
  const { cluster, substitute, assumedKeyspaces } = scenario
  const keyspace = cluster.keyspaces.find(other => other.name === name)
  const replication = keyspace && getRingReplication(keyspace)
  if (!replication) return undefined
  const requests = listKeyspaceRequests(keyspace)
  const entries =
    replication.kind === 'simple' ? [['SimpleStrategy', replication.rf] as const] : [...replication.rfByDatacenter]
  const isUnnamed = entries.length === 1 && [unnamedDatacenter, unknownDatacenter].includes(entries[0]![0])
  const triedIn = !keyspace.isSystem && (substitute || isSketch(cluster)) ? 'replication' : 'values'
  return {
    factors: entries.map(([datacenter, { total }]) => [isUnnamed ? '' : datacenter, total]),
    isPerDatacenter: replication.kind !== 'simple' && !isUnnamed,
    isAssumed: assumedKeyspaces.has(name),
    triedIn:
      (keyspace.writtenName && triedIn === 'values') || entries.some(([, { transient }]) => transient > 0)
        ? undefined
        : triedIn,
    levels: (['read', 'write'] as const).flatMap(kind => {
      const own = requests.filter(({ operation }) => useKindByOperation[operation] === kind)
      const choices = consistencyLevelOrder.filter(
        level => !isSerialLevel(level) && listAllowedLevels(kind).includes(level),
      )
      const isAssumed = own.every(({ source }) => source === 'default')
      return own.length > 0 ? { kind, used: unique(own.map(({ level }) => level)), isAssumed, choices } : []
    }),
    overlap: describeOverlap(keyspace, requests, { isPlain: true }),
  }
})
