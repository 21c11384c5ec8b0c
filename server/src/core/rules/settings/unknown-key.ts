import { isSince } from '../../catalog/cassandra-version.ts'
import { findNamedProtection, mentionsProtection } from '../../catalog/protection-names.ts'
import { findQuantityType, parseQuantity } from '../../catalog/quantity.ts'
import { acceptsSetting, findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { isNewerThanCatalog } from '../../catalog/settings-since-patch.ts'
import { latestVersionBySeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { detectOtherProduct, findOtherProductBySetting } from '../../validation/cassandra-yaml/other-products.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { commentOutYamlEntry, deleteYamlEntry, offerReplacement, replaceSpan } from '../shared/line-edits.ts'
import { describeDanger, describeEnabling, getProtectionState } from '../shared/protection-messages.ts'
import { findYamlEntryByPath } from './entry-lookup.ts'
import {
  getRejectedSettingKey,
  listNearMisses,
  listUnknownKeys,
  resemblesSetting,
  type SettingNameSuggestions,
} from './key-suggestions.ts'
import { findUnknownSettingAdvice, type UnknownSettingAdvice } from './mistaken-keys-table.ts'
import { suggestQuantityCorrections } from './quantity-suggestions.ts'

export default defineRule({
  id: 'settings/unknown-key',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'unknown setting',
  description: joinSentences(
    'Reports a key in cassandra.yaml that no supported Cassandra version has.',
    'Examples are a typo such as `concurent_reads`, or a setting of another product.',
    'In a file for Cassandra 2 or DataStax Enterprise, and in a part of a file, only a near miss of a known setting is reported, as a warning.',
    'If you state a release that is newer than those that Foretell knows, a key that resembles no setting is a warning too.',
  ),
  rationale:
    'Cassandra will not start if cassandra.yaml has a key that it does not know. A single typo keeps the node down.',
  remedy: 'Correct the spelling of the key, or remove the line.',
  errorMessages: ['Invalid yaml. Please remove properties […] from your cassandra.yaml'],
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
concurent_reads: 64
#^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: concurrent_reads
gossip_interval_ms: 500
#^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: every second
inter_dc_stream_throughput: 200Mb/s
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: inter_dc_stream_throughput_outbound
nodesync: { enabled: false }
#^^^^^^^ 💡 error[settings/unknown-key]: DataStax Enterprise
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
server_encryption_options:
  internode_encription: none
# ^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/unknown-key]: internode_encryption
`,
  moreInvalid: [
    `
#- cassandra.yaml
cluster_name: prod
num_tokens: 8
tpc_cores: 8
concurent_reads: 64
#^^^^^^^^^^^^^^ 💡 warning[settings/unknown-key]: concurrent_reads
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: [
    {
      replace:
        'concurent_reads: 64\ngossip_interval_ms: 500\ninter_dc_stream_throughput: 200Mb/s\nnodesync: { enabled: false }',
      with: 'concurrent_reads: 64\n# gossip_interval_ms: 500\ninter_dc_stream_throughput_outbound: 25000000B/s',
    },
    { replace: 'internode_encription', with: 'internode_encryption' },
  ],
  *check(node) {
    const product = node.yaml && !node.version.stated ? detectOtherProduct(node.yaml) : undefined
    // ScyllaDB starts despite an unknown key.
    if (product?.name === 'ScyllaDB') return
    if (product || node.yaml?.isFragment) return yield* reportNearMisses(node)
    for (const { error, suggestions } of listUnknownKeys(node)) {
      const mistakenKey =
        error.owner === rootConfigClass ? findUnknownSettingAdvice(getRejectedSettingKey(error)) : undefined
      if (!mistakenKey && mayBeNewSetting(node, error, suggestions)) {
        yield reportPossiblyNewSetting(node, error)
        continue
      }
      const { detail, help } = mistakenKey ?? adviseOnKey(error, suggestions, node)
      yield {
        span: error.span,
        effect: 'refuses',
        headline: `Cassandra will not start because there is no setting ${error.path}`,
        detail,
        help,
        entities: [nodeSettingEntity(node, error.path)],
        relatedEntities: suggestions.names.map(name => nodeSettingEntity(node, name)),
        fixes: () => buildFixes(node, error, suggestions, mistakenKey),
      }
    }
  },
})

function mayBeNewSetting({ version }: Node, { path }: SettingLoadError, { names }: SettingNameSuggestions): boolean {
  return isNewerThanCatalog(version) && names.length === 0 && !findOtherProductBySetting(path)
}

function reportPossiblyNewSetting(node: Node, { span, path }: SettingLoadError): Violation {
  const { series, patch } = node.version
  return {
    span,
    effect: 'breaks-later',
    // Otherwise each new setting would close the gate until Foretell is updated.
    warnsOfOutage: false,
    headline: `There is no setting ${path} in Cassandra ${latestVersionBySeries[series]}, the newest ${series} that Foretell knows`,
    detail: `Unless ${series}.${patch} has added it, Cassandra will not start.`,
    help: `Look the setting up in the documentation of ${series}.${patch}, or update Foretell`,
    entities: [nodeSettingEntity(node, path)],
  }
}

function* reportNearMisses(node: Node): Iterable<Violation> {
  for (const { error, suggestions } of listNearMisses(node)) {
    const name = suggestions.names[0]!
    yield {
      span: error.span,
      effect: 'breaks-later',
      headline: `The setting ${error.path} is probably a misspelling of ${name}`,
      detail: 'A node does not start if its cassandra.yaml has a key that it does not know.',
      help: `If you meant ${code(name)}, correct the name`,
      entities: [nodeSettingEntity(node, error.path)],
      fixes: () => offerReplacement(error.keySpan, name),
    }
  }
}

function adviseOnKey(error: SettingLoadError, { names }: SettingNameSuggestions, node: Node): UnknownSettingAdvice {
  if (names.length > 0) return { help: `If you meant ${names.map(code).join(' or ')}, correct the name` }
  const protection = error.owner === rootConfigClass ? findNamedProtection(error.path) : undefined
  if (protection && getProtectionState(node, protection) === 'off')
    return {
      detail: `If you only remove the line, the node starts, but ${describeDanger(protection)}.`,
      help: text`Instead of this line, set ${describeEnabling(protection, 'this file', false)}`,
    }
  const product = error.owner === rootConfigClass ? findOtherProductBySetting(error.path) : undefined
  if (product) return { help: `Remove the line, because it is a setting of ${product}` }
  const isDotted = error.owner === rootConfigClass && error.path.includes('.') && !isSince(node.version.series, '4.1')
  return isDotted
    ? { detail: 'Dotted keys require Cassandra 4.1 or later.', help: 'Use nested keys, or remove the line' }
    : { help: 'Remove the line' }
}

function buildFixes(
  node: Node,
  error: SettingLoadError,
  suggestions: SettingNameSuggestions,
  mistakenKey?: UnknownSettingAdvice,
): readonly Fix[] {
  const match = findYamlEntryByPath(node.yaml?.root, error.path, error.keySpan)
  if (!match) return []
  const { series } = node.version
  const names = mistakenKey?.setting === undefined ? suggestions.names : [mistakenKey.setting]
  const unusedNames = names.filter(name => !match.siblings.includes(name))
  const fixes = unusedNames.flatMap((name): Fix[] => {
    const edits =
      error.owner === rootConfigClass ? buildRenameEdits(match.entry, name, series) : [replaceSpan(error.keySpan, name)]
    return edits ? [{ title: `Rename to ${name}`, safe: suggestions.isCertain && edits.length === 1, edits }] : []
  })
  const shouldKeep = unusedNames.length > 0 || (mistakenKey !== undefined && !mistakenKey.remove)
  if (shouldKeep) return fixes

  // Such a line shows what its author wants, or that the file is for another product.
  const hasMeaning =
    names.length > 0 ||
    mistakenKey?.remove === 'misplaced' ||
    (!mistakenKey && resemblesSetting(node, error)) ||
    mentionsProtection(error.path) ||
    findOtherProductBySetting(error.path) !== undefined
  const edits = hasMeaning ? undefined : commentOutYamlEntry(match.entry)
  return edits
    ? [{ title: `Comment out ${error.path}`, safe: false, replacesLeftover: true, edits }]
    : [{ title: `Remove ${error.path}`, safe: false, caution: 'guess', edits: [deleteYamlEntry(match.entry)] }]
}

/**
 * Builds edits that rename an entry and give it a value that the new key accepts. Returns undefined if that is not
 * possible.
 */
function buildRenameEdits(
  { key, value }: YamlEntry,
  name: string,
  series: VersionSeries,
): readonly TextEdit[] | undefined {
  if (!acceptsSetting(series, name)) return undefined
  const edit = replaceSpan(key.span, name)
  const type = findQuantityType(findConfigClassProperty(series, rootConfigClass, name)?.type ?? '')
  if (!type || value?.kind !== 'scalar' || value.placeholder) return [edit]
  const parsed = parseQuantity(value.text, type)
  if (parsed.ok) return [edit]
  const [amount] = suggestQuantityCorrections(value.text, { name, series, type }, parsed.error)
  return amount === undefined ? undefined : [edit, replaceSpan(value.span, amount)]
}
