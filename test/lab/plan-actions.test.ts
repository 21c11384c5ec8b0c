/** Finds a reworded plan that the lab can no longer follow, without starting a node. */

import { expect, test } from 'vitest'
import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { listUndoActions } from '../../server/src/core/plans/safety/step-actions.ts'
import { share } from '../support/test-size.ts'
import { requirePlan } from '../unit/plans/plan-fixtures.ts'
import { readPrintedSteps } from './interrupted-steps.ts'
import { parseAction } from './plan-actions.ts'
import {
  createGrowingWorkspace,
  createShrinkingWorkspace,
  createUnevenWorkspace,
  growingPlans,
  type LabPlan,
  shrinkingPlans,
  unevenPlans,
} from './plan-workspaces.ts'

const clusters = [
  ['growing', createGrowingWorkspace, growingPlans],
  ['shrinking', createShrinkingWorkspace, shrinkingPlans],
  ['uneven', createUnevenWorkspace, unevenPlans],
] as const

test.each(share(clusters))(
  'the lab understands every action of the plans for the %s cluster',
  (_, createWorkspace, plans) => {
    let state = createWorkspace('5.0.9')
    for (const [procedure, request] of Object.values<LabPlan>(plans)) {
      const { steps } = requirePlan(procedure, request, state)
      for (const action of steps.flatMap(({ actions }) => actions)) expect(() => parseAction(action)).not.toThrow()
      state = steps.at(-1)!.after
    }
  },
)

test('the lab understands the undo of add-datacenter', () => {
  const { steps } = requirePlan(...growingPlans.addDatacenter, createGrowingWorkspace('5.0.9'))
  const undo = steps.flatMap(({ actions }) => listUndoActions(actions))
  expect(undo.map(({ data }) => data?.kind)).toContain('decommission')
  for (const action of undo) expect(() => parseAction(action)).not.toThrow()
})

test.each(share(['3.11.19', '4.1.10', '5.0.9']))('the lab understands the steps that it interrupts on %s', version => {
  const { join, cleanup, decommission, newDatacenter, rebuild } = readPrintedSteps(version)
  for (const action of [join, cleanup, ...decommission, ...newDatacenter, rebuild])
    expect(() => parseAction(action)).not.toThrow()
})

test.each<PlanStepAction>([
  { kind: 'do', instruction: 'Take a backup.' },
  { kind: 'run', on: 'the first seed', command: 'nodetool status' },
  { kind: 'run', on: 'each node', command: 'wg show' },
  { kind: 'restart', batches: [['db1']], method: [{ text: 'Install the new version.' }] },
])('the lab rejects an action that it cannot carry out: %j', action => {
  expect(() => parseAction(action)).toThrow('the lab does not understand')
})
