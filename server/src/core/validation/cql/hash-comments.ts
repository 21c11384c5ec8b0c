/** Finds the statements that a script comments out with `#`. CQL has no such comments, so they are sent as they are. */
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

const statementPattern = /^#{1,9} {0,9}(?:create|alter|drop|insert|update|delete|select|truncate|use)\s/i

/** Lists the `#` lines of each gap between statements in which they form a statement up to its `;`. */
export function listHashedStatements(script: ParsedCql): readonly (readonly CqlToken[])[] {
  const { text } = script.file
  if (!text.includes('#')) return []
  const ranges = [...script.statements.map(({ span }) => span), ...listQueryRanges(script)].sort(
    (a, b) => a.start - b.start,
  )
  return [{ end: 0 }, ...ranges].flatMap(({ end }, i) => {
    const tokens = tokenizeCql(text, end, ranges[i]?.start ?? text.length).filter(
      token => token.kind === 'refused' && token.text === '#',
    )
    const lines = tokens.map(token => text.slice(token.start, token.end).trimEnd())
    return lines.some(line => statementPattern.test(line)) && lines.some(line => line.endsWith(';')) ? [tokens] : []
  })
}
