/** Reports settings that Cassandra adjusts, ignores or only warns about at startup. */

import { isBetween, isCertainlySince, isSince } from '../../catalog/cassandra-version.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findStartupConfig } from '../../model/node/settings-validation.ts'
import { knownValue } from '../../source/fact.ts'
import {
  getConfigAmount,
  getConfigFlag,
  getConfigKeyName,
  getConfigSpan,
  getConfigText,
  getConfigValue,
  isSetInFile,
  type StartupConfig,
} from '../../validation/cassandra-yaml/startup/startup-config.ts'
import type { Effect, Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'settings/startup-notice',
  scope: 'node',
  effects: ['informs', 'breaks-later', 'exposes'],
  certainty: 'proven',
  versions: 'all',
  title: 'setting that Cassandra changes, ignores or warns about at its start',
  rationale:
    'The node starts, with a line in its log that nobody reads: a value was raised, an option has no effect, or a protection can be walked around.',
  remedy: 'Write what will be used, or take the line out.',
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
    if (!isCertainlySince(node.version, '4.0') && isSince(node.version.series, '4.0')) return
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

function createNotice({ node, config }: NoticeContext, name: string, effect: Effect, message: string): Violation {
  return {
    span: getConfigSpan(config, name),
    effect,
    message,
    entities: [nodeSettingEntity(node, getConfigKeyName(config, name))],
  }
}

function* checkRaisedTimeouts(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (!isSince(config.series, '4.0')) return
  for (const name of timeoutSettings) {
    const amount = knownValue(getConfigAmount(config, name))
    if (amount === undefined || amount >= 10 || !isSetInFile(config, name)) continue
    const message = `\`${getConfigKeyName(config, name)}\` is raised to 10 ms, the least that Cassandra waits.`
    yield createNotice(context, name, 'informs', message)
  }
}

const serverOptionsKey = 'server_encryption_options'

function* checkEncryption(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  const mode = knownValue(getConfigText(config, `${serverOptionsKey}.internode_encryption`))
  const enabledKey = `${serverOptionsKey}.enabled`
  if (
    isSince(config.series, '4.0') &&
    isSetInFile(config, enabledKey) &&
    knownValue(getConfigFlag(config, enabledKey)) === true &&
    mode === 'none'
  )
    yield createNotice(
      context,
      enabledKey,
      'breaks-later',
      '`enabled` has no effect here: TLS between nodes is off until `internode_encryption` says all, dc or rack.',
    )
}

function* checkUserFunctions(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (knownValue(getConfigFlag(config, 'allow_extra_insecure_udfs')) === true)
    yield createNotice(
      context,
      'allow_extra_insecure_udfs',
      'exposes',
      'Functions may call java.lang.System: whoever may create a function may stop or spy on the node.',
    )
  const scriptedKey = 'scripted_user_defined_functions_enabled'
  if (isBetween(config.series, '4.0', '5.0') && knownValue(getConfigFlag(config, scriptedKey)) === true)
    yield createNotice(
      context,
      scriptedKey,
      'breaks-later',
      'Functions in JavaScript are deprecated, and Cassandra 5.0 refuses to start with them.',
    )
}

function* checkCompaction(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  const depth = knownValue(getConfigAmount(config, 'repair_session_max_tree_depth'))
  if (depth !== undefined && depth > 20)
    yield createNotice(
      context,
      'repair_session_max_tree_depth',
      'breaks-later',
      `A Merkle tree ${depth} levels deep can take the heap of a node during repair; 20 is the most that is advised.`,
    )
  const cleanup = knownValue(getConfigAmount(config, 'memtable_cleanup_threshold'))
  if (cleanup !== undefined && cleanup >= 0.01 && cleanup < 0.1 && isSetInFile(config, 'memtable_cleanup_threshold'))
    yield createNotice(
      context,
      'memtable_cleanup_threshold',
      'breaks-later',
      `At ${cleanup} memtables are flushed all the time in small pieces, which slows writes and compaction.`,
    )
  const upgrades = knownValue(getConfigAmount(config, 'max_concurrent_automatic_sstable_upgrades'))
  const compactors = knownValue(getConfigAmount(config, 'concurrent_compactors'))
  if (upgrades !== undefined && compactors !== undefined && upgrades > compactors)
    yield createNotice(
      context,
      'max_concurrent_automatic_sstable_upgrades',
      'breaks-later',
      `More upgrades at once (${upgrades}) than compactors (${compactors}): compaction waits until they are done.`,
    )
}

/** Reports settings that a replacement or another setting makes unnecessary. */
function* checkRedundantSettings(context: NoticeContext): Iterable<Violation> {
  const { config } = context
  if (isBetween(config.series, '5.0', '6.0') && isSetInFile(config, 'native_transport_port_ssl'))
    yield createNotice(
      context,
      'native_transport_port_ssl',
      'informs',
      'One port is enough: `native_transport_port` takes both, and 6.0 refuses this key.',
    )
  if (isSince(config.series, '5.0') && knownValue(getConfigText(config, 'endpoint_snitch')) === 'CloudstackSnitch')
    yield createNotice(
      context,
      'endpoint_snitch',
      'informs',
      'CloudstackSnitch is deprecated; GossipingPropertyFileSnitch does the same with a file.',
    )
  if (getConfigText(config, 'initial_token').kind !== 'known') return
  for (const name of ['allocate_tokens_for_keyspace', 'allocate_tokens_for_local_replication_factor'])
    if (isSetInFile(config, name) && getConfigValue(config, name).kind === 'known')
      yield createNotice(context, name, 'informs', `\`initial_token\` decides the tokens; \`${name}\` has no effect.`)
}
