/** Advice shared by the rules about consistency levels that reach beyond the clients' datacenter. */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Workload, WorkloadUse } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import type { Violation, ViolationText } from '../rule.ts'
import {
  createLocalLevelFixes,
  describeLocalLevelFailover,
  ignoresDatacenters,
  toLocalLevel,
} from '../shared/workload-findings.ts'

const operationNames = { read: 'reads', write: 'writes', serial: 'lightweight transactions' } as const

/** Starts a headline, such as "Reads and writes of keyspace shop at QUORUM". */
export function describeUsePlainly(keyspace: Keyspace, { kinds, level }: WorkloadUse): string {
  return capitalize(msg`${kinds.map(kind => operationNames[kind])} of keyspace ${keyspace} at ${level}`)
}

/** Checks whether some clients are in a datacenter without data, where a read at a local level would find no rows. */
export function hasClientsInJoiningDatacenter({ keyspace: { cluster }, clients }: Workload): boolean {
  return cluster !== undefined && [...findJoiningNodes(cluster).datacenters].some(name => clients.includes(name))
}

/** Checks whether a majority of all replicas, as QUORUM and SERIAL need, is left while any one datacenter is down. */
export function toleratesDatacenterFailure(replication: RingReplication): boolean {
  if (replication.kind === 'simple') return false
  const total = getTotalRf(replication)
  return [...replication.rfByDatacenter.keys()].every(
    name => total - getDatacenterRf(replication, name) >= computeQuorum(total),
  )
}

export function adviseLocalLevel(
  workload: Workload,
  use: WorkloadUse,
): Pick<ViolationText, 'detail' | 'help'> & Pick<Violation, 'fixes'> {
  const level = toLocalLevel(use.level)
  const failoverWarning = describeLocalLevelFailover(workload)
  const detail = joinSentences(msg`${level} waits only for local replicas.`, failoverWarning)
  if (hasClientsInJoiningDatacenter(workload))
    return {
      detail,
      help: msg`Keep ${use.level} until \`nodetool rebuild\` has finished on every joining node, and then consider ${level}`,
    }
  if (ignoresDatacenters(workload.keyspace))
    return {
      detail,
      help: msg`Keep ${use.level} until the keyspace uses NetworkTopologyStrategy, and then consider ${level}`,
    }
  return {
    detail,
    help: msg`If you do not need consistency${failoverWarning && ' or failover'} across datacenters, use ${level}`,
    fixes: () => createLocalLevelFixes({ workload, use }),
  }
}
