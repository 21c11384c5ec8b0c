import { omitNetwork, omitTopologyChanges } from '../../analysis/failure/simulated-cluster.ts'
import { noFailure } from '../../analysis/network/reachability.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { countNodesByDatacenter, isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { assessRequest } from '../../simulation/assessment/assess-request.ts'
import { getSimulatedCluster } from '../../simulation/assessment/simulated-failure.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { findLargestShortfall } from '../../simulation/wording/shortage-messages.ts'
import { defineRule } from '../rule.ts'
import { adviseOnStrategy } from '../shared/replication-advice.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'
import { describeAssumedLevel } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'failure/fails-with-all-nodes-up',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'requests that fail with all nodes up',
  description: joinSentences(
    'Reports a keyspace whose [expected requests](../requests.md#expected-requests) lack replicas although every node is up.',
    'It is hidden if another finding names the cause.',
  ),
  rationale: joinSentences(
    'The application gets errors for some or all rows, even in a test cluster.',
    "The usual cause is SimpleStrategy, which can put a row's replicas outside the datacenter of its clients.",
  ),
  remedy: 'Give the keyspace enough replicas in each datacenter that has clients, with NetworkTopologyStrategy.',
  sources: ['Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/simple-strategy', sharing: 'keyspace', minSeverity: 'warning' },
    ...[
      'assertions/*',
      'client/no-local-replicas',
      'consistency/level-never-met',
      'replication/factor-exceeds-nodes',
      'replication/unknown-datacenter',
      'replication/zero-factor',
    ].map(rule => ({ rule, sharing: 'keyspace' as const })),
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 1};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[failure/fails-with-all-nodes-up]: LOCAL_QUORUM
`,
  valid: {
    replace: "{'class': 'SimpleStrategy', 'replication_factor': 1};",
    with: "{'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};",
  },
  *check(cluster) {
    if (!countNodesByDatacenter(cluster)?.size) return

    // Broken routes, roles and replicas that are still empty have their own rules.
    const basis = {
      ...asGiven(cluster),
      simulated: omitTopologyChanges(omitNetwork(getSimulatedCluster(asGiven(cluster)))),
    }

    const pending = new Map(cluster.keyspaces.map(keyspace => [keyspace.name as string, keyspace]))
    for (const request of listExpectedRequests(cluster).requests) {
      const keyspace = pending.get(request.keyspace)
      if (!keyspace) continue
      const { result, outcome } = assessRequest({ basis, failure: noFailure, dependencies: 'none' }, request) ?? {}
      if (result !== 'fails' || !outcome || outcome.freshness || !isReplicationStatementAccepted(keyspace)) continue
      pending.delete(keyspace.name)

      const { level, client, workload } = request
      const { replication, name } = keyspace
      const shortfall = findLargestShortfall(outcome)
      const share = outcome.verdict === 'fails' ? '' : ' for some rows'
      yield {
        span: 'span' in replication ? replication.span : keyspace.nameSpan,
        atFirstStart: workload && !workload.levelsAssumed ? 'stops' : undefined,
        headline: `${level} on keyspace ${name} fails${share} in datacenter ${client}, even with all nodes up`,
        detail: joinSentences(
          shortfall && msg`It needs ${shortfall.needed} [replica|replicas], but finds only ${shortfall.alive}.`,
          workload?.levelsAssumed === true && describeAssumedLevel(workload),
        ),
        help:
          replication.kind === 'simple'
            ? adviseOnStrategy(keyspace)
            : text`Find the cause with ${nameCommand('resilience')}`,
        entities: [keyspace],
        relatedEntities: [cluster, datacenterEntity(cluster, client)],
      }
    }
  },
})
