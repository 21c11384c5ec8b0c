/** Reports a seed address that belongs to no node, in a list that also names known nodes. */

import { unique } from '../../collections/lists.ts'
import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import {
  findIntendedSeedName,
  formatSeedEntry,
  getResolvedSeedMap,
  listMissingSeeds,
} from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'
import { offerReplacement, replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/seed-is-no-node',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'seed address that does not match any node',
  description: joinParagraphs(
    'Reports a seed address that matches no node of the cluster, for example because of a typo.',
    joinSentences(
      'The rule applies only when Foretell knows the addresses of all nodes.',
      'It checks only seed lists that contain at least one known node.',
    ),
    'A host name is reported only if it is a typo of the name of a node.',
  ),
  rationale: joinSentences(
    'A new node gets no answer from a wrong seed address.',
    'If the other seeds are down at that time, the node cannot find the cluster.',
  ),
  remedy: joinParagraphs(
    'Replace the seed entry with the address of an existing node, or remove the entry.',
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
  valid: '#- cluster: 1x3',
  *check(cluster) {
    yield* checkHostNames(cluster)
    // With only one node in the workspace, the addresses of the other nodes are unknown.
    if (cluster.nodes.length < 2 || cluster.templates.length > 0) return
    if (cluster.nodes.some(node => node.addresses.effectiveBroadcast.kind !== 'known')) return
    const unknownSeeds = findUnknownSeeds(cluster)
    const addresses = [...unknownSeeds.keys()]
    const locations = [...unknownSeeds.values()].flat()
    if (!locations[0]) return
    yield {
      span: locations[0].span,
      headline: text`No node in the checked files has the seed [address|addresses] ${addresses}`,
      detail: 'New nodes will get no answer from a seed that does not exist.',
      help: 'Use the address of an existing node, or remove the entry from the seed lists',
      related: locations
        .slice(1, 20)
        .map(location => ({ span: location.span, message: 'another seed entry that matches no node' })),
      entities: [cluster],
      relatedEntities: unique(locations.map(location => location.node)),
      fixes: () => buildFixes(cluster, unknownSeeds),
    }
  },
})

interface SeedLocation {
  readonly span: Span
  readonly port: number | undefined
  readonly node: Node
}

/**
 * Groups the seed entries that match no node by address, with one location per file. Skips lists without any known
 * node, which belong to a cluster outside the workspace.
 */
function findUnknownSeeds(cluster: Cluster): ReadonlyMap<string, readonly SeedLocation[]> {
  const configuredAddresses = new Set([...cluster.config.nodes.values()].flatMap(node => node.address?.value ?? []))
  const unknownSeeds = new Map<string, SeedLocation[]>()
  for (const [node, seeds] of getResolvedSeedMap(cluster).editableLists) {
    if (!seeds.some(seed => typeof seed.target !== 'string' && !isLoopback(seed.entry.value.address ?? '127.0.0.1')))
      continue
    for (const { entry, target } of seeds) {
      if (target !== 'stranger' || configuredAddresses.has(entry.value.address!)) continue
      const locations = unknownSeeds.get(entry.value.address!) ?? []
      if (!locations.some(location => location.span.file === entry.span.file))
        locations.push({ span: entry.span, port: entry.value.port, node })
      unknownSeeds.set(entry.value.address!, locations)
    }
  }
  return unknownSeeds
}

/** Suggests the seed that the other lists have in its place, or else the most similar address of a node. */
function buildFixes(cluster: Cluster, unknownSeeds: ReadonlyMap<string, readonly SeedLocation[]>): readonly Fix[] {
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
