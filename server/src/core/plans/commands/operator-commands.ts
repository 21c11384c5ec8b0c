/**
 * The command lines that plans print, by Cassandra version. Names that come from files are untrusted input, so they are
 * quoted. test/conformance/nodetool records the nodetool commands and options of each version, and tests check plans
 * against it.
 */
import { hasMetadataService, isSince } from '../../catalog/cassandra-version.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { quoteShellWord } from '../../format/escape.ts'

/** Quotes a CQL identifier unless it is entirely lowercase. */
export function quoteCqlName(name: string): string {
  return /^[a-z][a-z0-9_]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`
}

export const nodetoolCommands = {
  status: 'nodetool status',
  /** Shows whether the nodes agree on one schema version. */
  describeCluster: 'nodetool describecluster',
  netstats: 'nodetool netstats',
  drain: 'nodetool drain',
  cleanup: 'nodetool cleanup',
  upgradeSstables: 'nodetool upgradesstables',
  repair: (keyspace: string) => `nodetool repair -full ${quoteShellWord(keyspace)}`,
} as const

/** Returns the command that reloads the seed list without a restart, or undefined if the version requires a restart. */
export function getReloadSeedsCommand(series: VersionSeries): string | undefined {
  return isSince(series, '4.0') ? 'nodetool reloadseeds' : undefined
}

/**
 * Returns the command that initializes the cluster metadata service, which takes over from gossip. Returns undefined
 * for versions without that service.
 */
export function getCmsInitializeCommand(series: VersionSeries): string | undefined {
  return hasMetadataService(series) ? 'nodetool cms initialize' : undefined
}

/** Returns the command that lists connected clients, or undefined for versions without one. */
export function getClientStatsCommand(series: VersionSeries): string | undefined {
  return isSince(series, '4.0') ? 'nodetool clientstats' : undefined
}
