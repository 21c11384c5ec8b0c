import { isSince } from '../../catalog/cassandra-version.ts'
import { listQuantityUnits, toBaseAmount } from '../../catalog/quantity.ts'
import { acceptsSetting, listSettingAliases, rootConfigClass } from '../../catalog/settings-catalog.ts'
import { findFirstPatchWithSetting } from '../../catalog/settings-since-patch.ts'
import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingLoadErrors, validateNodeSettings } from '../../model/node/settings-validation.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { createYamlEntrySearch } from '../../syntax/yaml/yaml-tree.ts'
import { findLegacyUnit } from '../../validation/cassandra-yaml/load/legacy-converters.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { deleteYamlEntry, replaceSpan } from '../shared/line-edits.ts'
import { findYamlEntryByPath } from './entry-lookup.ts'
import { listSeriesAcceptingSettingKey } from './key-suggestions.ts'

export default defineRule({
  id: 'settings/key-from-another-version',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'setting from another Cassandra version',
  description: joinSentences(
    'Reports a key in cassandra.yaml that exists only in an earlier or later Cassandra version.',
    'For example, Cassandra 4.1 rejects start_rpc, which was removed in 4.0.',
  ),
  rationale: 'Cassandra will not start. Each version rejects the keys in cassandra.yaml that it does not know.',
  remedy: joinParagraphs(
    'Remove the setting if your Cassandra version does not have it.',
    joinSentences(
      'If your version has another name for the setting, use that name.',
      'If that name ends in a unit, such as `_in_ms`, convert the value to a number in that unit: `10000`, not `10s`.',
    ),
  ),
  errorMessages: ['Invalid yaml. Please remove properties […] from your cassandra.yaml'],
  sources: [
    'Cassandra: Config of each release, YamlConfigurationLoader',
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
start_rpc: true
#^^^^^^^^ 💡 error[settings/key-from-another-version]: removed in 4.0
storage_compatibility_mode: NONE
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[settings/key-from-another-version]: added in 5.0
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  valid: '#- cluster: 1x1',
  fixed: { replace: 'start_rpc: true\nstorage_compatibility_mode: NONE\n', with: '' },
  *check(node) {
    const { series } = node.version
    const errors = getNodeSettingLoadErrors(node).flatMap(error => {
      const acceptingSeries = error.kind === 'unknown-key' ? listSeriesAcceptingSettingKey(error) : []
      return acceptingSeries.length === 0 ? [] : { error, acceptingSeries }
    })
    const isForOtherVersion = errors.filter(({ error }) => error.owner === rootConfigClass).length >= 3
    for (const { error, acceptingSeries } of errors) {
      const equivalent = error.owner === rootConfigClass ? findEquivalentKey(series, error.path) : undefined
      const action = equivalent
        ? `use the name ${equivalent}, and convert the value if the unit differs`
        : 'remove the line'
      yield {
        span: error.span,
        headline: `Cassandra ${series} will not start because ${error.path} ${describeKeyHistory(acceptingSeries, series)}`,
        detail: error.versionNote,
        help: error.versionNote ? `If you run Cassandra ${series}, ${action}` : capitalize(action),
        entities: [nodeSettingEntity(node, error.path)],
        relatedEntities: [fileEntity(error.span.file)],
        cause: isForOtherVersion ? 'a file for another version' : undefined,
        fixes: () => buildFixes(node, error, equivalent),
      }
    }
    if (validateNodeSettings(node)) yield* checkLaterPatchKeys(node)
  },
})

/** Reports keys that were added in a later patch of the same version series. */
function* checkLaterPatchKeys(node: Node): Iterable<Violation> {
  const { series, patch, stated } = node.version
  if (!stated || patch === undefined) return
  for (const entry of findPatchDependentEntries(node.yaml?.root, series)) {
    if (isInTemplateBranch(entry.key.span)) continue
    const key = entry.key.text
    const firstPatch = findFirstPatchWithSetting(series, key)
    if (firstPatch === undefined || patch >= firstPatch || entry.key.placeholder || !acceptsSetting(series, key))
      continue
    yield {
      span: entry.key.span,
      headline: `Cassandra ${series}.${patch} will not start because ${key} was added in ${series}.${firstPatch}`,
      help: 'Remove the line, or upgrade first',
      entities: [nodeSettingEntity(node, key)],
      fixes: () => [{ title: `Remove ${key}`, safe: false, edits: [deleteYamlEntry(entry)] }],
    }
  }
}

const findPatchDependentEntries = createYamlEntrySearch(
  ({ key }, series: VersionSeries) => findFirstPatchWithSetting(series, key.text) !== undefined,
)

/** Finds another name for the same setting that the version series accepts. */
export function findEquivalentKey(series: VersionSeries, key: string): string | undefined {
  return listSettingAliases(key).find(name => name !== key && acceptsSetting(series, name))
}

function buildFixes(node: Node, error: SettingLoadError, equivalent: string | undefined): readonly Fix[] {
  const match = findYamlEntryByPath(node.yaml?.root, error.path, error.keySpan)
  if (!match) return []
  const removal: Fix = { title: `Remove ${error.path}`, safe: false, edits: [deleteYamlEntry(match.entry)] }
  if (equivalent === undefined || match.siblings.includes(equivalent)) return [removal]
  const renames = offerEquivalentKey(equivalent, match.entry)
  // Prefer renaming. Without the line, the default would apply or startup would fail for lack of the setting.
  return renames.length > 0 ? renames : [removal]
}

export function offerEquivalentKey(equivalent: string, entry: YamlEntry): readonly Fix[] {
  const edits = buildRenameEdits(equivalent, entry)
  return edits ? [{ title: `Rename to ${equivalent}`, safe: false, edits }] : []
}

/** Says when a key was added or removed, such as `was added in 5.0` or `was removed in 4.0`. */
function describeKeyHistory(acceptingSeries: readonly VersionSeries[], series: VersionSeries): string {
  const addedIn = acceptingSeries[0]!
  if (!isSince(series, addedIn)) return `was added in ${addedIn}`
  const removedIn = allVersionSeries.find(
    candidate => isSince(candidate, addedIn) && !acceptingSeries.includes(candidate),
  )
  return `was removed in ${removedIn ?? series}`
}

/**
 * Builds edits that rename a key. If the target is a legacy name, which includes the unit, also converts the value to a
 * plain number of that unit.
 */
function buildRenameEdits(equivalent: string, { key, value }: YamlEntry): readonly TextEdit[] | undefined {
  const renameEdit = replaceSpan(key.span, equivalent)
  const unit = findLegacyUnit(equivalent)
  const match = value?.kind === 'scalar' ? /^(\d{1,18})([a-zA-Zµ/]+)$/.exec(value.text) : undefined
  if (!value || !unit || !match) return [renameEdit]
  const amount = listQuantityUnits(unit.kind).includes(match[2]!)
    ? toBaseAmount(BigInt(match[1]!), match[2]!, unit.kind)
    : undefined
  if (amount === undefined || amount % unit.amount !== 0) return undefined
  return [renameEdit, replaceSpan(value.span, String(amount / unit.amount))]
}
