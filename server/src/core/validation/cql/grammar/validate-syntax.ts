/**
 * Validates the syntax of keyspace and table statements as the parser of each Cassandra version does, and reports the
 * token at which a statement is rejected.
 *
 * Covers USE, and CREATE, ALTER and DROP of KEYSPACE, SCHEMA, TABLE and COLUMNFAMILY. As in Cassandra, semantic errors
 * that the parser itself raises (a duplicate property, a bind variable, `frozen<int>`) count as syntax errors.
 */

import { memoizeByKey } from '../../../cache/memoize.ts'
import { ddlObjectKeywords, hasCqlConstruct } from '../../../catalog/cql-grammar-changes.ts'
import { allVersionSeries, type VersionSeries } from '../../../catalog/versions/version-series.ts'
import { containsControlStructure, containsPlaceholder } from '../../../source/placeholder.ts'
import { getSpanText } from '../../../source/span.ts'
import { findClosestName, isTypoOf } from '../../../strings/closest-name.ts'
import { consumeCqlSymbol, consumeCqlWord, isCqlWord, peekCqlToken } from '../../../syntax/cql/cursor.ts'
import { findHiddenStatement } from '../../../syntax/cql/hidden-statements.ts'
import { type CqlToken, tokenizeCql } from '../../../syntax/cql/lexer.ts'
import { fillPlaceholders, joinPlaceholders, mayBeTemplateSyntax } from '../../../syntax/cql/placeholders.ts'
import { isStatementKeyword } from '../../../syntax/cql/statement-splitter.ts'
import type { CqlStatement } from '../../../syntax/cql/syntax-tree.ts'
import type { CqlTokenTree } from '../../../syntax/cql/token-tree.ts'
import { expectKeyspace, parseKeyspaceStatement, parseTableStatement } from './keyspaces-and-tables.ts'
import { type CqlExpectation, type CqlGrammarCursor, consumeCqlToken, failCqlSyntax } from './parser-primitives.ts'

export type CqlSyntaxResult =
  | { readonly accepted: true }
  /** A template may explain what is wrong with the statement, or it is of a kind that is not validated. */
  | { readonly accepted: undefined }
  | (CqlExpectation & {
      readonly accepted: false
      /** `duplicate-property` and `duplicate-key` are also semantic errors. Every other error is `grammar`. */
      readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
      /** The offsets of the rejected token. The range is empty at the end of the statement. */
      readonly start: number
      readonly end: number
    })

const missingSemicolon = { note: 'a `;` is missing', mistake: 'missing-semicolon' } as const

const notValidated: CqlSyntaxResult = { accepted: undefined }

/** Validates the syntax of a statement from a parsed file. */
export const validateCqlSyntax = memoizeByKey((statement: CqlStatement, series: VersionSeries): CqlSyntaxResult => {
  const result =
    'tree' in statement
      ? validateTokens(statement.span.file.text, statement.tree, series)
      : (validateFields(statement, series) ?? validateUnparsed(statement))
  return result.accepted === undefined ? validateEnd(statement) : result
})

/** Checks whether any version accepts a statement. The newest accepts nearly all that an older one does. */
export function hasValidSyntax(statement: CqlStatement): boolean {
  for (const series of allVersionSeries.toReversed()) {
    const result = validateCqlSyntax(statement, series)
    if (result.accepted !== false) return true
    // The parser of 3.11 accepts this, but no node does.
    if (result.mistake === 'second-primary-key') return false
  }
  return false
}

/** The fields of a type are declared like columns. Only what follows a whole field is reported, such as NOT NULL. */
function validateFields({ span, placeholder }: CqlStatement, series: VersionSeries): CqlSyntaxResult | undefined {
  const { file, start, end } = span
  if (placeholder || !/^(?:create|alter)\s{1,99}type\s/i.test(file.text.slice(start, start + 120))) return undefined
  const tokens = tokenizeCql(file.text, start, end).map((token, i) => (i === 1 ? { ...token, text: 'table' } : token))
  const result = parseTokens(file.text, tokens, end, series)
  return result.accepted === false && result.followsColumn && file.text[result.start] !== '<' ? result : undefined
}

