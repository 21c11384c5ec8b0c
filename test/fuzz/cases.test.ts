/**
 * Regression tests for the workspaces in which `npm run fuzz -- files` has found a bug. Each must now satisfy all invariants.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createSeededRandom } from '../model-check/seeded-random.ts'
import { parseFixture } from '../support/fixture.ts'
import { checkInvariants, createFuzzWorkspace } from './invariants.ts'

const folder = join(import.meta.dirname, 'cases')

test.each(readdirSync(folder))('%s', name => {
  const { files } = parseFixture(readFileSync(join(folder, name), 'utf8'))
  const faults = [1, 2, 3].flatMap(seed => [...checkInvariants(files, createFuzzWorkspace(), createSeededRandom(seed))])
  expect(faults.filter(fault => !fault.startsWith('slow'))).toEqual([])
})
