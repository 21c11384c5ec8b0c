/** Keyspace statements in the string literals of source code. Every character keeps its position in the file. */

import { lazy } from '../../cache/memoize.ts'
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  mapVerbatimText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import { splitCqlStatements } from '../../syntax/cql/statement-splitter.ts'
import { type Code, createCode, findTokenAt, readString } from '../../syntax/source-code/call-arguments.ts'
import { resolveConstant } from '../../syntax/source-code/constants.ts'
import type { ProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { type StringLiteralPart, tokenizeSourceCode } from '../../syntax/source-code/source-lexer.ts'
import {
  findSourceCodeStrings,
  mayBeExecuted,
  type SourceCodeString,
} from '../../syntax/source-code/string-expressions.ts'
import { extractKeyspaceStatements, maxStatementsPerFile } from './keyspace-statement.ts'
import {
  createCqlPlaceholder,
  findReplaceCallSearchStrings,
  normalizeFormatPlaceholders,
  replaceFormatMarkers,
  replaceInMappedText,
  toCqlPlaceholder,
} from './placeholders.ts'

export function findCqlInSourceCode(file: SourceFile, language: ProgrammingLanguage): readonly MappedText[] {
  const markers = findReplaceCallSearchStrings(file.text)
  const statements: MappedText[] = []
  const getCode = lazy(() => createCode(file.text, tokenizeSourceCode(file.text, language)))
  for (const expression of findSourceCodeStrings(file.text, language)) {
    if (!mayBeExecuted(expression) || !hasKeyspaceText(file, expression)) continue
    const value = evaluateString(file, expression)
    const cql = normalizeFormatPlaceholders(replaceFormatMarkers(value, markers))
    for (const statement of extractKeyspaceStatements(
      cql,
      findStatementStarts(cql.text).slice(0, maxStatementsPerFile),
    ))
      statements.push(nameKeyspace(replaceBindMarkers(statement), getCode(), expression))
    if (statements.length >= maxStatementsPerFile) break
  }
  return statements
}

function hasKeyspaceText({ text }: SourceFile, { parts }: SourceCodeString): boolean {
  return parts.some(({ kind, start, end }) => kind === 'text' && mentionsKeyspaceStatement(text.slice(start, end)))
}

/** Returns the value of a string, with a placeholder for each expression in it. */
export const evaluateString = (file: SourceFile, { parts }: SourceCodeString): MappedText =>
  concatMappedText(parts.map(part => evaluatePart(file, part)))

function evaluatePart(file: SourceFile, part: StringLiteralPart): MappedText {
  const span = createSpan(file, part.start, part.end)
  if (part.kind === 'escape') return createComputedMappedText(part.value, span)
  return part.kind === 'text' ? mapVerbatimText(span) : createCqlPlaceholder(getSpanText(span), span)
}

/** A statement starts the string, follows another statement, or is the argument of `cqlsh -e`. Prose is skipped. */
function findStatementStarts(cql: string): readonly number[] {
  const option = /\s(?:-e|--execute)[\s=]+"/.exec(cql)
  const offset = option && cql.includes('cqlsh') ? option.index + option[0].length : 0
  return splitCqlStatements(cql.slice(offset))
    .statements.filter(({ kind }) => kind === 'create-keyspace' || kind === 'alter-keyspace')
    .map(({ start }) => offset + start)
}

/** A bare word or bind marker as a value is invalid CQL, so the program must substitute it: `'dc1': RF`, `'dc1': ?`. */
const substitutedValuePattern = /(?<=':\s{0,9})(?:\?|[:@]?[A-Z_]{2,40}@?|[:@]\w{1,40}@?)(?=\s{0,200}[,}])/g

function replaceBindMarkers(statement: MappedText): MappedText {
  return replaceInMappedText(statement, substitutedValuePattern, toCqlPlaceholder)
}

const variableNamePattern = /^\w+\s+keyspace\s+(?:if\s+not\s+exists\s+)?"?(?=\$\{)/i
const firstArgumentPattern =
  /^\s{0,99}(?:%\s{0,9}\(?|,|\(\s{0,99})\s{0,99}["']?([A-Za-z_][\w.]{0,60})["']?\s{0,99}[,)\n]/

/**
 * Gives a keyspace the value of the constant that names it. Any other `%s` or `{}` is named after its argument, so that
 * the keyspaces of different programs can be told apart.
 */
function nameKeyspace(statement: MappedText, code: Code, expression: SourceCodeString): MappedText {
  const start = variableNamePattern.exec(statement.text)?.[0].length
  if (start === undefined) return statement
  const end = statement.text.indexOf('}', start) + 1
  const field = sliceMappedText(statement, start, end)
  const span = findMappedSpan(field)
  if (!span) return statement
  const isPositional = field.text.slice(2, -1) === 'value'
  const isInserted = expression.parts.some(part => part.kind === 'expression' && part.start === span.start)
  const written = isInserted ? getSpanText(span).replace(/[${} ]/g, '') : findFirstArgument(span, expression)
  const constant = written === undefined ? undefined : resolveConstant(code, written, findTokenAt(code, span.start))
  const value = (constant && constant.end === constant.first + 1 && readString(code, constant.first)) || ''
  const unresolved = isPositional ? createCqlPlaceholder((!isInserted && written) || 'keyspace', span) : field
  const name = /^[a-z]\w{0,47}$/i.test(value) ? createComputedMappedText(value, span) : unresolved
  return concatMappedText([sliceMappedText(statement, 0, start), name, sliceMappedText(statement, end)])
}

/** Returns the argument that fills a format field, if that is the first in its string. */
function findFirstArgument(field: Span, { start, parts }: SourceCodeString): string | undefined {
  const { text } = field.file
  const { end } = parts.at(-1)!
  const following = text.slice(end, end + 300).replace(/^["'`]{1,3}(?:\.format(?:ted)?)?/, '')
  const isFirst =
    !/[%{]/.test(text.slice(start, field.start)) && /^(?:%[a-z]|%1\$|%\[1|\{0?[}!:])/.test(getSpanText(field))
  return isFirst ? firstArgumentPattern.exec(following)?.[1] : undefined
}
