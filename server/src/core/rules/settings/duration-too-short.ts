import { findQuantityType, formatQuantity } from '../../catalog/quantity.ts'
import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { formatDuration } from '../../format/duration.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'
import { findDefaultAmount, implausibleFactor, listAmountsNearDefault } from './quantity-suggestions.ts'

interface DurationGroup {
  /** By their newest names. Their legacy names are all in milliseconds. */
  readonly settings: readonly string[]
  readonly consequence: string
  readonly isZeroUnlimited?: true
}

const groups: readonly DurationGroup[] = [
  { settings: ['max_hint_window'], consequence: 'even a restart can leave a node without some writes' },
  {
    settings: ['read_request_timeout', 'range_request_timeout'],
    consequence: 'ordinary reads will time out',
  },
  {
    settings: ['write_request_timeout', 'counter_write_request_timeout', 'cas_contention_timeout'],
    consequence: 'ordinary writes will time out',
  },
  {
    settings: ['request_timeout', 'truncate_request_timeout', 'repair_request_timeout', 'native_transport_timeout'],
    consequence: 'ordinary operations will time out',
  },
  {
    settings: ['internode_tcp_connect_timeout', 'internode_tcp_user_timeout', 'internode_streaming_tcp_user_timeout'],
    consequence: 'a short delay will break connections between nodes',
    isZeroUnlimited: true,
  },
]

export default defineRule({
  id: 'settings/duration-too-short',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'tuning',
  title: 'timeout or hint window far below its default',
  description: joinSentences(
    'Reports a request timeout, an internode TCP timeout or max_hint_window that is at least 100 times below its default.',
    'An example is `read_request_timeout: 10ms`, where the default is 5 s.',
  ),
  rationale: joinParagraphs(
    'Cassandra accepts such a value, but it is nearly always a mistake in the unit.',
    joinSentences(
      'With a tiny timeout, every request fails that waits for a disk or a garbage collection.',
      'With a tiny hint window, a node that is down misses writes until the next repair.',
    ),
  ),
  remedy: joinSentences(
    'Correct the unit. A setting whose name ends in `_in_ms` is in milliseconds.',
    'If your measurements show that the value works, suppress the finding.',
  ),
  sources: ['cassandra.yaml: read_request_timeout, write_request_timeout, max_hint_window'],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
read_request_timeout: 10ms
#                     ^^^^ 💡 warning[settings/duration-too-short]: 10s
`,
  valid: { replace: 'read_request_timeout: 10ms', with: 'read_request_timeout: 500ms' },
  fixed: { replace: 'read_request_timeout: 10ms', with: 'read_request_timeout: 10s' },
  *check(node) {
    for (const { settings, consequence, isZeroUnlimited } of groups)
      for (const setting of settings) {
        const fact = getNumberSetting(node, setting)
        if (fact.kind !== 'known' || !fact.span || fact.value < 0 || (fact.value === 0 && isZeroUnlimited)) continue
        const usual = findDefaultAmount(node.version.series, setting)
        if (usual === undefined || fact.value * implausibleFactor > usual) continue
        const { span } = fact
        const name = getNodeSettingName(node, setting)
        const values = listIntendedValues(node, name, span, usual)
        yield {
          span,
          headline: `${name} is only ${formatDuration(fact.value)}, so ${consequence}`,
          detail: `The default is ${formatDuration(usual)}.`,
          help: `Use ${values.map(code).join(' or ')}`,
          entities: [nodeSettingEntity(node, setting)],
          relatedEntities: [node, nodeSettingEntity(node, name)],
          fixes: () =>
            values.map(value => ({ title: `Replace with ${value}`, safe: false, edits: [replaceSpan(span, value)] })),
        }
      }
  },
})

/** Lists the same number in the units that land near the default, or else the default, as `name` takes them. */
function listIntendedValues({ version }: Node, name: string, span: Span, usual: number): readonly string[] {
  const number = Number.parseInt(getSpanText(span), 10)
  const near = number > 0 ? listAmountsNearDefault(number, 'duration', usual) : []
  const type = findQuantityType(findConfigClassProperty(version.series, rootConfigClass, name)?.type ?? '')
  const isLegacy = name.endsWith('_in_ms') || !type
  return (near.length > 0 ? near : [usual]).map(amount => (isLegacy ? String(amount) : formatQuantity(amount, type)))
}
