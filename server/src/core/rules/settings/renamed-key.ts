/** Reports a legacy setting name that Cassandra still accepts but warns about at every start. */

import { listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import { defineRule } from '../rule.ts'
import { findLegacyNameEntries } from './entry-lookup.ts'
import { buildLegacyRenameEdits } from './setting-messages.ts'

export default defineRule({
  id: 'settings/renamed-key',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  versions: listSeriesSince('4.0'),
  title: 'old name of a setting',
  description: joinSentences(
    'Reports a setting that uses its old name.',
    'The Cassandra version of the node has a new name for the setting, but still accepts the old one.',
  ),
  rationale: joinSentences(
    'Cassandra 4.1 renamed most settings that had a unit in their name.',
    'The old names still work, but Cassandra logs a warning about them at every start.',
    'Cassandra 4.1 and later will not start if a setting appears under both its old and its new name.',
  ),
  remedy: 'Use the new name. If the new name no longer includes the unit, put the unit in the value.',
  errorMessages: ['… parameters have been deprecated. They have new names and/or value format'],
  sources: ['Cassandra: Replaces annotations of Config, CASSANDRA-15234', 'Apache Cassandra NEWS 4.1'],
  supersededBy: [{ rule: 'settings/old-and-new-name', sharing: 'setting' }],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
#^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[settings/renamed-key]: commitlog_sync_period
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    const { yaml, version } = node
    if (!yaml?.root || !validateNodeSettings(node)) return
    for (const entry of findLegacyNameEntries(yaml.root, version.series)) {
      if (entry.key.placeholder) continue
      const legacyName = entry.key.text
      const resolved = findConfigClassProperty(version.series, rootConfigClass, legacyName)
      if (!resolved?.renamed || resolved.renamed.by === legacyName) continue
      if (
        !version.candidates.every(
          series => findConfigClassProperty(series, rootConfigClass, legacyName)?.renamed?.by === resolved.name,
        )
      )
        continue
      yield {
        span: entry.key.span,
        message: joinSentences(
          `The setting ${legacyName} was renamed to ${resolved.name}.`,
          'The old name still works, but Cassandra logs a warning about it at every start.',
        ),
        entities: [nodeSettingEntity(node, legacyName), nodeSettingEntity(node, resolved.name)],
        fixes: () => {
          if (yaml.root?.entries.some(sibling => sibling.key.text === resolved.name)) return []
          const edits = buildLegacyRenameEdits(entry, resolved)
          const isSafe = !resolved.renamed?.converter?.includes('THRESHOLD_TO_GUARDRAIL')
          return edits ? [{ title: `Rename to ${resolved.name}`, safe: isSafe, edits }] : []
        },
      }
    }
  },
})
