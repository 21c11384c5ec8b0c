/**
 * What `foretell diff` says of an edit that is a step of a procedure, and of one that leaves a step out: every
 * procedure, each of its steps skipped in turn.
 */

import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import type { ClusterState } from '../../server/src/core/plans/procedure.ts'
import { unwrap } from '../unwrap.ts'
import { loadTwoDatacenters, requirePlan } from './plan-of.ts'
import { procedureCases } from './procedure-cases.ts'

const diffStates = (before: ClusterState, after: ClusterState) =>
  buildChangeReport(before.snapshot, after.snapshot, '2026-06-01')

/** Steps that leave a trace in the files: the others cannot be told from them. */
describe.each(procedureCases.filter(({ isRoundTrip }) => !isRoundTrip))('$name $request.to $release', testCase => {
  const { name, request, version } = testCase
  const start = testCase.createStart?.() ?? loadTwoDatacenters(version)
  const plan = requirePlan(name, request, start)
  const states = [start, ...plan.steps.map(({ after }) => after)]
  const editingSteps = plan.steps.flatMap(({ files }, index) => (files.length > 0 ? [index] : []))

  test('a step in its place is no step out of order', () => {
    for (const index of editingSteps) {
      const { procedures } = diffStates(states[index]!, states[index + 1]!)
      const matches = procedures.filter(match => match.name === name)
      expect(
        matches.filter(({ isOutOfOrder }) => isOutOfOrder).map(({ explanation }) => explanation),
        plan.steps[index]!.title,
      ).toEqual([])
    }
  })

  test('a step that is left out is caught', () => {
    const definition = allProcedures.find(candidate => candidate.name === name)!
    const procedure = unwrap(definition.plan({ hosts: [], ...request }, start))
    for (const [index, skipped] of editingSteps.slice(0, -1).entries()) {
      const before = states[skipped]!
      const next = editingSteps[index + 1]!
      // Parts of one change may come in any order.
      if (procedure.steps[skipped]!.isCombinable && procedure.steps[next]!.isCombinable) continue
      const snapshot = before.snapshot.withTexts(procedure.steps[next]!.edit!(before))
      const cluster = snapshot.clusters.find(candidate => candidate.name === before.cluster.name)!
      const report = diffStates(before, { snapshot, cluster })
      // Without its middle, a way there may be the last step of the way back: then that is what is said.
      const isDetected = report.procedures.some(match => match.isOutOfOrder || match.title !== procedure.title)
      const problems = report.added.filter(({ severity }) => severity === 'error' || severity === 'warning')
      expect(isDetected || problems.length > 0, `without: ${plan.steps[skipped]!.title}`).toBe(true)
    }
  })
})
