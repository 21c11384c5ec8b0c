import { joinSentences } from '../../format/message-template.ts'
import { isOwnSeed } from '../../model/cluster/seed-map.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule } from '../rule.ts'

const maxSeeds = 5

export default defineRule({
  id: 'seeds/too-many',
  scope: 'cluster',
  effects: ['informs'],
  certainty: 'advice',
  title: 'datacenter in which most nodes are seeds',
  description: joinSentences(
    'Reports a datacenter with more than five seeds, if they are more than half of its nodes.',
    'Skips nodes whose seeds a Kubernetes operator chooses.',
  ),
  rationale: 'A seed does not bootstrap, so it joins without data, and it cannot replace a dead node.',
  remedy: 'Keep two or three seeds per datacenter, in different racks.',
  sources: ['Cassandra: StorageService.shouldBootstrap', 'Apache Cassandra documentation, FAQ, What are seeds?'],
  supersededBy: [{ rule: 'seeds/every-node-a-seed', sharing: 'cluster' }],
  invalid: `
#- cluster: 1x7
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,10.20.1.13,10.20.1.14,10.20.1.15,10.20.1.16"
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[seeds/too-many]: 6 of 7
`,
  valid: '#- cluster: 1x7',
  *check(cluster) {
    for (const datacenter of cluster.datacenters) {
      const { nodes, name } = datacenter
      const seeds = nodes.filter(node => !node.deployed?.operator && isOwnSeed(cluster, node))
      if (seeds.length <= Math.max(maxSeeds, nodes.length / 2)) continue
      yield {
        span: findFactSpan(seeds[0]!.seeds) ?? seeds[0]!.span,
        headline: `${seeds.length} of ${nodes.length} nodes in datacenter ${name} are seeds`,
        detail: 'A seed joins without data, and cannot replace a dead node.',
        help: 'Keep two or three seeds per datacenter',
        entities: [datacenter],
        relatedEntities: [cluster],
      }
    }
  },
})
