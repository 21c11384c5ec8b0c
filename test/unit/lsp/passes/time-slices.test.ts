/** Tests when long work pauses to let messages in. */
import { expect, test } from 'vitest'
import { choosePause, inTimeSlices } from '../../../../server/src/lsp/passes/time-slices.ts'

test('pauses after a long step or several short ones, and does not count the pause', () => {
  let time = 0
  function* work() {
    for (const [i, duration] of [1, 1, 3, 50, 1, 1].entries()) {
      time += duration
      yield `step ${i}`
    }
    return 'result'
  }
  const task = inTimeSlices(work(), { now: () => time })
  expect(task.next().value).toBe('step 2')
  expect(task.next().value).toBe('step 3')
  time += 100
  expect(task.next()).toEqual({ done: true, value: 'result' })
})

test('only a long step is followed by a pause that has room for a whole request', () => {
  expect([5, 20].map(choosePause)).toEqual([0, 0])
  expect(choosePause(200)).toBeGreaterThan(1)
})
