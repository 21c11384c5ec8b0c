/**
 * Conformance tests for predicted times against the measurements of `npm run lab` on real nodes. Each measurement must
 * be at or slightly above the predicted minimum.
 */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runCalculation } from '../../../server/src/core/calculator/run-calculation.ts'
import {
  compareMeasurements,
  measuredTimesPath,
  readLabResults,
  renderMeasuredTimesPage,
} from '../../lab/measured-times-page.ts'
import { unwrap } from '../../support/unwrap.ts'

const results = readLabResults()

describe.each(results)('$version', measured => {
  const { requests, delayMillis } = measured

  test.each(requests)('predicts the latency of $operation at $level $serial $paxos from $client', row => {
    const { client: clientDatacenter, operation, level, serial, paxos, measuredMs, foretoldMs } = row
    const links = [{ between: ['dc1', 'dc2'], roundTripMs: delayMillis }]
    const inputs = { replication: { dc1: 2, dc2: 1 }, links, clientDatacenter, operation, level, serial, paxos }
    const calculated = unwrap(runCalculation('latency', JSON.stringify(inputs)))
    expect(calculated).toMatchObject({ values: { floorMs: foretoldMs } })
    expect(measuredMs).toBeGreaterThanOrEqual(foretoldMs)
    expect(measuredMs).toBeLessThanOrEqual(1.1 * foretoldMs + 50)
  })

  test.each(compareMeasurements(measured).hints)('predicts hints: $what', row => {
    expect(row).toMatchObject({ verdict: 'agrees' })
  })
})

test('lab/README.md is up to date (regenerate it with UPDATE=1 npm run lab)', () => {
  expect(readFileSync(measuredTimesPath, 'utf8')).toBe(renderMeasuredTimesPage(results))
})
