/**
 * Reports a workload that writes at a local consistency level and may miss its last writes after a failover to another
 * datacenter.
 */
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { getRingReplication, getWorkloads } from '../../model/keyspace/workload.ts'
import { defineRule } from '../rule.ts'
import { locateLevel } from '../workload-messages.ts'

export default defineRule({
  id: 'consistency/stale-after-failover',
  scope: 'keyspace',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'failover after local writes',
  rationale:
    'A write at a LOCAL level is acknowledged by the local copies; the other datacenter gets it a moment later, or from hints, or only by repair. Clients that move there may miss the last writes, and miss them again when they move back too early.',
  remedy:
    'Plan for it: move back only after hints are delivered, or after a repair when the outage was longer than the hint window. Data that must not be missed needs EACH_QUORUM writes, which stop when a datacenter does.',
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: Hints'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2] }
#                                                ^^^^^^^^^^^^ info[consistency/stale-after-failover]: dc2
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1], failover: [dc2] }
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return
    for (const workload of getWorkloads(keyspace)) {
      const use = workload.uses.find(({ kinds, level }) => kinds.includes('write') && isLocalLevel(level))
      const hasReplicas = (name: string) =>
        replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
      const failover = workload.failover.filter(
        name => !(workload.clients.length === 1 && workload.clients[0] === name) && hasReplicas(name),
      )
      if (!workload.config || !use || failover.length === 0) continue
      yield {
        ...locateLevel(workload, use, 'write'),
        message: joinSentences(
          msg`After a failover to ${failover}, reads of ${keyspace.name} may miss the last writes at ${use.level}.`,
          'Move clients back only when hints are delivered, or after a repair.',
        ),
        entities: [keyspace],
        relatedEntities: [workloadEntity(keyspace), ...failover.map(name => datacenterEntity(cluster, name))],
      }
    }
  },
})
