/** Reads an error message, a log or a stack trace: which entry matters, what it means, and what can cause it. */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { redactLine } from '../../source/redact-secrets.ts'
import { findRulesByError } from '../error-search.ts'
import { type ErrorFacts, readErrorFacts } from './error-facts.ts'
import type { ErrorKind, KnownCause, KnownError } from './known-error.ts'
import { type LogEntry, maxLineLength, splitLogEntries, unwrapLines } from './log-entries.ts'
import { type Log, readLog } from './log-reader.ts'
import type { EntryPhase, LogRuns } from './log-runs.ts'
import { divideIntoRuns, isInShutdownHook, isStartupFailure } from './log-runs.ts'
import { type EntryMatch, isFailure, isNotice, matchEntry, ownProgramPattern, rejectionPattern } from './match-entry.ts'
import { containsAnyPhrase, splitWords } from './phrases.ts'
import { hideStatementValues } from './quoted-statement.ts'

export interface ErrorReading {
  /**
   * What knows the error: a row of the tables, or the error messages of rules. With `log`, it comes from Cassandra, a
   * driver or WireGuard, and its cause is not known. With `none`, nothing shows that it comes from one of them.
   */
  readonly source: 'table' | 'rules' | 'log' | 'none'
  readonly kind: ErrorKind
  /** Empty if the source is `none`. */
  readonly meaning: string
  /** The chosen entry on one line, without stack frames. It may contain secrets. */
  readonly entry: string
  /** The innermost cause, redacted and shortened. Undefined if a row explains it and the text has nothing else. */
  readonly quote: string | undefined
  readonly facts: ErrorFacts
  /** The causes that the message does not rule out, in order. */
  readonly causes: readonly KnownCause[]
  /** Without a row, the rules that list a similar message. They are not causes. */
  readonly relatedRules: readonly { readonly id: string; readonly title: string }[]
  /** False for a notice, an unknown warning, and any other text. */
  readonly isError: boolean
  /** The other warnings and errors of a log, the latest first. */
  readonly warnings: readonly LogWarning[]
  /** Set if the log has a start that succeeded, and no error after it. The chosen entry is then no current failure. */
  readonly run: HealthyRun | undefined
}

export interface HealthyRun {
  readonly startTime: string | undefined
  /** Set if the node has shut down since. */
  readonly shutdown: { readonly time: string | undefined } | undefined
  /** The chosen entry: a warning since the start, an error before it, or none. */
  readonly subject: 'warning' | 'earlier-error' | 'none'
  /** The other errors of earlier runs, the latest first. */
  readonly earlierErrors: readonly LogWarning[]
}

export interface LogWarning {
  readonly quote: string
  readonly meaning: string | undefined
  readonly count: number
}

interface MatchedEntry extends LogEntry, EntryMatch {
  readonly phase: EntryPhase
}

const maxQuoteLength = 300
const maxWarnings = 3

/** Returns the reading of a text that is an error of Cassandra, a driver or WireGuard. */
export function recognizeError(text: string): ErrorReading | undefined {
  const reading = readError(text)
  return reading.source === 'none' ? undefined : reading
}

/** A line of JVM options, of cassandra-env.sh or of logback.xml. */
const settingLinePattern = /^(?:-XX:[^\s,]{1,999}\r?$|[ \t]{0,8}(?:JVM_OPTS=|<configuration\b))/m

/**
 * Checks whether a text that nobody has called a log is one. A configuration file names errors too, in its comments and
 * its options. Only the JVM's report of a crash has its error behind `#`.
 */
