import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { chooseCommonSeeds, isSeedForItselfOnly } from '../../model/cluster/common-seeds.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import {
  getResolvedSeedMap,
  getSeedNodes,
  normalizeSeed,
  type ResolvedSeed,
  rewriteSeedLists,
} from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan, groupNodesByValue, type NodeValueGroup } from '../../model/node/value-groups.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/lists-differ',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  fixGround: 'tuning',
  title: 'nodes of one cluster with different seed lists',
  description: joinSentences(
    'Reports a node whose seed list differs from the most common seed list in the cluster.',
    'Also reports a node that lists itself as a seed, although no other node lists it.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If the seed lists differ, the failure of one seed can affect some nodes but not others.',
      'Each node depends on its own seeds to join, and gossips with them more often.',
    ),
    'A new node that lists itself as a seed does not bootstrap, so it joins without data.',
  ),
  remedy:
    'Use the same seed list on all nodes. List two nodes from each datacenter, in different racks, and only nodes that have joined with their data.',
  errorMessages: ['This node will not auto bootstrap because it is configured to be a seed node.'],
  sources: [
    'Apache Cassandra documentation, FAQ, What are seeds?: "sync the seed list to all your nodes"',
    'Apache Cassandra documentation, FAQ, What are seeds?: "Seeds do not auto bootstrap"',
    'Cassandra: StorageService.shouldBootstrap',
  ],
  supersededBy: [
    { rule: 'settings/malformed-address', sharing: 'setting' },
    supersededByLoopback,
    { rule: 'seeds/port-mismatch', sharing: 'node' },
    { rule: 'seeds/empty-entry', sharing: 'node' },
    { rule: 'seeds/seed-is-no-node', sharing: 'node', minSeverity: 'warning' },
    { rule: 'seeds/not-the-broadcast-address', sharing: 'node' },
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'identity/cluster-name-differs', sharing: 'node' },
    { rule: 'identity/partitioner-differs', sharing: 'node' },
    { rule: 'identity/duplicate-address', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11"
#              ^^^^^^^^^^^^ 💡 info[seeds/lists-differ]: 10.20.1.12 is missing
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.13"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/lists-differ]: lists itself
`,
  ],
  valid: '#- cluster: 1x3',
  *check(cluster) {
    const joinedNodes = cluster.nodes.filter(node => node.config.state !== 'joining' && node.config.state !== 'new')
    const selfSeeded = joinedNodes.filter(node => isSeedForItselfOnly(cluster, node))
    if (selfSeeded.length > 0 && joinedNodes.length > 1) yield reportSelfSeeded(cluster, selfSeeded)
    const [majority, ...minorities] = groupNodesByValue(joinedNodes, node => normalizeSeedList(cluster, node))
    for (const minority of minorities) yield reportDifferentList(cluster, minority, majority!)
  },
})

/**
 * Returns a node's seed list in a canonical form. Omits the node itself if no other node lists it, which is reported
 * separately.
 */
function normalizeSeedList(cluster: Cluster, node: Node): Fact<string> {
  const list = getResolvedSeedMap(cluster).editableLists.get(node)
  if (node.seeds.kind !== 'known') return node.seeds
  if (!list) return unknown('a program manages the seed list')
  const isSelfSeeded = isSeedForItselfOnly(cluster, node)
  const kept = list.filter(({ entry, target }) => entry.value.text !== '' && !(isSelfSeeded && target === node))
  return known(
    unique(kept.map(({ entry }) => normalizeSeed(entry)))
      .sort()
      .join(','),
    node.seeds.span,
  )
}

function reportSelfSeeded(cluster: Cluster, nodes: readonly Node[]): Violation {
  const [first, ...rest] = nodes
  const seeds = chooseCommonSeeds(cluster)
  const { editableLists } = getResolvedSeedMap(cluster)
  const isRemoval =
    seeds.length === 0 ||
    !isClusterComplete(cluster) ||
    nodes.every(node =>
      isSoundList(
        cluster,
        editableLists.get(node)!.filter(({ target }) => target !== node),
      ),
    )

  return {
    span: findFactSpan(first!.seeds) ?? first!.span,
    effect: 'breaks-later',
    certainty: 'proven',
    headline: text`[Node|Nodes] ${nodes} [lists itself|list themselves] as a seed, but no other node lists [it|them]`,
    detail: joinTexts(
      text`If ${nodes} [is|are] new, [it|they] will join without bootstrapping`,
      'and return empty results until repaired.',
    ),
    help: isRemoval ? text`Take ${nodes} out of [its own seed list|their own seed lists]` : describeCommonSeeds(seeds),
    related: rest.slice(0, 20).map(node => ({
      span: findFactSpan(node.seeds) ?? node.span,
      message: msg`node ${node} also lists itself as a seed`,
    })),
    entities: [cluster],
    relatedEntities: nodes.flatMap(node => [node, nodeSettingEntity(node, 'seed_provider')]),
    fixes: () => {
      if (isRemoval) return [buildRemovalFix(cluster, nodes)]
      const edits = rewriteSeedLists(cluster.nodes, () => seeds)
      return edits.length > 0 ? [{ title: describeCommonSeeds(seeds), safe: false, edits }] : []
    },
  }
}

const describeCommonSeeds = (seeds: readonly string[]): string =>
  `Use only ${formatList(seeds, seeds.length)} as seeds on all nodes`

/** Checks for several seeds, all of which exist, and one in each datacenter. */
function isSoundList({ datacenters }: Cluster, seeds: readonly ResolvedSeed[]): boolean {
  const listed = getSeedNodes(seeds)
  return (
    listed.size > 1 &&
    seeds.every(({ target }) => target !== 'stranger') &&
    datacenters.every(({ nodes }) => nodes.some(node => listed.has(node)))
  )
}

function buildRemovalFix(cluster: Cluster, nodes: readonly Node[]): Fix {
  const { editableLists } = getResolvedSeedMap(cluster)
  const listOthers = (node: Node) =>
    editableLists.get(node)!.flatMap(({ entry, target }) => (target === node ? [] : entry.value.text))
  return {
    title: msg`Take ${nodes} out of [its own seed list|their own seed lists]`,
    safe: false,
    edits: nodes.flatMap(node => rewriteSeedLists([node], () => listOthers(node))),
  }
}

function reportDifferentList(
  cluster: Cluster,
  minority: NodeValueGroup<string>,
  majority: NodeValueGroup<string>,
): Violation {
  const [outlier, reference] = [minority.nodes[0]!, majority.nodes[0]!]
  const [actual, expected] = [minority.value.split(','), majority.value.split(',')]
  const added = actual.filter(seed => !expected.includes(seed))
  const missing = expected.filter(seed => !actual.includes(seed))
  const nodes = minority.nodes.map(({ node }) => node)
  const isSound = isSoundList(cluster, getResolvedSeedMap(cluster).editableLists.get(reference.node) ?? [])
  const better = isSound || !isClusterComplete(cluster) ? [] : chooseCommonSeeds(cluster)
  return {
    span: outlier.span ?? outlier.node.span,
    headline: text`The seed list of [node|nodes] ${nodes} differs from that of node ${reference.node}`,
    detail: joinTexts(
      missing.length > 0 && text`[Seed|Seeds] ${missing} [is|are] missing.`,
      added.length > 0 && text`[Seed|Seeds] ${added} [is|are] extra.`,
    ),
    help: better.length > 0 ? describeCommonSeeds(better) : text`Use the seed list of node ${reference.node}`,
    related: reference.span ? [{ span: reference.span, message: msg`seed list of node ${reference.node}` }] : [],
    entities: [nodeSettingEntity(outlier.node, 'seed_provider')],
    relatedEntities: [cluster, ...nodes],
    fixes: () => buildAlignmentFix(cluster, nodes, reference.node, isSound),
  }
}

/**
 * Builds a fix that gives the outliers the majority's seed list if that list is sound, or else gives every node a
 * better list.
 */
function buildAlignmentFix(
  cluster: Cluster,
  outliers: readonly Node[],
  reference: Node,
  isSound: boolean,
): readonly Fix[] {
  const texts = knownValue(reference.seeds)?.map(({ value }) => value.text) ?? []
  const newSeeds = isSound ? texts.filter(text => text !== '') : chooseCommonSeeds(cluster)
  const edits = newSeeds.length === 0 ? [] : rewriteSeedLists(isSound ? outliers : cluster.nodes, () => newSeeds)
  if (edits.length === 0) return []
  return [
    {
      title: isSound ? msg`Use the seed list of node ${reference}` : describeCommonSeeds(newSeeds),
      safe: false,
      edits,
    },
  ]
}
