/** Tests a task that several callers share. */
import { expect, test } from 'vitest'
import { mapInSteps, runToCompletion, shareTask } from '../../../server/src/core/control-flow/task.ts'

test('each caller continues where the last one stopped', () => {
  const seen: number[] = []
  const run = shareTask(() => mapInSteps([1, 2, 3], 'counting', number => seen.push(number)))
  const first = run()
  first.next()
  first.next()
  expect(seen).toEqual([1])

  const result = runToCompletion(run())
  expect(first.next()).toEqual({ done: true, value: result })
  expect(seen).toEqual([1, 2, 3])
})

test('after an error, the next caller starts again', () => {
  let attempts = 0
  const run = shareTask(function* () {
    yield 'trying'
    if (++attempts === 1) throw new Error('first')
    return attempts
  })
  expect(() => runToCompletion(run())).toThrow('first')
  expect(runToCompletion(run())).toBe(2)
})
