import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { countSeedVotes } from '../../model/cluster/common-seeds.ts'
import { hasAllRacks } from '../../model/cluster/knowledge.ts'
import {
  collectSeedNodes,
  formatSeedAddress,
  listSeedCandidates,
  rewriteSeedLists,
} from '../../model/cluster/seed-map.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByLocationName, supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/seeds-share-a-rack',
  scope: 'datacenter',
  effects: ['costs'],
  certainty: 'advice',
  title: 'datacenter with all its seeds in one rack',
  description: 'Reports a datacenter that has several racks and several seeds, but has all its seeds in one rack.',
  rationale: joinSentences(
    'If the rack with the seeds fails, all seeds of the datacenter are down together.',
    'New nodes in that datacenter then have no local seed.',
  ),
  remedy: 'In every seed list, replace one of the seeds with a node from another rack.',
  errorMessages: ['Unable to gossip with any peers'],
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Apache Cassandra documentation, FAQ, Does single seed mean single point of failure?',
  ],
  supersededBy: [
    ...supersededByLocationName,
    supersededByLoopback,
    { rule: 'seeds/islands', sharing: 'cluster' },
    { rule: 'seeds/islands', sharing: 'node' },
    { rule: 'seeds/lists-differ', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#              ^^^^^^^^^^^^^^^^^^^^^^^ info[seeds/seeds-share-a-rack]: rack r1
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=r1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=r1
`,
  valid: '#- cluster: 1x3',
  fixed: { replace: '10.20.1.12"', with: '10.20.1.13"' },
  *check(datacenter) {
    const { cluster, name, nodes, racks } = datacenter
    if (!hasAllRacks(cluster, name) || racks.length < 2) return

    const seeds = [...(collectSeedNodes(cluster, nodes) ?? [])].filter(seed => nodes.includes(seed))
    if (seeds.length < 2) return
    const [rack, ...otherRacks] = new Set(seeds.map(seed => knownValue(seed.location.rack)))
    if (otherRacks.length > 0 || rack === undefined) return

    const first = nodes.find(({ seeds }) => seeds.kind === 'known')!
    yield {
      span: first.seeds.kind === 'known' && first.seeds.span ? first.seeds.span : first.span,
      headline: text`All seeds of datacenter ${name} are in rack ${rack}`,
      detail: 'A failure of that rack will take them all down.',
      help: 'Replace one seed with a running node from another rack',
      helpVersusFix: 'vaguer',
      entities: [datacenter],
      relatedEntities: [first],
      fixes: () => {
        const votes = countSeedVotes(cluster)
        const removed = formatSeedAddress(seeds.toSorted((a, b) => votes.get(b)! - votes.get(a)!).at(-1)!)
        const added = listSeedCandidates(datacenter, new Set(seeds)).find(
          node => knownValue(node.location.rack) !== rack,
        )
        const addedText = added && formatSeedAddress(added)
        if (removed === undefined || addedText === undefined) return []

        const edits = rewriteSeedLists(cluster.nodes, list =>
          list.includes(addedText) ? list : list.map(seed => (seed === removed ? addedText : seed)),
        )
        return edits.length > 0
          ? [{ title: `Replace ${removed} with ${addedText} in every seed list`, safe: false, edits }]
          : []
      },
    }
  },
})
