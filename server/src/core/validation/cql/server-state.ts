/**
 * What is known of the server when a statement runs: its release, its datacenters, what was there before, its
 * guardrails.
 */
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { Replication } from './replication.ts'

/** What is known when the statement runs. */
export interface ServerState {
  readonly series: VersionSeries
  /** Nodes by datacenter; undefined: unknown, or there may be more. */
  readonly datacenters: ReadonlyMap<string, number> | undefined
  /** Replication before: `none` when the keyspace does not exist, undefined when unknown. */
  readonly previous: Replication | 'none' | undefined
  readonly defaultRf: Fact<number>
  readonly transientReplication: Fact<boolean>
  readonly tokensPerNode: Fact<number>
  readonly minRfGuardrail: Fact<number>
  readonly maxRfGuardrail: Fact<number>
  readonly simpleStrategyEnabled: Fact<boolean>
}

/** Nothing is known but the release. */
export function createUnknownServerState(series: VersionSeries): ServerState {
  const unknownFact = unknown('judged by the statement alone')
  return {
    series,
    datacenters: undefined,
    previous: undefined,
    defaultRf: unknownFact,
    transientReplication: unknownFact,
    tokensPerNode: unknownFact,
    minRfGuardrail: unknownFact,
    maxRfGuardrail: unknownFact,
    simpleStrategyEnabled: unknownFact,
  }
}

/** A server with stock settings. */
export function createDefaultServerState(
  series: VersionSeries,
  datacenters: ReadonlyMap<string, number>,
  previous: Replication | 'none',
): ServerState {
  return {
    series,
    datacenters,
    previous,
    defaultRf: known(1),
    transientReplication: known(false),
    tokensPerNode: unknown('stock'),
    minRfGuardrail: known(-1),
    maxRfGuardrail: known(-1),
    simpleStrategyEnabled: known(true),
  }
}
