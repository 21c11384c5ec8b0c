/** Reports a keyspace whose replication factor differs between operational datacenters. */

import { formatList } from '../../format/text-format.ts'
import { isReplicationApplied } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { defineRule } from '../rule.ts'
import { locationNameRules } from '../shared-supersessions.ts'
import { listOperationalDatacenters } from './replication-messages.ts'

export default defineRule({
  id: 'replication/uneven-factors',
  scope: 'keyspace',
  effects: ['informs'],
  certainty: 'advice',
  versions: 'all',
  title: 'different factors in operational datacenters',
  rationale:
    'The datacenter with fewer copies loses LOCAL_QUORUM with fewer lost nodes; when clients fail over to it, they get less than they had.',
  remedy:
    'Use one factor for all datacenters that serve users; declare the role of an analytics or search datacenter in foretell.yaml.',
  sources: [
    'Cassandra: ConsistencyLevel.localQuorumFor',
    'Apache Cassandra documentation: Dynamo, multi-datacenter replication',
  ],
  supersededBy: locationNameRules,
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 2};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[replication/uneven-factors]: 3 in dc1
`,
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const factors = getReplicationFactors(keyspace)
    const { cluster } = keyspace
    if (!factors || !cluster || keyspace.isSystem || !isReplicationApplied(keyspace)) return
    const replicated = listOperationalDatacenters(cluster).flatMap(({ name }) => {
      const total = factors.get(name)?.total ?? 0
      return total > 0 ? [{ name: name as string, total }] : []
    })
    const lowest = replicated.reduce<(typeof replicated)[number] | undefined>(
      (a, b) => (!a || b.total < a.total ? b : a),
      undefined,
    )
    if (!lowest || replicated.every(({ total }) => total === lowest.total)) return
    yield {
      span: keyspace.replication.span,
      message: `${keyspace.name} keeps ${formatList(
        replicated.map(({ name, total }) => `${total} in ${name}`),
        6,
      )}: ${lowest.name} tolerates less than the others, also when it has to take over their clients.`,
      entities: [keyspace],
    }
  },
})
