/** Splits a log, a stack trace or a single message into entries, each with its chain of causes. */

import { startsWithCqlshPrompt } from '../../strings/cqlsh-prompt.ts'

export interface LogEntry {
  /** Undefined for text without a level, such as the output of a command. */
  readonly severity: 'error' | 'warning' | 'info' | undefined
  /** The message and its causes, the innermost last. Each is on one line, without stack frames. */
  readonly messages: readonly string[]
  /** All lines, with the stack frames, which show the program that printed them. */
  readonly text: string
  /** Tells the containers, hosts or files of a combined log apart. Empty in the log of one node. */
  readonly origin: string
  /** Such as `2026-01-05 10:00:01`. */
  readonly time: string | undefined
  /** The number of entries that it stands for. It is above 1 only in the digest of a long log. */
  readonly count: number
}

/** Only the start of a longer line is read. */
export const maxLineLength = 20_000
/** Text without levels would be one endless entry, so another starts after this many characters. */
export const maxEntryLength = 200_000

interface OpenEntry extends Pick<LogEntry, 'severity' | 'origin' | 'time'> {
  readonly messages: string[][]
  readonly lines: string[]
  /** The message that further lines continue. A stack frame of Java ends it. */
  open: string[] | undefined
}

const severities: Readonly<Record<string, LogEntry['severity']>> = {
  trace: 'info',
  debug: 'info',
  info: 'info',
  warn: 'warning',
  warning: 'warning',
  error: 'error',
  fatal: 'error',
  severe: 'error',
  critical: 'error',
}

/** What Compose, journald, a quotation, grep and `kubectl logs` put before every line. */
const linePrefixPattern =
  /^(?:[\w.-]{1,80} {1,40}\| ?|[A-Z][a-z]{2} [ \d]\d [\d:]{8} (?:[\w.-]{1,80} )?[^\s:]{1,80}: |> |[\d-]{10}T[\d:]{8}\.\d{9}Z |\[pod\/\S{1,200}\] |\S{1,200}\.log(?:\.\d{1,3})?:(?:\d{1,9}:)?)/
/** The parts of a prefix that change within the log of one node: a time, a process id, and a file that is rotated. */
const changingPrefixPattern =
  /^[A-Z][a-z]{2} [ \d]\d [\d:]{8}|^[\d-]{10}T\S{1,30}|\[\d{1,9}\]|\.log[.:\d]{1,20}$|[\s>]/g
/** What `tail` prints above each file. */
const fileHeaderPattern = /^==> \S{1,200} <==$/
const timePattern = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d/
const severityPattern = /\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE|CRITICAL)\b/
const severityFieldPattern = /\blevel"?[=:] ?"?([a-z]{4,8})\b/
/** The warnings of Java and wg-quick, which have no further lines. */
const toolWarningPattern = /^Warning: |VM warning: (?!INFO)/
const announcementPattern = /failed to connect$|channel closed by provider$|[Uu]nexpected exception during request/
const maxHeaderLength = 120

