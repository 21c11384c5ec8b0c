import { findSettingSchemaPath } from '../../catalog/settings-catalog.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getNodeSettingLoadErrors } from '../../model/node/settings-validation.ts'
import type { Span } from '../../source/span.ts'
import { getDefaultSetting } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import { defineRule } from '../rule.ts'
import { deleteYamlEntry, isFirstOnLine } from '../shared/line-edits.ts'
import { formatSettingValue } from '../shared/setting-values.ts'
import { findYamlEntryByPath } from './entry-lookup.ts'

export default defineRule({
  id: 'settings/null-value',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'setting without a value',
  description: joinSentences(
    'Reports a key in cassandra.yaml that needs a value but is empty or null, such as `native_transport_port:` with',
    'nothing after the colon.',
  ),
  rationale: 'Cassandra will not start. An empty value means null, not the default, and this setting cannot be null.',
  remedy: 'Remove the line to use the default, or set a value.',
  errorMessages: ['Invalid yaml. Those properties […] are not valid'],
  sources: [
    'Cassandra: YamlConfigurationLoader.PropertiesChecker',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
native_transport_port:
#^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/null-value]: no value
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  fixed: { replace: 'native_transport_port:\n', with: '' },
  *check(node) {
    for (const error of getNodeSettingLoadErrors(node)) {
      if (error.kind !== 'null-value') continue
      if (
        isFollowedByQuote(error.keySpan) &&
        !findYamlEntryByPath(node.yaml?.root, error.path, error.keySpan)?.entry.value
      )
        continue

      const defaultValue = findSettingSchemaPath(node.version.series, error.path)
        ? getDefaultSetting(node.version.series, error.path)
        : undefined
      const defaultNote =
        defaultValue?.kind === 'known' && typeof defaultValue.value !== 'object' && !Number.isNaN(defaultValue.value)
          ? ` (the default is ${formatSettingValue(error.path, String(defaultValue.value))})`
          : ''

      yield {
        span: error.keySpan,
        headline: `Cassandra will not start because the setting ${error.path} has no value`,
        detail: error.versionNote,
        help: `Remove the line or set a value${defaultNote}`,
        entities: [nodeSettingEntity(node, error.path)],
        fixes: () => {
          const match = findYamlEntryByPath(node.yaml?.root, error.path, error.keySpan)
          // After a dash, the entry may be the list's only content, and removing it would leave the list without a
          // value.
          if (!match || !isFirstOnLine(match.entry.key.span)) return []
          const { entry, siblings } = match
          // With a duplicate key, removing this entry would make the earlier one take effect.
          const safe = siblings.indexOf(entry.key.text) === siblings.lastIndexOf(entry.key.text)
          return [{ title: `Remove ${error.path}`, safe, edits: [deleteYamlEntry(entry)] }]
        },
      }
    }
  },
})

/** Checks whether a quote follows the key. An unterminated quoted value is not a missing value. */
const isFollowedByQuote = ({ file, end }: Span) => /^:[ \t]*["']/.test(file.text.slice(end, end + 80))
