import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Workload } from '../../model/client/workload.ts'
import { getRingReplication, getWorkloads } from '../../model/client/workload.ts'
import { isLabCluster } from '../../model/cluster/single-node.ts'
import { evaluateWorkloadUses } from '../../simulation/tolerance/workload-tolerance.ts'
import { getSpanKey } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import {
  adviseOnNodeFailure,
  findWeakerLevel,
  getCurrentRf,
  type ReplicaAdviceQuery,
} from '../shared/replica-advice.ts'
import { listClientFacingDatacenters } from '../shared/replication-maps.ts'
import { supersededByFailedAssertion, supersededByLocationName } from '../shared/supersessions.ts'
import { locateWeakFactors } from '../shared/weak-factors.ts'
import {
  getFailureEntities,
  groupBySmallestFailure,
  locateWorkloadUse,
  nameWorkloadUse,
} from '../shared/workload-findings.ts'
import {
  describeAffectedData,
  describeAssumptions,
  formatAffectedClientClause,
  predictReplicaShortage,
} from './failure-messages.ts'

export default defineRule({
  id: 'failure/lost-with-one-node',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  fixGround: 'tuning',
  title: 'consistency level that fails when one node is down',
  description: joinParagraphs(
    'Reports client requests that fail for some or all of the data when a single node is down.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
    'Without them, LOCAL_QUORUM is assumed. RF 1 or 2 is then a warning, except in a lab or in a datacenter for analytics or search.',
    'If the RF is 1 or 2, the finding is on that number. Its quick fix changes the number to 3, which is right only for a keyspace that is not deployed yet.',
  ),
  rationale: joinParagraphs(
    'Even a restart of one node causes errors at the following consistency levels, because they need every replica:',
    bulletList(
      'ALL, with any replication factor (RF)',
      'A quorum, with RF 1 or 2',
      'TWO with RF 2, and THREE with RF 3',
    ),
  ),
  remedy: joinParagraphs(
    'Raise the replication factor (RF). If there are too few nodes, add nodes first:',
    bulletList('For a quorum or TWO: use RF 3 and at least 3 nodes.', 'For THREE: use RF 4 and at least 4 nodes.'),
    'Follow the plan that the finding names. Until its repair has finished on every node, reads below a quorum miss rows.',
    'Alternatively, use a weaker consistency level. For ALL, this is the only fix.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Cassandra: ConsistencyLevel.blockFor', 'Apache Cassandra documentation: Dynamo, tunable consistency'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/single-copy', sharing: 'keyspace' },
    { rule: 'replication/factor-exceeds-nodes', sharing: ['keyspace', 'datacenter'] },
    supersededByFailedAssertion,
  ],
  invalid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
--                                                                                  ^ 💡 warning[failure/lost-with-one-node]: when one node is down
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: ONE, clients: [dc1] }
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop
WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};
--                                                             ^ warning[failure/lost-with-one-node]: LOCAL_QUORUM is assumed
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop
WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 2};
--                                                                       ^ info[failure/lost-with-one-node]: in dc2
#- foretell.yaml
datacenters:
  dc2: { role: analytics }
