/** What a start only remarks on, and what is worth knowing before it does. */

import { isBetween, isCertainlySince, isSince } from '../../catalog/release.ts'
import type { Node } from '../../model/node/node.ts'
import { startConfigOf } from '../../model/node/settings-verdict.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import {
  amountOf,
  flagOf,
  isSet,
  loadedValueOf,
  nameOf,
  placeOf,
  type StartConfig,
  textOf,
} from '../../validation/cassandra-yaml/start/start-config.ts'
import type { Effect, Report } from '../rule.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'settings/startup-notice',
  scope: 'node',
  effects: ['informs', 'breaks-later', 'exposes'],
  certainty: 'proven',
  releases: 'all',
  title: 'setting that Cassandra changes, ignores or warns about at its start',
  why: 'The node starts, with a line in its log that nobody reads: a value was raised, an option has no effect, or a protection can be walked around.',
  remedy: 'Write what will be used, or take the line out.',
  sources: ['Cassandra: DatabaseDescriptor, EncryptionOptions'],
  yieldsTo: [{ rule: 'migration/refused-after-upgrade', sharing: 'setting', ifAtLeast: 'warning' }],
  bad: `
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
  alsoBad: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
allow_extra_insecure_udfs: true
#                          ^^^^ warning[settings/startup-notice]: java.lang.System
memtable_cleanup_threshold: 0.05
#                           ^^^^ warning[settings/startup-notice]: flushed
`,
  ],
  good: '#- cluster: 1x1',
  *check(node) {
    const config = startConfigOf(node)
    if (!config) return
    if (!isCertainlySince(node.release, '4.0') && isSince(node.release.line, '4.0')) return
    yield* notices({ node, config })
  },
})

const timeouts = [
  'read_request_timeout',
  'range_request_timeout',
  'request_timeout',
  'write_request_timeout',
  'cas_contention_timeout',
  'counter_write_request_timeout',
  'truncate_request_timeout',
]

/** A node and the configuration that its shown release judges. */
interface JudgedNode {
  readonly node: Node
  readonly config: StartConfig
}

function* notices(judged: JudgedNode): Iterable<Report> {
  yield* raisedTimeouts(judged)
  yield* encryptionNotices(judged)
  yield* functionNotices(judged)
  yield* compactionNotices(judged)
  yield* replacedSettings(judged)
}

function report({ node, config }: JudgedNode, name: string, effect: Effect, message: string): Report {
  return { at: placeOf(config, name), effect, message, about: [settingOf(node, nameOf(config, name))] }
}

function* raisedTimeouts(judged: JudgedNode): Iterable<Report> {
  const { config } = judged
  if (!isSince(config.line, '4.0')) return
  for (const name of timeouts) {
    const amount = knownValue(amountOf(config, name))
    if (amount === undefined || amount >= 10 || !isSet(config, name)) continue
    const message = `\`${nameOf(config, name)}\` is raised to 10 ms, the least that Cassandra waits.`
    yield report(judged, name, 'informs', message)
  }
}

const server = 'server_encryption_options'

function* encryptionNotices(judged: JudgedNode): Iterable<Report> {
  const { config } = judged
  const mode = knownValue(textOf(config, `${server}.internode_encryption`))
  const enabled = `${server}.enabled`
  if (
    isSince(config.line, '4.0') &&
    isSet(config, enabled) &&
    knownValue(flagOf(config, enabled)) === true &&
    mode === 'none'
  )
    yield report(
      judged,
      enabled,
      'breaks-later',
      '`enabled` has no effect here: TLS between nodes is off until `internode_encryption` says all, dc or rack.',
    )
}

function* functionNotices(judged: JudgedNode): Iterable<Report> {
  const { config } = judged
  if (knownValue(flagOf(config, 'allow_extra_insecure_udfs')) === true)
    yield report(
      judged,
      'allow_extra_insecure_udfs',
      'exposes',
      'Functions may call java.lang.System: whoever may create a function may stop or spy on the node.',
    )
  const scripted = 'scripted_user_defined_functions_enabled'
  if (isBetween(config.line, '4.0', '5.0') && knownValue(flagOf(config, scripted)) === true)
    yield report(
      judged,
      scripted,
      'breaks-later',
      'Functions in JavaScript are deprecated, and Cassandra 5.0 refuses to start with them.',
    )
}

function* compactionNotices(judged: JudgedNode): Iterable<Report> {
  const { config } = judged
  const depth = knownValue(amountOf(config, 'repair_session_max_tree_depth'))
  if (depth !== undefined && depth > 20)
    yield report(
      judged,
      'repair_session_max_tree_depth',
      'breaks-later',
      `A Merkle tree ${depth} levels deep can take the heap of a node during repair; 20 is the most that is advised.`,
    )
  const cleanup = knownValue(amountOf(config, 'memtable_cleanup_threshold'))
  if (cleanup !== undefined && cleanup >= 0.01 && cleanup < 0.1 && isSet(config, 'memtable_cleanup_threshold'))
    yield report(
      judged,
      'memtable_cleanup_threshold',
      'breaks-later',
      `At ${cleanup} memtables are flushed all the time in small pieces, which slows writes and compaction.`,
    )
  const upgrades = knownValue(amountOf(config, 'max_concurrent_automatic_sstable_upgrades'))
  const compactors = knownValue(amountOf(config, 'concurrent_compactors'))
  if (upgrades !== undefined && compactors !== undefined && upgrades > compactors)
    yield report(
      judged,
      'max_concurrent_automatic_sstable_upgrades',
      'breaks-later',
      `More upgrades at once (${upgrades}) than compactors (${compactors}): compaction waits until they are done.`,
    )
}

/** Settings that something else makes needless. */
function* replacedSettings(judged: JudgedNode): Iterable<Report> {
  const { config } = judged
  if (isBetween(config.line, '5.0', '6.0') && isSet(config, 'native_transport_port_ssl'))
    yield report(
      judged,
      'native_transport_port_ssl',
      'informs',
      'One port is enough: `native_transport_port` takes both, and 6.0 refuses this key.',
    )
  if (isSince(config.line, '5.0') && knownValue(textOf(config, 'endpoint_snitch')) === 'CloudstackSnitch')
    yield report(
      judged,
      'endpoint_snitch',
      'informs',
      'CloudstackSnitch is deprecated; GossipingPropertyFileSnitch does the same with a file.',
    )
  if (textOf(config, 'initial_token').kind !== 'known') return
  for (const name of ['allocate_tokens_for_keyspace', 'allocate_tokens_for_local_replication_factor'])
    if (isSet(config, name) && loadedValueOf(config, name).kind === 'known')
      yield report(judged, name, 'informs', `\`initial_token\` decides the tokens; \`${name}\` has no effect.`)
}
