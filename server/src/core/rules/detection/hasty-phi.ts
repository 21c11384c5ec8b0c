/**
 * Reports a `phi_convict_threshold` that is too low for a multi-datacenter cluster. Pauses of several seconds are
 * normal on a WAN.
 */

import { memoize } from '../../cache/memoize.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatDecimal } from '../../format/text-format.ts'
import { hasSeveralDatacenters } from '../../model/cluster/cluster-extent.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { areOnOneMachine } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { addSetting } from '../shared/line-edits.ts'
import { supersededByMisspelledKey, supersededByOutOfRange } from '../shared/supersessions.ts'

/** A node is marked down after phi × ln 10 × its mean heartbeat interval, which is one second in a healthy cluster. */
const secondsPerPhi = Math.LN10

export default defineRule({
  id: 'detection/hasty-phi',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  fixGround: 'tuning',
  title: 'phi_convict_threshold too low for multiple datacenters',
  description: joinSentences(
    'Reports a phi_convict_threshold below 10 in a cluster with several datacenters.',
    'The finding is a warning if the value is below 8. Otherwise, it is informational.',
  ),
  rationale: joinParagraphs(
    'Healthy nodes may be marked down repeatedly, so hints accumulate and requests fail.',
    joinSentences(
      'phi_convict_threshold sets how long a node may be silent before other nodes mark it down.',
      'The default of 8 means about 18 seconds.',
      'Between datacenters, such pauses can happen even without a node failure.',
    ),
  ),
  remedy: 'Set phi_convict_threshold to 10 or 12 in cassandra.yaml on all nodes.',
  errorMessages: ['InetAddress … is now DOWN'],
  sources: [
    'Cassandra: FailureDetector',
    'cassandra.yaml: phi_convict_threshold',
    'DataStax documentation: phi_convict_threshold (12 in unreliable networks)',
  ],
  supersededBy: [
    supersededByOutOfRange,
    supersededByMisspelledKey,
    { rule: 'detection/convicts-during-rekey', sharing: 'cluster' },
  ],
  invalid: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 6
#                      ^ 💡 warning[detection/hasty-phi]: 14 seconds
`,
  moreInvalid: [
    `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
phi_convict_threshold: 8
#                      ^ 💡 info[detection/hasty-phi]: 18 seconds
`,
  ],
  valid: { replace: 'phi_convict_threshold: 6', with: 'phi_convict_threshold: 12' },
  *check(cluster) {
    if (!hasSeveralDatacenters(cluster) || (cluster.datacenters.length > 1 && areOnOneMachine(cluster.nodes))) return

    const listNodesWithPhi = (min: number, max: number) =>
      cluster.nodes.filter(node => {
        const phi = knownValue(getPhi(node))
        return phi !== undefined && phi >= min && phi < max
      })

    for (const [nodes, effect] of [
      [listNodesWithPhi(1, 8), 'breaks-later'],
      [listNodesWithPhi(8, 10), 'informs'],
    ] as const) {
      const sharedSpans = listSpansByFile(nodes, node => findFactSpan(getPhi(node)))
      const [first, ...rest] = sharedSpans
      if (!first) continue

      const values = new Set(nodes.map(node => knownValue(getPhi(node))!))
      const phi = Math.min(...values)
      yield {
        span: first.span,
        effect,
        headline: `If a link between datacenters stalls for ${Math.round(phi * secondsPerPhi)} seconds, healthy nodes are marked down`,
        detail: joinTexts(
          `phi_convict_threshold is ${values.size > 1 ? 'as low as ' : ''}${formatDecimal(phi)} on`,
          nodes.length === cluster.nodes.length ? 'all nodes,' : text`[node|nodes] ${nodes},`,
          'so a node is marked down after that long without a heartbeat.',
        ),
        help: `Set phi_convict_threshold to 12 on every node, so that nodes tolerate a stall of about ${Math.round(12 * secondsPerPhi)} seconds`,
        related: rest.map(shared => ({ span: shared.span, message: msg`also on ${shared.nodes}` })),
        entities: [cluster],
        relatedEntities: nodes.flatMap(node => [node, nodeSettingEntity(node, 'phi_convict_threshold')]),
        fixes: () => [
          {
            title: 'Set phi_convict_threshold to 12',
            safe: false,
            edits: sharedSpans.map(shared => {
              const valueSpan = findFactSpan(getPhi(shared.nodes[0]!))
              return valueSpan
                ? { span: valueSpan, newText: '12' }
                : addSetting(shared.span, 'phi_convict_threshold: 12')
            }),
          },
        ],
      }
    }
  },
})

const getPhi: (node: Node) => Fact<number> = memoize(node => getNumberSetting(node, 'phi_convict_threshold'))
