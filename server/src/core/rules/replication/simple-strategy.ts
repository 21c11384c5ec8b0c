import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { listDistinctDatacenters } from '../../model/cluster/cluster-extent.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { adviseOnSimpleResidency, findBreachIn } from '../../model/keyspace/residency.ts'
import { defineRule } from '../rule.ts'
import { adviseOnStrategy, chooseStrategyRf } from '../shared/replication-advice.ts'
import { fixStrategy } from '../shared/weak-factors.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'replication/simple-strategy',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  appliesTo: 'multi-node',
  fixGround: 'tuning',
  title: 'user keyspace with SimpleStrategy',
  description: joinSentences(
    'Reports a user keyspace that uses SimpleStrategy.',
    'The severity is warning if the cluster has more than one datacenter, and info otherwise.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'With several datacenters, LOCAL_QUORUM can fail for some rows.',
      'SimpleStrategy ignores racks and datacenters, so all replicas of a row may be in one rack or one datacenter.',
    ),
    'If the cluster has one datacenter, it needs NetworkTopologyStrategy before you add a second one.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Change the keyspace to NetworkTopologyStrategy.',
      'The change moves no data, so reads can miss existing data until step 2 has finished.',
    ),
    numberedList(
      'Run ALTER KEYSPACE with a replication factor for each datacenter.',
      `Run ${formatRepair({ keyspace: 'KEYSPACE' })}. Do not run \`nodetool cleanup\` until that has finished.`,
    ),
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Apache Cassandra documentation: Dynamo, replication strategies', 'Cassandra: SimpleStrategy'],
  supersededBy: [{ rule: 'replication/single-copy', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/simple-strategy]: dc1 and dc2
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'SimpleStrategy', 'replication_factor': 3};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[replication/simple-strategy]: ignores racks
`,
  ],
  valid: { replace: "'SimpleStrategy', 'replication_factor':", with: "'NetworkTopologyStrategy', 'dc1': 3, 'dc2':" },
  *check(keyspace) {
    const { cluster, replication, name, isSystem } = keyspace
    if (
      replication.kind !== 'simple' ||
      isSystem ||
      !cluster ||
      cluster.datacenters.length === 0 ||
      !isReplicationStatementAccepted(keyspace)
    )
      return

    const names = listDistinctDatacenters(cluster)
    const isMultiDatacenter = names.length >= 2
    // The advice for one datacenter is about racks, which assumed nodes do not have.
    if (getPreparation(cluster).hasAssumedNodes && !isMultiDatacenter) return

    const breach = findBreachIn(keyspace, names)
    yield {
      span: replication.span,
      effect: isMultiDatacenter ? 'breaks-later' : 'informs',
      headline: isMultiDatacenter
        ? `Keyspace ${name} uses SimpleStrategy, which does not distinguish between ${formatDatacenters(names, 5)}`
        : `Keyspace ${name} uses SimpleStrategy, which ignores racks and any datacenter that you add later`,
      detail: isMultiDatacenter
        ? 'LOCAL_QUORUM and LOCAL_ONE requests can fail for rows with too few local replicas.'
        : `The keyspace needs NetworkTopologyStrategy with datacenter ${names[0]}.`,
      help: breach ? adviseOnSimpleResidency(breach) : adviseOnStrategy(keyspace),
      entities: [keyspace],
      fixes: () => fixStrategy(keyspace, chooseStrategyRf(keyspace)),
    }
  },
})
