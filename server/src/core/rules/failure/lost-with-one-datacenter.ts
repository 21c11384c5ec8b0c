import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import type { Wording } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { evaluateWorkloadUses, type WorkloadUseTolerance } from '../../simulation/tolerance/workload-tolerance.ts'
import { keepsStrongReads } from '../../simulation/verdict/stale-reads.ts'
import { describeReplicaShortage } from '../../simulation/wording/shortage-messages.ts'
import { defineRule } from '../rule.ts'
import { adviseOnFurtherDatacenter } from '../shared/replica-advice.ts'
import { supersededByFailedAssertion, supersededByLocationName } from '../shared/supersessions.ts'
import {
  createLocalLevelFixes,
  describeLocalLevelFailover,
  getFailureEntities,
  groupBySmallestFailure,
  ignoresDatacenters,
  locateWorkloadUse,
  nameWorkloadUse,
  toLocalLevel,
} from '../shared/workload-findings.ts'
import { describeAssumptions } from './failure-messages.ts'

export default defineRule({
  id: 'failure/lost-with-one-datacenter',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'requests that fail when one datacenter is down',
  description: joinParagraphs(
    joinSentences(
      'Reports client requests that fail when a remote datacenter is down or unreachable.',
      'Also reports requests that still fail after the clients fail over to another datacenter.',
    ),
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'An outage in a remote datacenter makes requests fail, although all local replicas are up:',
    bulletList(
      joinSentences(
        'QUORUM needs a majority of all replicas.',
        'With two datacenters and equal replication factors, neither has a majority alone.',
      ),
      'EACH_QUORUM and ALL need every datacenter that has replicas.',
    ),
  ),
  remedy: joinSentences(
    'If you do not need consistency across datacenters, use LOCAL_QUORUM.',
    'If you need a majority across datacenters, place replicas in three datacenters.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    supersededByFailedAssertion,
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
  valid: { replace: 'QUORUM, write: QUORUM', with: 'LOCAL_QUORUM, write: LOCAL_QUORUM' },
  *check(keyspace) {
    // No request can outlive the only datacenter.
    if (keyspace.cluster?.datacenters.length === 1 && (getReplicationFactors(keyspace)?.size ?? 1) === 1) return
    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'datacenter')) {
      const first = uses[0]!
      const { workload, use } = first
      // Only a transaction in code adds a use, and client/default-serial-level reports it.
      if (use.level === 'SERIAL' && !workload.uses.includes(use)) continue
      const failures = uses.flatMap(tolerance => tolerance.failures[0]!.critical)
      const { short } = failures[0]!
      yield {
        ...locateWorkloadUse(first),
        restsOn: first,
        headline: `${nameWorkloadUse(workload, use)} fails when ${nameFailure(first)}`,
        detail: joinSentences(
          ...uses.map(
            (other, index) => `The requests will ${index > 0 ? 'also ' : ''}fail ${describeFailureCase(other)}.`,
          ),
          `${capitalize(describeReplicaShortage(short))}.`,
          describeAssumptions(uses),
          !isLocalLevel(use.level) && describeLocalLevelFailover(workload),
        ),
        help: adviseOnLevel(first),
        // The clients' datacenters are left out of the related entities because they are not the ones that fail.
        ...getFailureEntities(keyspace, [], failures),
        fixes: () => createLocalLevelFixes(first),
      }
    }
  },
})

function describeFailureCase({ client, failures }: WorkloadUseTolerance): string {
  const failedNames = failures[0]!.critical.map(({ datacenter }) => datacenter)
  if (client === undefined) return `while ${formatAnyOf(failedNames)} is down or unreachable`
  const remoteNames = failedNames.filter(name => name !== client)
  if (remoteNames.length === 0) return `while datacenter ${client} is down, even after a failover`
  return `for clients in ${client} while ${formatAnyOf(remoteNames)} is down or unreachable`
}

function formatAnyOf(names: readonly string[]): string {
  return names.length === 1 ? `datacenter ${names[0]}` : `any of the datacenters ${formatList(names, 4)}`
}

function nameFailure({ client, failures }: WorkloadUseTolerance): string {
  const remoteNames = failures[0]!.critical.flatMap(({ datacenter }) => (datacenter === client ? [] : datacenter))
  if (remoteNames.length === 0) return `datacenter ${client} is down, even after a failover`
  return `${remoteNames.length === 1 ? `datacenter ${remoteNames[0]}` : 'one datacenter'} is down`
}

function adviseOnLevel({ workload, use, failures }: WorkloadUseTolerance): Wording {
  if (failures[0]!.critical[0]!.short.joining)
    return 'Do not fail over to a joining datacenter until its rebuild has finished'
  const local = !ignoresDatacenters(workload.keyspace) && toLocalLevel(use.level)
  if (!local || workload.config?.strong === true || !keepsStrongReads(workload.keyspace, use, local))
    return adviseOnFurtherDatacenter(workload.keyspace)
  return `If clients have local replicas and need no consistency across datacenters, use ${local}`
}
