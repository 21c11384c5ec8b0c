import { sumBy } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { getDatacenterSize, listDistinctDatacenters } from '../../model/cluster/cluster-extent.ts'
import { listSampleSeeds } from '../../model/cluster/sample-seeds.ts'
import { collectSeedNodes, listSeedCandidates } from '../../model/cluster/seed-map.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import type { Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName, supersededByLoopback } from '../shared/supersessions.ts'
import { offerMissingSeeds } from './missing-seeds.ts'

export default defineRule({
  id: 'seeds/too-few',
  scope: 'cluster',
  effects: ['breaks-later', 'costs'],
  certainty: 'advice',
  appliesTo: 'multi-node',
  fixGround: 'tuning',
  title: 'datacenter with a single seed',
  description: 'Reports a cluster or a datacenter that has three or more nodes but only one seed.',
  rationale: joinParagraphs(
    'A new node, or a node that has lost its data, needs a running seed to join.',
    bulletList(
      'If the only seed of the cluster is down, no node can join.',
      'If the only seed of a datacenter is down, its new nodes depend on seeds in other datacenters.',
    ),
    'On Kubernetes the finding is an info, because a lost seed pod is recreated under the same name.',
  ),
  remedy: joinSentences(
    'Add a second seed to the seed list of every node.',
    'Choose a node from another rack of the same datacenter.',
    'That node must have joined already, because a seed does not bootstrap.',
  ),
  errorMessages: ['Unable to gossip with any peers'],
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Apache Cassandra documentation, FAQ, Does single seed mean single point of failure?',
    'Apache Cassandra documentation, FAQ, What are seeds?: "pick two (or more) nodes per data center as seed nodes"',
  ],
  supersededBy: [
    ...supersededByLocationName,
    supersededByLoopback,
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'seeds/lists-differ', sharing: 'node' },
    { rule: 'seeds/datacenter-without-seed', sharing: 'datacenter' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#              ^^^^^^^^^^^^ 💡 warning[seeds/too-few]: db1
`,
  moreInvalid: [
    `
#- cluster: 2x4
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.2.11,10.20.2.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[seeds/too-few]: only seed of datacenter dc1
#- dc1/db2/cassandra-rackdc.properties
dc=dc2
rack=r2
`,
  ],
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const ofKnownSeeds = cluster.datacenters.flatMap(datacenter => [...checkDatacenter(datacenter)])
    yield* ofKnownSeeds.length > 0 ? ofKnownSeeds : checkSample(cluster)
  },
})

const hasThreeNodes = (cluster: Cluster): boolean =>
  cluster.nodes.length >= 3 ||
  sumBy(listDistinctDatacenters(cluster), name => getDatacenterSize(cluster, name).nodes) >= 3

/** The only seed may be a host without files, or without a known datacenter. */
function* checkSample(cluster: Cluster): Generator<Violation> {
  const [seed, second] = listSampleSeeds(cluster) ?? []
  if (!seed || second || !hasThreeNodes(cluster)) return
  yield {
    span: seed.entry.span,
    effect: 'breaks-later',
    headline: text`Host ${seed.entry.value.host} is the only seed, so no node can join while it is down`,
    help: 'Add a second running node to every seed list',
    entities: [cluster],
    relatedEntities: cluster.nodes.filter(({ yaml }) => yaml),
  }
}

function* checkDatacenter(datacenter: Datacenter): Generator<Violation> {
  const { cluster, name, nodes } = datacenter
  const seeds = collectSeedNodes(cluster, nodes)
  if (!seeds) return
  const localSeeds = [...seeds].filter(seed => nodes.includes(seed))
  const seed = localSeeds[0]
  if (!seed || localSeeds.length > 1) return

  // A datacenter of one or two nodes is not asked for a second seed, unless its seed is the only one of a cluster with
  // three nodes or more.
  const isOnlyClusterSeed = hasThreeNodes(cluster) && collectSeedNodes(cluster, cluster.nodes)?.size === 1
  if (!isOnlyClusterSeed && getDatacenterSize(cluster, name).nodes < 3) return

  const first = nodes.find(({ seeds }) => seeds.kind === 'known')!
  const [newSeed] = listSeedCandidates(datacenter, seeds)
  yield {
    span: findFactSpan(first.seeds) ?? first.span,
    // Kubernetes brings a lost pod back under the same name, and restarts the pods that could not join meanwhile.
    effect: isOnlyClusterSeed && !seed.deployed?.pod ? 'breaks-later' : 'costs',
    headline: isOnlyClusterSeed
      ? text`Node ${seed} is the only seed, so no node can join while it is down`
      : text`Node ${seed} is the only seed of datacenter ${name}`,
    detail: isOnlyClusterSeed
      ? undefined
      : text`If ${seed} is down, new nodes in ${name} will depend on seeds in other datacenters.`,
    ...(newSeed
      ? offerMissingSeeds(datacenter, [newSeed])
      : { help: text`Add a second running node of ${name} to every seed list` }),
    ...(isOnlyClusterSeed && first.deployed?.helm && { help: 'Set `cluster.seedCount` to 2' }),
    entities: [datacenter],
    relatedEntities: [first],
  }
}
