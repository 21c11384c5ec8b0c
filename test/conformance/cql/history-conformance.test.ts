/** Compares the review of migrations with what real nodes of each version answered. See README.md. */
import { expect, test } from 'vitest'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import recording from './histories.json' with { type: 'json' }
import { countReportedRejections, listFalseRejections } from './history-predictions.ts'
import { generateHistories } from './random-histories.ts'

const histories = generateHistories(recording.seed, recording.count)

test.each(Object.entries(recording.results))('rejects nothing that Cassandra %s accepts', (series, results) => {
  expect(results).toHaveLength(histories.length)
  const found = histories.flatMap((statements, i) =>
    listFalseRejections(statements, results[i]!, series as VersionSeries),
  )
  expect(found).toEqual([])
})

test('reports 90 percent of the rejections', () => {
  const results = recording.results['5.0'].slice(0, 3)
  const reported = results.reduce((sum, letters, i) => sum + countReportedRejections(histories[i]!, letters, '5.0'), 0)
  expect(reported / results.join('').replaceAll('a', '').length).toBeGreaterThanOrEqual(0.9)
})
