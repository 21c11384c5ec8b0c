/** The law of plans: both commands read the edit of every step of every procedure back as that step, without objection. */

import { expect, test } from 'vitest'
import { planEdit } from '../../../../server/src/core/change-review/edit-plan/plan-edit.ts'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import type { PrintableStep } from '../../../../server/src/core/plans/plan.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { createKey } from '../../../support/file-editor.ts'
import { share } from '../../../support/test-size.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { createClusterState, loadTwoDatacenters, requirePlan } from '../../plans/plan-fixtures.ts'
import { procedureCases } from '../../plans/procedures/procedure-cases.ts'

const fill = ({ parsed }: Snapshot): Snapshot =>
  createClusterState(
    [...parsed.values()].map(({ file: { path, text } }) => ({
      path,
      text: text.replace(/\$\{[A-Z][A-Z0-9_]*\}/g, name => (name.includes('KEY}') ? createKey(name) : 'tangerine')),
    })),
  ).snapshot

const listCommands = ({ actions }: PrintableStep) =>
  actions.flatMap(action => (action.kind === 'run' ? action.command.split(' ').slice(0, 2).join(' ') : []))

/** The files cannot tell a dead node from one that leaves. */
const readings: Record<string, string> = { 'remove-node': 'decommission' }

test.each(share(allProcedures, 2).map(({ name }) => name))('%s', name => {
  const { request, version, createStart } = procedureCases.findLast(
    other => other.name === name && other.version !== '3.11',
  )!
  const { start, steps } = requirePlan(name, request, createStart?.() ?? loadTwoDatacenters(version))
  const procedure = readings[name] ?? name

  let base = fill(start.snapshot)
  for (const step of steps.filter(({ files }) => files.length > 0)) {
    const edited = fill(step.after.snapshot)
    const { report, plans, fails } = unwrap(planEdit(base, edited))
    const { name: planned, steps: read, progress } = plans[0]!
    base = edited

    const objections = {
      fails,
      errors: report.added.filter(({ severity }) => severity === 'error').map(({ rule }) => rule),
      unread: report.touched.notAnalyzed,
      outOfOrder: report.procedures.filter(({ isOutOfOrder }) => isOutOfOrder).map(({ name }) => name),
    }
    expect(objections, step.title).toEqual({ fails: false, errors: [], unread: [], outOfOrder: [] })

    // Seeds and tunnels need no procedure. They get the command of that step.
    const actions = report.changes.map(({ action }) => action)
    const named = [...report.procedures, ...actions.filter(action => action.kind === 'procedure')]
    expect(
      named.map(other => other.name),
      step.title,
    ).toEqual(named.map(() => procedure))
    if (actions.some(({ kind }) => kind === 'procedure')) {
      const made = read.filter((_, index) => progress!.states[index] === 'made').map(({ title }) => title)
      expect([planned, made]).toEqual([procedure, [readings[name] ? expect.any(String) : step.title]])
    } else if (planned === 'edit')
      expect(listCommands(step), step.title).toEqual(expect.arrayContaining(read.flatMap(listCommands)))
  }
})
