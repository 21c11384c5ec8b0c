/** `diff` and `plan` read the same steps from an edit. */

import { expect, test } from 'vitest'
import { planEdit } from '../../../../server/src/core/change-review/edit-plan/plan-edit.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { reviewFixture } from '../../changes/review-fixture.ts'

function readSteps(nodes: string, mode: string) {
  const {
    report: { review },
  } = reviewFixture(`#- cluster: 1x3
#- cassandra: 5.0
#- foretell.yaml
cassandra: "5.0"
#- dc1/*/cassandra.yaml (patch)
storage_compatibility_mode: CASSANDRA_4
#- edit
#- dc1/${nodes}/cassandra.yaml (patch)
storage_compatibility_mode: ${mode}
`)
  const { report, plans } = unwrap(planEdit(review.aligned.before, review.aligned.after))
  const [{ steps, explanation, isOutOfOrder } = { steps: [] }] = report.procedures
  const planned = plans[0]!.progress!.states.filter(Boolean)
  return { reviewed: steps.slice(1, 3).map(({ state }) => state), planned, explanation, isOutOfOrder }
}

test('a whole step is made, and the review names the next one', () => {
  expect(readSteps('*', 'UPGRADING')).toEqual({
    reviewed: ['done', 'later'],
    planned: ['made'],
    explanation: expect.stringContaining('The next step is "Set storage_compatibility_mode to NONE"'),
    isOutOfOrder: false,
  })
})

test('a step on one of three nodes is partly made, so no next step is named', () => {
  const { planned, explanation } = readSteps('db1', 'UPGRADING')
  expect(planned[0]).toBe('partly made')
  expect(explanation).toBe('This edit performs only a part of step 2 ("Set storage_compatibility_mode to UPGRADING").')
})

test.each(['*', 'db1'])('the value of the last step on %s skips the one before it', nodes => {
  const { reviewed, planned, isOutOfOrder } = readSteps(nodes, 'NONE')
  expect([reviewed, planned[0], isOutOfOrder]).toEqual([['missing', 'done'], 'overtaken', true])
})
