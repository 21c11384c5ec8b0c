/** Detects whether a text is CQL, by its whole statements. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { mayContainConsistencyClause } from './consistency-clauses.ts'
import { hasCqlshPrompt } from './hidden-statements.ts'
import { tokenizeCql } from './lexer.ts'
import type { StatementOutline } from './other-languages.ts'
import { countSqlSigns, findOtherDatabase, isCypher, isOnlyCql, outlineStatement } from './other-languages.ts'
import { type CqlStatementRange, splitCqlStatements } from './statement-splitter.ts'

/** Returns a text without its comments and the contents of its strings. Line breaks are preserved. */
export function stripCqlCommentsAndStrings(text: string): string {
  let stripped = ''
  let previousEnd = 0
  for (const { kind, start, end } of tokenizeCql(text, 0, text.length)) {
    stripped += collapseWhitespace(text.slice(previousEnd, start))
    stripped += kind === 'string' ? "''" : text.slice(start, end)
    previousEnd = end
  }
  return stripped
}

/** Reduces the gap between two tokens to nothing, a space or a line break. */
function collapseWhitespace(gap: string): string {
  if (gap === '') return ''
  return gap.includes('\n') ? '\n' : ' '
}

/** What the statements of a text say about its language. */
export interface LanguageSigns {
  /** Some statement exists only in CQL. */
  readonly isOnlyCql: boolean
  /** Some statement changes a schema, or selects a keyspace, in a way that CQL shares with SQL. */
  readonly hasSchemaStatement: boolean
  /** No statement starts like one of CQL, although there are some. */
  readonly isUnknown: boolean
  readonly isCypher: boolean
  /** The most kinds of SQL in one statement. */
  readonly sqlSigns: number
  /** The first statement in the CQL of another database. */
  readonly otherDatabase: { readonly program: string; readonly isKeyspace: boolean } | undefined
}

const schemaStatementPattern =
  /^(?:(?:create|alter|drop) (?:tables?|materialized view|type|(?:custom )?index) |use \S{1,99} (?:; |select |$))/

/** A statement with a misspelled verb, or one that follows a heading or a prompt. */
const containsStatement = ({ text }: StatementOutline): boolean =>
  (/\w (?:keyspace|table) /.test(text) && / (?:\(|with) /.test(text)) ||
  text.includes('insert into ') ||
  (/\bs[elct]{4,6} /.test(text) && text.includes(' from '))

/** The consistency clause of CQL 1 and 2, which no other language has. */
const legacyConsistencyPattern =
  /\b(?:using|with)\s+consistency\s+(?:level\s+)?(?:any|one|two|three|all|(?:local_|each_)?quorum|local_one)\b/i

export function computeLanguageSigns(text: string): LanguageSigns {
  const { statements, dataExtents } = splitCqlStatements(text)
  const outlines = statements.map(({ start, end }) => outlineStatement(text, start, end))
  const isKnown = ({ kind }: CqlStatementRange, i: number) => kind !== 'broken' || containsStatement(outlines[i]!)
  const truncates = dataExtents.some((start, i) => i % 3 === 1 && /^truncate/i.test(text.slice(start, start + 8)))
  const other = outlines.find(findOtherDatabase)
  return {
    isOnlyCql: outlines.some(isOnlyCql) || hasCqlshPrompt(text),
    hasSchemaStatement:
      truncates ||
      outlines.some(outline => schemaStatementPattern.test(outline.text)) ||
      (mayContainConsistencyClause(text) && legacyConsistencyPattern.test(text)),
    isUnknown: dataExtents.length === 0 && statements.length > 0 && !statements.some(isKnown),
    isCypher: outlines.some(isCypher),
    sqlSigns: outlines.reduce((most, outline) => Math.max(most, countSqlSigns(outline)), 0),
    otherDatabase:
      other === undefined
        ? undefined
        : { program: findOtherDatabase(other)!, isKeyspace: /^\w+ keyspace /.test(other.text) },
  }
}

export const getLanguageSigns = memoize(({ text }: SourceFile): LanguageSigns => computeLanguageSigns(text))

const showsCql = ({ isOnlyCql, hasSchemaStatement, isCypher, sqlSigns }: LanguageSigns): boolean =>
  isOnlyCql || (hasSchemaStatement && !isCypher && sqlSigns === 0)

/** Returns whether a text without a telling name has schema statements that can be CQL. */
export const looksLikeCql = (text: string): boolean => showsCql(computeLanguageSigns(text))

/** A `.cql` file is CQL unless its statements show another language. Any database may have `.ddl` files. */
export function isCqlFile(file: SourceFile): boolean {
  const signs = getLanguageSigns(file)
  if (signs.isOnlyCql) return true
  return !signs.isUnknown && !signs.isCypher && (signs.sqlSigns === 0 || !/\.ddl(?:\.\w+)?$/i.test(file.path))
}
