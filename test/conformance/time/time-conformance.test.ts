/** The arithmetic of times, loads and sizes against worked answers, and against what real clusters took. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { calculate } from '../../../server/src/core/calculator/calculate.ts'
import { unwrap } from '../../unwrap.ts'

interface WorkedAnswer {
  readonly id: string
  readonly fn: string
  readonly inputs: unknown
  readonly expect: { readonly [name: string]: unknown }
  readonly tolerance?: { readonly abs?: number; readonly rel?: number }
  readonly measuredMinMs?: number
}

const files = readdirSync(import.meta.dirname).filter(name => name.endsWith('.jsonl'))
const answersIn = (file: string) =>
  readFileSync(join(import.meta.dirname, file), 'utf8')
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as WorkedAnswer)

function answered({ fn, inputs }: WorkedAnswer): { readonly [name: string]: unknown } {
  return unwrap(calculate(fn, JSON.stringify(inputs))).answers
}

function isNear(wanted: unknown, got: unknown, { abs = 0, rel = 0 }: NonNullable<WorkedAnswer['tolerance']>): boolean {
  if (typeof wanted === 'number')
    return typeof got === 'number' && Math.abs(wanted - got) <= Math.max(abs, rel * Math.abs(wanted), 1e-9)
  if (typeof wanted !== 'object' || wanted === null) return wanted === got
  const parts = got as { readonly [name: string]: unknown }
  return Object.entries(wanted).every(([name, part]) => isNear(part, parts[name], { abs, rel }))
}

test.each(files)('%s', file => {
  const wrong = answersIn(file).flatMap(worked => {
    const answers = answered(worked)
    const differing = Object.keys(worked.expect).filter(
      name => !isNear(worked.expect[name], answers[name], worked.tolerance ?? {}),
    )
    return differing.map(name => `${worked.id} ${name}: ${worked.expect[name]}, not ${answers[name]}`)
  })
  expect(wrong).toEqual([])
})

describe('what real clusters took', () => {
  const measured = answersIn('latency.jsonl').filter(({ measuredMinMs }) => measuredMinMs !== undefined)

  test('lies between the floor and a little more', () => {
    expect(measured.length).toBeGreaterThan(50)
    const outside = measured.filter(worked => {
      const { floorMs } = answered(worked) as { readonly floorMs: number }
      return worked.measuredMinMs! < floorMs || worked.measuredMinMs! > 1.1 * floorMs + 50
    })
    expect(outside.map(({ id }) => id)).toEqual([])
  })
})
