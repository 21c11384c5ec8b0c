/** A seed is known by its broadcast address; its listen address is another thing. */

import { say, sentences } from '../../format/say.ts'
import { seedMap } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/not-the-broadcast-address',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'seed list that names the listen address of a node with a broadcast address',
  why: sentences(
    'A node knows that it is a seed when its broadcast address is on the list.',
    'Under its listen address it does not find itself: when all nodes start at once, it waits for another seed.',
  ),
  remedy: 'List the broadcast address.',
  sources: ['Cassandra: StorageService.isSeed', 'Cassandra: FBUtilities.getBroadcastAddressAndPort'],
  yieldsTo: [unlessLoopback],
  bad: `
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
  good: '#- cluster: 1x3',
  *check(cluster) {
    const found = new Map<string, { readonly target: Node; readonly places: Span[] }>()
    for (const seeds of seedMap(cluster).listOf.values())
      for (const { entry, target } of seeds) {
        if (typeof target === 'string') continue
        const { listen, broadcast } = target.addresses
        const address = entry.value.address
        if (
          broadcast.kind !== 'known' ||
          address === undefined ||
          address === broadcast.value ||
          address !== knownValue(listen)
        )
          continue
        const there = found.get(address)
        if (!there) found.set(address, { target, places: [entry.span] })
        else if (!there.places.some(span => span.file === entry.span.file)) there.places.push(entry.span)
      }
    for (const [address, { target, places }] of found) {
      const right = knownValue(target.addresses.broadcast)!
      yield {
        at: places[0]!,
        message: sentences(
          say`${address} is the listen address of ${target}, which announces ${right}.`,
          say`So ${target} does not know that it is a seed: when all nodes start at once, it waits for another one.`,
          say`Write ${right}.`,
        ),
        see: places.slice(1, 20).map(at => ({ at, message: 'and here' })),
        about: [target],
        concerns: [settingOf(target, 'seed_provider')],
        fixes: () => [
          {
            title: `Write ${right}`,
            safe: true,
            edits: places.map(at => ({
              at,
              newText: right.includes(':') && /:\d+$/.test(address) ? `[${right}]` : right,
            })),
          },
        ],
      }
    }
  },
})
