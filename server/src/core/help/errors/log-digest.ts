/**
 * Keeps the entries of a long log that can decide its reading, in bounded memory. A reading looks for the last entry
 * of a kind, so repetitions since the last start of the node are kept once, in the place of the latest, with a count.
 */

import { LruCache } from '../../cache/lru-cache.ts'
import type { LogEntry } from './log-entries.ts'
import { isInShutdownHook, isReady, isRunBoundary, isStartupFailure } from './log-runs.ts'
import { isFailure, matchEntry } from './match-entry.ts'
import { knownErrors } from './tables/all-errors.ts'

export interface LogDigest {
  add(entry: LogEntry): void
  /** In the order of the log. */
  listEntries(): readonly LogEntry[]
}

interface EntryType {
  /** Entries displace only older ones of their group, so no flood of warnings displaces an error. */
  readonly group: string
  /** Equal for entries that repeat each other. */
  readonly identity: string
}

interface Group {
  /** By identity, the oldest first. */
  readonly kept: Map<string, { readonly entry: LogEntry; readonly position: number }>
  size: number
}

/** In characters. An entry keeps the piece of the log around it in memory, so even a short one has a size. */
const groupSize = 1_000_000
const smallestEntrySize = 4000
const getSize = ({ text }: LogEntry): number => Math.max(text.length, smallestEntrySize)

/** Numbers, times, addresses and ids. */
const variablePattern = /\d[\da-f.:,-]*/g
/** Each peer has a state of its own, so its address is no variable. */
const peerStatePattern = /InetAddress \S{1,100} is now (?:UP|DOWN)/

export function createLogDigest(): LogDigest {
  const groups = new Map<string, Group>()
  const types = new LruCache<string, EntryType>(groupSize)
  let position = 0
  let starts = 0

  function findType(entry: LogEntry): EntryType {
    const peerState = peerStatePattern.exec(entry.text)?.[0]
    if (peerState) return { group: 'peers', identity: peerState }

    // Matching is slow, and most entries of a log differ only in their numbers.
    const shape = `${isInShutdownHook(entry)} ${entry.messages.join('\n').replace(variablePattern, '0')}`
    return types.get(shape) ?? types.set(shape, classifyEntry(entry, shape), getSize(entry))
  }

  function add(entry: LogEntry): void {
    const type = findType(entry)
    const group = groups.get(type.group) ?? { kept: new Map(), size: 0 }
    groups.set(type.group, group)

    // A combined log has several origins, such as containers. The same message from two of them is no repetition.
    const key = `${starts} ${entry.origin} ${type.identity}`
    const count = entry.count + (remove(group, key)?.count ?? 0)
    group.kept.set(key, { entry: { ...entry, count }, position: position++ })
    group.size += getSize(entry)
    while (group.size > groupSize) remove(group, group.kept.keys().next().value!)

    if (type.group === 'runs' && isReady(entry)) starts++
  }

  const listEntries = (): readonly LogEntry[] =>
    [...groups.values()]
      .flatMap(({ kept }) => [...kept.values()])
      .sort((a, b) => a.position - b.position)
      .map(({ entry }) => entry)

  return { add, listEntries }
}

function remove(group: Group, key: string): LogEntry | undefined {
  const entry = group.kept.get(key)?.entry
  group.kept.delete(key)
  if (entry) group.size -= getSize(entry)
  return entry
}

function classifyEntry(entry: LogEntry, shape: string): EntryType {
  if (isRunBoundary(entry)) return { group: 'runs', identity: shape }

  const { match, isForeign } = matchEntry(entry)
  const isStopping = isInShutdownHook(entry)
  const kind = [entry.severity, isFailure({ ...entry, match, isForeign }), isStopping]
  const row = match ? knownErrors.indexOf(match.row) : -1
  return row < 0
    ? { group: [...kind, isForeign ? 'foreign' : 'unknown'].join(), identity: shape }
    : { group: kind.join(), identity: `${row} ${isStartupFailure(entry)}` }
}
