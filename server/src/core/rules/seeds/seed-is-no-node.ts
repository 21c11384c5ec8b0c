/** A seed address that nobody carries, in a list whose other entries are known. */

import { say, sentences } from '../../format/say.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { seedMap } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import { replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/seed-is-no-node',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'seed address that belongs to no node',
  why: 'A new node asks its seeds first. While the other seeds are down, a list with a wrong address leads nowhere.',
  remedy: sentences(
    'Write the address of an existing node, or remove the entry.',
    'If the node lives in another repository, declare it in foretell.yaml.',
  ),
  sources: ['Cassandra: SimpleSeedProvider', 'Cassandra: Gossiper.sendGossip'],
  // The address is often that which one of the two should have.
  yieldsTo: [unlessLoopback, { rule: 'identity/duplicate-address', sharing: 'node' }],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.22"
#                          ^^^^^^^^^^ 💡 warning[seeds/seed-is-no-node]: 10.20.1.22
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    // Of a lone node nobody knows where the others are.
    if (cluster.nodes.length < 2 || cluster.templates.length > 0) return
    if (cluster.nodes.some(node => node.addresses.effectiveBroadcast.kind !== 'known')) return
    const strangers = strangersIn(cluster)
    const addresses = [...strangers.keys()]
    const places = [...strangers.values()].flat()
    if (!places[0]) return
    yield {
      at: places[0].at,
      message: sentences(
        say`No node here has the seed [address|addresses] ${addresses}.`,
        'New nodes ask there in vain. Write the address of a node, or remove it from the lists.',
      ),
      see: places.slice(1, 20).map(place => ({ at: place.at, message: 'and here' })),
      about: [cluster],
      concerns: [...new Set(places.map(place => place.node))],
      fixes: () => fixesOf(cluster, addresses, places),
    }
  },
})

interface Place {
  readonly at: Span
  readonly node: Node
}

/** By address, each file once. Lists without any known node are for a cluster that lives elsewhere. */
function strangersIn(cluster: Cluster): ReadonlyMap<string, readonly Place[]> {
  const declared = new Set([...cluster.declared.nodes.values()].flatMap(node => node.address?.value ?? []))
  const strangers = new Map<string, Place[]>()
  for (const [node, seeds] of seedMap(cluster).listOf) {
    if (!seeds.some(seed => typeof seed.target !== 'string' && !isLoopback(seed.entry.value.address ?? '127.0.0.1')))
      continue
    for (const { entry, target } of seeds) {
      if (target !== 'stranger' || declared.has(entry.value.address!)) continue
      const places = strangers.get(entry.value.address!) ?? []
      if (!places.some(place => place.at.file === entry.span.file)) places.push({ at: entry.span, node })
      strangers.set(entry.value.address!, places)
    }
  }
  return strangers
}

/** The most similar address of a node that the lists do not name yet. */
function fixesOf(cluster: Cluster, addresses: readonly string[], places: readonly Place[]): readonly Fix[] {
  const listed = new Set(
    [...seedMap(cluster).listOf.values()].flatMap(seeds => seeds.map(({ entry }) => entry.value.address)),
  )
  const free = cluster.nodes
    .flatMap(node => knownValue(node.addresses.effectiveBroadcast) ?? [])
    .filter(address => !listed.has(address))
  const nearest = addresses.length === 1 ? nearestName(addresses[0]!, free) : undefined
  if (nearest === undefined) return []
  return [{ title: say`Write ${nearest}`, safe: false, edits: places.map(({ at }) => replace(at, nearest)) }]
}
