import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { lacksDatacenter } from '../../model/cluster/exact-counts.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import {
  evaluateWorkloadUses,
  findShortageWithAllNodesUp,
  type WorkloadUseTolerance,
} from '../../simulation/tolerance/workload-tolerance.ts'
import { defineRule } from '../rule.ts'
import { adviseOnUnmetLevel } from '../shared/replica-advice.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'
import {
  describeAssumedLevel,
  formatClientClause,
  locateWorkloadUse,
  nameWorkloadUse,
  preferDeclaredUses,
} from '../shared/workload-findings.ts'

function describeMissingReplicas({ datacenter, needed, remaining }: ReplicaShortage): string {
  const inDatacenter = datacenter !== null && ` in ${datacenter}`
  if (remaining === 0) return msg`it has no replicas${inDatacenter}`
  return msg`it needs ${needed} [replica|replicas]${inDatacenter}, but has ${remaining}`
}

export default defineRule({
  id: 'consistency/level-never-met',
  scope: 'keyspace',
  effects: ['never-works', 'informs'],
  certainty: 'proven',
  affects: 'simulated',
  title: 'consistency level that can never be met',
  description: joinParagraphs(
    'Reports a consistency level that needs more replicas than exist, such as THREE with RF 2.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'Every request at this consistency level fails, even with all nodes up.',
    joinSentences(
      'Cassandra calculates the required replicas from the replication factor, regardless of how many nodes exist.',
      "Levels such as LOCAL_QUORUM count only replicas in the coordinator's datacenter.",
    ),
  ),
  remedy: joinParagraphs(
    'The fix depends on the cause:',
    bulletList(
      joinSentences(
        "Too few replicas in the clients' datacenter: add replicas there.",
        'Reads may miss data until the new replicas are rebuilt or repaired.',
      ),
      'Fewer nodes than the replication factor: add nodes, or lower the replication factor.',
    ),
    'In both cases, you can use another consistency level instead.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: [
    'Cassandra: ConsistencyLevel.blockFor',
    'Measured on 3.11 to 6.0: a local datacenter that is not in the replication map reports required 1, alive 0',
  ],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'client/no-local-replicas', sharing: ['keyspace', 'datacenter'] },
    { rule: 'replication/factor-exceeds-nodes', sharing: ['keyspace', 'datacenter'], maxOwnSeverity: 'info' },
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc2] }
#                           ^^^^^^^^^^^^ error[consistency/level-never-met]: dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, clients: [dc2] }
#               ^^^^ info[consistency/level-never-met]: LOCAL_QUORUM is assumed
`,
  ],
  valid: { replace: 'clients: [dc2]', with: 'clients: [dc1]' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return

    // Each use of a level gets one finding, which lists all the client datacenters that are short of replicas. Those
    // are the datacenters of its clients, and the ones that foretell.yaml names for failover.
    const groups = new Map<unknown, (WorkloadUseTolerance & { readonly healthyShortage: ReplicaShortage })[]>()
    const addShortage = (tolerance: WorkloadUseTolerance) => {
      const { healthyShortage } = tolerance
      if (!healthyShortage) return
      const group = groups.get(tolerance.use) ?? []
      groups.set(tolerance.use, group)
      if (!group.some(({ client }) => client === tolerance.client)) group.push({ ...tolerance, healthyShortage })
    }

    const uses = evaluateWorkloadUses(keyspace)
    for (const tolerance of uses) {
      addShortage(tolerance)
      // A driver fails over to any datacenter, which client/failover-without-effect checks.
      for (const client of tolerance.workload.config?.failoverFrom ? [] : tolerance.workload.failover)
        if (!lacksDatacenter(cluster, client))
          addShortage({
            ...tolerance,
            client,
            healthyShortage: findShortageWithAllNodesUp(cluster, replication, tolerance.use, client),
            failures: [],
          })
    }

    for (const group of preferDeclaredUses([...groups.values()])) {
      const first = group[0]!
      const { healthyShortage, workload, use } = first

      // If the client's keyspace or local datacenter was only assumed, the finding rests on that assumption and says
      // so.
      const assumed = listAssumedClientSettings(cluster).find(
        ({ noun, keyspace: name, clients }) =>
          name === keyspace.name &&
          group.every(({ client }) => client !== undefined && clients.includes(client)) &&
          (noun === 'keyspace' || (noun === 'local datacenter' && isLocalLevel(use.level))),
      )
      const advice = adviseOnUnmetLevel(
        { cluster, keyspace: keyspace.name, replication, level: use.level },
        healthyShortage,
      )

      yield {
        ...locateWorkloadUse(first),
        restsOn: assumed ?? first,
        headline: `${nameWorkloadUse(workload, use)} always fails: ${describeMissingReplicas(healthyShortage)}`,
        detail: joinSentences(
          `Requests${formatClientClause(group)} will fail even with every node up.`,
          workload.levelsAssumed ? describeAssumedLevel(workload) : 'Another consistency level may work.',
          assumed?.text,
          advice.detail,
        ),
        help: advice.help,
        entities: [keyspace],
        relatedEntities: [
          workloadEntity(keyspace),
          ...group.flatMap(({ client }) => (client === undefined ? [] : [datacenterEntity(cluster, client)])),
          ...(healthyShortage.datacenter === null ? [] : [datacenterEntity(cluster, healthyShortage.datacenter)]),
        ],
      }
    }
  },
})
