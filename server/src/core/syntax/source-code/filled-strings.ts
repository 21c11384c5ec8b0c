/**
 * The strings of a source file, with the file's constants in place of their names. `"SELECT * FROM " + TABLE`,
 * `f"SELECT * FROM {TABLE}"` and `String.format("SELECT * FROM %s", TABLE)` then all name their table.
 */
import { memoize } from '../../cache/memoize.ts'
import { type Code, findTokenAt, getText, type TokenRange } from './call-arguments.ts'
import { resolveConstant } from './constants.ts'
import { splitFormatFields } from './format-fields.ts'
import type { ProgrammingLanguage } from './languages.ts'
import { findStringRange, includeFormatting } from './receiving-calls.ts'
import type { SourceCodeRange, StringLiteralPart } from './source-lexer.ts'
import { findSourceCodeStrings, formatFunctionPattern, type SourceCodeString } from './string-expressions.ts'

export interface FilledString extends SourceCodeString {
  /** The constants in it, each with the offset of its string and the place where it is named. */
  readonly constants: readonly { readonly start: number; readonly use: SourceCodeRange }[]
}

/** Constants that name each other twice double in size with every line. Beyond these limits, a name stays unknown. */
const maxDepth = 8
const maxParts = 500

/** Returns the value of a string, with the word `value` for each expression in it. */
export const readStringValue = (source: string, { parts }: Pick<SourceCodeString, 'parts'>): string =>
  parts
    .map(part => {
      if (part.kind === 'escape') return part.value
      return part.kind === 'text' ? source.slice(part.start, part.end) : 'value'
    })
    .join('')

/** Returns the index of the first operand in `("a" + b)` or `String.format("a", b)`. */
function skipWrappers(code: Code, { first, end }: TokenRange): number {
  const open = [0, 1, 3].map(offset => first + offset).find(index => index < end && getText(code, index) === '(')
  const isWrapper =
    open === first ||
    (open !== undefined &&
      formatFunctionPattern.test(getText(code, open - 1)) &&
      /^(?:[sS]tring|fmt|util|textwrap|MessageFormat|format|dedent)$/.test(getText(code, first)))
  return isWrapper ? open! + 1 : first
}

/** Checks for the constant in `INSERT + ONCE`, `FIND % TABLE`, `FIND.format(TABLE)` or `Sprintf(find, table)`. */
function startsWithConstant(code: Code, first: number, depth = 0): boolean {
  const text = (index: number) => getText(code, index)
  const isFormatMethod = (index: number) => text(index) === '.' && text(index + 1).startsWith('format')

  // The name is one token, or three as in `Queries.FIND`.
  const end = text(first + 1) === '.' && !isFormatMethod(first + 1) ? first + 3 : first + 1
  const isOperand =
    ((text(end) === '+' || text(end) === '%') && text(end + 1) !== '=') ||
    isFormatMethod(end) ||
    (text(end) === ',' && text(first - 1) === '(' && formatFunctionPattern.test(text(first - 2)))
  if (!isOperand || text(first - 1) === '.' || depth > maxDepth) return false

  // The name must stand for a string, whose token has an empty text, or for another expression of this kind.
  const value = resolveConstant(code, code.source.slice(code.tokens[first]!.start, code.tokens[end - 1]!.end), first)
  const operand = value ? skipWrappers(code, value) : -1
  return code.tokens[operand] !== undefined && (text(operand) === '' || startsWithConstant(code, operand, depth + 1))
}

/** In cql`… ${ID}` and cql"… $ID", a library binds the value instead of inserting it. */
const isTagged = ({ source }: Code, { start, parts }: SourceCodeString): boolean =>
  /^(?![rbufs]{1,2}["']|raw")\w{1,30}["`]/i.test(source.slice(start, parts[0]!.start))

/** `TABLE`, `{TABLE}`, `${TABLE}` and `$TABLE`. */
const namePattern = /^[${ ]{0,4}([A-Za-z_][\w.]{0,99})[ }]{0,4}$/

export const listFilledStrings = memoize(
  (code: Code & { readonly language: ProgrammingLanguage }): readonly FilledString[] => {
    const { source, tokens } = code
    const strings = findSourceCodeStrings(source, code.language, tokens, index => startsWithConstant(code, index))
    const byStart = new Map(strings.map(string => [string.start, string]))
    const filled = new Map<SourceCodeString, FilledString>()

    /** Returns the filled string that a name stands for, if that string is the whole value of the name. */
    function findConstant({ start, end }: SourceCodeRange, depth: number): FilledString | undefined {
      const name = depth < maxDepth ? namePattern.exec(source.slice(start, end))?.[1] : undefined
      const value = name === undefined ? undefined : resolveConstant(code, name, findTokenAt(code, start))
      const string = value && byStart.get(tokens[skipWrappers(code, value)]?.start ?? -1)
      const isWholeValue = string && includeFormatting(code, findStringRange(code, string)).end >= value.end
      return isWholeValue ? fill(string, depth + 1) : undefined
    }

    /** Replaces the parts of a string that name a constant, and notes which constants it used. */
    function fill(string: SourceCodeString, depth: number): FilledString {
      if (filled.has(string)) return filled.get(string)!
      // A string that names itself finds this empty one.
      filled.set(string, { ...string, parts: [], constants: [] })

      const constants: FilledString['constants'][number][] = []
      let size = 0
      const expand = (part: StringLiteralPart, use: SourceCodeRange = part): readonly StringLiteralPart[] => {
        const canExpand = part.kind === 'expression' && size < maxParts && !isTagged(code, string)
        const constant = canExpand ? findConstant(use, depth) : undefined
        const value = constant && constant.parts.length < maxParts ? readStringValue(source, constant) : ''
        // An empty string is a default, which a subclass or a setting replaces.
        if (!constant || value === '') return [part]

        size += constant.parts.length + constant.constants.length
        constants.push({ start: constant.start, use }, ...constant.constants.slice(0, maxParts))
        // Many queries share the name of a table or column, so a finding about it belongs in the query.
        const isName = /^[\w.]{1,99}$/.test(value) && constant.parts.every(({ kind }) => kind !== 'expression')
        return isName ? [{ ...part, kind: 'escape', value }] : constant.parts
      }

      const parts = splitFormatFields(code, string, expand).flatMap(({ part, argument }) =>
        argument ? expand(part, argument) : part,
      )
      const result = { ...string, parts, constants }
      filled.set(string, result)
      return result
    }

    return strings.map(string => fill(string, 0))
  },
)
