/**
 * Reports a cluster in which every node is a seed.
 *
 * A seed does not bootstrap, so none of these nodes can be replaced.
 */

import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { chooseCommonSeeds } from '../../model/cluster/common-seeds.ts'
import { getResolvedSeedMap, getSeedNodes, rewriteSeedLists } from '../../model/cluster/seed-map.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule } from '../rule.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/every-node-a-seed',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'cluster in which every node is a seed',
  description: joinSentences(
    'Reports a cluster in which every seed list names every node.',
    'Skips clusters with fewer than four nodes, and clusters with only one node in each datacenter.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'You cannot replace a dead node until you change the seed list.',
      'A seed does not bootstrap, so it joins without data.',
      'Cassandra also does not allow a seed to replace a dead node.',
    ),
    'A node is a seed if its own address is in its seed list.',
  ),
  remedy: 'List two seeds per datacenter, or one where it has only two nodes. Use the same seed list on all nodes.',
  errorMessages: [
    'This node will not auto bootstrap because it is configured to be a seed node.',
    'Replacing a node without bootstrapping risks invalidating consistency guarantees',
  ],
  sources: [
    'Cassandra: StorageService.shouldBootstrap',
    'Cassandra: StorageService (Replacing a node without bootstrapping …)',
    'Apache Cassandra documentation, FAQ, What are seeds?: "Seeds do not auto bootstrap"',
  ],
  supersededBy: [supersededByLoopback],
  invalid: `
#- cluster: 1x4
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.13,10.20.1.14"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[seeds/every-node-a-seed]
`,
  valid: '#- cluster: 1x4',
  *check(cluster) {
    if (cluster.nodes.length < 4 || cluster.templates.length > 0) return
    // Each datacenter needs a seed, so with one node per datacenter every node has to be a seed.
    if (cluster.datacenters.length === cluster.nodes.length) return

    const seedMap = getResolvedSeedMap(cluster)
    for (const node of cluster.nodes) {
      const list = seedMap.editableLists.get(node)
      if (!list || getSeedNodes(list).size < cluster.nodes.length) return
    }

    const first = cluster.nodes[0]!
    const list = seedMap.editableLists.get(first)!
    const counts = new Map<string, number>()
    for (const { entry } of list) counts.set(entry.value.text, (counts.get(entry.value.text) ?? 0) + 1)
    const sharedNames = [...counts].flatMap(([name, count]) => (count > 1 ? name : []))

    const seeds = chooseCommonSeeds(cluster)
    const advice =
      seeds.length > 0
        ? `Keep only ${formatList(seeds, seeds.length)} in every seed list`
        : 'Take at least one node of each datacenter out of every seed list'

    yield {
      span: findFactSpan(first.seeds) ?? first.span,
      headline: msg`All ${cluster.nodes.length} nodes are seeds, so you cannot replace a dead node`,
      detail: 'A seed does not bootstrap, so a replacement first needs a change to the seed list.',
      help:
        sharedNames.length === 0
          ? advice
          : text`List two nodes per datacenter by name, because ${sharedNames} [resolves|resolve] to several nodes`,
      entities: [cluster],
      fixes: () => {
        const edits = seeds.length === 0 ? [] : rewriteSeedLists(cluster.nodes, () => seeds)
        return edits.length > 0 ? [{ title: msg`Keep only ${seeds} as seeds`, safe: false, edits }] : []
      },
    }
  },
})