/** Reports a statement for a type, index or view that runs into the next one. */
function validateEnd(statement: CqlStatement): CqlSyntaxResult {
  const text = getSpanText(statement.span)
  const next =
    /^(?:create|alter|drop)\s{1,99}(?:type|index|custom|materialized)\s/i.test(text) && findHiddenStatement(statement)
  if (!next || containsControlStructure(text)) return notValidated
  if (mayBeTemplateSyntax(tokenizeCql(next.file.text, statement.span.start, next.start), next.start))
    return notValidated
  const end = next.start + getSpanText(next).search(/\W|$/)
  return {
    accepted: false,
    reason: 'grammar',
    start: next.start,
    end,
    expected: 'the end of the statement',
    ...missingSemicolon,
  }
}

/** Validates a statement that has no token tree. Reports only typos that cannot be part of any other statement. */
function validateUnparsed(statement: CqlStatement): CqlSyntaxResult {
  const { file, start, end } = statement.span
  const text = file.text.slice(start, Math.min(end, start + 1000))
  const verb = statement.kind === 'broken' ? findMisspelledVerb(text) : undefined
  if (verb)
    return { accepted: false, reason: 'grammar', start, end: start + text.search(/\s/), expected: `\`${verb}\`` }
  if (statement.kind === 'broken' && !containsPlaceholder(text))
    return validateTrailingText(text, file.text.slice(statement.from, start), start)
  return statement.kind === 'other' ? validateObjectType(text, start) : notValidated
}

