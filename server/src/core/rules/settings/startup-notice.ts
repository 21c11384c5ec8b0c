import { isSeriesBetween, isSince, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { namePlan, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findStartupConfig } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import {
  getStartupSettingAmount,
  getStartupSettingFlag,
  getStartupSettingName,
  getStartupSettingSpan,
  getStartupSettingText,
  getStartupSettingValue,
  isSettingSetInFile,
  type StartupConfig,
} from '../../validation/cassandra-yaml/startup/startup-config.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule, type FindingEffect, type Violation, type ViolationText } from '../rule.ts'

export default defineRule({
  id: 'settings/startup-notice',
  scope: 'node',
  effects: ['informs', 'breaks-later', 'exposes'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'setting that Cassandra adjusts, ignores or warns about at startup',
  description: joinSentences(
    'Reports a value in cassandra.yaml that Cassandra adjusts, ignores or warns about at startup.',
    'For example, if a request timeout is less than 10 ms, Cassandra uses 10 ms.',
    'The node still starts.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra may ignore your value, increase it, or accept it although it is risky.',
      'For example, allow_extra_insecure_udfs lets user-defined functions stop the node.',
    ),
    'This is easy to miss, because Cassandra logs at most one line about it.',
  ),
  remedy: joinParagraphs(
    'The fix depends on the finding:',
    bulletList(
      'Ignored setting: remove it.',
      'Adjusted value: set the value that Cassandra actually uses.',
      'Risky or deprecated setting: keep it only if you need it.',
    ),
  ),
  errorMessages: [
    'found …::… less than lowest acceptable value …, continuing with …',
    'Setting server_encryption_options.enabled has no effect, use internode_encryption',
    'Allowing java.lang.System.* access in UDFs is dangerous and not recommended.',
    'JavaScript user-defined functions have been deprecated.',
    'repair_session_max_tree_depth of … > 20 could lead to excessive memory usage',
    'memtable_cleanup_threshold is set very low […], which may cause performance degradation',
    'max_concurrent_automatic_sstable_upgrades (…) is larger than concurrent_compactors (…)',
  ],
  sources: ['Cassandra: DatabaseDescriptor, EncryptionOptions'],
  supersededBy: [{ rule: 'migration/refused-after-upgrade', sharing: 'setting', minSeverity: 'warning' }],
  invalid: `
#- cassandra: 4.1
#- cassandra.yaml
cluster_name: prod
endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
read_request_timeout: 5ms
#                     ^^^ info[settings/startup-notice]: 10 ms
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
allow_extra_insecure_udfs: true
#                          ^^^^ warning[settings/startup-notice]: java.lang.System
memtable_cleanup_threshold: 0.05
#                           ^^^^ warning[settings/startup-notice]: flushed
`,
  ],
  valid: '#- cluster: 1x1',
  *check(node) {
    const config = findStartupConfig(node)
    if (!config) return
    if (!isVersionCertainlySince(node.version, '4.0') && isSince(node.version.series, '4.0')) return
    yield* checkNotices({ node, config })
  },
})

const timeoutSettings = [
  'read_request_timeout',
  'range_request_timeout',
  'request_timeout',
  'write_request_timeout',
  'cas_contention_timeout',
  'counter_write_request_timeout',
  'truncate_request_timeout',
]

/** A node with its startup configuration, as validated for the node's displayed version. */
interface NoticeContext {
  readonly node: Node
  readonly config: StartupConfig
}

function* checkNotices(context: NoticeContext): Iterable<Violation> {
  yield* checkRaisedTimeouts(context)
  yield* checkEncryption(context)
  yield* checkUserFunctions(context)
  yield* checkCompaction(context)
  yield* checkRedundantSettings(context)
}

function createNotice(
  { node, config }: NoticeContext,
  name: string,
  effect: FindingEffect,
  wording: ViolationText,
): Violation {
  return {
    span: getStartupSettingSpan(config, name),
    effect,
    ...wording,
    entities: [nodeSettingEntity(node, getStartupSettingName(config, name))],
  }
}

/** A branch of a template may leave a setting out for the versions that reject it. */
const isAlwaysSet = (config: StartupConfig, name: string): boolean =>
  isSettingSetInFile(config, name) && !isInTemplateBranch(getStartupSettingSpan(config, name))

function* checkRaisedTimeouts(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (!isSince(config.series, '4.0')) return
  for (const name of timeoutSettings) {
    const amount = knownValue(getStartupSettingAmount(config, name))
    if (amount === undefined || amount >= 10 || !isSettingSetInFile(config, name)) continue
    yield createNotice(context, name, 'informs', {
      headline: `The value of ${getStartupSettingName(config, name)} is below the minimum timeout`,
      detail: 'Cassandra will use the minimum of 10 ms instead.',
      help: 'Remove the line to use the default, or set a timeout near it',
    })
  }
}

const serverOptionsKey = 'server_encryption_options'

