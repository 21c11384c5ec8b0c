/** Without hints a short outage leaves gaps until the next repair. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { disabledHintDatacenters } from '../../model/node/hint-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting } from '../../model/node/setting.ts'
import { datacenterNamed, settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'hints/switched-off',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  appliesTo: 'production',
  title: 'hints switched off',
  why: 'A coordinator keeps writes for a replica that is down and replays them when it is back. Without hints every restart leaves the node without the writes of that time, until a repair.',
  remedy: 'Leave hinted_handoff_enabled at true; where hints are off on purpose, repair after every outage.',
  sources: ['Cassandra: StorageProxy.shouldHint', 'Apache Cassandra documentation: Hints'],
  yieldsTo: [{ rule: 'hints/off-on-one-coordinator', sharing: 'setting' }],
  bad: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_enabled: false
#                       ^^^^^ 💡 warning[hints/switched-off]: db1
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_disabled_datacenters: [dc1]
#                                     ^^^ info[hints/switched-off]: nodes of dc1
`,
  ],
  good: '#- cluster: 1x3',
  *check(cluster) {
    const off = cluster.nodes.filter(keepsNoHints)
    const places = placesOf(off, node => placeOf(booleanSetting(node, 'hinted_handoff_enabled')))
    const [first, ...rest] = places
    if (first)
      yield {
        at: first.at,
        message: sentences(
          say`${off} [keeps|keep] no hints: writes that a node misses while it is down come back only by repair.`,
          'Write true.',
        ),
        see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`and ${place.nodes}` })),
        about: [cluster],
        concerns: off.slice(0, 100).flatMap(node => [node, settingOf(node, 'hinted_handoff_enabled')]),
        fixes: () => [
          { title: 'Write true', safe: false, edits: places.map(place => ({ at: place.at, newText: 'true' })) },
        ],
      }
    const names = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const seen = new Set<string>()
    for (const node of cluster.nodes)
      for (const { value, span } of disabledHintDatacenters(node)) {
        if (!names.has(value) || seen.has(value)) continue
        seen.add(value)
        yield {
          at: span,
          effect: 'informs',
          message: `No hints are kept for nodes of ${value}: writes that they miss come back only by repair.`,
          about: [datacenterNamed(cluster, value)],
          concerns: [settingOf(node, 'hinted_handoff_disabled_datacenters')],
        }
      }
  },
})

const keepsNoHints: (node: Node) => boolean = memo(
  node => knownValue(booleanSetting(node, 'hinted_handoff_enabled')) === false,
)
