/** Tests the query parser's recovery, placeholders and limits, and the classification of queries without a table. */

import { expect, test } from 'vitest'
import { parseCqlQuery } from '../../../../server/src/core/validation/cql/grammar/parse-query.ts'
import { classifyQuery } from '../../../../server/src/core/validation/cql/query/classify-query.ts'
import { generateQueries } from '../../../conformance/cql/random-queries.ts'

const parse = (text: string) => parseCqlQuery(text, '5.0')!

test.each([
  ['SELECT * FROM t', 'scan', undefined],
  ['SELECT a FROM t WHERE k = %s -- by key', undefined, undefined],
  ['SELECT a FROM {keyspace}.t ORDER BY v ANN OF ? LIMIT 3', 'index', undefined],
  ['INSERT INTO shop_${env}.t (k) VALUES (%(k)s) IF NOT EXISTS', 'partition', 'transaction'],
  ['UPDATE t SET n = n -1 WHERE k = ?0', 'partition', 'counter'],
  ["UPDATE t SET l = ['a'] + l WHERE k IN :keys;", undefined, 'plain'],
  ['BEGIN BATCH DELETE FROM t WHERE k = ? DELETE FROM u WHERE k = ?; APPLY BATCH', undefined, 'logged-batch'],
  ['BEGIN BATCH DELETE FROM t WHERE k = ? APPLY BATCH', 'partition', 'plain'],
])('classifies %s', (text, reach, writeKind) => {
  const { query, error } = parse(text)
  expect(error).toBeUndefined()
  expect(classifyQuery(query)).toMatchObject({ reach, writeKind })
})

test('continues at the next clause after an error', () => {
  const { query, error } = parse('SELECT a, FROM shop.t WHERE k = ORDER BY c')
  expect(error).toMatchObject({ start: 10, end: 14 })
  expect(query.table?.name.text).toBe('t')
  expect(query.mentions.map(({ name }) => name.text)).toEqual(['a', 'k', 'c'])
})

test.each(['SELECT * FROM t {{ filter }}', 'SELECT * FROM t BYPASS CACHE', 'SELECT * FROM t USING TIMEOUT 50ms'])(
  'draws no conclusion from %s',
  text => expect(parse(text).isErrorUncertain).toBe(true),
)

test.each(['TRUNCATE t', 'BEGIN TRANSACTION', 'Selected rows', ''])('"%s" is no query', text => {
  expect(parseCqlQuery(text, '5.0')).toBeUndefined()
})

test.each([
  ['SELECT ', 'f('],
  ['SELECT ', 'm['],
  ['SELECT * FROM t WHERE ', '('],
  ['UPDATE t SET a = ', '['],
])('limits the nesting of %s%s', (start, opening) => {
  expect(parse(start + opening.repeat(20_000)).error?.expected).toBe('at most 400 levels of nesting')
})

test('every prefix of a query parses, with its error inside the text', () => {
  const prefixes = generateQueries(3, 200).flatMap(query => [...query].map((_, i) => query.slice(0, i)))
  const isMisplaced = (text: string) => {
    const error = parseCqlQuery(text, '5.0')?.error
    return error !== undefined && (error.end < 1 || error.start > error.end || error.end > text.length)
  }
  expect(prefixes.filter(isMisplaced)).toEqual([])
})
