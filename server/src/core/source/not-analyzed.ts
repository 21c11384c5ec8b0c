/**
 * Input that may affect a cluster or a mesh, but that Foretell could not interpret. Readers return these entries beside
 * what they read, and no result is an all-clear while there are any.
 */
import { compareAscending } from '../strings/compare-strings.ts'
import { toOneBasedRange } from './one-based-range.ts'
import { redactMessage } from './redact-secrets.ts'
import { resolveOrigin } from './rendered-file.ts'
import type { Span } from './span.ts'

/** What something unknown can change. `settings` stands for all settings that no other aspect covers. */
export const allAspects = [
  'membership',
  'locations',
  'replication',
  'network',
  'clients',
  'authentication',
  'settings',
] as const
export type Aspect = (typeof allAspects)[number]

/** The aspects that decide which requests succeed during a failure. */
export const outageAspects: readonly Aspect[] = allAspects.filter(aspect => aspect !== 'settings')

/** What the configuration of nodes can change. Only CQL changes the replication of a keyspace. */
export const nodeAspects: readonly Aspect[] = allAspects.filter(aspect => aspect !== 'replication')

/** The scope of an image or a file of variables. */
export const nodeSetup = { affects: nodeAspects, kind: 'setup' } as const

/** Checks whether an entry may hide the requests of a client, as opposed to the nodes that serve them. */
export const isAboutClients = ({ affects }: NotAnalyzed): boolean =>
  affects.includes('clients') && !affects.includes('membership')

export interface NotAnalyzed {
  /** The path in the workspace. */
  readonly file: string
  /** One-based. Absent if the entry is about the whole file. */
  readonly line?: number
  /** One or two full sentences that name what was skipped. They may quote keys and paths, but never values. */
  readonly reason: string
  /** What the skipped input can change. */
  readonly affects: readonly Aspect[]
  /** Set if it can change only these keyspaces. */
  readonly keyspaces?: readonly string[]
  /**
   * `limit` means that the input exceeds a size limit, which is an error on the command line. `client` means that it
   * only leaves the requests of a client unknown, so a workload or `--level` can stand in for it. `setup` means that
   * it only configures containers that the files declare, and `start` that it starts nodes in a way that is not read.
   */
  readonly kind?: 'limit' | 'client' | 'setup' | 'start'
  /** What else such a script may do: set a replication that was not read, the level of clients, or logins. */
  readonly maySet?: readonly Aspect[]
  /** Set if the input is for this database. It then changes nothing in a Cassandra cluster. */
  readonly otherDatabase?: string
}

/** Lists the entries that can change one of these aspects. */
export function listGapsAffecting({ notAnalyzed }: Coverage, aspects: readonly Aspect[]): readonly NotAnalyzed[] {
  return notAnalyzed.filter(
    ({ affects, otherDatabase }) => !otherDatabase && affects.some(aspect => aspects.includes(aspect)),
  )
}

/** Creates an entry for the line on which a span starts. A span in a rendered file is traced to its source. */
export function notAnalyzedAt(span: Span, reason: string, affects: readonly Aspect[]): NotAnalyzed {
  const origin = resolveOrigin(span)
  return withAspects({ file: origin.file.path, line: toOneBasedRange(origin).start.line, reason }, affects)
}

/** Sets the aspects of an entry, in their standard order. */
export function withAspects(entry: Omit<NotAnalyzed, 'affects'>, aspects: readonly Aspect[]): NotAnalyzed {
  return { ...entry, affects: allAspects.filter(aspect => aspects.includes(aspect)) }
}

/** Keeps the first entry for each key, with the aspects of all entries that have the key. */
export function mergeNotAnalyzed(
  entries: readonly NotAnalyzed[],
  getKey: (entry: NotAnalyzed) => string,
): readonly NotAnalyzed[] {
  const merged = new Map<string, NotAnalyzed>()
  for (const entry of entries) {
    const key = getKey(entry)
    const first = merged.get(key)
    merged.set(key, first ? widenScope(first, entry) : entry)
  }
  return [...merged.values()]
}

function widenScope({ keyspaces, ...first }: NotAnalyzed, other: NotAnalyzed): NotAnalyzed {
  const entry = withAspects(first, [...first.affects, ...other.affects])
  return keyspaces && other.keyspaces
    ? { ...entry, keyspaces: [...new Set([...keyspaces, ...other.keyspaces])] }
    : entry
}

/** What a result does not cover. This is the `coverage` field of the JSON output. */
export interface Coverage {
  readonly complete: boolean
  /** Sorted by file and line. */
  readonly notAnalyzed: readonly NotAnalyzed[]
}

/** Creates the coverage for a list of entries. Duplicates are dropped, because many nodes can share one declaration. */
export function createCoverage(entries: readonly NotAnalyzed[]): Coverage {
  const notAnalyzed = mergeNotAnalyzed(entries, ({ file, line, reason }) => `${file}\0${line}\0${reason}`)
    .map(entry => ({ ...entry, reason: redactMessage(entry.reason) }))
    .sort((a, b) => compareAscending(a.file, b.file) || (a.line ?? 0) - (b.line ?? 0))
  return { complete: notAnalyzed.length === 0, notAnalyzed }
}

export function mapCoveragePaths({ complete, notAnalyzed }: Coverage, formatPath: (path: string) => string): Coverage {
  return { complete, notAnalyzed: notAnalyzed.map(entry => ({ ...entry, file: formatPath(entry.file) })) }
}
