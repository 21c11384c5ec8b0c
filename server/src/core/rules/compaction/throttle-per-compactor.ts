import { joinSentences } from '../../format/message-template.ts'
import { formatBytes, pluralize } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByOutOfRange } from '../shared/supersessions.ts'

/** In bytes per second. */
const minRatePerCompactor = 8 * 2 ** 20

export default defineRule({
  id: 'compaction/throttle-per-compactor',
  scope: 'node',
  effects: ['costs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'compaction throughput too low for the number of compactors',
  description: joinSentences(
    'Reports a node whose `compaction_throughput`, divided by `concurrent_compactors`,',
    'is less than 8 MiB/s.',
  ),
  rationale: joinSentences(
    'Compaction may fall behind the writes, so reads must access more and more SSTables.',
    'All compactors share one limit, `compaction_throughput`.',
  ),
  remedy: 'In cassandra.yaml, raise `compaction_throughput` or lower `concurrent_compactors`.',
  sources: ['cassandra.yaml: compaction_throughput', 'Cassandra: CompactionManager'],
  supersededBy: [supersededByOutOfRange],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
concurrent_compactors: 16
#                      ^^ info[compaction/throttle-per-compactor]: 2 MiB
compaction_throughput: 32MiB/s
`,
  valid: {
    replace: 'concurrent_compactors: 16\ncompaction_throughput: 32MiB/s',
    with: 'concurrent_compactors: 4\ncompaction_throughput: 64MiB/s',
  },
  *check(node) {
    const compactors = getNumberSetting(node, 'concurrent_compactors')
    const limit = getNumberSetting(node, 'compaction_throughput')
    const compactorCount = knownValue(compactors)
    const rate = knownValue(limit)
    if (
      !compactorCount ||
      !rate ||
      rate <= 0 ||
      rate / compactorCount >= minRatePerCompactor ||
      compactors.kind !== 'known'
    )
      return
    yield {
      span: compactors.span ?? node.span,
      headline: `Compaction may fall behind the writes, because each compactor gets only ${formatBytes(rate / compactorCount)}/s`,
      detail: `The compaction throughput of ${formatBytes(rate)}/s is shared by ${pluralize(compactorCount, 'compactor')}.`,
      help: 'Raise the compaction throughput limit, or lower concurrent_compactors',
      related:
        limit.kind === 'known' && limit.span ? [{ span: limit.span, message: 'compaction throughput limit' }] : [],
      entities: [nodeSettingEntity(node, 'compaction_throughput')],
      relatedEntities: [node],
    }
  },
})
