import { findRacksWithAllReplicas } from '../../analysis/failure/replica-concentration.ts'
import { getTotalRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { hasAllUnits } from '../../model/cluster/knowledge.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { defineRule, type FindingEffect, type Violation, type ViolationText } from '../rule.ts'
import { adviseOnFurtherDatacenter } from '../shared/replica-advice.ts'
import { adviseOnStrategy } from '../shared/replication-advice.ts'
import { supersededByFailedAssertion, supersededByLocationName } from '../shared/supersessions.ts'
import { formatShare } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'failure/data-in-one-rack',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'all replicas of some data in one rack',
  description: joinSentences(
    'Reports a keyspace that may have all replicas of some rows in one rack,',
    'although the cluster has several racks.',
  ),
  rationale: joinParagraphs(
    'If a rack is destroyed, rows with all their replicas in that rack are lost. There are two causes:',
    bulletList(
      'The keyspace uses SimpleStrategy, which ignores racks.',
      'The keyspace has replicas in only one datacenter, and that datacenter has only one rack.',
    ),
  ),
  remedy: joinParagraphs(
    'Use NetworkTopologyStrategy, which spreads replicas across racks, or add replicas in a second datacenter.',
    'After either change, reads may miss data until the new replicas are repaired or rebuilt.',
  ),
  sources: ['Cassandra: SimpleStrategy', 'Cassandra: NetworkTopologyStrategy'],
  supersededBy: [
    ...supersededByLocationName,
    { rule: 'replication/unknown-datacenter', sharing: 'datacenter' },
    { rule: 'replication/single-copy', sharing: 'keyspace' },
    supersededByFailedAssertion,
  ],
  invalid: `
#- cluster: 1x4
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 2
initial_token: 0, 1
#- dc1/db2/cassandra.yaml (patch)
num_tokens: 2
initial_token: 100, 101
#- dc1/db3/cassandra.yaml (patch)
num_tokens: 2
initial_token: 200, 201
#- dc1/db4/cassandra.yaml (patch)
num_tokens: 2
initial_token: 300, 301
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r2
#- dc1/db4/cassandra-rackdc.properties
dc=dc1
rack=r2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 2};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[failure/data-in-one-rack]: r1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
#- schema.cql
CREATE KEYSPACE shop WITH replication =
{'class': 'SimpleStrategy', 'replication_factor': 2};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[failure/data-in-one-rack]: may be in one rack
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication || keyspace.isSystem || getTotalRf(replication) < 2) return
    if (!hasAllUnits(cluster, 'rack')) return
    if (listRacks(cluster).length < 2) return
    if (replication.kind === 'networkTopology') {
      const replicaDatacenters = cluster.datacenters.filter(
        ({ name }) => (replication.rfByDatacenter.get(name)?.total ?? 0) > 0,
      )
      const [datacenter] = replicaDatacenters
      if (!datacenter || replicaDatacenters.length > 1 || datacenter.racks.length !== 1 || datacenter.nodes.length < 2)
        return
      yield createViolation(
        keyspace,
        {
          headline: msg`All replicas of keyspace ${keyspace} are in rack ${datacenter}/${datacenter.racks[0]!.name}`,
          detail: msg`It is the only rack in datacenter ${datacenter}. If that rack is destroyed, the data will be lost.`,
          help: adviseOnFurtherDatacenter(keyspace),
        },
        'breaks-later',
        datacenter.name,
      )
      return
    }
    yield* checkSimpleStrategy(keyspace, cluster, replication)
  },
})

function* checkSimpleStrategy(
  keyspace: Keyspace,
  cluster: Cluster,
  replication: Extract<RingReplication, { kind: 'simple' }>,
): Generator<Violation> {
  const { ring, topology } = getClusterAnalysisInput(cluster).simulated
  if (ring) {
    const colocated = findRacksWithAllReplicas(ring, replication)
    const [rackIndex] = colocated.racks
    if (rackIndex === undefined) return

    const rack = topology.racks[rackIndex]!
    const portion = colocated.share === undefined ? 'some' : formatShare(colocated.share)
    const rackLabel = msg`rack ${rack.name} in datacenter ${topology.datacenters[rack.datacenter]}`
    yield createViolation(
      keyspace,
      addStrategyAdvice(
        keyspace,
        msg`In keyspace ${keyspace}, ${portion} of the rows are each stored in a single rack`,
        msg`For example, if ${rackLabel} is destroyed, the rows stored only there will be lost.`,
      ),
      'breaks-later',
      topology.datacenters[rack.datacenter]!,
    )
    return
  }

  const replicas = Math.min(replication.rf.total, cluster.nodes.length)
  const largeRack = listRacks(cluster).find(({ rack }) => rack.nodes.length >= replicas)
  if (!largeRack || replicas < 2) return

  yield createViolation(
    keyspace,
    addStrategyAdvice(
      keyspace,
      msg`For some rows of keyspace ${keyspace}, ${replicas === 2 ? 'both' : `all ${replicas}`} replicas may be in one rack`,
      msg`An example is rack ${largeRack.rack.name} in datacenter ${largeRack.datacenter}.`,
    ),
    'informs',
    largeRack.datacenter,
  )
}

function addStrategyAdvice(keyspace: Keyspace, headline: string, example: string): ViolationText {
  return {
    headline,
    detail: `${example} SimpleStrategy ignores racks.`,
    help: adviseOnStrategy(keyspace),
  }
}

function listRacks({ datacenters }: Cluster) {
  return datacenters.flatMap(({ racks, name }) => racks.map(rack => ({ rack, datacenter: name as string })))
}

function createViolation(
  keyspace: Keyspace,
  wording: ViolationText,
  effect: FindingEffect,
  datacenter: string,
): Violation {
  return {
    span: keyspace.replication.span,
    effect,
    ...wording,
    goal: { keyspace },
    entities: [keyspace],
    relatedEntities: [datacenterEntity(keyspace.cluster!, datacenter)],
  }
}
