/** Levels whose sets of copies need not meet. */

import { blockFor, type ConsistencyLevel, isLocal, readSeesWrite } from '../../analysis/requests/consistency-level.ts'
import type { PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import { factorIn, totalFactor } from '../../analysis/ring/cluster-shape.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { placedReplication, type Workload, workloadsOf } from '../../model/keyspace/workload.ts'
import { useOf } from '../../model/thing.ts'
import { isMissing } from '../../simulation/workload-losses.ts'
import { rule } from '../rule.ts'
import { placeOfLevel } from '../workload-words.ts'

export default rule({
  id: 'consistency/read-may-miss-write',
  scope: 'keyspace',
  effects: ['informs', 'breaks-promise'],
  certainty: 'proven',
  releases: 'all',
  title: 'reads that may miss the last write',
  why: 'A read sees the last acknowledged write for sure only when the copies that answer the read and the copies that took the write must overlap: when both numbers together exceed the number of copies that both draw on.',
  remedy:
    'Read and write at LOCAL_QUORUM within one datacenter; across datacenters write at EACH_QUORUM, or read and write at QUORUM.',
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Quorum arithmetic: R + W > N'],
  bad: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: ONE, write: ONE, strong: true, clients: [dc1] }
#                           ^^^ error[consistency/read-may-miss-write]: 1 + 1
`,
  alsoBad: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: ONE, write: ONE, clients: [dc1] }
#                           ^^^ info[consistency/read-may-miss-write]: 1 + 1
`,
  ],
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, strong: true, clients: [dc1] }
`,
  *check(keyspace) {
    const replication = placedReplication(keyspace)
    if (!keyspace.cluster || !replication) return
    for (const workload of workloadsOf(keyspace)) {
      const read = workload.uses.find(({ kinds }) => kinds.includes('read'))
      const write = workload.uses.find(({ kinds }) => kinds.includes('write'))
      if (!workload.declared || workload.levelsAssumed || !read || !write) continue
      const missed = firstMissed(keyspace, replication, workload, { read: read.level, write: write.level })
      if (!missed) continue
      const { strong } = workload.declared
      const promise = strong ? ' The workload is declared strong.' : ''
      const place = placeOfLevel(workload, read, 'read')
      const where = placeOfLevel(workload, write, 'write').at
      yield {
        at: place.at,
        effect: strong ? 'breaks-promise' : 'informs',
        message: `${missed}${promise}`,
        see: [{ at: where, message: `writes at ${write.level}` }, ...(place.see ?? [])],
        about: [keyspace],
        concerns: [useOf(keyspace)],
      }
    }
  },
})

interface Levels {
  readonly read: ConsistencyLevel
  readonly write: ConsistencyLevel
}

/** Words for the first pair of datacenters where a read may miss a write; within one datacenter before across two. */
function firstMissed(
  keyspace: Keyspace,
  replication: PlacedReplication,
  { clients }: Workload,
  levels: Levels,
): string | undefined {
  const { read, write } = levels
  const known = clients.filter(name => !isMissing(keyspace.cluster!, name))
  const somewhere = isLocal(read) || isLocal(write) ? [] : ['']
  const from = clients.length > 0 ? known : somewhere
  const sees = (reader: string, writer: string) =>
    readSeesWrite(replication, { level: read, datacenter: reader }, { level: write, datacenter: writer })
  const within = from.find(client => !sees(client, client))
  if (within !== undefined) return sayWithin(keyspace, replication, within, levels)
  const reader = from.find(one => from.some(other => other !== one && !sees(one, other)))
  if (reader === undefined) return undefined
  const writer = from.find(other => other !== reader && !sees(reader, other))!
  return sentences(
    say`Clients in ${reader} read ${keyspace.name} at ${read} and may miss what clients in ${writer} just wrote at ${write}:`,
    'the copies that answer the read need not be among those that took the write.',
  )
}

function sayWithin(
  { name }: Keyspace,
  replication: PlacedReplication,
  client: string,
  { read, write }: Levels,
): string {
  const r = blockFor(read, replication, client)
  const w = write === 'ANY' ? 0 : blockFor(write, replication, client)
  const local = isLocal(read) && isLocal(write) && replication.kind !== 'simple'
  const copies = local ? factorIn(replication, client) : totalFactor(replication)
  const where = local && ` in ${client}`
  const sum =
    w + r <= copies
      ? say`${w} + ${r} is not more than the ${copies} [copy|copies]${where}`
      : say`they need not share a copy${where}`
  return say`Writes of ${name} at ${write}, reads at ${read}: ${sum}, so a read may miss the last write.`
}
