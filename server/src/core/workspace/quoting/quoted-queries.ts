/** Hides the values in the lines of queries. Any row may hold a password, and no pattern recognizes it in VALUES. */

import { memoize } from '../../cache/memoize.ts'
import { getSuppressionComments } from '../../project-config/suppression-comment.ts'
import { getLineStarts } from '../../source/line-index.ts'
import { maskSecret } from '../../source/redact-secrets.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { CqlToken } from '../../syntax/cql/lexer.ts'
import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import type { CqlRange } from '../../syntax/cql/query-tree.ts'
import { isSqlOrText } from '../../syntax/cql/schema-candidates.ts'
import { isCqlScript } from '../../syntax/cql/script-detection.ts'
import { detectFileKindByName } from '../../syntax/file-kind.ts'

/** A query can start anywhere in a shell script or a manifest, so there only its verb tells where. */
const listQueries = memoize((file: SourceFile): readonly CqlRange[] => {
  const { path, text } = file
  if (detectFileKindByName(path) === 'cql' || (isSqlOrText(path) && isCqlScript(text)))
    return listQueryRanges(parseCql(file)).map(({ start, end }) => ({
      start,
      end: end + (trailingCommentPattern.exec(text.slice(end))?.[0].length ?? 0),
    }))
  return [...text.matchAll(embeddedQueryPattern)].map(({ index, 0: query }) => ({
    start: index,
    end: index + query.length,
  }))
})

const trailingCommentPattern = /^[; \t]{0,80}(?:--|\/\/|\/\*).*/

const embeddedQueryPattern = /\b(?:insert into|update \S{1,99} (?:set|using)|from \S{1,99} where)\b[^;]*.*/gi

/** A short number, or one after these words, is no secret, and helps to read a finding. */
const countKeywords: ReadonlySet<string | undefined> = new Set(['limit', 'ttl', 'timestamp'])

const isLongNumber = ({ kind, text }: CqlToken, previous: CqlToken | undefined): boolean =>
  (kind === 'integer' || kind === 'float') && text.length > 3 && !countKeywords.has(previous?.text)

/** Lists the text between tokens that is not blank. */
function listComments(text: string, tokens: readonly CqlToken[], end: number): readonly CqlRange[] {
  return tokens.flatMap((token, index) => {
    const gap = text.slice(token.end, tokens[index + 1]?.start ?? end)
    const start = token.end + gap.length - gap.trimStart().length + 2
    return gap.trim() === '' ? [] : { start, end: token.end + gap.trimEnd().length }
  })
}

/** Lists the values and comments of a query, and the text in double quotes that was meant as a string. */
export function listValueRanges(text: string, { start, end }: CqlRange): readonly CqlRange[] {
  // To the lexer, a comment needs its line break.
  const tokens = tokenizeCql(`${text.slice(0, end)}\n`, start, end + 1)
  const ranges = [...listComments(text, tokens, end)]
  const isSchema = ['create', 'alter'].includes(tokens[0]?.text ?? '')
  let isInValues = false
  for (const [i, token] of tokens.entries()) {
    const { kind } = token
    isInValues ||= token.text === 'values'
    // After a stray quote, what looks like CQL may be the inside of a string.
    const isStray =
      kind === 'refused' ? /^['"$‘“]/.test(token.text) : kind === 'string' && /[^\s,;:)\]}]/.test(text[token.end] ?? '')
    if (isStray) return [...ranges, { start: token.start, end }]
    const isQuotedValue = kind === 'quoted-name' && (isInValues || tokens[i - 1]?.text === '=')
    if (['string', 'hex', 'uuid'].includes(kind) || isQuotedValue || (!isSchema && isLongNumber(token, tokens[i - 1])))
      ranges.push(token)
  }
  return ranges
}

export function maskQueryValues(file: SourceFile, line: number, text: string): string {
  const lineStart = getLineStarts(file)[line] ?? 0
  // A suppression comment may be the subject of a finding.
  if (getSuppressionComments(file).some(({ lineSpan }) => lineSpan.start === lineStart)) return text
  const isOnLine = ({ start, end }: CqlRange) => end > lineStart && start < lineStart + text.length
  return listQueries(file)
    .filter(isOnLine)
    .flatMap(range => listValueRanges(file.text, range).filter(isOnLine))
    .reduce((masked, range) => {
      const [start, end] = [Math.max(0, range.start - lineStart), range.end - lineStart]
      return masked.slice(0, start) + maskSecret(masked.slice(start, end)) + masked.slice(end)
    }, text)
}
