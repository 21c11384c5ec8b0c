/**
 * Detects whether a text is CQL. If its statements are inconclusive, the text must also be free of constructs that CQL
 * does not have.
 */

import { substringBefore } from '../../strings/trim.ts'
import { mayContainConsistencyClause } from './consistency-clauses.ts'
import { findCqlCommentEnd, tokenizeCql } from './lexer.ts'
import { splitCqlStatements } from './statement-splitter.ts'

/** Builds a regex alternation from comma-separated phrases. A space matches any whitespace. */
const oneOf = (phrases: string): string => `(?:${phrases.split(', ').join('|').replaceAll(' ', '\\s+')})`

const typesWithLength = oneOf('varchar, varchar2, number, char, nchar, decimal, numeric, datetime')
const foreignTypes = oneOf('integer, datetime, real, money, nvarchar, clob, bytea, jsonb')
const columnKeywords = oneOf(
  'foreign key, references, unique, on delete, auto_?increment, serial, bigserial, smallserial',
)
const scriptKeywords = oneOf(
  'engine\\s*=, or replace procedure, or replace package, or replace trigger, or replace view',
)
const vendorKeywords = oneOf('delimiter, plpgsql, periodic commit, load csv')
const defaultValues = oneOf("now\\b, true\\b, false\\b, null\\b, [\\d'], current_, nextval, getdate, sysdate")
const leadingKeywords = oneOf('match, merge, library, context, using fhir, using qdm, using quick, define')

/** Constructs of SQL dialects, Cypher and Clinical Quality Language that CQL does not have. */
const otherLanguagePattern = new RegExp(
  [
    `\\b${typesWithLength}\\s*\\(\\s*\\d`,
    `\\b${foreignTypes}\\s*[,)]`,
    `\\bnot\\s+null\\b(?!\\s+(?:primary|and)\\b)`,
    `\\b${columnKeywords}\\b`,
    `\\b${scriptKeywords}\\b`,
    `\\b${vendorKeywords}\\b`,
    `\\bdefault\\s+${defaultValues}`,
    `^[ \\t]*${leadingKeywords}\\b`,
    '^go[ \\t]*$',
  ].join('|'),
  'im',
)

/** The length of the prefix that is used to detect the language. */
const detectionPrefixLength = 200_000

/** Returns the start of a text without its comments and the contents of its strings. Line breaks are preserved. */
export function stripCqlCommentsAndStrings(text: string): string {
  let stripped = ''
  let previousEnd = 0
  for (const { kind, start, end } of tokenizeCql(text, 0, Math.min(text.length, detectionPrefixLength))) {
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

/** The consistency clause of CQL 1 and 2, which no other language has. */
const legacyConsistencyPattern =
  /\b(?:using|with)\s+consistency\s+(?:level\s+)?(?:any|one|two|three|all|(?:local_|each_)?quorum|local_one)\b/i

/** Returns whether a text is `USE keyspace`, either alone or followed by a SELECT because the `;` is missing. */
function isUseStatement(text: string): boolean {
  const match = /^use\s+(?:\w+|"[^"\n]*"|'[^'\n]*')/i.exec(text)
  const rest = match && substringBefore(text.slice(match[0].length), ';')
  return (
    rest !== null &&
    (rest.trim() === '' ||
      /\bfrom\b/i.test(
        rest
          .split(/\bselect\b/i)
          .slice(1)
          .join(' '),
      ))
  )
}

/** Returns the text after the first word and any comments that follow it. */
function dropFirstWord(text: string): string {
  let offset = /^\w*/.exec(text)![0].length
  for (let next = offset; ; offset = next) {
    while (/\s/.test(text[next] ?? '')) next++
    next = findCqlCommentEnd(text, next) ?? next
    if (next === offset) return text.slice(offset)
  }
}

const objectName = '[\\w."]{1,200}'

/** Statements about views, types and indexes. The patterns exclude Cypher's `CREATE INDEX ON :Label(property)`. */
const migrationPattern = new RegExp(
  `^(?:${[
    '(?:create|alter|drop) materialized view ',
    `create type (?:if not exists )?${objectName}\\s{0,9}\\(`,
    `alter type (?:if exists )?${objectName} (?:add|rename) `,
    `drop (?:type|index) (?:if exists )?${objectName}\\s{0,9}(?:;|$)`,
    `create (?:custom )?index (?:if not exists )?(?:${objectName} )?on ${objectName}\\s{0,9}\\(`,
  ]
    .join('|')
    .replaceAll(' ', '\\s{1,99}')})`,
  'i',
)

/**
 * Returns whether a text contains Cassandra statements. The `.cql` extension alone proves nothing.
 *
 * CREATE, ALTER or DROP of a KEYSPACE or COLUMNFAMILY is conclusive. Other schema statements, TRUNCATE and USE
 * count only if nothing indicates another language.
 */
export function looksLikeCql(text: string): boolean {
  let isCertain = false
  let isLikely = false
  const { dataExtents } = splitCqlStatements(text, range => {
    if (/-(?:keyspace|table)$/.test(range.kind)) {
      const prefix = text.slice(range.start, range.start + 400)
      isCertain = /^(?:keyspaces?|columnfamily)\b/i.test(dropFirstWord(prefix))
      if (!isCertain)
        isCertain = /\b(?:replication|compaction|gc_grace_seconds|clustering\s+order\s+by)\b/i.test(
          text.slice(range.start, range.end),
        )
      isLikely = true
    } else {
      const prefix = text.slice(range.start, Math.min(range.end, range.start + 400))
      isLikely ||= range.kind === 'use' ? isUseStatement(prefix) : migrationPattern.test(prefix)
    }
    return !isCertain
  })
  for (let i = 0; i < dataExtents.length && !isLikely; i += 3)
    isLikely = text.slice(dataExtents[i + 1], dataExtents[i + 1]! + 8).toLowerCase() === 'truncate'
  if (!isCertain && !isLikely) isLikely = mayContainConsistencyClause(text) && legacyConsistencyPattern.test(text)
  return isCertain || (isLikely && !otherLanguagePattern.test(stripCqlCommentsAndStrings(text)))
}

/** The start of a batch, or of a SELECT with a misspelled verb. */
const queryStartPattern = /^(?:begin\s{1,99}(?:\w{1,9}\s{1,99})?batch\b|s[elct]{4,6} [\w ,*]{1,200} from )/i

/**
 * Returns whether a `.cql` file consists mostly of queries. They may still be SQL, but a mistake in a query often looks
 * like SQL too, so only the other statements can rule a file out.
 */
export function looksLikeCqlQueries(text: string): boolean {
  const { statements, dataExtents } = splitCqlStatements(text)
  const others = statements.filter(({ start, end }) => !queryStartPattern.test(text.slice(start, end)))
  const queryCount = dataExtents.length / 3 + statements.length - others.length
  if (queryCount === 0 || queryCount < others.filter(({ kind }) => kind === 'broken').length) return false
  const otherText = others
    .flatMap(({ kind, start, end }) => (kind === 'cqlsh' ? [] : text.slice(start, end)))
    .join('\n')
  return !otherLanguagePattern.test(stripCqlCommentsAndStrings(otherText))
}
