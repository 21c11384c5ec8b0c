import { findConfigClassProperty, getLatestSettingName, rootConfigClass } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import type { Wording } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { validateNodeSettings, validateSettingsForSeries } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { SettingLoadErrorKind } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { getDefaultSetting } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { describeExpectedSetting } from '../../validation/cassandra-yaml/startup/startup-messages.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule, type Violation } from '../rule.ts'
import { buildLegacyRenameEdits } from '../shared/setting-values.ts'
import { describeStartupConflict } from '../shared/startup-conflict-messages.ts'
import { checkStoredSchemas } from './stored-schema.ts'
import { checkJavaOptionsForUpgrade, checkSchemaForUpgrade, type UpgradeProblem } from './upgrade-checks.ts'

export default defineRule({
  id: 'migration/refused-after-upgrade',
  scope: 'cluster',
  effects: ['breaks-later', 'refuses', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'configuration that needs a change for the planned upgrade',
  description: joinParagraphs(
    joinSentences(
      'Reports a setting, CQL statement or JVM option that works now, but will be rejected or ignored after an',
      'upgrade.',
      'The target version is `upgradeTo` in foretell.yaml.',
      'If an edit changes the version, `diff` checks the schema of the base revision.',
    ),
    'Also reports renamed settings, although their old names will still work.',
  ),
  rationale: joinSentences(
    'An upgraded node will not start if the new version rejects a setting, a JVM option or the compaction class of a',
    'table.',
    'Other CQL problems cause an error only when you run the statement.',
  ),
  remedy: joinSentences(
    'Change the reported setting, statement or JVM option.',
    'If both Cassandra versions accept the change, make it before the upgrade.',
    'Otherwise, make it as part of the upgrade.',
  ),
  errorMessages: [
    'Invalid yaml. Please remove properties […] from your cassandra.yaml',
    "Unable to find compaction strategy class '…'",
    'JavaScript user-defined functions were removed in CASSANDRA-18252.',
    'Currently only Java UDFs are available in Cassandra.',
  ],
  sources: [
    'Cassandra: SchemaKeyspace.createTableParamsFromRow, CompactionParams.classFromName',
    'Cassandra: UDFunction.assertUdfsEnabled',
    'Cassandra: Config of each release',
    'Measured with the JAR files of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  invalid: `
#- foretell.yaml
cassandra: "4.0"
upgradeTo: "5.0"
#- cassandra.yaml
cluster_name: prod
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
#^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: commitlog_sync_period
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
enable_scripted_user_defined_functions: true
#                                       ^^^^ warning[migration/refused-after-upgrade]: JavaScript
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: scripted_user_defined_functions_enabled
enable_user_defined_functions_threads: true
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint[migration/refused-after-upgrade]: user_defined_functions_threads_enabled
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
user_defined_functions_enabled: true
#- foretell.yaml
cassandra: "4.1"
upgradeTo: "5.0"
java: 8
#- dc1/db1/jvm-server.options
-XX:+PrintGCDateStamps
#^^^^^^^^^^^^^^^^^^^^^ warning[migration/refused-after-upgrade]: -Xlog:gc*
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};
CREATE TABLE shop.visits (page text PRIMARY KEY)
  WITH compaction = {'class': 'DateTieredCompactionStrategy'};
--                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[migration/refused-after-upgrade]: Alter the table
CREATE FUNCTION shop.gross (net double) CALLED ON NULL INPUT RETURNS double LANGUAGE javascript AS 'net * 1.2';
--              ^^^^^^^^^^ warning[migration/refused-after-upgrade]: only Java
`,
    `
#- cluster: 1x3
#- foretell.yaml
cassandra: "4.1"
#- schema.cql
CREATE TABLE shop.visits (page text PRIMARY KEY) WITH compaction = {'class': 'DateTieredCompactionStrategy'};
#- edit
#- foretell.yaml
cassandra: "5.0"
#^^^^^^^^^^^^^^^ error[migration/refused-after-upgrade]: ALTER TABLE shop.visits
#- schema.cql
CREATE TABLE shop.visits (page text PRIMARY KEY) WITH compaction = {'class': 'TimeWindowCompactionStrategy'};
`,
  ],
  valid: '#- cluster: 1x1',
  check: listUpgradeProblems,
  checkRevisions: checkStoredSchemas,
})

export function* listUpgradeProblems(cluster: Cluster): Iterable<UpgradeProblem> {
  const target = cluster.config.upgradeTo?.series
  if (target === undefined) return
  yield* checkNodes(cluster, target)
  yield* checkSchemaForUpgrade(target, cluster)
}

function* checkNodes(cluster: Cluster, target: VersionSeries): Iterable<Violation> {
  for (const node of [...cluster.nodes, ...cluster.templates]) {
    const current = validateNodeSettings(node)
    const upgraded = validateSettingsForSeries(node, target)
    if (!current || !upgraded || node.version.series === target) continue
    const existingOffsets = new Set([...current.loadErrors, ...current.startupErrors].map(({ span }) => span.start))
    const isNew = ({ span }: { readonly span: Span }) => !existingOffsets.has(span.start)
    for (const error of upgraded.loadErrors.filter(isNew))
      yield {
        span: error.span,
        headline: `Cassandra ${target} will reject ${error.path} because ${loadErrorReasons[error.kind] ?? 'the value has the wrong type'}`,
        help:
          error.kind === 'unknown-key'
            ? describeRemovalTime(node, error.path)
            : 'Correct the setting as part of the upgrade',
        entities: [nodeSettingEntity(node, error.path)],
      }
    for (const error of upgraded.startupErrors.filter(isNew))
      yield {
        span: error.span,
        headline: msg`Cassandra ${target} will not start with the current [value|values] of ${error.settings}`,
        detail: describeErrorReason(error),
        help: 'Change the setting as part of the upgrade, or earlier if both versions accept the new value',
        entities: error.settings.map(name => nodeSettingEntity(node, name)),
      }
    yield* checkRenamedSettings(node, target)
    yield* checkJavaOptionsForUpgrade(target, node)
  }
}

/**
 * Describes when to remove a setting. A line that only repeats the current default can be removed before the upgrade.
 */
function describeRemovalTime(node: Node, name: string): string {
  const { series } = node.version
  const value = knownValue(getSetting(node, getLatestSettingName(name)))
  const isDefault = value !== undefined && value === knownValue(getDefaultSetting(series, getLatestSettingName(name)))
  return isDefault
    ? `Remove the line now, because it only repeats the default of ${series}`
    : 'Remove the line as part of the upgrade'
}

const loadErrorReasons: { readonly [K in SettingLoadErrorKind]?: string } = {
  'unknown-key': 'that version has no such setting',
  'null-value': 'the value is missing',
  'wrong-unit': 'the value needs a valid unit',
  'old-and-new-name': 'both its old and its new name are set',
}

function describeErrorReason(error: StartupError): Wording {
  if (error.kind === 'conflict') return describeStartupConflict(error)
  const problem = error.expected ? `must be ${describeExpectedSetting(error.expected)}` : 'is not accepted'
  return `${error.settings[0]} ${problem}.`
}

/** Reports settings that have a new name in the target version. */
function* checkRenamedSettings(node: Node, target: VersionSeries): Iterable<Violation> {
  const { series } = node.version
  for (const entry of node.yaml?.root?.entries ?? []) {
    const property = findConfigClassProperty(target, rootConfigClass, entry.key.text)
    const isRenamed = property?.renamed !== undefined && property.name !== entry.key.text
    if (!isRenamed || findConfigClassProperty(series, rootConfigClass, entry.key.text)?.renamed) continue
    if (isInTemplateBranch(entry.key.span)) continue

    const createEdits = () =>
      (findConfigClassProperty(series, rootConfigClass, property.name)
        ? buildLegacyRenameEdits(entry, property)
        : undefined) ?? []
    yield {
      span: entry.key.span,
      effect: 'tidies',
      headline: `In Cassandra ${target}, the new name of ${entry.key.text} is ${property.name}`,
      detail: 'The old name will still work after the upgrade, but Cassandra will log a warning at every start.',
      help: 'If you want to avoid a startup warning, switch to the new name after the upgrade',
      entities: [nodeSettingEntity(node, entry.key.text)],
      fixes: () =>
        [{ title: `Rename to ${property.name}`, safe: false, edits: createEdits() }].filter(
          fix => fix.edits.length > 0,
        ),
    }
  }
}