const framePattern = /^(?:at [\w$./<>@-]{1,300} ?\(|at (?:async|new|\/)|\.\.\. \d{1,5} (?:more|common frames))/
const pythonFramePattern = /^File "[^"]{1,400}", line \d/
/** The rest of a stack frame that was wrapped. */
const frameRestPattern = /^\S*$|\.java:\d|\.jar:/
const causePattern = /Caused by:|Suppressed:|nested exception is/
const pythonChainPattern = /^(?:During handling of the above exception|The above exception was the direct cause)/
/** Lines that report a failure without a level, and so do not belong to a warning before them. */
const failurePattern =
  /^(?:Error\b|Exception (?:in thread|\(|encountered)|Killed$|#|java\.lang\.OutOfMemoryError|nodetool: )|exited with code/
export const exceptionNamePattern = /\b[A-Z]\w{1,80}(?:Exception|Error)\b/g

export function splitLogEntries(lines: readonly string[]): readonly LogEntry[] {
  const entries: LogEntry[] = []
  const splitter = createEntrySplitter(entry => entries.push(entry))
  for (const line of lines) splitter.add(line)
  splitter.finish()
  return entries
}

/** Takes a log line by line, and reports each entry once it is complete. */
export function createEntrySplitter(onEntry: (entry: LogEntry) => void): { add(line: string): void; finish(): void } {
  let entry: OpenEntry | undefined
  let length = 0
  let previous = ''
  let file = ''

  function finish(): void {
    if (entry) onEntry(closeEntry(entry))
    entry = undefined
    length = 0
  }

  function add(prefixed: string): void {
    const indented = prefixed.replace(linePrefixPattern, '')
    const line = indented.trim()
    if (fileHeaderPattern.test(line)) file = line
    if (line === '' || line === file) return

    const isPythonCode = pythonFramePattern.test(previous) && indented.startsWith('    ')
    if (entry && length < maxEntryLength && (isPythonCode || continueEntry(entry, line, previous)))
      entry.lines.push(line)
    else {
      finish()
      const origin = file + prefixed.slice(0, prefixed.length - indented.length).replace(changingPrefixPattern, '')
      const open = isStackFrame(line) ? [] : [line]
      const time = timePattern.exec(prefixed.slice(0, 2 * maxHeaderLength))?.[0].replace('T', ' ')
      entry = { severity: readSeverity(line), origin, time, messages: [open], lines: [line], open }
    }

    length += prefixed.length
    previous = line
  }

  return { add, finish }
}

function closeEntry({ severity, origin, time, messages: parts, lines }: OpenEntry): LogEntry {
  const messages: string[] = []
  for (const part of parts)
    for (const message of part.join(' ').split(causePattern))
      if (message.trim() !== '') messages.push(message.replace(/\s{2,}|[^\S ]/g, ' ').trim())
  return { severity, origin, time, messages, text: lines.join('\n'), count: 1 }
}

const isStackFrame = (line: string): boolean =>
  framePattern.test(line) || pythonFramePattern.test(line) || line.startsWith('Traceback (most recent call last)')

/** Adds a line to the messages of an entry. Returns false if the line starts another entry. */
function continueEntry(entry: OpenEntry, line: string, previous: string): boolean {
  // `entry.open` is the message that further lines extend. A stack frame closes it, and a cause opens the next.
  if (framePattern.test(line)) {
    entry.open = undefined
    return true
  }
  if (line.search(causePattern) === 0) {
    entry.open = [line]
    entry.messages.push(entry.open)
    return true
  }

  // Python prints the innermost exception first.
  if (pythonChainPattern.test(line)) {
    entry.open = []
    entry.messages.unshift(entry.open)
    return true
  }
  if (line.startsWith('Traceback')) return entry.severity === 'error' || pythonChainPattern.test(previous)
  if (pythonFramePattern.test(line)) return true

  // A line with its own level starts another entry. After the stack frames, only the rest of a wrapped frame continues
  // this one.
  if (readSeverity(line) !== undefined || toolWarningPattern.test(previous) || startsWithCqlshPrompt(line)) return false
  const isFailure = failurePattern.test(line)
  if (entry.open === undefined) return !isFailure && !namesException(line) && frameRestPattern.test(line)

  // A failure without a level, such as "Killed", must not be hidden in the warning or notice before it.
  if (entry.severity === 'warning' && isFailure) return false
  // The stack trace below "INFO … failed to connect" is part of that notice.
  const isUnannounced = namesException(line.split(' ', 1)[0]!) && !announcementPattern.test(previous)
  if (entry.severity === 'info' && (isFailure || isUnannounced)) return false

  entry.open.push(line)
  return true
}

export const namesException = (text: string): boolean => text.search(exceptionNamePattern) >= 0

function readSeverity(line: string): LogEntry['severity'] {
  const header = line.slice(0, maxHeaderLength)
  if (toolWarningPattern.test(header)) return 'warning'
  if (header.includes('VM warning: ')) return undefined
  const name = severityPattern.exec(header)?.[0] ?? severityFieldPattern.exec(header)?.[1] ?? ''
  return severities[name.toLowerCase()]
}

export interface UnwrappedLines {
  readonly lines: readonly string[]
  /** All lines but the last have one length, which rarely happens by chance. */
  readonly isLikely: boolean
}

const minTerminalWidth = 40

/** Joins the lines that a terminal may have broken in the middle of a word: the longest ones. */
export function unwrapLines(lines: readonly string[]): UnwrappedLines | undefined {
  const width = lines.reduce((longest, line) => Math.max(longest, line.length), minTerminalWidth)
  const joined: string[] = []
  for (const [index, line] of lines.entries()) {
    const isRest = lines[index - 1]?.length === width && readSeverity(line) === undefined && !isStackFrame(line.trim())
    joined.push(isRest ? joined.pop() + line : line)
  }
  if (joined.length === lines.length) return undefined
  return { lines: joined, isLikely: joined.length === 1 && (lines.length > 2 || width === 80) }
}