`,
  ],
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  fixed: { replace: "'dc1': 2", with: "'dc1': 3" },
  *check(keyspace) {
    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'node')) {
      const { workload, use } = uses[0]!
      const failures = uses.flatMap(tolerance => tolerance.failures[0]!.critical)
      const worst = failures.find(failure => failure.certainty !== 'possible') ?? failures[0]!
      const datacenters = unique(failures.map(failure => failure.datacenter))

      const replication = getRingReplication(keyspace)!
      const request = {
        cluster: keyspace.cluster!,
        keyspace: keyspace.name,
        replication,
        level: use.level,
      }
      const shortages = failures.map(({ short }) => short)

      const isUncertain = worst.certainty === 'possible'
      const modal = isUncertain ? 'may' : 'will'
      const where =
        keyspace.cluster!.datacenters.length > 1 &&
        datacenters.length === 1 &&
        datacenters[0] !== '' &&
        ` in ${datacenters[0]}`
      const advice = worst.isOnlyCoordinator
        ? { help: `Add nodes to ${worst.datacenter}, or let its clients fail over to another datacenter` }
        : adviseOnNodeFailure(request, shortages)

      const violation: Violation = {
        ...locateWorkloadUse(uses[0]!),
        effect: isUncertain ? 'informs' : 'breaks-later',
        // Such an RF is a mistake whatever the clients do.
        restsOn: isUnexplainedWeakRf(workload, datacenters) ? undefined : uses[0],
        headline: msg`${nameWorkloadUse(workload, use)} ${isUncertain ? 'may fail' : 'fails'} when one node${where} is down`,
        detail: joinSentences(
          `${describeAffectedData(keyspace, failures)} ${modal} be unavailable${formatAffectedClientClause(uses)}.`,
          worst.isOnlyCoordinator
            ? `They connect only to node ${worst.units[0]}.`
            : describeShortage(request, worst.short),
          describeAssumptions(uses),
          !workload.levelsAssumed && describeWeakerLevel(request, shortages),
          advice.detail,
        ),
        help: advice.help,
        ...getFailureEntities(keyspace, uses, failures),
      }

      const isAboutRf = !worst.isOnlyCoordinator && use.level !== 'ALL'
      yield* moveToWeakFactor(violation, workload, isAboutRf ? datacenters : undefined)
    }
  },
})

/** People see one finding, on the factor. For programs, the level of each client remains a location. */
function moveToWeakFactor(
  violation: Violation,
  { keyspace, config }: Workload,
  datacenters: readonly string[] | undefined,
): readonly Violation[] {
  const weak = datacenters && locateWeakFactors(keyspace, datacenters)
  if (!weak) return [violation]
  const { span } = violation
  const root = { key: `${keyspace.cluster!.name} ${keyspace.name} ${getSpanKey(weak.span)}`, span: weak.span }
  const moved: Violation = {
    ...violation,
    root,
    ...weak,
    formerSpan: span,
    locatesCause: true,
    related: config ? [{ span, message: 'the consistency level' }] : [],
  }
  if (!config?.levelsFrom) return [moved]
  const cause = `${keyspace.name} ${getSpanKey(span)} ${violation.goal?.use?.level}`
  return [
    { ...violation, root, cause },
    { ...moved, cause },
  ]
}

/** One replica is common in a datacenter that only runs batch jobs, even if foretell.yaml does not say so. */
const batchDatacenterPattern = /analy|search|spark|solr|backup|report|olap/i

/** RF 1 or 2 is rarely a choice, so it is a warning unless a file says that the keyspace is used at other levels. */
function isUnexplainedWeakRf(
  { keyspace, levelsAssumed: isLevelAssumed }: Workload,
  failingDatacenters: readonly string[],
): boolean {
  const cluster = keyspace.cluster!
  const replication = getRingReplication(keyspace)!
  const hasLevels = getWorkloads(keyspace).some(({ config, levelsAssumed }) => config?.levelsFrom || !levelsAssumed)
  if ((hasLevels && isLevelAssumed) || isLabCluster(cluster)) return false
  const isWeak = (rf: number, name: string) => rf === 2 || (rf === 1 && !batchDatacenterPattern.test(name))
  return listClientFacingDatacenters(cluster).some(
    ({ name }) => failingDatacenters.includes(name) && isWeak(getCurrentRf(replication, name), name),
  )
}

function describeShortage({ replication }: ReplicaAdviceQuery, shortage: ReplicaShortage): string {
  const prediction = predictReplicaShortage(shortage)
  if (shortage.joining) return `${capitalize(prediction)}.`
  const isTotal = shortage.datacenter === null && replication.kind !== 'simple' && replication.rfByDatacenter.size > 1
  return msg`With RF ${getCurrentRf(replication, shortage.datacenter)}${isTotal && ' in total'}, ${prediction}.`
}

function describeWeakerLevel(request: ReplicaAdviceQuery, shortages: readonly ReplicaShortage[]): string | undefined {
  const weakerLevel = request.level === 'ALL' ? undefined : findWeakerLevel(request, shortages)
  const caveat = weakerLevel !== 'QUORUM' && ', if stale reads are acceptable'
  return weakerLevel && msg`${weakerLevel} would still work${caveat}.`
}
