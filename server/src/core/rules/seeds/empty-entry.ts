/** Empty entries of a seed list: a trailing comma is not harmless before 4.0. */

import { isCertainlyBefore, isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import { settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'seeds/empty-entry',
  scope: 'node',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  releases: 'all',
  title: 'empty entry in a seed list',
  why: sentences(
    'Up to 3.11 an empty entry is looked up as a host name and becomes 127.0.0.1:',
    'the node asks itself and may start a cluster of its own. From 4.0 it is skipped.',
  ),
  remedy: 'Remove the empty entry and its comma.',
  sources: ['Cassandra: SimpleSeedProvider', 'Java: InetAddress.getByName("")'],
  yieldsTo: [unlessLoopback, { rule: 'seeds/wrong-separator', sharing: 'setting' }],
  bad: `
#- cluster: 1x3
#- cassandra: 3.11
#- dc1/*/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,"
#              ^^^^^^^^^^^^^ 💡 warning[seeds/empty-entry]
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12,"
#              ^^^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[seeds/empty-entry]: skips
`,
  ],
  good: '#- cluster: 1x3',
  *check(node) {
    const { seeds } = node
    if (seeds.kind !== 'known' || !seeds.span) return
    const kept = seeds.value.filter(seed => seed.value.text !== '')
    if (kept.length === seeds.value.length || kept.length === 0) return
    const old = isCertainlyBefore(node.release, '4.0')
    if (!old && !isCertainlySince(node.release, '4.0')) return
    const at = seeds.span
    yield {
      at,
      effect: old ? 'breaks-later' : 'tidies',
      message: old
        ? sentences(
            'Cassandra 3.x reads the empty entry as 127.0.0.1, the host itself:',
            say`${sayNode(node)} may start a cluster of its own. Remove the entry.`,
          )
        : 'Cassandra skips the empty entry. Remove it.',
      about: [settingOf(node, 'seed_provider')],
      concerns: [node],
      fixes: () => [
        {
          title: 'Remove the empty entry',
          safe: true,
          edits: [{ at, newText: `"${kept.map(seed => seed.value.text).join(',')}"` }],
        },
      ],
    }
  },
})
