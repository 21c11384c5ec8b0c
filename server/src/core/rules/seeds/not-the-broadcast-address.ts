/**
 * Reports a seed that is listed by its listen address, although Cassandra identifies seeds by their broadcast address.
 */

import { joinSentences, msg } from '../../format/message-template.ts'
import { getSeedMap } from '../../model/cluster/seed-map.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { loopbackRule } from '../shared-supersessions.ts'

export default defineRule({
  id: 'seeds/not-the-broadcast-address',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'seed list that names the listen address of a node with a broadcast address',
  rationale: joinSentences(
    'A node knows that it is a seed when its broadcast address is on the list.',
    'Under its listen address it does not find itself: when all nodes start at once, it waits for another seed.',
  ),
  remedy: 'List the broadcast address.',
  sources: ['Cassandra: StorageService.isSeed', 'Cassandra: FBUtilities.getBroadcastAddressAndPort'],
  supersededBy: [loopbackRule],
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
  *check(cluster) {
    const seedsByAddress = new Map<string, { readonly target: Node; readonly spans: Span[] }>()
    for (const seeds of getSeedMap(cluster).editableLists.values())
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
        const existing = seedsByAddress.get(address)
        if (!existing) seedsByAddress.set(address, { target, spans: [entry.span] })
        else if (!existing.spans.some(span => span.file === entry.span.file)) existing.spans.push(entry.span)
      }
    for (const [address, { target, spans }] of seedsByAddress) {
      const replacement = knownValue(target.addresses.broadcast)!
      yield {
        span: spans[0]!,
        message: joinSentences(
          msg`${address} is the listen address of ${target}, which announces ${replacement}.`,
          msg`So ${target} does not know that it is a seed: when all nodes start at once, it waits for another one.`,
          msg`Write ${replacement}.`,
        ),
        related: spans.slice(1, 20).map(span => ({ span, message: 'and here' })),
        entities: [target],
        relatedEntities: [nodeSettingEntity(target, 'seed_provider')],
        fixes: () => [
          {
            title: `Write ${replacement}`,
            safe: true,
            edits: spans.map(span => ({
              span,
              newText: replacement.includes(':') && /:\d+$/.test(address) ? `[${replacement}]` : replacement,
            })),
          },
        ],
      }
    }
  },
})
