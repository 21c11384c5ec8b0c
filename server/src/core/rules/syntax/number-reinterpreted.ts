import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { parseYamlInteger } from '../../syntax/yaml/snake-yaml.ts'
import { createYamlEntrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

const integerTypes = new Set(['int', 'Integer', 'long', 'Long'])

export default defineRule({
  id: 'syntax/number-reinterpreted',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'repair',
  title: 'number that YAML may read as a different value',
  description: 'Reports an integer setting in cassandra.yaml whose value has a leading zero, an underscore or a colon.',
  rationale: joinSentences(
    'Cassandra may use a different number than you meant.',
    'YAML 1.1 reads `07000` as octal, which gives 3584.',
    'It reads `1:30` as base 60, which gives 90.',
  ),
  remedy: 'Write a decimal number without leading zeros, underscores or colons.',
  sources: ['YAML 1.1, integer language-independent type', 'SnakeYAML: SafeConstructor.ConstructYamlInt'],
  invalid: `
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
storage_port: 07000
#             ^^^^^ 💡 warning[syntax/number-reinterpreted]: 3584
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  fixed: { replace: '07000', with: '3584' },
  *check({ parsed, version }) {
    if (parsed.kind !== 'cassandra-yaml' || !parsed.root) return
    for (const { key, value } of findAmbiguousNumbers(parsed.root)) {
      if (value?.kind !== 'scalar') continue
      const resolved = findConfigClassProperty(version.series, rootConfigClass, key.text)
      const number = resolved && integerTypes.has(resolved.type) ? parseYamlInteger(value.text) : undefined
      if (number === undefined) continue
      yield {
        span: value.span,
        headline: `Cassandra will read ${value.text} as ${number}`,
        help: 'Write the intended number with no leading zero (octal in YAML), colon (base 60) or underscore',
        entities: [settingEntity(parsed, key.text)],
        fixes: () => [
          { title: `Replace with ${number}`, safe: true, edits: [replaceSpan(value.span, String(number))] },
        ],
      }
    }
  },
})

const findAmbiguousNumbers = createYamlEntrySearch(({ value }) => {
  if (value?.kind !== 'scalar' || value.style !== 'plain' || value.placeholder || value.tag !== undefined) return false
  return /^[-+]?(?:0[0-7_]+|[1-9][0-9]*(?:_[0-9_]*)|[1-9][0-9_]*(?::[0-5]?[0-9])+)$/.test(value.text)
})