export function looksLikeError(text: string): boolean {
  if (/^# (?:A fatal error has been detected|There is insufficient memory)/m.test(text))
    return recognizeError(text) !== undefined
  return !settingLinePattern.test(text) && recognizeError(text.replace(/^[ \t]{0,99}#.*/gm, '')) !== undefined
}

/** Explains the last fatal entry of a text by its innermost cause. */
export const readError = (text: string): ErrorReading => readLogError(readLog(text))

export function readLogError({ content }: Log): ErrorReading {
  if ('entries' in content) return readEntries(content.entries)

  const asWritten = readEntries(splitLogEntries(content.lines))
  const unwrapped = unwrapLines(content.lines)
  if (!unwrapped || asWritten.run) return asWritten

  const joined = readEntries(splitLogEntries(unwrapped.lines))
  const gain = countKnown(joined) - countKnown(asWritten)
  return gain > 0 || (gain === 0 && unwrapped.isLikely) ? joined : asWritten
}

const countKnown = ({ source, facts }: ErrorReading): number =>
  Number(source === 'table') + Object.values(facts).filter(value => value !== undefined).length

const noEntry: MatchedEntry = {
  severity: undefined,
  messages: [],
  text: '',
  origin: '',
  time: undefined,
  count: 1,
  match: undefined,
  isForeign: true,
  phase: 'current',
}

function readEntries(split: readonly LogEntry[]): ErrorReading {
  const runs = divideIntoRuns(split)
  const entries = split.map((entry): MatchedEntry => ({ ...entry, ...matchEntry(entry), phase: runs.getPhase(entry) }))
  const isOwnLog = split.some(({ origin, text }) => ownProgramPattern.test(origin) || ownProgramPattern.test(text))

  const current = entries.filter(({ phase }) => phase !== 'earlier-run')
  const isHealthy = runs.start && !current.some(entry => isFailure(entry) && entry.phase !== 'aftermath')
  if (isHealthy && entries.some(entry => isProblem(entry) || entry.match))
    return readHealthyRun(entries, runs, isOwnLog)
  return readEntry(chooseEntry(current) ?? noEntry, current, isOwnLog)
}

/** A start settles the failure of an earlier start. It does not settle a crash, which can happen again. */
function readHealthyRun(
  entries: readonly MatchedEntry[],
  { start, shutdown }: LogRuns,
  isOwnLog: boolean,
): ErrorReading {
  // The subject is the last known warning of the current run. A peer that was down but is back does not count.
  const known = entries.filter(entry => entry.match && !isNotice(entry))
  const warning = known.findLast(entry => entry.phase === 'current' && !isPeerBack(entry, entries))

  // Without such a warning, it is the error of an earlier run, unless that was a failure to start.
  const earlier = entries.filter(entry => entry.phase === 'earlier-run' && isFailure(entry))
  const last = chooseEntry(earlier)
  const crash = last && !isStartupFailure(last) && last.match?.row.kind !== 'startup' ? last : undefined
  const chosen = warning ?? crash ?? noEntry

  // Every start logs warnings that mean nothing.
  const others = entries.filter(entry => entry.phase === 'current' || (entry.phase === 'startup' && entry.match))
  const reading = readEntry(chosen, others, isOwnLog)
  const run: HealthyRun = {
    startTime: start!.time,
    shutdown: shutdown && { time: shutdown.time },
    subject: (warning && 'warning') ?? (crash ? 'earlier-error' : 'none'),
    earlierErrors: listWarnings(earlier, chosen),
  }

  return chosen === noEntry
    ? { ...reading, source: 'log', quote: undefined, run }
    : { ...reading, quote: quoteEntry(chosen), run }
}

/** Checks for "InetAddress … is now DOWN" about a peer that has come back. */
function isPeerBack(entry: MatchedEntry, entries: readonly MatchedEntry[]): boolean {
  const peer = /InetAddress \S{1,100} is now (?=DOWN)/.exec(entry.text)?.[0]
  return peer !== undefined && entries.findLast(({ text }) => text.includes(peer))!.text.includes(`${peer}UP`)
}

function readEntry(chosen: MatchedEntry, entries: readonly MatchedEntry[], isOwnLog: boolean): ErrorReading {
  const { match, messages } = chosen
  const entry = messages.join(' ')
  const facts = readErrorFacts(entry, chosen.text)
  const common = {
    kind: findKind(chosen, facts),
    entry,
    quote: quoteEntry(chosen),
    facts,
    causes: [],
    relatedRules: [],
    warnings: listWarnings(entries, chosen),
    run: undefined,
    isError: isFailure(chosen) || (match !== undefined && !isNotice(chosen)),
  }

  // The best source of a meaning is a row of the tables that also knows the cause.
  if (isFailure(chosen) && isInShutdownHook(chosen) && !match)
    return { ...common, source: 'log', meaning: shutdownHookMeaning }
  if (match && !match.hasUnknownCause)
    return {
      ...common,
      source: 'table',
      meaning: formatMeaning(match.row, facts),
      // A quote helps only if the user has to find the message among others.
      quote: entries.length > 1 || messages.length > 1 ? common.quote : undefined,
      causes: listCauses(match.row, entries, facts).filter(({ when }) => when?.(facts) ?? true),
    }

  // Otherwise say what is known: the meaning of a wrapping exception, the rules that list a similar message, or only
  // that the error comes from Cassandra, a driver or WireGuard.
  const unknown = `${common.kind === 'query' && !match ? 'Cassandra rejected the statement. ' : ''}Foretell does not know the cause of this error.`
  if (match) return { ...common, source: 'log', meaning: `${formatMeaning(match.row, facts)} ${unknown}` }
  if (chosen.isForeign) return { ...common, source: 'none', kind: 'unknown', meaning: '' }
  const relatedRules = findRelatedRules(entry)
  if (relatedRules.length > 0) return { ...common, source: 'rules', meaning: unknown, relatedRules }
  return common.kind === 'startup' || common.kind === 'query' || (isProblem(chosen) && isOwnLog)
    ? { ...common, source: 'log', meaning: unknown }
    : { ...common, source: 'none', meaning: '' }
}

/** If no peer answered, a failed handshake in the same run is the first cause. */
function listCauses(row: KnownError, entries: readonly MatchedEntry[], facts: ErrorFacts): readonly KnownCause[] {
  if (row.connection !== 'no-answer') return row.causes
  const handshakes = entries.filter(
    ({ phase, match }) => phase === 'current' && match?.row.connection === 'handshake-failed',
  )
  const shown = unique(handshakes.map(({ match }) => match!.row)).map(
    (other): KnownCause => ({
      ...other.causes[0]!,
      text: `${formatMeaning(other, facts)} ${other.causes[0]!.text}`,
      tag: 'shown-in-log',
    }),
  )

  // A peer that took part in a handshake is running. An entry names the peer last, after the node's own address.
  const peer = facts.addresses.at(-1)
  const hasAnswered = handshakes.some(
    ({ messages, text }) => peer !== undefined && readErrorFacts(messages.join(' '), text).addresses.includes(peer),
  )
  return [...shown, ...row.causes.filter(({ startsNode }) => !(startsNode && hasAnswered))]
}

const shutdownHookMeaning =
  'The node was already shutting down when it logged this error. Look for the reason earlier in its log.'

const isProblem = (entry: MatchedEntry): boolean => isFailure(entry) || entry.severity === 'warning'

function chooseEntry(entries: readonly MatchedEntry[]): MatchedEntry | undefined {
  const preferences: readonly ((entry: MatchedEntry) => boolean)[] = [
    entry => isFailure(entry) && isOwn(entry) && !isAftermath(entry),
    entry => isFailure(entry) && !isInShutdownHook(entry),
    isFailure,
    entry => entry.match !== undefined && !isNotice(entry),
    entry => entry.severity === 'warning',
    isNotice,
  ]
  return preferences.map(isPreferred => entries.findLast(isPreferred)).find(Boolean) ?? entries.at(-1)
}

/** A line without a level may come from a script or an application that gives up after the error. */
const isOwn = ({ severity, match, text, isForeign }: MatchedEntry): boolean =>
  severity === undefined ? match !== undefined || ownProgramPattern.test(text) : !isForeign

const isAftermath = ({ phase }: MatchedEntry): boolean => phase === 'aftermath'

function findKind(entry: MatchedEntry, { driver }: ErrorFacts): ErrorKind {
  const { match, text } = entry
  const kind = match?.row.kind ?? 'unknown'
  if (kind !== 'unknown' && kind !== 'node') return kind
  if (isStartupFailure(entry)) return 'startup'
  if (match) return kind
  if (rejectionPattern.test(text)) return 'query'
  if (driver) return 'client'
  return containsAnyPhrase(splitWords(text), ['wg', 'wireguard']) ? 'wireguard' : 'unknown'
}

const formatMeaning = ({ meaning }: KnownError, facts: ErrorFacts): string =>
  typeof meaning === 'string' ? meaning : meaning(facts)

function findRelatedRules(entry: string): ErrorReading['relatedRules'] {
  // The rules of `diff` describe an edit, which the user may not have made.
  const isChange = (id: string) => Number(id.startsWith('change/'))
  return [...findRulesByError(entry.slice(0, maxLineLength))]
    .sort((a, b) => isChange(a.id) - isChange(b.id) || b.message.length - a.message.length)
    .map(({ id, title }) => ({ id, title }))
}

/** Quotes the innermost cause without the header of Cassandra's log. A long one keeps both of its ends. */
function quoteEntry({ messages }: LogEntry): string {
  const message = hideStatementValues(messages).at(-1) ?? ''
  const header = /\.java:\d{1,5} - /.exec(message.slice(0, maxQuoteLength))
  const quote = redactLine(message.slice(header ? header.index + header[0].length : 0))
  const half = maxQuoteLength / 2
  return quote.length > maxQuoteLength ? `${quote.slice(0, half)}…${quote.slice(-half)}` : quote
}

function listWarnings(entries: readonly MatchedEntry[], chosen: MatchedEntry): readonly LogWarning[] {
  // Entries are the same if they have the same row, or differ only in numbers.
  const identify = (entry: MatchedEntry) => entry.match?.row ?? quoteEntry(entry).replace(/\d+/g, '')
  const others = entries.filter(entry => isProblem(entry) && !isNotice(entry) && !isAftermath(entry)).reverse()
  const groups = new Map(groupBy(others, identify))
  groups.delete(identify(chosen))
  return [...groups.values()].slice(0, maxWarnings).map(group => {
    const entry = group[0]!
    const meaning = entry.match && formatMeaning(entry.match.row, readErrorFacts(entry.messages.join(' '), entry.text))
    return { quote: quoteEntry(entry), meaning, count: sumBy(group, ({ count }) => count) }
  })
}
