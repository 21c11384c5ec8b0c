/** Keyspace statements in the string literals of source code. Every character keeps its position in the file. */

import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  mapVerbatimText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { mentionsKeyspaceStatement } from '../../syntax/cql/schema-candidates.ts'
import { splitCqlStatements } from '../../syntax/cql/statement-splitter.ts'
import type { ProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import type { StringLiteralPart } from '../../syntax/source-code/source-lexer.ts'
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
  for (const expression of findSourceCodeStrings(file.text, language)) {
    if (!mayBeExecuted(expression) || !hasKeyspaceText(file, expression)) continue
    const value = evaluateString(file, expression)
    const cql = normalizeFormatPlaceholders(replaceFormatMarkers(value, markers))
    for (const statement of extractKeyspaceStatements(
      cql,
      findStatementStarts(cql.text).slice(0, maxStatementsPerFile),
    ))
      statements.push(nameAfterArgument(replaceBindMarkers(statement), file, expression))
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

const positionalNamePattern = /^\w+\s+keyspace\s+(?:if\s+not\s+exists\s+)?"?(?=\$\{value\})/i
const firstArgumentPattern =
  /^\s{0,99}(?:%\s{0,9}\(?|,|\(\s{0,99})\s{0,99}["']?([A-Za-z_][\w.]{0,60})["']?\s{0,99}[,)\n]/

/** Names a `%s` or `{}` keyspace after its argument, so that the keyspaces of different programs can be told apart. */
function nameAfterArgument(statement: MappedText, file: SourceFile, expression: SourceCodeString): MappedText {
  const start = positionalNamePattern.exec(statement.text)?.[0].length
  if (start === undefined) return statement
  const end = statement.text.indexOf('}', start) + 1
  const span = findMappedSpan(sliceMappedText(statement, start, end))!
  const literalEnd = expression.parts.at(-1)!.end
  const following = file.text.slice(literalEnd, literalEnd + 300).replace(/^["'`]{1,3}(?:\.format(?:ted)?)?/, '')
  const isFirstField = !/[%{]/.test(file.text.slice(expression.start, span.start)) && /^[%{]/.test(getSpanText(span))
  const name = (isFirstField ? firstArgumentPattern.exec(following)?.[1] : undefined) ?? 'keyspace'
  return concatMappedText([
    sliceMappedText(statement, 0, start),
    createCqlPlaceholder(name, span),
    sliceMappedText(statement, end),
  ])
}
