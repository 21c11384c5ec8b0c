/** A keyspace that names a datacenter in which no node is. */

import { replicationBehaves } from '../../catalog/cql-replication.ts'
import { list } from '../../format/words.ts'
import { knownDatacenters } from '../../model/keyspace/keyspace-situation.ts'
import { datacenterFor } from '../../model/thing.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'

export default rule({
  id: 'replication/unknown-datacenter',
  scope: 'keyspace',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'keyspace that names a datacenter without nodes',
  why: 'Names of datacenters are compared letter by letter. Cassandra 4.0 and later refuse an unknown one; 3.x takes it and stores no copy anywhere for it, while levels that count it fail.',
  remedy: 'Write the name as the nodes have it, or add the datacenter before the statement runs.',
  sources: ['Cassandra: AbstractReplicationStrategy.validateExpectedOptions, NetworkTopologyStrategy'],
  yieldsTo: [...untilNamesAreRight, { rule: 'replication/statement-refused', sharing: 'keyspace' }],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'DC2': 3};
--                                                 ^^^^^ 💡 error[replication/unknown-datacenter]: DC2
`,
  alsoBad: [
    `
#- cluster: 1x1
#- cassandra: 3.11
#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1,
'dc2': 1};
--^^^ 💡 error[replication/unknown-datacenter]: stores no copy
`,
  ],
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const known = knownDatacenters(keyspace.cluster)
    const { replication, release } = keyspace
    if (!known || known.size === 0 || replication.kind !== 'network-topology') return
    const refused = release.candidates.every(line => replicationBehaves('refuses-unknown-datacenter', line))
    for (const { datacenter, factor } of replication.factors) {
      const name = datacenter.value
      if (known.has(name) || factor.kind !== 'known' || factor.value.total === 0) continue
      const nearest =
        nearestName(name, [...known.keys()]) ??
        [...known.keys()].find(other => other.toLowerCase().trim() === name.toLowerCase().trim())
      yield {
        at: datacenter.span,
        effect: refused ? 'refuses' : 'never-works',
        message: `No node is in "${name}" (known: ${list([...known.keys()], 6)}): Cassandra ${
          refused ? 'refuses the statement' : '4.0 and later refuse the statement, 3.x stores no copy there'
        }.${nearest ? ` Did you mean "${nearest}"?` : ''}`,
        about: [keyspace, ...datacenterFor(keyspace, name)],
        fixes: () =>
          nearest
            ? [
                {
                  title: `Write '${nearest}'`,
                  safe: false,
                  edits: [{ at: datacenter.span, newText: `'${nearest.replaceAll("'", "''")}'` }],
                },
              ]
            : [],
      }
    }
  },
})
