/** Reports nodes of one cluster that have different seed lists. */

import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { chooseCommonSeeds, isSeedForItselfOnly } from '../../model/cluster/common-seeds.ts'
import { getSeedMap, getSeedNodes, normalizeSeed, rewriteSeedLists } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan, groupByValue, type ValueGroup } from '../../model/node/value-groups.ts'
import { type Fact, known, knownValue, unknown } from '../../source/fact.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { loopbackRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'seeds/lists-differ',
  scope: 'cluster',
  effects: ['informs', 'breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'nodes of one cluster with different seed lists',
  rationale: joinSentences(
    'A new node learns of the cluster from its seeds, and every node gossips with its seeds more often than with others.',
    'With one list everywhere both work the same on all nodes. Nodes that have joined remember the others.',
    'A node that stands in its own list copies no data when it joins.',
  ),
  remedy: 'Use one list everywhere: two nodes of each datacenter, in different racks.',
  sources: [
    'Apache Cassandra documentation, FAQ, What are seeds?: "sync the seed list to all your nodes"',
    'Apache Cassandra documentation, FAQ, What are seeds?: "Seeds do not auto bootstrap"',
    'Cassandra: StorageService.shouldBootstrap',
  ],
  supersededBy: [
    loopbackRule,
    { rule: 'seeds/port-mismatch', sharing: 'node' },
    { rule: 'seeds/empty-entry', sharing: 'node' },
    { rule: 'seeds/seed-is-no-node', sharing: 'node' },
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
    const [majority, ...minorities] = groupByValue(joinedNodes, node => normalizeSeedList(cluster, node))
    for (const minority of minorities) yield reportDifferentList(cluster, minority, majority!)
  },
})

/**
 * Returns a node's seed list in a canonical form. Omits the node itself if no other node lists it, which is reported
 * separately.
 */
function normalizeSeedList(cluster: Cluster, node: Node): Fact<string> {
  const list = getSeedMap(cluster).editableLists.get(node)
  if (node.seeds.kind !== 'known') return node.seeds
  if (!list) return unknown('a program keeps the list')
  const isSelfSeeded = isSeedForItselfOnly(cluster, node)
  const kept = list.filter(({ entry, target }) => entry.value.text !== '' && !(isSelfSeeded && target === node))
  return known([...new Set(kept.map(({ entry }) => normalizeSeed(entry)))].sort().join(','), node.seeds.span)
}

function reportSelfSeeded(cluster: Cluster, nodes: readonly Node[]): Violation {
  const [first, ...rest] = nodes
  return {
    span: findFactSpan(first!.seeds) ?? first!.span,
    effect: 'breaks-later',
    certainty: 'proven',
    message: joinSentences(
      msg`${nodes} [lists itself|list themselves] as a seed, and no other list does.`,
      'A node that is its own seed copies no data when it joins: it answers reads with nothing until it is repaired.',
      'Use one seed list on all nodes.',
    ),
    related: rest
      .slice(0, 20)
      .map(node => ({ span: findFactSpan(node.seeds) ?? node.span, message: msg`${node} lists itself` })),
    entities: [cluster],
    relatedEntities: nodes.flatMap(node => [node, nodeSettingEntity(node, 'seed_provider')]),
    fixes: () => {
      const seeds = chooseCommonSeeds(cluster)
      const edits = seeds.length === 0 ? [] : rewriteSeedLists(cluster.nodes, () => seeds)
      return edits.length > 0 ? [{ title: msg`Use ${seeds} as seeds on all nodes`, safe: false, edits }] : []
    },
  }
}

function reportDifferentList(cluster: Cluster, minority: ValueGroup<string>, majority: ValueGroup<string>): Violation {
  const [outlier, reference] = [minority.nodes[0]!, majority.nodes[0]!]
  const [actual, expected] = [minority.value.split(','), majority.value.split(',')]
  const added = actual.filter(seed => !expected.includes(seed))
  const missing = expected.filter(seed => !actual.includes(seed))
  const nodes = minority.nodes.map(({ node }) => node)
  return {
    span: outlier.span ?? outlier.node.span,
    message: joinSentences(
      msg`${nodes} [has|have] another seed list than ${reference.node}.`,
      missing.length > 0 && msg`${missing} [is|are] missing.`,
      added.length > 0 && msg`${added} [is|are] added.`,
      'Use one list on all nodes.',
    ),
    related: reference.span ? [{ span: reference.span, message: msg`the list of ${reference.node}` }] : [],
    entities: [nodeSettingEntity(outlier.node, 'seed_provider')],
    relatedEntities: [cluster, ...nodes],
    fixes: () => buildAlignmentFix(cluster, nodes, reference.node),
  }
}

/**
 * Builds a fix that gives the outliers the majority's seed list if that list is sound, or else gives every node a
 * better list.
 */
function buildAlignmentFix(cluster: Cluster, outliers: readonly Node[], reference: Node): readonly Fix[] {
  const seeds = getSeedMap(cluster).editableLists.get(reference) ?? []
  const referenceSeeds = getSeedNodes(seeds)
  const texts = knownValue(reference.seeds)?.map(({ value }) => value.text) ?? []
  const isSound =
    referenceSeeds.size > 1 &&
    seeds.every(({ target }) => target !== 'stranger') &&
    cluster.datacenters.every(({ nodes }) => nodes.some(node => referenceSeeds.has(node)))
  const newSeeds = isSound ? texts.filter(text => text !== '') : chooseCommonSeeds(cluster)
  const edits = newSeeds.length === 0 ? [] : rewriteSeedLists(isSound ? outliers : cluster.nodes, () => newSeeds)
  if (edits.length === 0) return []
  return [{ title: isSound ? msg`Use the list of ${reference}` : 'Use one list on all nodes', safe: false, edits }]
}
