/** Reports a workload whose consistency level depends on another datacenter being available. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { describeShortage } from '../../simulation/shortage-messages.ts'
import type { UseTolerance } from '../../simulation/workload-tolerance.ts'
import { evaluateWorkloadUses } from '../../simulation/workload-tolerance.ts'
import { defineRule } from '../rule.ts'
import { failedAssertionRule, locationNameRules } from '../shared-supersessions.ts'
import {
  assumedLevelNote,
  capitalize,
  createLevelFixes,
  describeUse,
  getFailureEntities,
  groupBySmallestFailure,
  locateUse,
  toLocalLevel,
} from '../workload-messages.ts'

export default defineRule({
  id: 'failure/lost-with-one-datacenter',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'workload that stops with another datacenter',
  rationale:
    'QUORUM counts the copies of all datacenters: of two equal ones neither has a majority alone. EACH_QUORUM and ALL need every datacenter. When the other one is lost or cut off, requests fail here although all local copies are up.',
  remedy: 'Use LOCAL_QUORUM; or, where a majority over datacenters is wanted, three datacenters with copies.',
  sources: ['Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: [
    ...locationNameRules,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    failedAssertionRule,
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }
#                           ^^^^^^ 💡 warning[failure/lost-with-one-datacenter]: dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc1], failover: [dc2] }
#               ^^^^ info[failure/lost-with-one-datacenter]: LOCAL_QUORUM is assumed
datacenters: { dc2: { state: joining } }
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'datacenter')) {
      const first = uses[0]!
      const { workload, use } = first
      const failures = uses.flatMap(tolerance => tolerance.failures[0]!.critical)
      const { short } = failures[0]!
      yield {
        ...locateUse(first),
        effect: workload.levelsAssumed ? 'informs' : 'breaks-later',
        message: joinSentences(
          msg`${capitalize(describeUse(keyspace, use))} fail ${uses.map(describeFailureCase).join('; ')}: ${describeShortage(short)}.`,
          workload.levelsAssumed ? assumedLevelNote : suggestLocalQuorum(use.level),
        ),
        // The clients' datacenters are left out of the related entities because they are not the ones that fail.
        ...getFailureEntities(keyspace, [], failures),
        fixes: () => createLevelFixes(first, toLocalLevel(use.level)),
      }
    }
  },
})

function describeFailureCase({ client, failures }: UseTolerance): string {
  const failedNames = failures[0]!.critical.map(({ datacenter }) => datacenter)
  if (client === undefined) return `when ${formatAnyOf(failedNames)} is lost or cut off`
  const remoteNames = failedNames.filter(name => name !== client)
  if (remoteNames.length === 0) return `when ${client} is lost, also after failover`
  return `from ${client} when ${formatAnyOf(remoteNames)} is lost or cut off`
}

function formatAnyOf(names: readonly string[]): string {
  return names.length === 1 ? names[0]! : `any of ${formatList(names, 4)}`
}

function suggestLocalQuorum(level: string): string | false {
  return ['QUORUM', 'EACH_QUORUM', 'ALL'].includes(level) && 'LOCAL_QUORUM needs only the local copies.'
}
