import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { classifyIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import {
  formatSeedAddress,
  formatSeedEntry,
  getResolvedSeedMap,
  type ResolvedSeed,
} from '../../model/cluster/seed-map.ts'
import { canStartBefore } from '../../model/cluster/start-order.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node, SeedEntry } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'seeds/not-the-broadcast-address',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'seed listed by its listen address instead of its broadcast address',
  description: joinSentences(
    'Reports a seed list that names a node by its listen_address, although the node has a different broadcast_address.',
    'Also reports a private seed address with Ec2MultiRegionSnitch, which broadcasts the public address.',
    'With `--not-deployed`, it is an error if no node lists its own broadcast address, because none can then start first.',
  ),
  rationale: joinSentences(
    'The node does not recognize itself as a seed, because it looks only for its broadcast address in the seed list.',
    'If all nodes start at the same time, this node has to wait until another seed is up.',
  ),
  remedy: 'Replace the listen address in the seed list with the broadcast address.',
  errorMessages: ['Unable to gossip with any peers'],
  sources: [
    'Cassandra: StorageService.isSeed',
    'Cassandra: FBUtilities.getBroadcastAddressAndPort',
    'Cassandra: Ec2MultiRegionSnitch',
  ],
  supersededBy: [supersededByLoopback],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
listen_address: 10.20.1.11
broadcast_address: 10.30.1.11
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#               ^^^^^^^^^^ 💡 warning[seeds/not-the-broadcast-address]: 10.30.1.11
`,
  valid: '#- cluster: 1x3',
  fixed: { replace: 'seeds: "10.20.1.11', with: 'seeds: "10.30.1.11' },
  *check(cluster) {
    yield* checkMultiRegionSeeds(cluster)

    const seedsByAddress = new Map<string, { readonly target: Node; readonly entries: Located<SeedEntry>[] }>()
    for (const seeds of getResolvedSeedMap(cluster).editableLists.values())
      for (const { entry, target } of seeds) {
        if (typeof target === 'string' || broadcastsPublicAddress(target)) continue
        if (!namesListenAddress(entry, target)) continue

        const address = entry.value.address!
        const existing = seedsByAddress.get(address)
        if (!existing) seedsByAddress.set(address, { target, entries: [entry] })
        else if (!existing.entries.some(({ span }) => span.file === entry.span.file)) existing.entries.push(entry)
      }

    for (const [address, { target, entries }] of seedsByAddress) {
      const replacement = knownValue(target.addresses.broadcast)!
      const first = entries[0]!
      const firstReplacement = formatSeedEntry(replacement, first.value.port)

      yield {
        span: first.span,
        headline: text`Seed ${address} is the listen address of node ${target}, not its broadcast address`,
        detail: joinTexts(
          text`Node ${target} broadcasts ${replacement}, so it will not recognize itself as a seed.`,
          text`If all nodes start together, ${target} will wait for another seed.`,
        ),
        help: text`Change the seed entry to \`${firstReplacement}\``,
        related: entries.slice(1).map(({ span }) => ({ span, message: 'same seed in another list' })),
        entities: [target],
        relatedEntities: [nodeSettingEntity(target, 'seed_provider')],
        fixes: () => [
          {
            title: `Change the seed entry to ${firstReplacement}`,
            safe: !cluster.nodes.some(node => listsBoth(node, address, replacement)),
            edits: entries.map(({ span, value }) => replaceSpan(span, formatSeedEntry(replacement, value.port))),
          },
        ],
      }
    }
  },
  *checkFirstStart(cluster) {
    const all = new Set(cluster.nodes)
    const lists = getResolvedSeedMap(cluster).editableLists
    const canStartFirst = (node: Node): boolean =>
      canStartBefore(cluster, node, all) && !(lists.get(node) && listsOnlyListenAddress(node, lists.get(node)!))
    const [first] = [...lists.values()].flat().flatMap(({ target }) => (typeof target === 'string' ? [] : target))
    if (!first || cluster.nodes.some(canStartFirst)) return

    const address = formatSeedAddress(first)
    yield {
      span: findFactSpan(first.seeds) ?? first.span,
      effect: 'never-works',
      headline: 'No node can start first, because none lists its own broadcast address as a seed',
      detail: 'A node that is no seed stops if no seed answers it.',
      help: text`Put the broadcast address of ${first}${address && `, ${address},`} in every seed list, including its own`,
      entities: [cluster],
      relatedEntities: [first],
    }
  },
})

/** Such a node does not recognize itself as a seed. */
function listsOnlyListenAddress(node: Node, seeds: readonly ResolvedSeed[]): boolean {
  const own = seeds.filter(({ target }) => target === node || typeof target === 'string')
  return own.length > 0 && own.every(({ entry, target }) => target === node && namesListenAddress(entry, node))
}

function namesListenAddress({ value: { address } }: Located<SeedEntry>, { addresses }: Node): boolean {
  const broadcast = knownValue(addresses.broadcast)
  return (
    address !== undefined &&
    broadcast !== undefined &&
    address !== broadcast &&
    address === knownValue(addresses.listen)
  )
}

const broadcastsPublicAddress = (node: Node): boolean => knownValue(node.snitch) === 'Ec2MultiRegionSnitch'

/** There is no fix, because only AWS knows the public addresses. */
function* checkMultiRegionSeeds(cluster: Cluster): Generator<Violation> {
  for (const [node, seeds] of getResolvedSeedMap(cluster).editableLists) {
    if (!broadcastsPublicAddress(node)) continue
    const seed = seeds.find(({ entry }) => {
      const address = parseIpAddress(entry.value.address ?? '')
      return address && classifyIpAddress(address) === 'private'
    })
    if (seed)
      yield {
        span: seed.entry.span,
        headline: `Seed ${seed.entry.value.host} is a private address, but Ec2MultiRegionSnitch broadcasts public ones`,
        detail:
          'No node will recognize itself as this seed, so a new cluster may fail with "Unable to gossip with any peers".',
        help: 'List each seed by its public IP address, and open the storage port for the public addresses of the nodes',
        entities: [nodeSettingEntity(node, 'seed_provider')],
        relatedEntities: [node],
      }
  }
}

const listsBoth = ({ seeds }: Node, ...addresses: readonly string[]): boolean =>
  addresses.every(address => knownValue(seeds)?.some(({ value }) => value.address === address))
