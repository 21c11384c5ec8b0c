/**
 * The batches of a rolling restart: sets of nodes that can be down together while every workload, logins included,
 * stays available. Batches come only from replication that the files state. Where that is not enough, it is one node at
 * a time.
 */

import { restartBatches, usualWorkloads, type Workload } from '../analysis/cut-sets/restart-batches.ts'
import { byCodeUnit } from '../analysis/ring/cluster-shape.ts'
import { memo } from '../cache/memo.ts'
import { say } from '../format/say.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { authKeyspaceName } from '../model/keyspace/logins.ts'
import { placedReplication, workloadsOf } from '../model/keyspace/workload.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { buildScenario } from '../simulation/scenario.ts'
import { commitLevelOf, operationOfUse } from '../simulation/workload-requests.ts'
import { listLoginRequests } from '../simulation/workloads-in-use.ts'

export interface InterruptedWorkload extends Workload {
  /** Set for logins. `assumed` means that no file states the replication of `system_auth`. */
  readonly login?: 'stated' | 'assumed'
}

export interface ClusterRestartPlan {
  readonly batches: readonly (readonly string[])[]
  /** Workloads that even a one-node restart interrupts, or that fail with all nodes up. No batch protects them. */
  readonly unserved: readonly InterruptedWorkload[]
  /** Why no two nodes can be restarted together, as a clause. Undefined if the batches were computed. */
  readonly oneByOne: string | undefined
}

/** Protects the declared workloads, and LOCAL_QUORUM and QUORUM of keyspaces without one. */
export const restartPlanOf: (cluster: Cluster) => ClusterRestartPlan = memo(cluster => {
  const { view, keyspaces, shape } = projectCluster(cluster)
  const declared = listDeclaredWorkloads(cluster, shape.datacenters)
  const undeclared = keyspaces.filter(({ name }) => !declared.some(({ keyspace }) => keyspace === name))
  const defaults = usualWorkloads(view, undeclared)
  const isSystem = ({ keyspace }: Workload) => cluster.keyspaces.some(each => each.name === keyspace && each.isSystem)
  const clients = new Set([...declared, ...defaults.filter(workload => !isSystem(workload))])
  const { logins } = buildScenario(cluster)
  const loginWorkloads = (logins ? listLoginRequests(cluster, logins.level) : []).map(
    ({ keyspace, operation, level, client }): InterruptedWorkload => ({
      keyspace,
      operation,
      level,
      clientDatacenter: client,
      login: logins!.isAssumed ? 'assumed' : 'stated',
    }),
  )
  const withAuth = logins ? [{ name: authKeyspaceName, replication: logins.replication }, ...keyspaces] : keyspaces
  const plan = restartBatches(view, withAuth, [...declared, ...defaults, ...loginWorkloads])
  const interrupted = plan.unserved.filter(workload => clients.has(workload))
  const unserved = [...interrupted, ...loginWorkloads.filter(workload => plan.unserved.includes(workload))]
  // Workloads that one node interrupts do not limit a batch. If there are no others, nothing shows that a batch is
  // safe.
  const isAllInterrupted = interrupted.length === clients.size
  const oneByOne =
    findMissingKnowledge(cluster) ?? (isAllInterrupted ? 'every further node makes the errors worse' : undefined)
  if (oneByOne === undefined) return { batches: plan.batches, unserved, oneByOne }
  const names = cluster.nodes.map(({ name }) => name).sort(byCodeUnit)
  return { batches: names.map(name => [name]), unserved, oneByOne }
})

function findMissingKnowledge({ keyspaces, nodesWithoutDatacenter }: Cluster): string | undefined {
  const userKeyspaces = keyspaces.filter(({ isSystem, replication }) => !isSystem && replication.kind !== 'local')
  if (userKeyspaces.length === 0) return 'the real replication of your keyspaces is unknown'
  const unknown = userKeyspaces.filter(keyspace => !placedReplication(keyspace))
  if (unknown.length > 0) return say`the replication of [keyspace|keyspaces] ${unknown} is unknown`
  return nodesWithoutDatacenter.length > 0 ? say`the datacenter of ${nodesWithoutDatacenter} is unknown` : undefined
}

/**
 * Each consistency level of each declared workload, from each of its client datacenters, or from all if it names none.
 */
function listDeclaredWorkloads(cluster: Cluster, datacenters: readonly string[]): readonly Workload[] {
  return cluster.keyspaces.flatMap(workloadsOf).flatMap(({ declared, keyspace, uses, clients }) => {
    if (!declared) return []
    const from = clients.length > 0 ? clients.filter(name => datacenters.includes(name)) : datacenters
    return uses.flatMap(({ level, kinds }) =>
      kinds.flatMap(kind =>
        from.map(clientDatacenter => ({
          keyspace: keyspace.name,
          operation: operationOfUse[kind],
          level,
          clientDatacenter,
          ...commitLevelOf(operationOfUse[kind], level),
        })),
      ),
    )
  })
}
