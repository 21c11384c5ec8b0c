/** Few tokens drawn at random share the data unevenly. */

import { memo } from '../../cache/memo.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { acceptsKey } from '../../catalog/settings-catalogue.ts'
import { say, sentences } from '../../format/say.ts'
import { count, list } from '../../format/words.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { setting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessOutOfRange } from '../yields.ts'

export default rule({
  id: 'tokens/random-tokens',
  scope: 'cluster',
  effects: ['breaks-later', 'costs'],
  certainty: 'proven',
  releases: 'all',
  title: 'few tokens without allocation',
  why: 'Without initial_token and without allocation a node draws its tokens at random. With 256 draws the shares even out, with one or sixteen they do not: some node gets several times the data of another.',
  remedy:
    'Set allocate_tokens_for_local_replication_factor (4.0) or allocate_tokens_for_keyspace before nodes join, or give each node its initial_token.',
  sources: [
    'Cassandra: BootStrapper.getBootstrapTokens',
    'cassandra.yaml: num_tokens, allocate_tokens_for_local_replication_factor',
  ],
  yieldsTo: [unlessOutOfRange],
  bad: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
num_tokens: 1
#           ^ warning[tokens/random-tokens]: 1 token
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
num_tokens: 16
#           ^^ info[tokens/random-tokens]: more data than others
`,
  ],
  good: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
allocate_tokens_for_local_replication_factor: 3
`,
  *check(cluster) {
    if (cluster.nodes.length < 2) return
    const drawing = cluster.nodes.filter(drawsAtRandom)
    const single = drawing.filter(node => knownValue(node.tokenCount) === 1)
    const several = drawing.filter(node => {
      const tokens = knownValue(node.tokenCount) ?? 0
      return tokens >= 2 && tokens <= 32
    })
    for (const [nodes, effect] of [
      [single, 'breaks-later'],
      [several, 'costs'],
    ] as const) {
      const [first, ...rest] = placesOf(nodes, node => placeOf(node.tokenCount))
      if (!first) continue
      const tokens = knownValue(first.nodes[0]!.tokenCount)!
      yield {
        at: first.at,
        effect,
        ...(effect === 'costs' ? { certainty: 'advice' as const } : {}),
        message: sentences(
          say`${nodes} [draws|draw] tokens at random:`,
          say`with ${count(tokens, 'token')} each, some nodes get ${effect === 'costs' ? 'more' : 'much more'} data than others.`,
          `Before nodes join, set ${allocationSetting(cluster.release.line)} or initial_token.`,
        ),
        see: rest
          .slice(0, 20)
          .map(place => ({ at: place.at, message: `and ${list(place.nodes.map(node => node.name))}` })),
        about: [cluster],
        concerns: nodes.flatMap(node => [node, settingOf(node, 'num_tokens')]),
      }
    }
  },
})

/** Before 4.0 a node can only follow a keyspace that exists. */
function allocationSetting(line: ReleaseLine): string {
  const name = 'allocate_tokens_for_local_replication_factor'
  return acceptsKey(line, name) ? name : 'allocate_tokens_for_keyspace'
}

const drawsAtRandom: (node: Node) => boolean = memo(
  node =>
    node.yaml?.root !== undefined &&
    // The ring was asked: what the draw gave is judged by the shares.
    node.tokens.kind !== 'known' &&
    ['initial_token', 'allocate_tokens_for_keyspace', 'allocate_tokens_for_local_replication_factor'].every(
      name => setting(node, name).kind === 'absent',
    ),
)
