import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { createYamlEntrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule } from '../rule.ts'
import { deleteYamlEntry } from '../shared/line-edits.ts'

export default defineRule({
  id: 'settings/deprecated-key',
  scope: 'node',
  effects: ['tidies'],
  certainty: 'proven',
  traits: ['deprecation'],
  title: 'deprecated setting',
  description: 'Reports a setting in cassandra.yaml that is deprecated in the Cassandra version of the node.',
  rationale:
    'A later Cassandra version may not start with a deprecated setting. Your current version may already ignore it.',
  remedy: joinSentences(
    'Remove the setting, but first check that nothing depends on it.',
    'For example, clients may still connect to the deprecated native_transport_port_ssl.',
  ),
  sources: ['Cassandra: Config (@Deprecated)'],
  invalid: `
#- cassandra: 5.0
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
otc_coalescing_strategy: DISABLED
#^^^^^^^^^^^^^^^^^^^^^^ 💡 hint[settings/deprecated-key]: deprecated
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  fixed: { replace: 'otc_coalescing_strategy: DISABLED\n', with: '' },
  *check(node) {
    const { yaml, version } = node
    if (!yaml?.root || !validateNodeSettings(node)) return
    for (const entry of findDeprecatedEntries(yaml.root, version.series)) {
      if (isInTemplateBranch(entry.key.span) || !version.candidates.every(series => isDeprecated(entry, series)))
        continue
      yield {
        span: entry.key.span,
        headline: `The setting ${entry.key.text} is deprecated`,
        detail: joinSentences(
          'It does not stop the node from starting.',
          `Cassandra ${version.series} may already ignore it, and a later version may reject it.`,
        ),
        help: 'Check that nothing depends on the setting, then remove it',
        entities: [nodeSettingEntity(node, entry.key.text)],
        fixes: () => [{ title: `Remove ${entry.key.text}`, safe: false, edits: [deleteYamlEntry(entry)] }],
      }
    }
  },
})

function isDeprecated({ key }: YamlEntry, series: VersionSeries): boolean {
  const resolved = key.placeholder ? undefined : findConfigClassProperty(series, rootConfigClass, key.text)
  return resolved !== undefined && resolved.renamed === undefined && resolved.property.deprecated !== undefined
}

const findDeprecatedEntries = createYamlEntrySearch(isDeprecated)
