/** Hides the values in the lines of queries. Any row may hold a password, and no pattern recognizes it in VALUES. */

import { memoize } from '../cache/memoize.ts'
import { getLineStarts } from '../source/line-index.ts'
import { maskSecret } from '../source/redact-secrets.ts'
import type { SourceFile } from '../source/source-file.ts'
import { tokenizeCql } from '../syntax/cql/lexer.ts'
import { parseCql } from '../syntax/cql/parser.ts'
import { listQueryRanges } from '../syntax/cql/query-ranges.ts'
import type { CqlRange } from '../syntax/cql/query-tree.ts'
import { isSqlOrText } from '../syntax/cql/schema-candidates.ts'
import { isCqlScript } from '../syntax/cql/script-detection.ts'
import { detectFileKindByName } from '../syntax/file-kind.ts'

/** A query can start anywhere in a shell script or a manifest, so there only its verb tells where. */
const listQueries = memoize((file: SourceFile): readonly CqlRange[] => {
  const { path, text } = file
  if (detectFileKindByName(path) === 'cql' || (isSqlOrText(path) && isCqlScript(text)))
    return listQueryRanges(parseCql(file))
  return [...text.matchAll(embeddedQueryPattern)].map(({ index, 0: query }) => ({
    start: index,
    end: index + query.length,
  }))
})

const embeddedQueryPattern = /\b(?:insert into|update \S{1,99} (?:set|using)|from \S{1,99} where)\b[^;]*.*/gi

/** Lists the strings and blobs of a query, and the text in double quotes that was meant as a string. */
function listValueRanges(text: string, { start, end }: CqlRange): readonly CqlRange[] {
  const tokens = tokenizeCql(text, start, end)
  const ranges: CqlRange[] = []
  let isInValues = false
  for (const [i, token] of tokens.entries()) {
    const { kind } = token
    isInValues ||= token.text === 'values'
    // After a stray quote, what looks like CQL may be the inside of a string.
    const isStray =
      kind === 'refused' ? /^['"$‘“]/.test(token.text) : kind === 'string' && /[^\s,;:)\]}]/.test(text[token.end] ?? '')
    if (isStray) return [...ranges, { start: token.start, end }]
    if (kind === 'string' || kind === 'hex' || (kind === 'quoted-name' && (isInValues || tokens[i - 1]?.text === '=')))
      ranges.push(token)
  }
  return ranges
}

export function maskQueryValues(file: SourceFile, line: number, text: string): string {
  const lineStart = getLineStarts(file)[line] ?? 0
  const isOnLine = ({ start, end }: CqlRange) => end > lineStart && start < lineStart + text.length
  return listQueries(file)
    .filter(isOnLine)
    .flatMap(range => listValueRanges(file.text, range).filter(isOnLine))
    .reduce((masked, range) => {
      const [start, end] = [Math.max(0, range.start - lineStart), range.end - lineStart]
      return masked.slice(0, start) + maskSecret(masked.slice(start, end)) + masked.slice(end)
    }, text)
}
