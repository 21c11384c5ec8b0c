/**
 * Finds a keyspace name wherever CQL statements use it, including data statements and grants: `INSERT INTO
 * shop.orders`, `ON KEYSPACE shop`. Computed only for a rename or a search, because a dump contains tens of thousands
 * of them.
 */

import { memoizeByKey } from '../../cache/memoize.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

/**
 * The keywords that precede a table name in data statements. Elsewhere in those statements, `a.b` is a field of a
 * column.
 */
const tableKeywords = new Set(['into', 'from', 'update', 'table', 'truncate'])
const keyspaceKeywords = new Set(['keyspace', 'use', 'describe', 'desc', 'exists'])

/** Returns the span of each use of a keyspace name, without quotes. */
export const findKeyspaceQualifiers = memoizeByKey(
  ({ file, dataExtents }: ParsedCql, name: string): readonly Span[] => {
    if (!file.text.toLowerCase().includes(name.toLowerCase())) return []
    const tokens = tokenizeCql(file.text, 0, file.text.length)
    const isData = createExtentTest(dataExtents)
    return tokens.flatMap((token, index) => {
      if (token.text !== name || (token.kind !== 'word' && token.kind !== 'quoted-name')) return []
      if (!isKeyspaceName(tokens, index, isData(token.start))) return []
      const quoteLength = token.kind === 'quoted-name' ? 1 : 0
      return [createSpan(file, token.start + quoteLength, token.end - quoteLength)]
    })
  },
)

function isKeyspaceName(tokens: readonly CqlToken[], index: number, isInData: boolean): boolean {
  const previous = tokens[index - 1]?.text.toLowerCase() ?? ''
  const isQualifier = tokens[index + 1]?.text === '.' && previous !== '.'
  if (!isQualifier) return keyspaceKeywords.has(previous) && !isInData
  return !isInData || tableKeywords.has(previous) || tokens[index + 3]?.text === '('
}

/** Creates a test for whether an offset is inside one of the extents. Offsets must be tested in ascending order. */
function createExtentTest(extents: readonly number[]): (offset: number) => boolean {
  let index = 0
  return offset => {
    while (index < extents.length && extents[index + 2]! <= offset) index += 3
    return index < extents.length && extents[index + 1]! <= offset
  }
}
