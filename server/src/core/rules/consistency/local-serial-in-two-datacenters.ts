/** Conditional updates that two datacenters decide apart. */
import { quorumOf } from '../../analysis/requests/consistency-level.ts'
import { factorIn, type PlacedReplication, totalFactor } from '../../analysis/ring/cluster-shape.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import { placedReplication, workloadsOf } from '../../model/keyspace/workload.ts'
import { datacenterNamed, useOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { levelFix, placeOfLevel } from '../workload-words.ts'

export default rule({
  id: 'consistency/local-serial-in-two-datacenters',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'LOCAL_SERIAL used from several datacenters',
  why: 'LOCAL_SERIAL lets the copies of one datacenter decide who wins. Two datacenters that decide about the same row do not see each other: both conditional updates can be told that they won, and the later timestamp stays.',
  remedy: 'Use SERIAL, or make conditional updates of a keyspace in one datacenter only.',
  sources: ['Cassandra: Paxos, electorate of LOCAL_SERIAL'],
  bad: `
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
  alsoBad: [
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
  good: `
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
    const replication = placedReplication(keyspace)
    if (!cluster || !replication) return
    const deciding = workloadsOf(keyspace).flatMap(workload =>
      workload.uses
        .filter(({ level, kinds }) => level === 'LOCAL_SERIAL' && kinds.includes('serial'))
        .map(use => ({ workload, use })),
    )
    const holds = (name: string) => replication.kind === 'simple' || (replication.factors.get(name)?.all ?? 0) > 0
    const datacenters = [...new Set(deciding.flatMap(({ workload }) => workload.clients))].filter(holds)
    const first = deciding.find(({ workload }) => workload.clients.some(holds))
    if (!first || datacenters.length < 2) return
    const place = placeOfLevel(first.workload, first.use, 'serial')
    yield {
      at: place.at,
      message: sentences(
        say`Clients in ${datacenters} update ${keyspace.name} conditionally at LOCAL_SERIAL.`,
        'Each datacenter decides alone, so two conditional updates of one row can both win.',
        isServedWithoutAny(replication)
          ? 'Use SERIAL, or update from one datacenter.'
          : 'Update from one datacenter, or use SERIAL, which fails when a datacenter is lost.',
      ),
      see: deciding.slice(deciding.indexOf(first) + 1).map(({ workload, use }) => ({
        at: placeOfLevel(workload, use, 'serial').at,
        message: `from ${list(workload.clients)} here`,
      })),
      about: [keyspace],
      concerns: [useOf(keyspace), ...datacenters.map(name => datacenterNamed(cluster, name))],
      fixes: () => {
        if (!isServedWithoutAny(replication)) return []
        const edits = deciding.flatMap(each => levelFix(each, 'SERIAL')[0]?.edits ?? [])
        return edits.length === 0 ? [] : [{ title: 'Use SERIAL', safe: false, edits }]
      },
    }
  },
})

/** Whether SERIAL, which asks a majority of all copies, gets one without any one datacenter. */
function isServedWithoutAny(replication: PlacedReplication): boolean {
  if (replication.kind === 'simple') return false
  const total = totalFactor(replication)
  return [...replication.factors.keys()].every(name => total - factorIn(replication, name) >= quorumOf(total))
}
