/**
 * Parser for jvm*.options files, which finds the lines that become JVM flags. The flags are interpreted in
 * model/node/jvm-facts.ts.
 */

import { containsPlaceholder, hasTemplateSuffix, stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findMarkerEnd, findMergeConflict, type MergeConflict } from '../merge-conflict.ts'
import { maskTemplateTags } from '../template-tags.ts'
import { isCassandraJvmOptions } from './detection.ts'

export interface JvmOptionLine {
  /** The trimmed text of the line. Comment lines are omitted. */
  readonly text: string
  readonly span: Span
  readonly placeholder: boolean
  /** The line has `-` in its first column. The startup scripts select lines with `grep "^-"` and ignore all others. */
  readonly passedToJvm: boolean
  /** The line is not inside a condition that cannot be evaluated. */
  readonly unconditional: boolean
}

export interface ParsedJvmOptions {
  readonly kind: 'jvm-options'
  readonly file: SourceFile
  /**
   * The Java version in the file name: 11 for `jvm11-server.options`, undefined for `jvm.options` and
   * `jvm-server.options`.
   */
  readonly java: number | undefined
  /** `clients` files configure the tools, not the server. */
  readonly audience: 'server' | 'clients'
  readonly lines: readonly JvmOptionLine[]
  /**
   * The file's name, directory or text shows that it belongs to Cassandra. Otherwise only a node next to it can show
   * that.
   */
  readonly belongsToCassandra: boolean
  readonly template: boolean
  readonly problems: readonly MergeConflict[]
}

/** A variable assignment that is not commented out, such as `MAX_HEAP_SIZE="4G"`. */
export interface ScriptAssignment {
  readonly name: string
  readonly value: string
  readonly span: Span
  /** The span of the value, without quotes. */
  readonly valueSpan: Span
  /** The value contains a variable, a command substitution or a template placeholder, so it is unknown. */
  readonly placeholder: boolean
  /** The assignment is not inside a function, or a condition that cannot be evaluated. */
  readonly unconditional: boolean
}

export interface ScriptFlag extends JvmOptionLine {
  /** The assignment to JVM_OPTS or JVM_EXTRA_OPTS that has the flag. */
  readonly assignment: ScriptAssignment
}

export interface ParsedEnvironmentScript {
  readonly kind: 'cassandra-env'
  readonly file: SourceFile
  readonly assignments: readonly ScriptAssignment[]
  /**
   * The flags added by `JVM_OPTS="$JVM_OPTS -X…"`, one entry per flag. Flags in comments or under a condition that is
   * certainly false are omitted.
   */
  readonly flags: readonly ScriptFlag[]
  /** The variables and placeholders among those flags, such as `$JVM_OPTS`. Each may stand for any flags. */
  readonly expansions: readonly Span[]
  /** The commands and functions that the script calls, such as `configure_jmx`. */
  readonly calls: readonly { readonly name: string; readonly span: Span }[]
  readonly template: boolean
  readonly problems: readonly MergeConflict[]
}

/** Parses every line that is neither empty nor a comment, whether or not the startup script passes it to the JVM. */
export function parseJvmOptions(file: SourceFile): ParsedJvmOptions {
  const name = baseName(stripTemplateSuffix(file.path))
  const version = /^jvm(\d+)/.exec(name)?.[1]
  const conflict = findMergeConflict(file)

  const lines: JvmOptionLine[] = []
  const masked = maskTemplateTags(file)
  for (const [start, end] of conflict ? [] : splitLineRanges(masked.text)) {
    const raw = masked.text.slice(start, end)
    const text = raw.trim()
    if (text === '' || text.startsWith('#') || findMarkerEnd(file.text, start) !== undefined) continue
    if (masked.listTags(start, end).some(({ kind }) => kind === 'statement')) continue

    const indent = raw.length - raw.trimStart().length
    lines.push({
      text,
      span: { file, start: start + indent, end: start + indent + text.length },
      placeholder: containsPlaceholder(text),
      passedToJvm: raw.startsWith('-'),
      unconditional: !masked.isConditional(start),
    })
  }

  return {
    kind: 'jvm-options',
    file,
    java: version === undefined ? undefined : Number(version),
    audience: /clients/.test(name) ? 'clients' : 'server',
    lines,
    belongsToCassandra: isCassandraJvmOptions(file),
    template: hasTemplateSuffix(file.path) || (!conflict && masked.hasStatements),
    problems: conflict ? [conflict] : [],
  }
}

function* splitLineRanges(text: string): Generator<[number, number]> {
  let start = 0
  while (start < text.length) {
    const next = text.indexOf('\n', start)
    const end = next < 0 ? text.length : next
    yield [start, end > start && text[end - 1] === '\r' ? end - 1 : end]
    start = end + 1
  }
}
