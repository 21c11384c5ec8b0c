/**
 * Reports hinted handoff that is disabled, entirely or for a datacenter.
 *
 * Without hints, even a short outage leaves replicas with missing writes until the next repair.
 */

import { memoize } from '../../cache/memoize.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { text } from '../../format/text.ts'
import { hasExactlyOneNode } from '../../model/cluster/single-node.ts'
import { datacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import { getHintDisabledDatacenters } from '../../model/node/hint-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'hints/switched-off',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'production',
  title: 'hinted handoff disabled',
  description: joinSentences(
    'Reports nodes with `hinted_handoff_enabled: false`,',
    'and datacenters that are listed in hinted_handoff_disabled_datacenters.',
    'In a cluster of exactly one node, it is an info.',
  ),
  rationale: joinSentences(
    'Without hints, a node misses writes every time it restarts, and only a repair restores them.',
    'A hint is a write that a coordinator stores for a replica that is down, and delivers later.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Set hinted_handoff_enabled to `true`.',
      'If the finding names a datacenter, remove that name from hinted_handoff_disabled_datacenters.',
    ),
    `If you disabled hints on purpose, then after every outage, run ${formatRepair({ on: 'each node that was down' })}.`,
  ),
  sources: ['Cassandra: StorageProxy.shouldHint', 'Apache Cassandra documentation: Hints'],
  supersededBy: [{ rule: 'hints/off-on-one-coordinator', sharing: 'setting' }],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_enabled: false
#                       ^^^^^ 💡 warning[hints/switched-off]: db1
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
hinted_handoff_disabled_datacenters: [dc1]
#                                     ^^^ info[hints/switched-off]: datacenter dc1
`,
  ],
  valid: '#- cluster: 1x3',
  fixed: { replace: 'false', with: 'true' },
  *check(cluster) {
    const disabledOn = cluster.nodes.filter(hasHintsDisabled)
    const sharedSpans = listSpansByFile(disabledOn, node =>
      findFactSpan(getBooleanSetting(node, 'hinted_handoff_enabled')),
    )
    const [first, ...rest] = sharedSpans

    if (first)
      yield {
        span: first.span,
        effect: hasExactlyOneNode(cluster) ? 'informs' : 'breaks-later',
        headline: text`[Node|Nodes] ${disabledOn} [stores|store] no hints`,
        detail: 'If a replica is down and misses writes, only a repair will restore them.',
        help: 'Set hinted_handoff_enabled to true',
        related: rest.map(shared => ({ span: shared.span, message: msg`also on ${shared.nodes}` })),
        entities: [cluster],
        relatedEntities: disabledOn
          .slice(0, 100)
          .flatMap(node => [node, nodeSettingEntity(node, 'hinted_handoff_enabled')]),
        fixes: () => [
          {
            title: 'Set hinted_handoff_enabled to true',
            safe: false,
            edits: sharedSpans.map(shared => ({ span: shared.span, newText: 'true' })),
          },
        ],
      }

    const datacenterNames = new Set<string>(cluster.datacenters.map(datacenter => datacenter.name))
    const reported = new Set<string>()
    for (const node of cluster.nodes)
      for (const { value, span } of getHintDisabledDatacenters(node)) {
        if (!datacenterNames.has(value) || reported.has(value)) continue
        reported.add(value)

        yield {
          span,
          effect: 'informs',
          headline: `No hints are stored for the nodes in datacenter ${value}`,
          detail: 'Only a repair will restore the writes that these nodes miss while they are down.',
          help: `Remove ${value} from hinted_handoff_disabled_datacenters, or after every outage, run ${formatRepair({ on: 'each node that was down' })}`,
          entities: [datacenterEntity(cluster, value)],
          relatedEntities: [nodeSettingEntity(node, 'hinted_handoff_disabled_datacenters')],
        }
      }
  },
})

const hasHintsDisabled: (node: Node) => boolean = memoize(
  node => knownValue(getBooleanSetting(node, 'hinted_handoff_enabled')) === false,
)
