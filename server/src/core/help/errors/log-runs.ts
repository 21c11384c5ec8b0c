/**
 * Divides a log into the runs of its node. A log is appended to across restarts, so an error may be long over, or may
 * only follow from another.
 */
import { groupBy } from '../../collections/group-by.ts'
import type { LogEntry } from './log-entries.ts'
import { containsAnyPhrase, splitWords } from './phrases.ts'

export type EntryPhase =
  /** Before a later start that succeeded. */
  | 'earlier-run'
  /** During the last start that succeeded. */
  | 'startup'
  /** After the error or the signal that stops the node. */
  | 'aftermath'
  | 'current'

export interface LogRuns {
  getPhase(entry: LogEntry): EntryPhase
  /** Ends the last successful start. Undefined if a node has stopped serving since, or is in a later start. */
  readonly start: LogEntry | undefined
  /** The first entry of a shutdown after that start. */
  readonly shutdown: LogEntry | undefined
}

const says =
  (...phrases: readonly string[]) =>
  ({ text }: LogEntry): boolean =>
    containsAnyPhrase(splitWords(text), phrases)

export const isStartupFailure = says(
  'encountered during startup',
  'Fatal configuration error',
  'Fatal exception during initialization',
  'ERROR [main] … CassandraDaemon.java',
  'Could not create the Java Virtual Machine',
)

/** A stack trace has the name of the thread or of the method. */
export const isInShutdownHook = ({ text }: LogEntry): boolean =>
  /StorageServiceShutdownHook|StorageService\.drain\(/.test(text)

const isStoppingTransports = ({ text }: LogEntry): boolean =>
  /Stopping (?:gossiper|native transport|RPC server|transports as)/i.test(text)

/** The first lines of every run. The version comes later, but is often the first line that people keep. */
const isLaunch = ({ text }: LogEntry): boolean => /Configuration location: |Node configuration:\[/.test(text)
const isVersion = ({ text }: LogEntry): boolean => text.includes('Cassandra version: ')

export const isReady = ({ text, severity }: LogEntry): boolean =>
  severity !== 'error' && /Startup complete|Starting listening for CQL clients/.test(text)

/** A node whose bootstrap has failed still logs "Startup complete". */
const isHalfStarted = ({ text }: LogEntry): boolean =>
  /Not starting client transports|Some data streaming failed/.test(text)

/** Checks for an entry that starts or ends a run, or a phase of one, without being an error itself. */
export const isRunBoundary = (entry: LogEntry): boolean =>
  [isLaunch, isVersion, isReady, isHalfStarted, isStoppingTransports].some(isKind => isKind(entry))

/** Other threads fail too while a node exits. */
const maxExitSeconds = 60

/** Orders times, and gives exact differences within a month. NaN stands for an entry without a time. */
function toSeconds({ time }: LogEntry): number {
  const fields = time?.split(/\D/).map(Number) ?? [Number.NaN]
  return fields.reduce((total, field, index) => total * [1, 12, 31, 24, 60, 60][index]! + field, 0)
}

export function divideIntoRuns(entries: readonly LogEntry[]): LogRuns {
  const phases = new Map<LogEntry, EntryPhase>()
  const nodes = [...groupBy(entries, ({ origin }) => origin).values()].map(own => {
    const runs = splitRuns(own)
    const index = runs.findLastIndex(run => run.some(isReady) && !run.some(isHalfStarted))
    const start = runs[index]?.findLast(isReady)
    const position = start ? own.indexOf(start) : -1
    for (const run of runs) for (const entry of listAftermath(run)) phases.set(entry, 'aftermath')
    const lastRun = new Set(runs[index])
    // Rotated logs may have been joined in the wrong order.
    for (const entry of own.slice(0, position + 1).filter(other => !(toSeconds(other) > toSeconds(start!))))
      if (!phases.has(entry)) phases.set(entry, lastRun.has(entry) ? 'startup' : 'earlier-run')
    const since = start ? own.slice(position) : []
    // A failure policy leaves the process running, and an excerpt may lack the error that triggered it.
    const isStopped = since.some(entry => isStoppingTransports(entry) && !isInShutdownHook(entry))
    const hasStopped = isStopped || (start !== undefined && index < runs.length - 1)
    return { start, hasStopped, shutdown: since.find(isInShutdownHook) }
  })
  const { start, shutdown } = (!nodes.some(node => node.hasStopped) && nodes.findLast(node => node.start)) || {}
  return { getPhase: entry => phases.get(entry) ?? 'current', start, shutdown }
}

/** An excerpt may lack the first lines of a run. A start that succeeds after one has failed is another run anyway. */
function splitRuns(entries: readonly LogEntry[]): readonly (readonly LogEntry[])[] {
  const runs: LogEntry[][] = [[]]
  let hasFailed = false
  let isLaunching = false
  for (const entry of entries) {
    const run = runs.at(-1)!
    if (!isLaunching && (isLaunch(entry) || isVersion(entry))) runs.push([entry])
    else if (hasFailed && (isReady(entry) || isLaunch(entry))) runs.push([entry])
    else run.push(entry)
    if (runs.at(-1) !== run) hasFailed = false
    if (entry.severity !== 'info' && isStartupFailure(entry)) hasFailed = true
    isLaunching = isLaunch(entry) || (isLaunching && !isVersion(entry) && !isReady(entry))
  }
  return runs
}

function listAftermath(run: readonly LogEntry[]): readonly LogEntry[] {
  let fatal: LogEntry | undefined
  return run.filter(entry => {
    if (entry.severity !== 'info' && isStartupFailure(entry)) {
      fatal = entry
      return false
    }
    const isExiting = fatal !== undefined && Math.abs(toSeconds(entry) - toSeconds(fatal)) <= maxExitSeconds
    return isExiting || isInShutdownHook(entry) || isStoppingTransports(entry)
  })
}
