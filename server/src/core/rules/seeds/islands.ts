/** Seed lists that never lead from one part of the cluster to the other. */

import { say, sentences } from '../../format/say.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { commonSeeds } from '../../model/cluster/common-seeds.ts'
import { type ResolvedSeed, rewriteLists, seedMap, seedNodes } from '../../model/cluster/seed-map.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { seedsScalar } from '../../model/node/identity-settings.ts'
import { announcesLoopback, hasOnlyLoopbackSeeds } from '../../model/node/loopback-seeds.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { entryOf, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/islands',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'seed lists that split a cluster in two',
  why: sentences(
    'A node that starts for the first time finds the cluster through its seeds only.',
    'Where no list of one group names a node of the other, the two groups become two clusters with one name.',
    'Nodes that have joined remember each other; the next new node does not.',
    'A node that listens on a network address but keeps the default seed 127.0.0.1 reaches no seed and does not start.',
  ),
  remedy: 'Put one common list on all nodes, with two nodes of each datacenter.',
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: Gossiper.doShadowRound'],
  yieldsTo: [unlessLoopback],
  bad: `
#- cluster: 2x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc2/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.2.11,10.20.2.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[seeds/islands]: db4, db5 and db6
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.0.1:7000"
#              ^^^^^^^^^^^^^^^^ 💡 error[seeds/islands]: will not start
`,
    `
#- templates/cassandra.yaml.j2
cluster_name: prod
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: "{{ address }}"
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ address }}"
#              ^^^^^^^^^^^^^^^ warning[seeds/islands]: its own address
`,
  ],
  good: '#- cluster: 2x3',
  *check(cluster) {
    const map = seedMap(cluster)
    const stranded = findNodesWithDefaultSeed(cluster)
    if (stranded.length > 0) {
      yield reportDefaultSeed(cluster, stranded)
      return
    }
    // A template may be the node that asks both.
    if (!map.complete || cluster.nodes.length < 2 || cluster.templates.length > 0) return
    const groups = components(cluster.nodes, node => map.listOf.get(node) ?? [])
    if (groups.length < 2 || groups.some(group => group.every(node => seedNodes(map.listOf.get(node)!).size === 0)))
      return
    const [largest, ...others] = groups.sort((a, b) => b.length - a.length)
    const there = largest![0]!
    for (const group of others)
      yield {
        at: placeOf(group[0]!.seeds) ?? group[0]!.span,
        message: sentences(
          say`${group} [has|have] no seed in common with the other nodes.`,
          'At a first start that makes a second cluster with the same name.',
          'Use one seed list on all nodes.',
        ),
        see: [{ at: placeOf(there.seeds) ?? there.span, message: say`the seeds of ${there}` }],
        effect: 'never-works',
        about: [cluster],
        concerns: group,
        fixes: () => useCommonSeeds(cluster, cluster.nodes),
      }
  },
  *checkTemplate(template) {
    // A template of one node alone is right so; it has no snitch for several places.
    if (!template.yaml || knownValue(template.snitch) === 'SimpleSnitch') return
    const seeds = seedsScalar(template.yaml)
    const own = ['broadcast_address', 'listen_address']
      .map(key => entryOf(template.yaml!.root, key)?.value)
      .find(Boolean)
    if (!seeds?.placeholder || own?.kind !== 'scalar' || plainText(own) !== plainText(seeds)) return
    yield {
      at: seeds.span,
      effect: 'breaks-later',
      message: sentences(
        say`Every node made from this template has its own address as its only seed.`,
        'At their first start each makes a cluster of its own with the same name.',
        'Fill in the same list of two nodes of each datacenter everywhere.',
      ),
      see: [{ at: own.span, message: 'the same placeholder is the address' }],
      about: [template],
    }
  },
})

/** Nodes on the network whose seeds are all loopback addresses. They are not seeds themselves and reach none. */
function findNodesWithDefaultSeed(cluster: Cluster): readonly Node[] {
  // Where a node does listen on a loopback address, the seed may be right and the address wrong.
  if (cluster.nodes.length < 2 || cluster.nodes.some(announcesLoopback)) return []
  const { listOf } = seedMap(cluster)
  return cluster.nodes.filter(node => listOf.has(node) && hasOnlyLoopbackSeeds(node))
}

function reportDefaultSeed(cluster: Cluster, nodes: readonly Node[]): Report {
  const [first, ...others] = nodes.map(node => placeOf(node.seeds) ?? node.span)
  const seed = knownValue(nodes[0]!.seeds)!.find(({ value }) => value.text !== '')!.value.text
  return {
    at: first!,
    message: sentences(
      say`[Node|Nodes] ${nodes} will not start ("Unable to gossip with any peers").`,
      say`${nodes.length > 1 ? 'They listen' : 'It listens'} on the network, so no node answers at the seed ${seed}.`,
      'Set the seeds to the addresses of real nodes.',
    ),
    see: others.slice(0, 20).map(at => ({ at, message: 'this seed list has the same problem' })),
    effect: 'never-works',
    about: [cluster],
    concerns: nodes,
    fixes: () => useCommonSeeds(cluster, nodes),
  }
}

function useCommonSeeds(cluster: Cluster, nodes: readonly Node[]): readonly Fix[] {
  const seeds = commonSeeds(cluster)
  const edits = seeds.length === 0 ? [] : rewriteLists(nodes, () => seeds)
  const target = nodes.length === cluster.nodes.length ? 'all nodes' : nodes
  return edits.length > 0 ? [{ title: say`Use ${seeds} as seeds on ${target}`, safe: false, edits }] : []
}

/** Without the quotes that a placeholder keeps. */
function plainText({ text }: YamlScalar): string {
  return text.replace(/^["']|["']$/g, '').replace(/\s+/g, '')
}

/** Connected parts of the graph node – its seeds, in path order. */
function components(nodes: readonly Node[], seeds: (node: Node) => readonly ResolvedSeed[]): Node[][] {
  const neighbours = new Map<Node, Node[]>(nodes.map(node => [node, []]))
  for (const node of nodes)
    for (const { target } of seeds(node))
      if (typeof target !== 'string') {
        neighbours.get(node)!.push(target)
        neighbours.get(target)?.push(node)
      }
  const met = new Set<Node>()
  const groups: Node[][] = []
  for (const start of nodes) {
    if (met.has(start)) continue
    met.add(start)
    const group = [start]
    for (const node of group)
      for (const next of neighbours.get(node)!)
        if (!met.has(next)) {
          met.add(next)
          group.push(next)
        }
    if (group.length === nodes.length) return [[...nodes]]
    groups.push(group)
  }
  const order = new Map(nodes.map((node, index) => [node, index]))
  return groups.map(group => group.sort((a, b) => order.get(a)! - order.get(b)!))
}
