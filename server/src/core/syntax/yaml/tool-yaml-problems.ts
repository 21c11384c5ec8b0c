/** Translates the errors of the `yaml` package, whose messages may quote secrets, and finds the cause of the first. */
import type { ErrorCode, YAMLError } from 'yaml'
import type { ToolYamlScan } from './tool-yaml-lexer.ts'
import type { SimpleYamlProblemKind, YamlErrorDetail, YamlLexerProblem } from './yaml-problem.ts'

const kindsByCode: Readonly<Partial<Record<ErrorCode, SimpleYamlProblemKind>>> = {
  BAD_DIRECTIVE: 'unknown-directive',
  BAD_INDENT: 'bad-indentation',
  BLOCK_AS_IMPLICIT_KEY: 'second-colon',
  MULTILINE_IMPLICIT_KEY: 'key-without-colon',
  TAB_AS_INDENT: 'tab-as-blank',
  TAG_RESOLVE_FAILED: 'unreadable-tag',
}

/** For errors whose code is too general. Undefined stands for text that libyaml accepts. */
const kindsByMessage: readonly (readonly [string, SimpleYamlProblemKind | undefined])[] = [
  ['Comments must be separated', undefined],
  ['Implicit map keys need to be followed', 'key-without-colon'],
  ['A block sequence may not be used', 'bad-indentation'],
  ['Sequence item without -', 'list-entry-expected'],
  ['Block scalar header includes', 'block-text-header'],
  ['Not a YAML token', 'unexpected-text'],
  ['Missing closing', 'quote-not-closed'],
  ['Unexpected block-seq-ind', 'misplaced-list-entry'],
  ['flow map', 'brace-block-not-closed'],
  ['Flow map', 'brace-block-not-closed'],
  ['flow sequence', 'bracket-list-not-closed'],
  ['Flow sequence', 'bracket-list-not-closed'],
]

/** Returns undefined for an error that the real tool does not have. */
export function toLexerProblem(error: YAMLError, { text, dialect }: ToolYamlScan): YamlLexerProblem | undefined {
  let [start] = error.pos
  // Some errors are placed at the end of the preceding value.
  while (start < text.length - 1 && ' \r\n'.includes(text[start]!)) start++
  const at = (detail: YamlErrorDetail) => ({ detail, start, end: start + 1 })
  if (error.code === 'BAD_SCALAR_START') return at({ kind: 'cannot-start-value', character: text[start]! })
  if (error.code === 'BAD_ALIAS') return at({ kind: 'name-missing', character: text[start]! })
  if (error.code === 'BAD_DQ_ESCAPE') {
    const character = text[start + 1]!
    if (character === "'" && dialect.allowsEscapedApostrophe) return undefined
    const digits = { x: 2, u: 4, U: 8 }[character]
    return at(
      digits ? { kind: 'escape-without-digits', letter: character, digits } : { kind: 'unknown-escape', character },
    )
  }
  const isKeyError = error.code === 'MULTILINE_IMPLICIT_KEY' || error.message.startsWith('Nested mappings')
  if (isKeyError && text.slice(text.lastIndexOf('\n', start) + 1, start).includes(':'))
    return locateSecondColon(text, start)
  const match = kindsByMessage.find(([message]) => error.message.includes(message))
  const kind = match ? match[1] : (kindsByCode[error.code] ?? 'unexpected-text')
  return kind && at({ kind })
}

/** A value is followed by a colon. If the colon is on a later line, that line is indented too far. */
function locateSecondColon(text: string, valueStart: number): YamlLexerProblem {
  const colonPattern = /:(?=[ \t\r\n]|$)/g
  colonPattern.lastIndex = valueStart
  const colon = colonPattern.exec(text)?.index ?? valueStart
  const lineStart = text.lastIndexOf('\n', colon) + 1
  if (lineStart <= valueStart) return { detail: { kind: 'second-colon' }, start: colon, end: colon + 1 }
  const start = colon - text.slice(lineStart, colon).trimStart().length
  return { detail: { kind: 'bad-indentation' }, start, end: colon }
}

/** Returns the earliest problem, moved to its cause if that is an invisible character or an open quote or bracket. */
export function selectFirstProblem(
  problems: readonly YamlLexerProblem[],
  scan: ToolYamlScan,
): YamlLexerProblem | undefined {
  if (problems.length === 0) return undefined
  const overLimit = problems.find(({ detail }) => detail.kind === 'over-limit')
  if (overLimit) return overLimit
  const first = problems.reduce((earliest, problem) => (problem.start < earliest.start ? problem : earliest))
  const lineStart = scan.text.lastIndexOf('\n', first.start - 1) + 1
  const lineEnd = `${scan.text}\n`.indexOf('\n', first.start)
  const isInvisible = ({ detail, start }: YamlLexerProblem) =>
    (detail.kind === 'tab-as-blank' || detail.kind === 'non-ascii-space') && start >= lineStart && start <= lineEnd
  const cause = findOpenValue(first, lineStart, scan) ?? problems.find(isInvisible) ?? first
  const start = Math.min(cause.start, scan.text.length)
  return { detail: cause.detail, start, end: Math.min(cause.end, scan.text.length) }
}

/**
 * An open quote or bracket takes in the following lines, so the parser fails where it happens to be closed, or at the
 * end of the file.
 */
function findOpenValue(
  problem: YamlLexerProblem,
  lineStart: number,
  { text, multilineValues }: ToolYamlScan,
): YamlLexerProblem | undefined {
  const value = multilineValues.find(({ start, end }) => start <= problem.start && end >= lineStart)
  if (!value) return undefined
  const { start, end } = value
  const opening = text[start]!
  const brackets = openBrackets[opening]
  const isClosed = text[end - 1] === (brackets?.closing ?? opening)
  if (isClosed && (brackets || problem.detail.kind.includes('escape'))) return undefined
  return { detail: { kind: brackets?.kind ?? 'quote-not-closed' }, start, end: start + 1 }
}

const openBrackets: Readonly<Record<string, { readonly closing: string; readonly kind: SimpleYamlProblemKind }>> = {
  '[': { closing: ']', kind: 'bracket-list-not-closed' },
  '{': { closing: '}', kind: 'brace-block-not-closed' },
}
