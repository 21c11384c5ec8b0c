import { unique } from '../../collections/lists.ts'
import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import {
  findIntendedSeedName,
  formatSeedEntry,
  getResolvedSeedMap,
  listMissingSeeds,
} from '../../model/cluster/seed-map.ts'
import { classifyUnknownSeeds, hasOnlyUnknownSeeds, type SeedsByAddress } from '../../model/cluster/unknown-seeds.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'
import { offerReplacement, replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/seed-is-no-node',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  fixGround: 'repair',
  title: 'seed address that does not match any node',
  description: joinParagraphs(
    'Reports a seed address that matches no node of the cluster, for example because of a typo.',
    joinSentences(
      'The rule applies only when Foretell knows the addresses of all nodes.',
      'If no node is a seed, the list gets an info, or a warning once foretell.yaml lists the nodes.',
    ),
    joinSentences(
      'It warns about a near miss of the seed that a neighbor lists instead, about a seed that saved output does not show,',
      'and about the only unknown seed of a cluster that has all the nodes its keyspaces need.',
      'Other seeds count as hosts whose files are elsewhere, and get an info at most.',
    ),
    'A host name is reported only if it is a typo of the name of a node.',
  ),
  rationale: joinSentences(
    'A new node gets no answer from a wrong seed address.',
    'If the other seeds are down at that time, the node cannot find the cluster.',
  ),
  remedy: joinParagraphs(
    'If the host does not exist, replace the seed entry with the address of an existing node, or remove the entry.',
    'If the seed is configured in another repository, add that node and its address under `nodes` in foretell.yaml.',
  ),
  errorMessages: ['Unable to gossip with any peers'],
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: Gossiper.sendGossip'],
  // When two nodes share an address, the unknown seed is often the address that one of them should have.
  supersededBy: [supersededByLoopback, { rule: 'identity/duplicate-address', sharing: 'node' }],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.22"
#                          ^^^^^^^^^^ 💡 warning[seeds/seed-is-no-node]: 10.20.1.22
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.2.11,10.20.2.12"
#                          ^^^^^^^^^^ info[seeds/seed-is-no-node]: 10.20.2.12
`,
  ],
  valid: '#- cluster: 1x3',
  *check(cluster) {
    yield* checkHostNames(cluster)
    const { mistaken, unexplained } = classifyUnknownSeeds(cluster)
    const noSeedText =
      hasOnlyUnknownSeeds(cluster) &&
      'None of the nodes is a seed, so a new node cannot start unless one of these addresses answers.'
    if (mistaken.size > 0)
      yield {
        ...describeSeeds(cluster, mistaken),
        detail: noSeedText || 'New nodes will get no answer from a seed that does not exist.',
        help: 'Use the address of an existing node',
        helpVersusFix: 'vaguer',
        helpNote: 'If the seed does exist, add its files or the output of `nodetool status`',
        fixes: () => buildFixes(cluster, mistaken),
      }
    else if (unexplained.size > 0)
      yield {
        ...describeSeeds(cluster, unexplained),
        effect: 'informs',
        detail: joinSentences(noSeedText, 'Foretell takes them for hosts whose files are elsewhere.'),
        help: noSeedText
          ? 'Use the addresses of your nodes. If these seeds do exist, add their files or the output of `nodetool status`'
          : 'To check that they exist, add their files or the output of `nodetool status`',
      }
  },
})

function describeSeeds(cluster: Cluster, seeds: SeedsByAddress): Omit<Violation, 'help'> {
  const locations = [...seeds.values()].flat()
  return {
    span: locations[0]!.span,
    headline: text`No node in the checked files has the seed [address|addresses] ${[...seeds.keys()]}`,
    related: locations.slice(1).map(({ span }) => ({ span, message: 'another seed entry that matches no node' })),
    entities: [cluster],
    relatedEntities: unique(locations.map(({ node }) => node)),
  }
}

/** Suggests the seed that the other lists have in its place, or else the most similar address of a node. */
function buildFixes(cluster: Cluster, unknownSeeds: SeedsByAddress): readonly Fix[] {
  const changes = [...unknownSeeds].flatMap(([address, locations]) => {
    const [usual, others] = listMissingSeeds(cluster, locations[0]!.node)
    const host = findClosestName(address, usual) ?? findClosestName(address, others)
    return host === undefined ? [] : { host, locations }
  })
  const hosts = unique(changes.map(({ host }) => host))
  if (hosts.length < unknownSeeds.size) return []
  const edits = changes.flatMap(({ host, locations }) =>
    locations.map(({ span, port }) => replaceSpan(span, formatSeedEntry(host, port))),
  )
  return [{ title: msg`Change the seed [address|addresses] to ${hosts}`, safe: false, edits }]
}

/** The names of containers are left to `deploy/seed-unresolvable`. */
function* checkHostNames(cluster: Cluster): Generator<Violation> {
  for (const [node, seeds] of getResolvedSeedMap(cluster).editableLists)
    for (const seed of node.deployed?.container ? [] : seeds) {
      const host = findIntendedSeedName(cluster, node, seed)
      if (host === undefined) continue
      const { span, value } = seed.entry
      yield {
        span,
        headline: msg`No node in the checked files has the seed name ${value.host}`,
        help: msg`Did you mean ${code(host)}?`,
        entities: [nodeSettingEntity(node, 'seed_provider')],
        relatedEntities: [node],
        fixes: () => offerReplacement(span, formatSeedEntry(host, value.port)),
      }
    }
}
