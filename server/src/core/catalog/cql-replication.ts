/**
 * What each release knows of replication: strategy classes, options, properties of keyspaces, names, default factors.
 */

import { isSince } from './release.ts'
import type { VersionSeries } from './releases/release-lines.ts'

export const locatorPackage = 'org.apache.cassandra.locator.'

/** How a strategy class fares in CREATE and ALTER KEYSPACE. */
export type StrategyStatus =
  | 'usable'
  | 'internal'
  | 'removed'
  | 'cluster-metadata'
  | 'abstract'
  | 'no-strategy'
  | 'not-found'

interface StrategyHistory {
  readonly status: StrategyStatus
  /** The fate before and from a line, where it changed. */
  readonly changes?: readonly (readonly [VersionSeries, StrategyStatus])[]
}

const strategies: Readonly<Record<string, StrategyHistory>> = {
  SimpleStrategy: { status: 'usable' },
  NetworkTopologyStrategy: { status: 'usable' },
  LocalStrategy: { status: 'internal' },
  OldNetworkTopologyStrategy: { status: 'usable', changes: [['4.0', 'removed']] },
  MetaStrategy: { status: 'not-found', changes: [['6.0', 'cluster-metadata']] },
}

/** The class of that package without its name; undefined for a class of another package, of which nothing is known. */
export function getSimpleStrategyName(className: string): string | undefined {
  if (!className.includes('.')) return className
  return className.startsWith(locatorPackage) ? className.slice(locatorPackage.length) : undefined
}

/**
 * How a class (short or full name, exact case) fares in a release; `unknown` for classes of other packages than
 * Cassandra's and Java's.
 */
export function getStrategyStatus(className: string, series: VersionSeries): StrategyStatus | 'unknown' {
  const name = getSimpleStrategyName(className)
  if (name === undefined) return /^java(?:x)?\./.test(className) ? 'no-strategy' : 'unknown'
  const history = Object.hasOwn(strategies, name) ? strategies[name] : undefined
  if (!history) return 'not-found'
  let status = history.status
  for (const [since, laterStatus] of history.changes ?? []) if (isSince(series, since)) status = laterStatus
  return status
}

/** Class names that can be written, for completion and for "did you mean". */
export const usableStrategies = ['NetworkTopologyStrategy', 'SimpleStrategy'] as const

const keyspaceProperties: readonly (readonly [VersionSeries, string])[] = [
  ['3.11', 'replication'],
  ['3.11', 'durable_writes'],
  ['6.0', 'fast_path'],
]

/** The properties that CREATE and ALTER KEYSPACE take. */
export function listKeyspaceProperties(series: VersionSeries): readonly string[] {
  return keyspaceProperties.filter(([since]) => isSince(series, since)).map(([, name]) => name)
}

/** Behaviours of replication that changed, with the first line that has them. */
const behaviorSince = {
  /** `total/transient`. */
  'transient-factor': '4.0',
  /** `replication_factor` in NetworkTopologyStrategy expands to the datacenters known when the statement runs. */
  'expands-replication-factor': '4.0',
  /** Entries of 0 are dropped; before, they stay and EACH_QUORUM counts them. */
  'drops-zero-factors': '4.0',
  'refuses-unknown-datacenter': '4.0',
  /** A missing factor becomes `default_keyspace_rf`. */
  'default-keyspace-factor': '4.1',
  'system-auth-names-every-datacenter': '4.1',
  'refuses-bad-durable-writes': '4.0',
  'warns-of-full-repair': '4.0',
  /** NetworkTopologyStrategy without a datacenter is refused where nothing expands. */
  'refuses-no-datacenter': '4.0',
  'minimum-factor-guardrail': '4.1',
  'maximum-factor-guardrail': '5.0',
  'simple-strategy-guardrail': '5.0',
} as const satisfies Record<string, VersionSeries>

export function hasReplicationBehavior(behavior: keyof typeof behaviorSince, series: VersionSeries): boolean {
  return isSince(series, behaviorSince[behavior])
}

export interface SystemKeyspace {
  /** `fixed`: no statement changes it. `replicated`: ALTER may. `virtual`: answers queries, holds nothing. */
  readonly kind: 'fixed' | 'replicated' | 'virtual'
  readonly since: VersionSeries
  /** SimpleStrategy's factor at first start; 4.1+: at least `default_keyspace_rf`. */
  readonly defaultRf?: number
}

export const systemKeyspaces: Readonly<Record<string, SystemKeyspace>> = {
  system: { kind: 'fixed', since: '3.11' },
  system_schema: { kind: 'fixed', since: '3.11' },
  system_views: { kind: 'virtual', since: '4.0' },
  system_virtual_schema: { kind: 'virtual', since: '4.0' },
  system_metrics: { kind: 'virtual', since: '5.0' },
  system_auth: { kind: 'replicated', since: '3.11', defaultRf: 1 },
  system_distributed: { kind: 'replicated', since: '3.11', defaultRf: 3 },
  system_traces: { kind: 'replicated', since: '3.11', defaultRf: 2 },
  system_cluster_metadata: { kind: 'replicated', since: '6.0' },
}

/** Those whose copies an operator gives to every datacenter. */
export const replicatedSystemKeyspaces: readonly string[] = Object.entries(systemKeyspaces).flatMap(
  ([name, { defaultRf }]) => (defaultRf === undefined ? [] : [name]),
)

export function findSystemKeyspace(name: string, series: VersionSeries): SystemKeyspace | undefined {
  const keyspace = Object.hasOwn(systemKeyspaces, name) ? systemKeyspaces[name] : undefined
  return keyspace && isSince(series, keyspace.since) ? keyspace : undefined
}

/** Longest name of a keyspace, in every line. */
export const maxKeyspaceNameLength = 48
/** Longest factor: Java's int. */
export const maxReplicationFactor = 2_147_483_647

/** `durable_writes` texts, compared without case. */
export const cqlTrueValues: ReadonlySet<string> = new Set(['true', '1', 'yes'])
export const cqlFalseValues: ReadonlySet<string> = new Set(['false', '0', 'no'])

/** Seconds; gc_grace_seconds where a table does not say. */
export const defaultGcGraceSeconds = 864_000
