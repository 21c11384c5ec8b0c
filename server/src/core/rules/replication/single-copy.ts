import { sumBy } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import { countNodesByDatacenter, isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { knownValue } from '../../source/fact.ts'
import { getEffectiveReplicationFactors } from '../../validation/cql/replication-map.ts'
import { defineRule } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import { adviseOnRf, adviseOnRfWithoutNodes, type ReplicaAdvice } from '../shared/replica-advice.ts'
import { locateWeakFactors } from '../shared/weak-factors.ts'

export default defineRule({
  id: 'replication/single-copy',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  appliesTo: 'multi-node',
  fixGround: 'tuning',
  title: 'keyspace with a single replica',
  description: joinSentences(
    'Reports a user keyspace that has only one replica (RF 1) in the whole cluster. With exactly one node, it is an info at most.',
    'Without node files, it is a warning only beside a keyspace in several datacenters.',
  ),
  rationale:
    'With RF 1, a disk failure loses data permanently. Part of the data is also unavailable whenever a node is down.',
  remedy: joinParagraphs(
    'Raise the replication factor to 3 with the plan that the finding names. That takes three nodes in each datacenter, best in different racks.',
    'Do not just edit the number. New replicas start empty, so reads can miss existing data until they are repaired.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Apache Cassandra documentation: Dynamo, replication factor'],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 1};
--                                              ^ 💡 warning[replication/single-copy]: RF 1
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/wg0.conf
[Interface]
Address = 10.99.0.1/24
PrivateKey = <redacted>
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 1};
--                                              ^ info[replication/single-copy]: RF 1
`,
  ],
  valid: { replace: "'dc1': 1", with: "'dc1': 3" },
  *check(keyspace) {
    const { replication, isSystem, name, version } = keyspace
    if (isSystem || !isReplicationStatementAccepted(keyspace)) return
    let replicas: number | undefined
    let datacenters: readonly string[] = []
    if (replication.kind === 'simple') replicas = knownValue(replication.rf)?.total
    if (replication.kind === 'network-topology') {
      const nodeCounts = countNodesByDatacenter(keyspace.cluster)
      if (replication.otherDatacenters.kind !== 'absent' && !nodeCounts) return
      const factors = getEffectiveReplicationFactors(replication, nodeCounts?.keys() ?? [], version.series)
      replicas = factors && sumBy([...factors.values()], ({ total }) => total)
      datacenters = [...(factors?.keys() ?? [])]
    }
    if (replicas !== 1) return
    yield {
      span: replication.span,
      ...locateWeakFactors(keyspace, datacenters),
      effect: keyspace.cluster && hasExactlyOneNode(keyspace.cluster) ? 'informs' : 'breaks-later',
      formerSpan: replication.span,
      headline: `Keyspace ${name} has RF 1, so a disk failure will lose data`,
      detail: 'Part of the data will be unavailable whenever a node is down.',
      help: adviseOnKeyspace(keyspace).help,
      entities: [keyspace],
    }
  },
})

function adviseOnKeyspace(given: Keyspace): ReplicaAdvice {
  // Assumed nodes give the advice the clients of the keyspace, and the datacenters of its neighbors.
  const completed = given.detachedFrom && completeCluster(given.detachedFrom)
  const keyspace = (completed?.nodes[0] && completed.keyspaces.find(({ name }) => name === given.name)) ?? given

  const { cluster } = keyspace
  const replication = getRingReplication(keyspace)
  if (!cluster || !replication) return adviseOnRfWithoutNodes(keyspace, recommendedRf)
  const datacenter =
    replication.kind === 'simple' ? undefined : [...replication.rfByDatacenter].find(([, { total }]) => total > 0)
  return adviseOnRf({ cluster, keyspace: keyspace.name, replication }, [datacenter?.[0] ?? null], recommendedRf)
}
