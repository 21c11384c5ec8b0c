/**
 * Conformance tests for the calculation of times, loads and sizes against worked examples, and against latencies
 * measured on real clusters.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { runCalculation } from '../../../server/src/core/calculator/run-calculation.ts'
import { unwrap } from '../../support/unwrap.ts'

interface WorkedExample {
  readonly id: string
  readonly fn: string
  readonly inputs: unknown
  readonly expect: { readonly [name: string]: unknown }
  readonly tolerance?: { readonly abs?: number; readonly rel?: number }
  readonly measuredMinMs?: number
}

const files = readdirSync(import.meta.dirname).filter(name => name.endsWith('.jsonl'))
const readExamples = (file: string) =>
  readFileSync(join(import.meta.dirname, file), 'utf8')
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as WorkedExample)

function calculateExample({ fn, inputs }: WorkedExample): { readonly [name: string]: unknown } {
  return unwrap(runCalculation(fn, JSON.stringify(inputs))).values
}

function isWithinTolerance(
  expected: unknown,
  actual: unknown,
  { abs = 0, rel = 0 }: NonNullable<WorkedExample['tolerance']>,
): boolean {
  if (typeof expected === 'number')
    return typeof actual === 'number' && Math.abs(expected - actual) <= Math.max(abs, rel * Math.abs(expected), 1e-9)
  if (typeof expected !== 'object' || expected === null) return expected === actual
  const fields = actual as { readonly [name: string]: unknown }
  return Object.entries(expected).every(([name, field]) => isWithinTolerance(field, fields[name], { abs, rel }))
}

test.each(files)('%s', file => {
  const mismatches = readExamples(file).flatMap(example => {
    const answers = calculateExample(example)
    const differing = Object.keys(example.expect).filter(
      name => !isWithinTolerance(example.expect[name], answers[name], example.tolerance ?? {}),
    )
    return differing.map(name => `${example.id} ${name}: ${example.expect[name]}, not ${answers[name]}`)
  })
  expect(mismatches).toEqual([])
})

describe('latencies measured on real clusters', () => {
  const measured = readExamples('latency.jsonl').filter(({ measuredMinMs }) => measuredMinMs !== undefined)

  test('are at or slightly above the predicted minimum', () => {
    expect(measured.length).toBeGreaterThan(50)
    const outside = measured.filter(example => {
      const { floorMs } = calculateExample(example) as { readonly floorMs: number }
      return example.measuredMinMs! < floorMs || example.measuredMinMs! > 1.1 * floorMs + 50
    })
    expect(outside.map(({ id }) => id)).toEqual([])
  })
})
