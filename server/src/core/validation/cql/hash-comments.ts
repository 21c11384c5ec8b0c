/** Finds the `#` lines between the statements of a script. CQL has no such comments, so they are sent as they are. */
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { hasCqlExtension } from '../../syntax/cql/script-mentions.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

const statementPattern = /^#{1,9} {0,9}(?:create|alter|drop|insert|update|delete|select|truncate|use)\s/i

/** The first line of a script for a shell, and the directives of Velocity and the C preprocessor. */
const directivePattern = /^#(?:[!{]|(?:if|ifdef|ifndef|else|elseif|end|endif|set|foreach|include|define)\b)/

export interface HashComment {
  readonly lines: readonly CqlToken[]
  /** It is a remark above a query, which starts to run once the remark is a comment. */
  readonly blocksQuery: boolean
}

/** Lists the `#` lines of each gap that a statement follows, or in which they form a statement up to its `;`. */
export function listHashComments(script: ParsedCql): readonly HashComment[] {
  const { text, path } = script.file
  if (!text.includes('#')) return []

  // Where `#` starts a heading, prose follows it. Without a sign of CQL, the script may be for MySQL.
  const prose = new Set(script.statements.flatMap(({ kind, span }) => (kind === 'broken' ? span.start : [])))
  const isCql = hasCqlExtension(path) || script.statements.some(statement => 'tree' in statement)
  const ranges = [...script.statements.map(({ span }) => span), ...listQueryRanges(script)].sort(
    (a, b) => a.start - b.start,
  )

  return [{ end: 0 }, ...ranges].flatMap(({ end }, i) => {
    const next = ranges[i]
    const tokens = tokenizeCql(text, end, next?.start ?? text.length).filter(
      token => token.kind === 'refused' && token.text === '#',
    )
    const lines = tokens.map(token => text.slice(token.start, token.end).trimEnd())
    const isStatement = lines.some(line => statementPattern.test(line)) && lines.some(line => line.endsWith(';'))
    const breaksNext = isCql && next && !prose.has(next.start) && !lines.some(line => directivePattern.test(line))
    const blocksQuery = !isStatement && next !== undefined && 'session' in next
    return lines.length > 0 && (isStatement || breaksNext) ? { lines: tokens, blocksQuery } : []
  })
}
