/** Compares the validation of queries with what real nodes of each version answered. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { describeQueryError } from '../../../server/src/core/rules/shared/query-error-messages.ts'
import { compareQueryResults, predictRejections } from './predictions.ts'

const rows = JSON.parse(readFileSync('test/conformance/cql/queries.json', 'utf8')) as [string, string][]
const queries = rows.map(([, query]) => query)

test.each(allVersionSeries.slice(0, rows[0]![0].length))(
  'has no false error on Cassandra %s, and reports 95 percent of its rejections',
  series => {
    const letters = rows.map(([results]) => results[allVersionSeries.indexOf(series)]!)
    const { falseErrors, rejected, reported } = compareQueryResults(queries, letters, series)
    expect(falseErrors).toEqual([])
    expect(reported / rejected).toBeGreaterThanOrEqual(0.95)
  },
)

test('every error has a complete message, and no help suggests ALLOW FILTERING', () => {
  const errors = (['3.11', '5.0'] as const)
    .flatMap(series => predictRejections(queries, series))
    .flatMap(rejection => rejection?.errors ?? [])
  const faulty = errors
    .map(describeQueryError)
    .filter(({ headline, help }) => /`|undefined/.test(`${headline}`) || /undefined|ALLOW FILTERING/.test(`${help}`))
  expect(new Set(errors.map(({ kind }) => kind)).size).toBeGreaterThan(45)
  expect(faulty).toEqual([])
})
