/** Reports a keyspace that has no replicas in an operational datacenter of its cluster. */

import { formatList } from '../../format/text-format.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { isReplicationApplied } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { locationNameRules } from '../shared-supersessions.ts'
import { findReplicationMap, listOperationalDatacenters } from './replication-messages.ts'

export default defineRule({
  id: 'replication/datacenter-left-out',
  scope: 'keyspace',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  title: 'keyspace without copies in an operational datacenter',
  rationale:
    'Clients of that datacenter read and write over the wide-area network, and LOCAL_QUORUM or LOCAL_ONE always fail there.',
  remedy: 'Add the datacenter to the replication map and rebuild it, or declare its role in foretell.yaml.',
  sources: ['Apache Cassandra documentation: Adding a datacenter to a cluster', 'Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: locationNameRules,
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/datacenter-left-out]: dc2
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const factors = getReplicationFactors(keyspace)
    const { cluster, replication, name } = keyspace
    if (
      !factors ||
      !cluster ||
      keyspace.isSystem ||
      replication.kind !== 'network-topology' ||
      !isReplicationApplied(keyspace)
    )
      return
    const operational = listOperationalDatacenters(cluster)
    const missing = operational.filter(datacenter => (factors.get(datacenter.name)?.total ?? 0) === 0)
    const replicated = operational.filter(datacenter => (factors.get(datacenter.name)?.total ?? 0) > 0)
    if (missing.length === 0 || replicated.length === 0) return
    const names = missing.map(datacenter => datacenter.name as string)
    yield {
      span: replication.span,
      message: `${name} keeps nothing in ${formatList(names, 6)}: there LOCAL_QUORUM and LOCAL_ONE on it always fail. Add ${
        names.length === 1 ? 'it' : 'them'
      } to the map and run nodetool rebuild, if clients use it there.`,
      entities: [keyspace],
      relatedEntities: names.map(name => datacenterEntity(cluster, name)),
      fixes: () => {
        const lastEntry = findReplicationMap(keyspace)?.entries.at(-1)
        if (
          !lastEntry ||
          missing.some(datacenter =>
            findReplicationMap(keyspace)!.entries.some(({ key }) => key.text === datacenter.name),
          )
        )
          return []
        const rf = Math.max(...replicated.map(datacenter => factors.get(datacenter.name)!.total))
        const newText = missing
          .map(datacenter => `, '${datacenter.name}': ${Math.min(rf, datacenter.nodes.length)}`)
          .join('')
        const span = createSpan(lastEntry.span.file, lastEntry.span.end, lastEntry.span.end)
        return [{ title: `Add ${formatList(names, 6)}`, safe: false, edits: [{ span, newText }] }]
      },
    }
  },
})
