/** Over a WAN, silence of some seconds is ordinary. */

import { memo } from '../../cache/memo.ts'
import { say, sentences } from '../../format/say.ts'
import { trimNumber } from '../../format/words.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { areOnOneMachine } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessMisspelt, unlessOutOfRange } from '../yields.ts'

/** A node is convicted after phi × ln 10 × the mean interval of its heartbeats, which is one second at rest. */
const secondsPerPhi = Math.LN10

export default rule({
  id: 'detection/hasty-phi',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'failure detector tuned for a local network',
  why: 'phi_convict_threshold says how long a node may be silent before others mark it down: 8 means about 18 seconds. Between datacenters such silences happen without a fault. Nodes then go down and up again, hints pile up and requests fail.',
  remedy: 'Set phi_convict_threshold to 10 or 12 on all nodes of a cluster over several datacenters.',
  sources: [
    'Cassandra: FailureDetector',
    'cassandra.yaml: phi_convict_threshold',
    'DataStax documentation: phi_convict_threshold (12 in unreliable networks)',
  ],
  yieldsTo: [unlessOutOfRange, unlessMisspelt, { rule: 'detection/convicts-during-rekey', sharing: 'cluster' }],
  bad: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ 💡 warning[detection/hasty-phi]: 13.8 s
`,
  alsoBad: [
    `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 8
#                      ^ 💡 info[detection/hasty-phi]: 18.4 s
`,
  ],
  good: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 12
`,
  *check(cluster) {
    if (cluster.datacenters.length < 2 || areOnOneMachine(cluster.nodes)) return
    const below = (from: number, to: number) =>
      cluster.nodes.filter(node => {
        const phi = knownValue(phiOf(node))
        return phi !== undefined && phi >= from && phi < to
      })
    for (const [nodes, effect] of [
      [below(1, 8), 'breaks-later'],
      [below(8, 10), 'informs'],
    ] as const) {
      const places = placesOf(nodes, node => placeOf(phiOf(node)))
      const [first, ...rest] = places
      if (!first) continue
      const phi = knownValue(phiOf(first.nodes[0]!))!
      yield {
        at: first.at,
        effect,
        message: sentences(
          say`${nodes.length === cluster.nodes.length ? 'All nodes' : nodes} [marks|mark] another one down`,
          say`after ${trimNumber(phi * secondsPerPhi)} s of silence (phi ${trimNumber(phi)}).`,
          'Between datacenters that happens without a fault:',
          `set phi_convict_threshold to 12 (${trimNumber(12 * secondsPerPhi)} s).`,
        ),
        see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`and ${place.nodes}` })),
        about: [cluster],
        concerns: nodes.flatMap(node => [node, settingOf(node, 'phi_convict_threshold')]),
        fixes: () => [
          {
            title: 'Set phi_convict_threshold to 12',
            safe: false,
            edits: places.map(place => {
              const written = placeOf(phiOf(place.nodes[0]!))
              if (written) return { at: written, newText: '12' }
              const { file } = place.at
              const end = file.text.length
              return {
                at: { file, start: end, end },
                newText: `${end === 0 || file.text.endsWith('\n') ? '' : '\n'}phi_convict_threshold: 12\n`,
              }
            }),
          },
        ],
      }
    }
  },
})

const phiOf: (node: Node) => Fact<number> = memo(node => numberSetting(node, 'phi_convict_threshold'))
