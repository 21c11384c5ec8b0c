/** Pairs the fields of a format string, such as `%s` and `{table}`, with the arguments that the program puts there. */
import { type Code, getText, listItems, readString, readValue, type TokenRange } from './call-arguments.ts'
import { findStringRange } from './receiving-calls.ts'
import type { SourceCodeRange, StringLiteralPart } from './source-lexer.ts'
import { formatFunctionPattern, type SourceCodeString } from './string-expressions.ts'

/** The range is that of the text which it formats. */
interface Formatting extends SourceCodeRange {
  readonly pattern: RegExp
  readonly values: readonly TokenRange[]
}

/** The groups are a name, or a position that starts at 1. `%%` and `%n` take no argument. */
const percentPattern = /%[%n]|%(?:\((\w{1,60})\)|\[?(\d{1,2})[$\]])?[-+#0-9.]{0,6}[A-Za-z]/g
/** The group is a name, or a position that starts at 0. */
const bracePattern = /\{\{|\}\}|\{(\w{0,60})(?:[!:.[][^{}'\s]{0,60})?\}/g
const escapes = ['%%', '%n', '{{', '}}']

type CodeFile = Code & { readonly language: string }

/** Reads `.format(a, b)`, `% (a, b)`, `% {'a': b}` or `% a` at an index. */
function readSuffix(code: CodeFile, index: number): Omit<Formatting, 'start' | 'end'> | undefined {
  if (getText(code, index) === '%') {
    const values = code.closing.has(index + 1) ? listItems(code, index + 1) : [readValue(code, index + 1)]
    return { pattern: percentPattern, values }
  }
  if (getText(code, index) !== '.' || !/^format(?:ted)?$/.test(getText(code, index + 1))) return undefined
  return { pattern: code.language === 'python' ? bracePattern : percentPattern, values: listItems(code, index + 2) }
}

function listFormattings(code: CodeFile, string: SourceCodeString): readonly Formatting[] {
  const { first, end } = findStringRange(code, string)
  const whole = { start: string.start, end: string.end }
  if (getText(code, first - 1) === '(') {
    const callee = getText(code, first - 2)
    if (getText(code, end) === ',' && formatFunctionPattern.test(callee)) {
      const hasBraces = callee === 'Format' || getText(code, first - 4) === 'MessageFormat'
      return [
        { ...whole, pattern: hasBraces ? bracePattern : percentPattern, values: listItems(code, first - 1).slice(1) },
      ]
    }
    const suffix = getText(code, end) === ')' && readSuffix(code, end + 1)
    if (suffix) return [{ ...whole, ...suffix }]
  }
  // In `"a {}" + "b {}".format(c)`, only the second operand is formatted.
  const formattings: Formatting[] = []
  let { start } = string
  for (let index = first; index <= end; index = (code.closing.get(index) ?? index) + 1) {
    if (getText(code, index) === '+') start = code.tokens[index]!.end
    const suffix = readSuffix(code, index)
    if (suffix) formattings.push({ start, end: code.tokens[index]!.start, ...suffix })
  }
  return formattings
}

function findArgument(code: Code, values: readonly TokenRange[], key: string): SourceCodeRange | undefined {
  const named = values.find(
    ({ first }) => /^[=:]$/.test(getText(code, first + 1)) && (readString(code, first) ?? getText(code, first)) === key,
  )
  const isSpread = values.some(({ first }) => getText(code, first) === '*')
  const value = named ? { ...named, first: named.first + 2 } : values[isSpread ? -1 : Number(key)]
  if (!value || value.end <= value.first) return undefined
  return { start: code.tokens[value.first]!.start, end: code.tokens[value.end - 1]!.end }
}

interface FormattedPart {
  readonly part: StringLiteralPart
  /** Set if the part is a field that gets the plain text of this argument. */
  readonly argument?: SourceCodeRange | undefined
}

/** Returns the parts of a string with an expression for each field. `expand` replaces a part before it is formatted. */
export function splitFormatFields(
  code: CodeFile,
  string: SourceCodeString,
  expand: (part: StringLiteralPart) => readonly StringLiteralPart[],
): readonly FormattedPart[] {
  const formattings = listFormattings(code, string)
  let [current, position] = [0, 0]

  const split = (part: StringLiteralPart, { pattern, values }: Formatting): readonly FormattedPart[] => {
    const parts: FormattedPart[] = []
    let { start } = part
    for (const { 0: field, 1: name, 2: ordinal, index } of code.source.slice(start, part.end).matchAll(pattern)) {
      if (escapes.includes(field)) continue
      if (ordinal) position = Number(ordinal) - 1
      const argument = findArgument(code, values, name || String(position++))
      const range = { start: part.start + index, end: part.start + index + field.length }
      parts.push(
        { part: { kind: 'text', start, end: range.start } },
        { part: { kind: 'expression', ...range }, ...(/^\{\w{0,60}\}$|[%)$\]][sv]$/.test(field) && { argument }) },
      )
      start = range.end
    }
    return [...parts, { part: { ...part, start } }]
  }

  return string.parts.flatMap(written => {
    for (; current < formattings.length && formattings[current]!.end <= written.start; current++) position = 0
    const formatting = formattings[current]
    const isFormatted = formatting !== undefined && formatting.start <= written.start
    return expand(written).flatMap(part => (isFormatted && part.kind === 'text' ? split(part, formatting) : { part }))
  })
}
