/** A keyspace does not leave a cluster with the file that made it. */
import { sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/keyspace-removed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'keyspace that no file makes any more',
  why: 'Nothing happens in the cluster: the keyspace and its data stay, and nobody who reads the files knows of them.',
  remedy: 'Run `DROP KEYSPACE` where it is to go, or leave the statement where it is.',
  sources: ['Cassandra: DropKeyspaceStatement'],
  bad: `
#- cluster: 1x3
#- shop.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- audit.cql
CREATE KEYSPACE audit WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--              ^^^^^ info[change/keyspace-removed]: audit
#- edit
#- removed: audit.cql
`,
  good: `
#- cluster: 1x3
#- shop.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- removed: shop.cql
#- schema/all.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check({ after, keyspaces }) {
    for (const keyspace of keyspaces.removed) {
      if (keyspace.isSystem) continue
      yield {
        at: keyspace.nameSpan,
        message: sentences(
          `${keyspace.name} is gone from the files, and stays in the cluster with its data.`,
          'DROP KEYSPACE removes it, if that is meant.',
        ),
        about: [after],
        concerns: [keyspace],
      }
    }
  },
})
