/** Whether a text is CQL: by its statements, and where they prove nothing, by what no CQL has. */

import { textBefore } from '../../strings/text-ends.ts'
import { mayHoldConsistencyClause } from './consistency.ts'
import { commentEnd, tokenizeCql } from './lexer.ts'
import { cutStatements } from './statements.ts'

/** A pattern of words and phrases between commas, of which one must stand; a blank stands for any blanks. */
const oneOf = (phrases: string): string => `(?:${phrases.split(', ').join('|').replaceAll(' ', '\\s+')})`

const typesWithLength = oneOf('varchar, varchar2, number, char, nchar, decimal, numeric, datetime')
const foreignTypes = oneOf('integer, datetime, real, money, nvarchar, clob, bytea, jsonb')
const ofColumns = oneOf('foreign key, references, unique, on delete, auto_?increment, serial, bigserial, smallserial')
const ofScripts = oneOf('engine\\s*=, or replace procedure, or replace package, or replace trigger, or replace view')
const ofOtherPrograms = oneOf('delimiter, plpgsql, periodic commit, load csv')
const defaultValues = oneOf("now\\b, true\\b, false\\b, null\\b, [\\d'], current_, nextval, getdate, sysdate")
const firstWords = oneOf('match, merge, library, context, using fhir, using qdm, using quick, define')

/** Constructs of SQL dialects, of Cypher and of Clinical Quality Language that no CQL has. */
const otherLanguage = new RegExp(
  [
    `\\b${typesWithLength}\\s*\\(\\s*\\d`,
    `\\b${foreignTypes}\\s*[,)]`,
    `\\bnot\\s+null\\b(?!\\s+(?:primary|and)\\b)`,
    `\\b${ofColumns}\\b`,
    `\\b${ofScripts}\\b`,
    `\\b${ofOtherPrograms}\\b`,
    `\\bdefault\\s+${defaultValues}`,
    `^[ \\t]*${firstWords}\\b`,
    '^go[ \\t]*$',
  ].join('|'),
  'im',
)

/** As much of a text as tells its language. */
const tellingLength = 200_000

/** Its tokens, without comments and without what is in quotes; line breaks stay. */
export function bareWords(text: string): string {
  let words = ''
  let last = 0
  for (const { kind, start, end } of tokenizeCql(text, 0, Math.min(text.length, tellingLength))) {
    words += blanksFor(text.slice(last, start))
    words += kind === 'string' ? "''" : text.slice(start, end)
    last = end
  }
  return words
}

/** What a gap between two tokens comes to: nothing, a blank or a line break. */
function blanksFor(gap: string): string {
  if (gap === '') return ''
  return gap.includes('\n') ? '\n' : ' '
}

/** What CQL 1 and 2 had after a statement; no other language writes so. */
const oldClause =
  /\b(?:using|with)\s+consistency\s+(?:level\s+)?(?:any|one|two|three|all|(?:local_|each_)?quorum|local_one)\b/i

/** `USE keyspace`, to the end of the statement or before a SELECT for want of a `;`. */
function usesKeyspace(text: string): boolean {
  const used = /^use\s+(?:\w+|"[^"\n]*"|'[^'\n]*')/i.exec(text)
  const rest = used && textBefore(text.slice(used[0].length), ';')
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
function behindFirstWord(text: string): string {
  let at = /^\w*/.exec(text)![0].length
  for (let next = at; ; at = next) {
    while (/\s/.test(text[next] ?? '')) next++
    next = commentEnd(text, next) ?? next
    if (next === at) return text.slice(at)
  }
}

/**
 * Whether a text holds statements of Cassandra: CREATE, ALTER or DROP of a KEYSPACE or COLUMNFAMILY; of a SCHEMA or
 * TABLE, or USE, where nothing speaks for another language. The suffix `.cql` proves nothing.
 */
export function looksLikeCql(text: string): boolean {
  let proven = false
  let hinted = false
  cutStatements(text, extent => {
    if (/-(?:keyspace|table)$/.test(extent.kind)) {
      const words = text.slice(extent.start, extent.start + 400)
      proven = /^(?:keyspaces?|columnfamily)\b/i.test(behindFirstWord(words))
      if (!proven)
        proven = /\b(?:replication|compaction|gc_grace_seconds|clustering\s+order\s+by)\b/i.test(
          text.slice(extent.start, extent.end),
        )
      hinted = true
    } else if (extent.kind === 'use')
      hinted ||= usesKeyspace(text.slice(extent.start, Math.min(extent.end, extent.start + 400)))
    return !proven
  })
  if (!proven && !hinted) hinted = mayHoldConsistencyClause(text) && oldClause.test(text)
  return proven || (hinted && !otherLanguage.test(bareWords(text)))
}