function* checkEncryption(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  const mode = knownValue(getStartupSettingText(config, `${serverOptionsKey}.internode_encryption`))
  const enabledKey = `${serverOptionsKey}.enabled`
  if (
    isSince(config.series, '4.0') &&
    isSettingSetInFile(config, enabledKey) &&
    knownValue(getStartupSettingFlag(config, enabledKey)) === true &&
    mode === 'none'
  )
    yield createNotice(context, enabledKey, 'breaks-later', {
      headline: 'Internode TLS stays disabled, because "enabled" has no effect in server_encryption_options',
      detail:
        'Only `internode_encryption` enables it. Do not switch a running cluster to TLS in a single rolling restart.',
      help: text`To enable TLS, follow ${namePlan('internode-encryption', { to: 'all' })}`,
    })
}

function* checkUserFunctions(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (knownValue(getStartupSettingFlag(config, 'allow_extra_insecure_udfs')) === true)
    yield createNotice(context, 'allow_extra_insecure_udfs', 'exposes', {
      headline: 'Anyone who can create a function can stop the node or spy on it',
      detail: 'With allow_extra_insecure_udfs enabled, user-defined functions can call java.lang.System.',
      help: 'Remove allow_extra_insecure_udfs unless your functions need it',
    })
  const scriptedKey = 'scripted_user_defined_functions_enabled'
  if (
    isSeriesBetween(config.series, '4.0', '5.0') &&
    isAlwaysSet(config, scriptedKey) &&
    knownValue(getStartupSettingFlag(config, scriptedKey)) === true
  )
    yield createNotice(context, scriptedKey, 'breaks-later', {
      headline: 'Cassandra 5.0 will not start with JavaScript user-defined functions enabled',
      detail: 'They are deprecated.',
      help: 'Replace any JavaScript functions, then set this setting to false',
    })
}

function* checkCompaction(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  const depth = knownValue(getStartupSettingAmount(config, 'repair_session_max_tree_depth'))
  if (depth !== undefined && depth > 20)
    yield createNotice(context, 'repair_session_max_tree_depth', 'breaks-later', {
      headline: `A Merkle tree of depth ${depth} can exhaust the heap during repair`,
      help: 'Lower repair_session_max_tree_depth to the recommended maximum of 20',
    })
  const cleanup = knownValue(getStartupSettingAmount(config, 'memtable_cleanup_threshold'))
  if (
    cleanup !== undefined &&
    cleanup >= 0.01 &&
    cleanup < 0.1 &&
    isSettingSetInFile(config, 'memtable_cleanup_threshold')
  )
    yield createNotice(context, 'memtable_cleanup_threshold', 'breaks-later', {
      headline: `With a cleanup threshold of ${cleanup}, memtables will be flushed constantly into small SSTables`,
      detail: 'This slows down writes and compaction.',
      help: 'Remove memtable_cleanup_threshold to use the default',
    })
  const upgrades = knownValue(getStartupSettingAmount(config, 'max_concurrent_automatic_sstable_upgrades'))
  const compactors = knownValue(getStartupSettingAmount(config, 'concurrent_compactors'))
  if (upgrades !== undefined && compactors !== undefined && upgrades > compactors)
    yield createNotice(context, 'max_concurrent_automatic_sstable_upgrades', 'breaks-later', {
      headline: 'Regular compaction will wait until automatic SSTable upgrades finish',
      detail: `Up to ${upgrades} upgrades may run at the same time, but concurrent_compactors is ${compactors}.`,
      help: 'Lower max_concurrent_automatic_sstable_upgrades, whose default is 1',
    })
}

/** Reports settings that a replacement or another setting makes unnecessary. */
function* checkRedundantSettings(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (isSeriesBetween(config.series, '5.0', '6.0') && isAlwaysSet(config, 'native_transport_port_ssl'))
    yield createNotice(context, 'native_transport_port_ssl', 'informs', {
      headline: 'Cassandra 6.0 will reject native_transport_port_ssl',
      detail:
        'With `optional: true` in client_encryption_options, native_transport_port can serve both encrypted and unencrypted clients.',
      help: 'Before you upgrade, move all clients to native_transport_port and remove the setting',
    })
  if (
    isSince(config.series, '5.0') &&
    knownValue(getStartupSettingText(config, 'endpoint_snitch')) === 'CloudstackSnitch'
  )
    yield createNotice(context, 'endpoint_snitch', 'informs', {
      headline: 'CloudstackSnitch is deprecated',
      detail: 'GossipingPropertyFileSnitch does the same job with a properties file.',
      help: text`Switch with ${namePlan('change-snitch', { to: 'GossipingPropertyFileSnitch' })}`,
    })
  if (getStartupSettingText(config, 'initial_token').kind !== 'known') return
  for (const name of ['allocate_tokens_for_keyspace', 'allocate_tokens_for_local_replication_factor'])
    if (isSettingSetInFile(config, name) && getStartupSettingValue(config, name).kind === 'known')
      yield createNotice(context, name, 'informs', {
        headline: `${name} has no effect because initial_token sets the tokens`,
        help: `Remove ${name}`,
      })
}
