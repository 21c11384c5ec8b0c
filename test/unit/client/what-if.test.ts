/** Tests the parts of the what-if panel that need no DOM. */

import { expect, test } from 'vitest'
import { toggleTargets } from '../../../client/panel/failure-targets.ts'

test.each([
  [[], 'link:east/west', ['link:east/west']],
  [['link:west/east', 'node:db1'], 'link:east/west', ['node:db1']],
  [['link:west'], 'link:east/west', []],
  [['gateway:db1'], 'node:db1', []],
])('with %j down, a click on %s leaves %j down', (lose, id, expected) => {
  expect(toggleTargets(lose, [id])).toEqual(expected)
})
