import type { SinglePointOfFailure } from '../../analysis/failure/single-points-of-failure.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { evaluateWorkloadUses } from '../../simulation/tolerance/workload-tolerance.ts'
import { defineRule } from '../rule.ts'
import type { ReplicaAdvice } from '../shared/replica-advice.ts'
import { adviseOnStrategy } from '../shared/replication-advice.ts'
import { supersededByFailedAssertion, supersededByLocationName } from '../shared/supersessions.ts'
import {
  formatShare,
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
  id: 'failure/lost-with-one-rack',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'requests that fail when one rack is down',
  description: joinParagraphs(
    'Reports client requests that may fail for some or all of the data when a single rack is down.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Requests fail during a rack outage if that rack holds too many replicas of their data.',
    'A failed network switch, a power failure or maintenance may take down a whole rack.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Use as many racks as the replication factor, each with the same number of nodes.',
      'Racks help only with NetworkTopologyStrategy.',
    ),
    joinSentences(
      'Do not edit the rack of a node that has data.',
      'To change the racks of a running cluster, add a new datacenter and move the data there.',
    ),
    'Alternatively, use a consistency level that needs fewer replicas.',
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Cassandra: NetworkTopologyStrategy', 'Cassandra: ConsistencyLevel.blockFor'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'topology/racks-fewer-than-factor', sharing: ['keyspace', 'datacenter'], maxOwnSeverity: 'info' },
    supersededByFailedAssertion,
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
#                           ^^^^^^^^^^^^ warning[failure/lost-with-one-rack]: 2 of 3 replicas
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 1
initial_token: 0
#- dc1/db2/cassandra.yaml (patch)
num_tokens: 1
initial_token: 100
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 1
initial_token: 200
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop
--^^^^^^^^^^^^^^^^^^ info[failure/lost-with-one-rack]: holds 2 of 3 replicas
WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
`,
  ],
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
  *check(keyspace) {
    for (const uses of groupBySmallestFailure(evaluateWorkloadUses(keyspace), 'rack')) {
      const { workload, use } = uses[0]!
      // With assumed consistency levels, this would only repeat what topology/racks-fewer-than-factor reports: there
      // are fewer racks than the replication factor.
      if (!workload.config && keyspace.replication.kind === 'network-topology') continue
      const failures = keepFirstPerDatacenter(uses.flatMap(tolerance => tolerance.failures[0]!.critical))
      const worst = failures.find(failure => failure.certainty !== 'possible') ?? failures[0]!
      const modal = worst.certainty === 'possible' ? 'may' : 'will'
      const advice = adviseOnRacks(keyspace)
      yield {
        ...locateWorkloadUse(uses[0]!),
        effect: worst.certainty === 'possible' ? 'informs' : 'breaks-later',
        restsOn: uses[0],
        headline: `${nameWorkloadUse(workload, use)} ${modal === 'may' ? 'may fail' : 'fails'} when ${nameRack(worst)} is down`,
        detail: joinSentences(
          `${describeAffectedData(keyspace, failures)} ${modal} be unavailable${formatAffectedClientClause(uses)}.`,
          ...failures.map(describeReplicasInRack),
          describeAssumptions(uses),
          advice.detail,
        ),
        help: advice.help,
        ...getFailureEntities(keyspace, uses, failures),
      }
    }
  },
})

function adviseOnRacks(keyspace: Keyspace): ReplicaAdvice {
  if (keyspace.replication.kind !== 'simple')
    return {
      detail: 'If nodes have data, the way to other racks is a new datacenter.',
      help: text`Use as many racks as the RF${ifDeployed(', but never change the rack of a node that has data')}`,
    }
  return {
    detail: joinSentences(
      'SimpleStrategy ignores racks, and NetworkTopologyStrategy needs as many racks as the RF.',
      'Do not change the rack of a node that has data.',
    ),
    help: adviseOnStrategy(keyspace),
  }
}

function nameRack({ datacenter, units, certainty }: SinglePointOfFailure): string {
  return certainty === 'exact' || units.length === 1 ? `rack ${datacenter}/${units[0]}` : `one rack of ${datacenter}`
}

function describeReplicasInRack(failure: SinglePointOfFailure): string {
  const { datacenter, units, certainty, failedReplicas, placed, short, share } = failure
  const replicas = `${failedReplicas} of ${placed} replicas`
  const shortage = `${capitalize(predictReplicaShortage(short))}.`
  const portion = share !== undefined && share < 0.9995 && ` for ${formatShare(share)} of the data`
  if (certainty === 'exact') return msg`Rack ${units[0]} in ${datacenter} holds ${replicas}${portion}. ${shortage}`
  const rack = `${units.length === 1 ? `rack ${units[0]}` : `one of the racks ${formatList(units, 4)}`} in ${datacenter}`
  return certainty === 'certain'
    ? `${capitalize(rack)} holds at least ${replicas}. ${shortage}`
    : `Depending on the tokens, ${rack} may hold ${replicas}. ${shortage}`
}

function keepFirstPerDatacenter(failures: readonly SinglePointOfFailure[]): readonly SinglePointOfFailure[] {
  return failures.filter((failure, i) => failures.findIndex(other => other.datacenter === failure.datacenter) === i)
}
