/** Whether a text is CQL: by its statements, and where they prove nothing, by what no CQL has. */

import { substringBefore } from '../../strings/text-ends.ts'
import { mayContainConsistencyClause } from './consistency.ts'
import { findCommentEnd, tokenizeCql } from './lexer.ts'
import { splitCqlStatements } from './statements.ts'

/** A pattern of words and phrases between commas, of which one must stand; a blank stands for any blanks. */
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

/** Constructs of SQL dialects, of Cypher and of Clinical Quality Language that no CQL has. */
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

/** As much of a text as tells its language. */
const detectionPrefixLength = 200_000

/** Its tokens, without comments and without what is in quotes; line breaks stay. */
export function stripCommentsAndStrings(text: string): string {
  let stripped = ''
  let previousEnd = 0
  for (const { kind, start, end } of tokenizeCql(text, 0, Math.min(text.length, detectionPrefixLength))) {
    stripped += collapseWhitespace(text.slice(previousEnd, start))
    stripped += kind === 'string' ? "''" : text.slice(start, end)
    previousEnd = end
  }
  return stripped
}

/** What a gap between two tokens comes to: nothing, a blank or a line break. */
function collapseWhitespace(gap: string): string {
  if (gap === '') return ''
  return gap.includes('\n') ? '\n' : ' '
}

/** What CQL 1 and 2 had after a statement; no other language writes so. */
const legacyConsistencyPattern =
  /\b(?:using|with)\s+consistency\s+(?:level\s+)?(?:any|one|two|three|all|(?:local_|each_)?quorum|local_one)\b/i

/** `USE keyspace`, to the end of the statement or before a SELECT for want of a `;`. */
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

/** What stands behind the first word and the comments after it. */
function dropFirstWord(text: string): string {
  let offset = /^\w*/.exec(text)![0].length
  for (let next = offset; ; offset = next) {
    while (/\s/.test(text[next] ?? '')) next++
    next = findCommentEnd(text, next) ?? next
    if (next === offset) return text.slice(offset)
  }
}

/**
 * Whether a text holds statements of Cassandra: CREATE, ALTER or DROP of a KEYSPACE or COLUMNFAMILY; of a SCHEMA or
 * TABLE, or USE, where nothing speaks for another language. The suffix `.cql` proves nothing.
 */
export function looksLikeCql(text: string): boolean {
  let isCertain = false
  let isLikely = false
  splitCqlStatements(text, range => {
    if (/-(?:keyspace|table)$/.test(range.kind)) {
      const prefix = text.slice(range.start, range.start + 400)
      isCertain = /^(?:keyspaces?|columnfamily)\b/i.test(dropFirstWord(prefix))
      if (!isCertain)
        isCertain = /\b(?:replication|compaction|gc_grace_seconds|clustering\s+order\s+by)\b/i.test(
          text.slice(range.start, range.end),
        )
      isLikely = true
    } else if (range.kind === 'use')
      isLikely ||= isUseStatement(text.slice(range.start, Math.min(range.end, range.start + 400)))
    return !isCertain
  })
  if (!isCertain && !isLikely) isLikely = mayContainConsistencyClause(text) && legacyConsistencyPattern.test(text)
  return isCertain || (isLikely && !otherLanguagePattern.test(stripCommentsAndStrings(text)))
}
