/**
 * What is known of the server when a statement runs: its release, its datacenters, what was there before, its
 * guardrails.
 */
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { Replication } from './replication.ts'

/** What is known when the statement runs. */
export interface ServerState {
  readonly line: ReleaseLine
  /** Nodes by datacenter; undefined: unknown, or there may be more. */
  readonly datacenters: ReadonlyMap<string, number> | undefined
  /** Replication before: `none` when the keyspace does not exist, undefined when unknown. */
  readonly before: Replication | 'none' | undefined
  readonly defaultFactor: Fact<number>
  readonly transientReplication: Fact<boolean>
  readonly tokensPerNode: Fact<number>
  readonly minimumFactorFail: Fact<number>
  readonly maximumFactorFail: Fact<number>
  readonly simpleStrategyEnabled: Fact<boolean>
}

/** Nothing is known but the release. */
export function bareServerState(line: ReleaseLine): ServerState {
  const nothing = unknown('judged by the statement alone')
  return {
    line,
    datacenters: undefined,
    before: undefined,
    defaultFactor: nothing,
    transientReplication: nothing,
    tokensPerNode: nothing,
    minimumFactorFail: nothing,
    maximumFactorFail: nothing,
    simpleStrategyEnabled: nothing,
  }
}

/** A server with stock settings. */
export function stockServerState(
  line: ReleaseLine,
  datacenters: ReadonlyMap<string, number>,
  before: Replication | 'none',
): ServerState {
  return {
    line,
    datacenters,
    before,
    defaultFactor: known(1),
    transientReplication: known(false),
    tokensPerNode: unknown('stock'),
    minimumFactorFail: known(-1),
    maximumFactorFail: known(-1),
    simpleStrategyEnabled: known(true),
  }
}