/** Finds CREATE in `CRAETE TABLE shop.orders (`, but not in prose such as `Created table orders (see above)`. */
function findMisspelledVerb(text: string): string | undefined {
  const word =
    /^(\w{3,7})\s{1,9}(?:table|keyspace|type)\s{1,9}(?:if\s|[{$<]|[\w.]{1,99}\s{0,9}(?:\(|with\s|add\s))/i.exec(
      text,
    )?.[1]
  return word && !/e[ds]$|^after$/i.test(word) ? ['CREATE', 'ALTER'].find(verb => isTypoOf(word, verb)) : undefined
}

/**
 * Reports text that follows a `;` on the same line and does not start a statement, which means that the `;` came too
 * early. Other text outside statements could be anything, including prose.
 */
function validateTrailingText(text: string, precedingText: string, start: number): CqlSyntaxResult {
  const word = /^[A-Za-z]\w*/.exec(text)?.[0]
  if (word === undefined || start === precedingText.length || !/^[ \t;]*$/.test(precedingText)) return notValidated
  return { accepted: false, reason: 'grammar', start, end: start + word.length, expected: 'no `;` before it' }
}

/**
 * Reports a misspelled object type, as in `CREATE TABEL`. Only the keywords for keyspaces and tables are matched,
 * because shorter ones would also match prose.
 */
function validateObjectType(text: string, start: number): CqlSyntaxResult {
  const [verbPrefix, word] = /^(?:create|alter|drop)\s+(?=([a-z]\w*))/i.exec(text) ?? []
  if (word === undefined || ddlObjectKeywords.has(word.toLowerCase())) return notValidated
  const suggestion = findClosestName(word, ['table', 'keyspace', 'columnfamily'])
  if (suggestion === undefined) return notValidated
  const wordStart = start + verbPrefix!.length
  return {
    accepted: false,
    reason: 'grammar',
    start: wordStart,
    end: wordStart + word.length,
    expected: `\`${suggestion.toUpperCase()}\``,
  }
}

export function validateTokens(text: string, tree: CqlTokenTree, series: VersionSeries): CqlSyntaxResult {
  // A tag before the first word, such as `{% if … %}`, is not a part of the statement.
  const tokens = tree.tokens.some(({ kind }) => kind === 'placeholder')
    ? joinPlaceholders(tree.tokens.filter(({ kind }, i) => i >= tree.firstIndex || kind !== 'placeholder'))
    : tree.tokens
  const result = parseTokens(text, tokens === tree.tokens ? tokens : fillPlaceholders(tokens), tree.end, series)
  return result.accepted === false && mayBeTemplateSyntax(tokens, result.start) ? notValidated : result
}

function parseTokens(text: string, tokens: readonly CqlToken[], end: number, series: VersionSeries): CqlSyntaxResult {
  const invalidToken = tokens.find(token => token.kind === 'refused')
  const usableTokens = invalidToken ? tokens.filter(token => token.kind !== 'refused' || token.end >= end) : tokens
  const cursor: CqlGrammarCursor = { text, tokens: usableTokens, index: 0, series, end, error: undefined, depth: 0 }
  const isValid = parseStatement(cursor)
  if (isValid === undefined) return notValidated
  if (isValid && !cursor.error) {
    while (consumeCqlSymbol(cursor, ';'));
    const cause = startsStatement(cursor) && missingSemicolon
    if (peekCqlToken(cursor))
      failCqlSyntax(cursor, { expected: 'the end of the statement', ...cause, followsColumn: true })
  }
  const error = cursor.error
  if (invalidToken && (!error || invalidToken.start <= error.start))
    return {
      accepted: false,
      reason: 'grammar',
      start: invalidToken.start,
      end: invalidToken.end,
      expected: describeExpectedToken(invalidToken),
    }
  return error ? { accepted: false, ...error } : { accepted: true }
}

/** In `DROP a DROP b`, the second DROP starts no statement. */
function startsStatement(cursor: CqlGrammarCursor): boolean {
  const [first, second] = [peekCqlToken(cursor), peekCqlToken(cursor, 1)]
  if (isCqlWord(first, 'alter', 'drop')) return ddlObjectKeywords.has(second?.text ?? '')
  return first?.kind === 'word' && first.text !== 'add' && first.text !== 'comment' && isStatementKeyword(first.text)
}

export function describeExpectedToken(token: CqlToken): string {
  if (token.text === "'" || token.text === '"' || token.text === '$$') return `a closing \`${token.text}\``
  if (token.text === '--' || token.text === '//') return 'a line break after the comment'
  if (token.text === '/*') return 'a closing `*/`'
  if (token.text === '*/') return 'no nested comment'
  if (token.text === '#') return 'a comment that begins with `--`, `//` or `/*`'
  return 'this character only inside quotes'
}

/**
 * Parses a statement. Returns true if it is valid so far, false if it is rejected, and undefined if its kind is not
 * validated.
 */
function parseStatement(cursor: CqlGrammarCursor): boolean | undefined {
  const verb = peekCqlToken(cursor)
  const object = peekCqlToken(cursor, 1)
  if (consumeCqlWord(cursor, 'use')) return expectKeyspace(cursor)
  if (!verb || !isCqlWord(verb, 'create', 'alter', 'drop') || object?.kind !== 'word') return undefined

  cursor.index++
  switch (object.text) {
    case 'schema':
      if (!hasCqlConstruct('schema-for-keyspace', cursor.series)) return failCqlSyntax(cursor, '`KEYSPACE`')
      return consumeCqlToken(cursor) && parseKeyspaceStatement(cursor, verb.text)
    case 'keyspace':
      return consumeCqlToken(cursor) && parseKeyspaceStatement(cursor, verb.text)
    case 'table':
    case 'columnfamily':
      return consumeCqlToken(cursor) && parseTableStatement(cursor, verb.text)
    // The plural is valid only after DESCRIBE. It is reported here, so that it does not pass as an unchecked kind.
    case 'keyspaces':
    case 'schemas':
      return failCqlSyntax(cursor, '`KEYSPACE`')
    case 'tables':
    case 'columnfamilies':
      return failCqlSyntax(cursor, '`TABLE`')
    default:
      return undefined
  }
}
