/**
 * A keyspace's name where statements carry it along, in data and grants too: `INSERT INTO shop.orders`, `ON KEYSPACE
 * shop`. Read only when somebody renames or looks for one: a dump holds tens of thousands of them.
 */

import { memoByKey } from '../../cache/memo.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/file.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'

/** Words of data statements behind which a table stands; elsewhere in them `a.b` is a field of a column. */
const beforeTables = new Set(['into', 'from', 'update', 'table', 'truncate'])
const beforeKeyspaces = new Set(['keyspace', 'use', 'describe', 'desc', 'exists'])

/** Each name without its quotes. */
export const keyspaceQualifiers = memoByKey(({ file, dataExtents }: ParsedCql, name: string): readonly Span[] => {
  if (!file.text.toLowerCase().includes(name.toLowerCase())) return []
  const tokens = tokenizeCql(file.text, 0, file.text.length)
  const isData = insideOf(dataExtents)
  return tokens.flatMap((token, at) => {
    if (token.text !== name || (token.kind !== 'word' && token.kind !== 'quoted-name')) return []
    if (!namesKeyspace(tokens, at, isData(token.start))) return []
    const quote = token.kind === 'quoted-name' ? 1 : 0
    return [spanOf(file, token.start + quote, token.end - quote)]
  })
})

function namesKeyspace(tokens: readonly CqlToken[], at: number, isInData: boolean): boolean {
  const before = tokens[at - 1]?.text.toLowerCase() ?? ''
  const isQualifier = tokens[at + 1]?.text === '.' && before !== '.'
  if (!isQualifier) return beforeKeyspaces.has(before) && !isInData
  return !isInData || beforeTables.has(before) || tokens[at + 3]?.text === '('
}

/** Whether an offset lies in one of the extents, asked in rising order. */
function insideOf(extents: readonly number[]): (offset: number) => boolean {
  let at = 0
  return offset => {
    while (at < extents.length && extents[at + 2]! <= offset) at += 3
    return at < extents.length && extents[at + 1]! <= offset
  }
}
