/** Values of cassandra.yaml that Cassandra accepts but that are far from any recommendation. */
import { formatDuration } from '../../format/duration.ts'
import { formatBytes } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting, getNodeSettingName, getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { Violation, ViolationText } from '../rule.ts'
import { findNativeLimit, limitedTimeouts } from '../shared/native-timeout.ts'

interface RiskyValue {
  /** The settings that share this risk, by their newest names. A node gets one finding for all of them. */
  readonly settings: readonly string[]
  /** Receives milliseconds, bytes or bytes per second, and 1 for true. */
  readonly isRisky: (value: number, node: Node, setting: string) => boolean
  /** `name` is the setting as the node's file spells it. */
  readonly describe: (name: string, value: number) => ViolationText
}

const mebibyte = 2 ** 20
const minute = 60_000

function usesClass(node: Node, setting: string, className: string): boolean {
  return knownValue(getClassSetting(node, setting)) === className
}
const hasPasswords = (node: Node) => usesClass(node, 'authenticator', 'PasswordAuthenticator')
const hasPermissions = (node: Node) => usesClass(node, 'authorizer', 'CassandraAuthorizer')

/** A limit counts as disabled only far beyond its default, which leaves room for deliberate tuning. */
export const disabledSafeguards: readonly RiskyValue[] = [
  {
    settings: ['tombstone_failure_threshold'],
    isRisky: value => value >= 1_000_000,
    describe: (name, value) => ({
      headline: `One read can scan ${value.toLocaleString('en-US')} tombstones before Cassandra aborts it`,
      detail: 'Such a read can exhaust the heap.',
      help: `Fix the queries that scan tombstones, then set ${name} back to its default of 100000`,
    }),
  },
  {
    settings: ['batch_size_fail_threshold'],
    isRisky: value => value > mebibyte,
    describe: (name, value) => ({
      headline: `Cassandra will accept multi-partition batches of up to ${formatBytes(value)}`,
      detail: 'Such a batch can overload its coordinator.',
      help: `Split large batches in the application, then set ${name} back to its default of 50 KiB`,
    }),
  },
  {
    settings: [...limitedTimeouts, 'request_timeout'],
    // A timeout above native_transport_timeout never takes effect.
    isRisky: (value, node, setting) =>
      value > minute && !(limitedTimeouts.includes(setting) && value > (findNativeLimit(node)?.value ?? value)),
    describe: (name, value) => ({
      headline: `An overloaded node will keep requests queued for up to ${formatDuration(value)} (${name})`,
      detail: 'Most clients give up and retry much earlier.',
      help: 'Lower the timeout to a few seconds, once no request needs longer',
    }),
  },
  {
    settings: ['compaction_throughput'],
    isRisky: value => value === 0,
    describe: name => ({
      headline: `Compaction is not throttled because ${name} is 0`,
      detail: 'It may take the disk and CPU time that requests need.',
      help: 'Set a limit that keeps up with your writes, such as 64 MiB/s',
    }),
  },
  {
    settings: ['permissions_validity'],
    isRisky: (value, node, setting) => staysCachedLong(value, node, setting) && hasPermissions(node),
    describe: describeStaleAuthCache,
  },
  {
    settings: ['roles_validity', 'credentials_validity'],
    isRisky: (value, node, setting) => staysCachedLong(value, node, setting) && hasPasswords(node),
    describe: describeStaleAuthCache,
  },
]

/** With active updates, a cache reloads every entry at its update interval, which by default is the validity. */
function staysCachedLong(validity: number, node: Node, setting: string): boolean {
  const isActive = getSetting(node, setting.replace('_validity', '_cache_active_update'))
  const interval = getSetting(node, setting.replace('_validity', '_update_interval'))
  if (validity <= 60 * minute || isActive.kind === 'unknown') return false
  if (knownValue(isActive) !== true) return true

  const period = Number(knownValue(interval) ?? -1)
  return interval.kind !== 'unknown' && (period < 0 || period > 60 * minute)
}

function describeStaleAuthCache(name: string, value: number): ViolationText {
  return {
    headline: `Revoked access may keep working for up to ${formatDuration(value)}, because Cassandra caches it`,
    help: `Lower ${name} to a few minutes`,
  }
}

export const costlyValues: readonly RiskyValue[] = [
  {
    settings: ['concurrent_reads'],
    // Cassandra will not start with fewer than 2.
    isRisky: value => value >= 2 && value < 8,
    describe: (name, value) => ({
      headline: `This node will run only ${value} reads at a time`,
      detail: 'A few slow reads will delay all others. The default is 32.',
      help: `Set ${name} to 16 times the number of data disks`,
    }),
  },
  {
    settings: ['concurrent_writes'],
    isRisky: value => value >= 2 && value < 8,
    describe: (name, value) => ({
      headline: `This node will run only ${value} writes at a time`,
      detail: 'Writes will queue up under load. The default is 32.',
      help: `Set ${name} to 8 times the number of CPU cores`,
    }),
  },
  {
    settings: ['native_transport_max_threads'],
    isRisky: value => value > 0 && value < 16,
    describe: (name, value) => ({
      headline: `This node will coordinate at most ${value} client requests at a time`,
      detail: 'One slow replica can stall its clients.',
      help: `Remove ${name} to use the default of 128`,
    }),
  },
  {
    settings: ['snapshot_before_compaction'],
    isRisky: value => value === 1,
    describe: name => ({
      headline: 'The disk will fill up because every compaction takes a snapshot',
      detail: 'Cassandra never removes these snapshots.',
      help: `Set ${name} to false`,
    }),
  },
  {
    settings: ['permissions_validity'],
    isRisky: (value, node) => value === 0 && hasPermissions(node),
    describe: name => ({
      headline: `Permissions are not cached because ${name} is 0`,
      detail: 'Every request will also read from keyspace `system_auth`.',
      help: 'Remove the setting to cache them for 2 s, or set a longer time',
    }),
  },
  {
    settings: ['roles_validity', 'credentials_validity'],
    isRisky: (value, node) => value === 0 && hasPasswords(node),
    describe: name => ({
      headline: `Every login will read from keyspace system_auth because ${name} is 0`,
      detail: 'Many logins at the same time can overload its replicas.',
      help: 'Remove the setting to cache the result for 2 s, or set a longer time',
    }),
  },
  {
    settings: ['row_cache_size'],
    isRisky: value => value > 0,
    describe: (name, value) => ({
      headline: `The row cache takes up to ${formatBytes(value)} of memory from the page cache`,
      detail: 'Most workloads run better if the page cache gets that memory.',
      help: `Set ${name} to 0 unless \`nodetool info\` shows a high hit rate for the row cache`,
    }),
  },
]

/** Reports the risky values that a node's files set. Defaults are never reported. */
export function* checkRiskyValues(node: Node, risks: readonly RiskyValue[]): Iterable<Violation> {
  for (const { settings, isRisky, describe } of risks) {
    const [first, ...others] = settings.flatMap(setting => {
      const fact = getSetting(node, setting)
      if (fact.kind !== 'known' || !fact.span) return []
      const value = Number(fact.value)
      if (fact.value === null || !isRisky(value, node, setting)) return []
      return [{ setting, value, span: fact.span, name: getNodeSettingName(node, setting) }]
    })
    if (!first) continue
    yield {
      span: first.span,
      ...describe(first.name, first.value),
      related: others.map(({ span, name }) => ({ span, message: `${name} has the same problem` })),
      entities: [nodeSettingEntity(node, first.setting)],
      relatedEntities: [node],
    }
  }
}
