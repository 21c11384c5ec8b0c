/** Reports a key that appears twice in one mapping. By default, Cassandra silently uses the last value. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import { rejectsDuplicateKeys, validateNodeSettings } from '../../model/node/settings-validation.ts'
import type { YamlEntry, YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import { createYamlEntrySearch, getYamlEntryTable } from '../../syntax/yaml/yaml-tree.ts'
import { defineRule } from '../rule.ts'
import { deleteYamlEntry } from '../shared/line-edits.ts'
import { formatSettingValue } from '../shared/setting-values.ts'
import { collectYamlMappings } from './entry-lookup.ts'

/** This many duplicates are not separate mistakes: the file was appended to itself or to another file. */
const bulkDuplicateThreshold = 10

export default defineRule({
  id: 'settings/repeated-key',
  scope: 'node',
  effects: ['breaks-later', 'refuses'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'duplicate key in cassandra.yaml',
  description: 'Reports a key that appears more than once in cassandra.yaml, at the top level or within one section.',
  rationale: joinSentences(
    'Cassandra silently uses the last value, so editing an earlier line has no effect.',
    'With the JVM option `-Dcassandra.allow_duplicate_config_keys=false`, a duplicate key prevents startup.',
  ),
  remedy: 'Keep only the last line with the key, and check that it has the value that you want.',
  sources: [
    'SnakeYAML: SafeConstructor.processDuplicateKeys',
    'Cassandra: CassandraRelevantProperties (cassandra.allow_duplicate_config_keys)',
  ],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
concurrent_reads: 32
#^^^^^^^^^^^^^^^ 💡 warning[settings/repeated-key]: 64
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
concurrent_reads: 64
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
concurrent_reads: 32
#^^^^^^^^^^^^^^^ 💡 error[settings/repeated-key]: will not start
concurrent_reads: 64
#- dc1/db1/jvm-server.options
-Dcassandra.allow_duplicate_config_keys=false
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: { replace: 'concurrent_reads: 32\n', with: '' },
  *check(node) {
    const { yaml } = node
    if (!yaml?.root || yaml.template || !validateNodeSettings(node) || !hasDuplicateKeys(yaml.root)) return

    const isRejected = rejectsDuplicateKeys(node)
    const duplicates = findDuplicates(yaml.root)
    if (duplicates.length >= bulkDuplicateThreshold) {
      const problem = msg`${duplicates.length} keys are set twice`
      yield {
        span: duplicates[0]!.entry.key.span,
        effect: isRejected ? 'refuses' : 'breaks-later',
        headline: isRejected
          ? `Cassandra will not start because ${problem}`
          : `${problem}, and Cassandra uses the last value of each key`,
        detail: joinSentences(
          'The content of the file may have been pasted twice.',
          isRejected && 'The JVM options do not allow duplicate keys.',
        ),
        help: 'Keep one line for each key, with the value that you want',
        related: [{ span: duplicates.at(-1)!.entry.key.span, message: 'last duplicate key' }],
        entities: [fileEntity(yaml.file)],
      }
      return
    }

    for (const { entry, effective } of collectYamlMappings(yaml.root).flatMap(findDuplicates)) {
      const key = entry.key.text
      yield {
        span: entry.key.span,
        effect: isRejected ? 'refuses' : 'breaks-later',
        headline: isRejected
          ? `Cassandra will not start because ${key} is set twice`
          : `The key ${key} is set twice, and Cassandra uses the last value${formatValueAside(effective)}`,
        detail: isRejected
          ? 'The JVM option `-Dcassandra.allow_duplicate_config_keys=false` forbids duplicate keys.'
          : undefined,
        help: 'Remove this line, and check that the last one has the value that you want',
        related: [{ span: effective.key.span, message: 'this value takes effect' }],
        entities: [nodeSettingEntity(node, key)],
        fixes: () => [
          { title: 'Remove the earlier duplicate of the key', safe: false, edits: [deleteYamlEntry(entry)] },
        ],
      }
    }
  },
})

const findBlocksWithDuplicates = createYamlEntrySearch(
  ({ value }) => value !== undefined && collectYamlMappings(value).some(mapping => findDuplicates(mapping).length > 0),
)

function hasDuplicateKeys(root: YamlMapping): boolean {
  const { texts, lastIndexByKey } = getYamlEntryTable(root).keys
  return lastIndexByKey.size < texts.length || findBlocksWithDuplicates(root).length > 0
}

interface DuplicateEntry {
  readonly entry: YamlEntry
  /** The last entry with the same key, which takes effect. */
  readonly effective: YamlEntry
}

function findDuplicates({ entries }: YamlMapping): readonly DuplicateEntry[] {
  if (new Set(entries.map(({ key }) => key.text)).size === entries.length) return []
  const lastByKey = new Map(entries.map(entry => [entry.key.text, entry]))
  return entries.flatMap(entry => {
    const effective = lastByKey.get(entry.key.text)!
    // A key of a merged mapping has the same span wherever it is merged, so it is not a duplicate of itself.
    const isOverridden =
      effective !== entry && !entry.key.placeholder && entry.key.span.start !== effective.key.span.start
    return isOverridden ? [{ entry, effective }] : []
  })
}

function formatValueAside({ key, value }: YamlEntry): string {
  return value?.kind === 'scalar' && !value.placeholder ? `, ${formatSettingValue(key.text, value.text)}` : ''
}
