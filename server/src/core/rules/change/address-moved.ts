/** Others know a node by its address, in many files. */
import type { ChangedCluster } from '../../changes/comparison.ts'
import { say, sentences } from '../../format/say.ts'
import { isLoopback, normaliseAddress } from '../../ip/ip-network.ts'
import type { Node } from '../../model/node/node.ts'
import { addressIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/address-moved',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'old address of a node that others still name',
  why: 'A node keeps its data under a new address, and its neighbours learn it by gossip. Files do not: a seed list, a route or an entry of a topology with the old address leads nowhere.',
  remedy: 'Write the new address wherever the old one stands, in the same change.',
  sources: [
    'Cassandra: SimpleSeedProvider, PropertyFileSnitch',
    'Measured: restarts of nodes, 4.0.19, 4.1.10 and 5.0.9',
  ],
  yieldsTo: [
    { rule: 'seeds/seed-is-no-node', sharing: 'node' },
    { rule: 'seeds/not-the-broadcast-address', sharing: 'node' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/db1/cassandra-topology.properties
10.20.1.13=dc1:r3
#- edit
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.31
rpc_address: 10.20.1.31
#- dc1/db1/cassandra-topology.properties
10.20.1.13=dc1:r3
#^^^^^^^^^ 💡 warning[change/address-moved]: 10.20.1.31
`,
  good: `
#- cluster: 1x3
#- edit
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.31
rpc_address: 10.20.1.31
`,
  *check(change) {
    for (const { before, after } of change.nodes) {
      const [was, is] = [before, after].map(node => knownValue(node.addresses.effectiveBroadcast))
      if (was === undefined || is === undefined || was === is || isLoopback(was)) continue
      if (change.after.nodes.some(node => node !== after && node.knownAs.includes(was))) continue
      const places = placesOf(was, change, after.knownAs.includes(was))
      const [first, ...others] = places
      if (!first) continue
      yield {
        at: first,
        message: sentences(
          say`${after} has moved to ${is}, and its old address ${was} still stands in ${places.length} [place|places].`,
          'Write the new one there.',
        ),
        see: others.slice(0, 20).map(at => ({ at, message: 'and here' })),
        about: [addressIn(change.after, was)],
        concerns: [after],
        fixes: () => [{ title: `Write ${is}`, safe: false, edits: places.map(at => ({ at, newText: is })) }],
      }
    }
  },
})

/**
 * Seed lists, topology files and AllowedIPs that name an address alone; each place once. Routes to an address that the
 * node still has are right.
 */
function placesOf(address: string, { after: { nodes } }: ChangedCluster, isStillThere: boolean): readonly Span[] {
  const places = new Map<string, Span>()
  for (const node of nodes)
    for (const at of placesIn(isStillThere ? { ...node, wireguard: [] } : node, address))
      places.set(`${at.file.path} ${at.start}`, at)
  return [...places.values()]
}

function* placesIn({ seeds, topology, wireguard }: Node, address: string): Generator<Span> {
  for (const { value, span } of knownValue(seeds) ?? [])
    if (value.address === address && value.text === value.host) yield span
  for (const { key, keySpan } of topology?.entries ?? []) if (normaliseAddress(key) === address) yield keySpan
  for (const { peers } of wireguard)
    for (const { allowedIps } of peers)
      for (const { text, span } of allowedIps)
        if (normaliseAddress(text.replace(/\/(?:32|128)$/, '')) === address)
          yield { ...span, end: span.start + text.replace(/\/\d+$/, '').length }
}
