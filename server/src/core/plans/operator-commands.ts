/**
 * Command lines that plans print, for a release. Names out of files are quoted: they are other people's words. Which
 * commands and options a release's nodetool has stands in test/conformance/nodetool, and tests hold plans to it.
 */
import { isSince } from '../catalog/release.ts'
import type { VersionSeries } from '../catalog/releases/release-lines.ts'

/** A word that a shell takes for itself alone. */
export function quoteShellWord(word: string): string {
  return /^[\w.,:@%+/][\w.,:@%+/-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}

/** A name in CQL, quoted where it is not all lower case. */
export function quoteCqlName(name: string): string {
  return /^[a-z][a-z0-9_]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`
}

export const nodetool = {
  status: 'nodetool status',
  /** One schema version, or several. */
  describeCluster: 'nodetool describecluster',
  netstats: 'nodetool netstats',
  drain: 'nodetool drain',
  decommission: 'nodetool decommission',
  cleanup: 'nodetool cleanup',
  upgradeSstables: 'nodetool upgradesstables',
  rebuildFrom: (datacenter: string) => `nodetool rebuild -- ${quoteShellWord(datacenter)}`,
  repair: (keyspace: string) => `nodetool repair -full ${quoteShellWord(keyspace)}`,
} as const

/** Reads the list of seeds again without a restart; undefined where only a restart does. */
export function getReloadSeedsCommand(series: VersionSeries): string | undefined {
  return isSince(series, '4.0') ? 'nodetool reloadseeds' : undefined
}

/** Starts the metadata service that takes over from gossip; undefined before it. */
export function getCmsInitializeCommand(series: VersionSeries): string | undefined {
  return isSince(series, '6.0') ? 'nodetool cms initialize' : undefined
}

/** Who is connected; undefined before there was a command for it. */
export function getClientStatsCommand(series: VersionSeries): string | undefined {
  return isSince(series, '4.0') ? 'nodetool clientstats' : undefined
}
