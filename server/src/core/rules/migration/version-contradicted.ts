import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import { validateNodeSettings } from '../../model/node/settings-validation.ts'
import { toAnchorSpan } from '../../source/span.ts'
import { findSettingLoadErrors } from '../../validation/cassandra-yaml/load/load-settings.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/version-contradicted',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'cassandra.yaml that does not match the configured Cassandra version',
  description: joinParagraphs(
    'Reports a cassandra.yaml that seems to be written for a different Cassandra version than you specified.',
    joinSentences(
      'For example, foretell.yaml specifies 3.11, but cassandra.yaml has three or more setting names from 4.1.',
      'The file is then reported only if all its setting names are valid in 4.1.',
    ),
  ),
  rationale: joinSentences(
    'The configured Cassandra version (usually set in foretell.yaml) will reject this cassandra.yaml.',
    'Either the version number is wrong, or the file belongs to another node.',
  ),
  remedy: 'Set `cassandra` in foretell.yaml to the version that the node runs, or use the `--cassandra` flag.',
  errorMessages: ['Invalid yaml. Please remove properties […] from your cassandra.yaml'],
  sources: ['Cassandra: Config of each release'],
  invalid: `
#- cassandra: 3.11
#- cassandra.yaml
cluster_name: prod
#^^^^^^^^^^^ warning[migration/version-contradicted]: 4.1
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
read_request_timeout: 5s
#^^^^^^^^^^^^^^^^^^^ error[settings/key-from-another-version]: added in 4.1
write_request_timeout: 2s
#^^^^^^^^^^^^^^^^^^^^ error[settings/key-from-another-version]: added in 4.1
range_request_timeout: 10s
#^^^^^^^^^^^^^^^^^^^^ error[settings/key-from-another-version]: added in 4.1
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    const { version, yaml } = node
    if (!version.stated || !yaml?.root || !validateNodeSettings(node)) return
    if (findSettingLoadErrors(yaml, version.series).length === 0) return
    const keys = yaml.root.entries.filter(entry => !entry.key.placeholder).map(entry => entry.key.text)
    const rejected = keys.filter(key => !acceptsSetting(version.series, key))
    if (rejected.length < 3) return
    const matchingSeries = allVersionSeries.filter(
      series => series !== version.series && keys.every(key => acceptsSetting(series, key)),
    )
    if (matchingSeries.length === 0) return
    const anchor = yaml.root.entries.find(entry => entry.key.text === 'cluster_name') ?? yaml.root.entries[0]!
    yield {
      span: toAnchorSpan(anchor.key.span),
      headline: msg`The configured version, Cassandra ${version.series}, rejects ${rejected.length} settings in this file`,
      detail: msg`They are ${rejected}. All setting names in the file are valid in Cassandra ${matchingSeries}.`,
      help: 'If the configured version is wrong, correct it in foretell.yaml or with `--cassandra`',
      entities: [fileEntity(yaml.file)],
      relatedEntities: rejected.map(name => nodeSettingEntity(node, name)),
    }
  },
})
