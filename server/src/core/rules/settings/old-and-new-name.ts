import { isSeriesBetween, listSeriesSince } from '../../catalog/cassandra-version.ts'
import { findQuantityType, parseQuantity } from '../../catalog/quantity.ts'
import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingLoadErrors, validateNodeSettings } from '../../model/node/settings-validation.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule, type Fix } from '../rule.ts'
import { deleteYamlEntry, replaceSpan } from '../shared/line-edits.ts'
import { findLegacyNameEntries, findYamlEntryByPath } from './entry-lookup.ts'
import { suggestQuantityCorrections } from './quantity-suggestions.ts'

export default defineRule({
  id: 'settings/old-and-new-name',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  versions: listSeriesSince('4.0'),
  title: 'setting under both its old and its new name',
  description: joinSentences(
    'Reports a setting that is in cassandra.yaml under both its old and its new name, such as',
    'read_request_timeout_in_ms and read_request_timeout.',
  ),
  rationale: joinSentences(
    'Cassandra 4.1 and later will not start if a setting appears under both names.',
    'Cassandra 4.0 uses the line that comes last.',
  ),
  remedy: 'Remove the line with the old name. If the two values differ, check that the remaining value is right.',
  errorMessages: ['Config contains both old and new keys for the same configuration parameters, migrate old -> new: …'],
  sources: ['Cassandra: YamlConfigurationLoader.verifyReplacements'],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
read_request_timeout_in_ms: 5000
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/old-and-new-name]: the same setting
read_request_timeout: 5s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  moreInvalid: [
    `
#- cassandra: 4.0
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
internode_send_buff_size_in_bytes: 65536
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[settings/old-and-new-name]: later line takes effect
internode_socket_send_buffer_size_in_bytes: 65536
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: { replace: 'read_request_timeout_in_ms: 5000\n', with: '' },
  *check(node) {
    for (const error of getNodeSettingLoadErrors(node)) {
      if (error.kind !== 'old-and-new-name' || !error.newKey) continue

      const { name, span } = error.newKey
      yield {
        span: error.span,
        effect: 'refuses',
        headline: `Cassandra will not start because ${error.path} and ${name} are two names for the same setting`,
        detail: error.versionNote,
        help: `Keep only ${name}, with the value that you want`,
        related: [{ span, message: `the new name ${name} is set here` }],
        entities: [nodeSettingEntity(node, error.path), nodeSettingEntity(node, name)],
        fixes: () => buildRemoveLegacyFix(node, error.path, name),
      }
    }

    if (!node.version.candidates.every(acceptsBothNames) || !validateNodeSettings(node)) return
    for (const entry of findLegacyNameEntries(node.yaml?.root, node.version.series)) {
      const resolved = findConfigClassProperty(node.version.series, rootConfigClass, entry.key.text)
      const newEntry = resolved?.renamed
        ? node.yaml?.root?.entries.find(sibling => sibling.key.text === resolved.name)
        : undefined
      if (!resolved || !newEntry || [entry, newEntry].some(({ key }) => isInTemplateBranch(key.span))) continue

      yield {
        span: entry.key.span,
        effect: 'breaks-later',
        headline: `${entry.key.text} and ${resolved.name} are two names for the same setting`,
        detail: 'In Cassandra 4.0, the later line takes effect. Cassandra 4.1 will not start with both names.',
        help: `Keep only ${resolved.name}, with the value that you want`,
        related: [{ span: newEntry.key.span, message: `the new name ${resolved.name} is set here` }],
        entities: [nodeSettingEntity(node, entry.key.text), nodeSettingEntity(node, resolved.name)],
        fixes: () => buildRemoveLegacyFix(node, entry.key.text, resolved.name),
      }
    }
  },
})

/**
 * Checks whether a series accepts both names together, in which case the last one wins. Cassandra 4.1 and later reject
 * them.
 */
const acceptsBothNames = (series: VersionSeries): boolean => isSeriesBetween(series, '4.0', '4.1')

/** Builds a fix that removes the legacy entry, and corrects the value of the new entry if that is invalid too. */
function buildRemoveLegacyFix({ yaml, version }: Node, legacyName: string, name: string): readonly Fix[] {
  const entry = findYamlEntryByPath(yaml?.root, legacyName)?.entry
  const value = findYamlEntryByPath(yaml?.root, name)?.entry.value
  if (!entry) return []
  const type = findQuantityType(findConfigClassProperty(version.series, rootConfigClass, name)?.type ?? '')
  const parsed = type && value?.kind === 'scalar' && !value.placeholder ? parseQuantity(value.text, type) : undefined
  const edits = [deleteYamlEntry(entry)]
  if (type && value?.kind === 'scalar' && parsed?.ok === false) {
    const [amount] = suggestQuantityCorrections(value.text, { name, series: version.series, type }, parsed.error)
    if (amount === undefined) return []
    edits.push(replaceSpan(value.span, amount))
  }
  return [{ title: `Remove the old name and keep ${name}`, safe: false, edits }]
}
