/** Reports conditional updates at LOCAL_SERIAL from several datacenters, each of which runs Paxos independently. */
import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { getRingReplication, getWorkloads } from '../../model/keyspace/workload.ts'
import { defineRule } from '../rule.ts'
import { createLevelFixes, locateLevel } from '../workload-messages.ts'

export default defineRule({
  id: 'consistency/local-serial-in-two-datacenters',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'LOCAL_SERIAL used from several datacenters',
  rationale:
    'LOCAL_SERIAL lets the copies of one datacenter decide who wins. Two datacenters that decide about the same row do not see each other: both conditional updates can be told that they won, and the later timestamp stays.',
  remedy: 'Use SERIAL, or make conditional updates of a keyspace in one datacenter only.',
  sources: ['Cassandra: Paxos, electorate of LOCAL_SERIAL'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - keyspace: shop
    read: LOCAL_QUORUM
    write: LOCAL_QUORUM
    serial: LOCAL_SERIAL
#           ^^^^^^^^^^^^ warning[consistency/local-serial-in-two-datacenters]: dc1 and dc2
    clients: [dc1, dc2]
`,
  moreInvalid: [
    `
#- cluster: 3x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3, 'dc3': 3};
#- foretell.yaml
workloads:
  - keyspace: shop
    serial: LOCAL_SERIAL
#           ^^^^^^^^^^^^ 💡 warning[consistency/local-serial-in-two-datacenters]: Use SERIAL
    clients: [dc1, dc2]
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - keyspace: shop
    read: LOCAL_QUORUM
    write: LOCAL_QUORUM
    serial: LOCAL_SERIAL
    clients: [dc1]
    failover: [dc2]
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return
    const serialUses = getWorkloads(keyspace).flatMap(workload =>
      workload.uses
        .filter(({ level, kinds }) => level === 'LOCAL_SERIAL' && kinds.includes('serial'))
        .map(use => ({ workload, use })),
    )
    const hasReplicas = (name: string) =>
      replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
    const datacenters = [...new Set(serialUses.flatMap(({ workload }) => workload.clients))].filter(hasReplicas)
    const first = serialUses.find(({ workload }) => workload.clients.some(hasReplicas))
    if (!first || datacenters.length < 2) return
    const location = locateLevel(first.workload, first.use, 'serial')
    yield {
      span: location.span,
      message: joinSentences(
        msg`Clients in ${datacenters} update ${keyspace.name} conditionally at LOCAL_SERIAL.`,
        'Each datacenter decides alone, so two conditional updates of one row can both win.',
        toleratesDatacenterFailure(replication)
          ? 'Use SERIAL, or update from one datacenter.'
          : 'Update from one datacenter, or use SERIAL, which fails when a datacenter is lost.',
      ),
      related: serialUses.slice(serialUses.indexOf(first) + 1).map(({ workload, use }) => ({
        span: locateLevel(workload, use, 'serial').span,
        message: `from ${formatList(workload.clients)} here`,
      })),
      entities: [keyspace],
      relatedEntities: [workloadEntity(keyspace), ...datacenters.map(name => datacenterEntity(cluster, name))],
      fixes: () => {
        if (!toleratesDatacenterFailure(replication)) return []
        const edits = serialUses.flatMap(serialUse => createLevelFixes(serialUse, 'SERIAL')[0]?.edits ?? [])
        return edits.length === 0 ? [] : [{ title: 'Use SERIAL', safe: false, edits }]
      },
    }
  },
})

/** Checks whether SERIAL, which needs a majority of all replicas, still succeeds while any one datacenter is down. */
function toleratesDatacenterFailure(replication: RingReplication): boolean {
  if (replication.kind === 'simple') return false
  const total = getTotalRf(replication)
  return [...replication.rfByDatacenter.keys()].every(
    name => total - getDatacenterRf(replication, name) >= computeQuorum(total),
  )
}
