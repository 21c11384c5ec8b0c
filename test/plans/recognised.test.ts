/**
 * What `foretell diff` says of an edit that is a step of a procedure, and of one that leaves a step out: every
 * procedure, each of its steps skipped in turn.
 */

import { describe, expect, test } from 'vitest'
import { changeReport } from '../../server/src/core/change-review/change-report.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import type { Situation } from '../../server/src/core/plans/procedure.ts'
import { unwrap } from '../unwrap.ts'
import { planFor, twoDatacenters } from './plan-of.ts'
import { procedureCases } from './procedure-cases.ts'

const reportOf = (before: Situation, after: Situation) => changeReport(before.snapshot, after.snapshot, '2026-06-01')

/** Steps that leave a trace in the files: the others cannot be told from them. */
describe.each(procedureCases.filter(({ isRound }) => !isRound))('$name $request.to $release', each => {
  const { name, request, release } = each
  const start = each.start?.() ?? twoDatacenters(release)
  const plan = planFor(name, request, start)
  const situations = [start, ...plan.steps.map(({ after }) => after)]
  const written = plan.steps.flatMap(({ files }, at) => (files.length > 0 ? [at] : []))

  test('a step in its place is no step out of order', () => {
    for (const at of written) {
      const { procedures } = reportOf(situations[at]!, situations[at + 1]!)
      const own = procedures.filter(one => one.name === name)
      expect(
        own.filter(({ isOutOfOrder }) => isOutOfOrder).map(({ why }) => why),
        plan.steps[at]!.do,
      ).toEqual([])
    }
  })

  test('a step that is left out is caught', () => {
    const kind = allProcedures.find(one => one.name === name)!
    const procedure = unwrap(kind.plan({ hosts: [], ...request }, start))
    for (const [place, skipped] of written.slice(0, -1).entries()) {
      const before = situations[skipped]!
      const next = written[place + 1]!
      // Parts of one change may come in any order.
      if (procedure.steps[skipped]!.isPart && procedure.steps[next]!.isPart) continue
      const snapshot = before.snapshot.withTexts(procedure.steps[next]!.edit!(before))
      const cluster = snapshot.clusters.find(one => one.name === before.cluster.name)!
      const report = reportOf(before, { snapshot, cluster })
      // Without its middle, a way there may be the last step of the way back: then that is what is said.
      const caught = report.procedures.some(one => one.isOutOfOrder || one.title !== procedure.title)
      const faults = report.added.filter(({ severity }) => severity === 'error' || severity === 'warning')
      expect(caught || faults.length > 0, `without: ${plan.steps[skipped]!.do}`).toBe(true)
    }
  })
})
