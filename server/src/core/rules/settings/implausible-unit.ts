import { findShippedQuantity } from '../../catalog/default-config-files.ts'
import { findQuantityType, parseQuantity, toBaseAmount } from '../../catalog/quantity.ts'
import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { createYamlEntrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'
import { getDistance, listAmountsNearDefault } from './quantity-suggestions.ts'

/** Neighboring units, such as ms and s or KiB and MiB, are at least this far apart. */
const unitFactor = 1000

const day = 86_400_000

/** The settings that operators raise this far on purpose, and up to which amount. */
const usualTuning: readonly { readonly pattern: RegExp; readonly max: number }[] = [
  { pattern: /^(?:roles|permissions|credentials)_(?:validity|update_interval)$/, max: day },
  { pattern: /^(?:min_free_space_per_drive|batch_size_(?:warn|fail)_threshold)$/, max: Number.POSITIVE_INFINITY },
]

export default defineRule({
  id: 'settings/implausible-unit',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'duration, size or rate that seems to have the wrong unit',
  description: joinParagraphs(
    joinSentences(
      "Reports a quantity that is at least 1,000 times above or below the one in Cassandra's own cassandra.yaml,",
      'if its number would be ordinary in the unit of that file.',
    ),
    'Zero is not reported, and neither is usual tuning, such as `roles_validity: 1h` or a larger reserve of disk space.',
  ),
  rationale: joinSentences(
    'Cassandra accepts any of its units for a setting, and `ms` is one key away from both `s` and `m`.',
    'With `commitlog_sync_period: 10000s`, a crash can lose the writes of almost three hours.',
  ),
  remedy: 'Correct the unit. If the value is intended, suppress the finding.',
  sources: ['cassandra.yaml: commitlog_sync_period, compaction_throughput'],
  supersededBy: [supersededByOutOfRange, { rule: 'settings/duration-too-short', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
commitlog_sync_period: 10000s
#                      ^^^^^^ 💡 warning[settings/implausible-unit]: 10000ms
`,
  valid: { replace: 'commitlog_sync_period: 10000s', with: 'commitlog_sync_period: 10000ms' },
  *check(node) {
    const { series } = node.version
    for (const { key, value } of findQuantityEntries(node.yaml?.root, series)) {
      const name = key.text
      const shipped = readShippedQuantity(series, name)!
      const fact = getNumberSetting(node, name)
      if (fact.kind !== 'known' || !fact.span || fact.value <= 0 || value?.kind !== 'scalar') continue

      const isHigh = fact.value > shipped.amount
      const isTuned = isHigh && usualTuning.some(({ pattern, max }) => pattern.test(name) && fact.value <= max)
      if (isTuned || getDistance(fact.value, shipped.amount) < unitFactor) continue

      // `999999s` is a way to say "no limit", and would be as odd in any other unit.
      const number = Number.parseInt(value.text, 10)
      const near = number > 0 ? listAmountsNearDefault(number, shipped.kind, shipped.amount) : []
      if (near.length === 0 || !near.includes(toBaseAmount(BigInt(number), shipped.unit, shipped.kind))) continue

      const { span } = fact
      const intended = `${number}${shipped.unit}`
      yield {
        span,
        headline: `${name} is ${value.text}, far ${isHigh ? 'above' : 'below'} the usual ${shipped.quantity}${shipped.unit}`,
        detail: 'Cassandra accepts the value, but it looks like a mistake in the unit.',
        help: `Check the unit. Did you mean ${code(intended)}?`,
        entities: [nodeSettingEntity(node, name)],
        relatedEntities: [node],
        fixes: () => offerReplacement(span, intended),
      }
    }
  },
})

function readShippedQuantity(series: VersionSeries, name: string) {
  const text = findShippedQuantity(series, name)
  const type = text && findQuantityType(findConfigClassProperty(series, rootConfigClass, name)?.property.type ?? '')
  const parsed = type ? parseQuantity(text, type) : undefined
  return parsed?.ok ? parsed.value : undefined
}

/** Finds the quantities that are not as shipped. */
const findQuantityEntries = createYamlEntrySearch(
  ({ key, value }, series: VersionSeries) =>
    value?.kind === 'scalar' &&
    value.text !== findShippedQuantity(series, key.text) &&
    readShippedQuantity(series, key.text) !== undefined,
)
