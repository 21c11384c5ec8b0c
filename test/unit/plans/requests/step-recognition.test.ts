/**
 * Tests how `foretell diff` recognizes an edit that is a step of a procedure, and an edit that skips a step. Each step
 * of every procedure is skipped in turn.
 */

import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../../server/src/core/change-review/change-report.ts'
import { formatHelp } from '../../../../server/src/core/findings/finding.ts'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import type { PlanClusterState } from '../../../../server/src/core/plans/procedure.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../../support/saved-outputs.ts'
import { share } from '../../../support/test-size.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { wordFinding } from '../../../support/worded-finding.ts'
import { reviewFixture } from '../../changes/review-fixture.ts'
import { loadTwoDatacenters, requirePlan } from '../plan-fixtures.ts'
import { procedureCases } from '../procedures/procedure-cases.ts'

const diffStates = (before: PlanClusterState, after: PlanClusterState) =>
  buildChangeReport(before.snapshot, after.snapshot, '2026-06-01')

/** Only steps that change files are tested, because other steps cannot be detected from the files. */
describe.each(share(procedureCases.filter(({ isRoundTrip }) => !isRoundTrip)))(
  '$name $request.to $version',
  testCase => {
    const { name, request, version } = testCase
    const start = testCase.createStart?.() ?? loadTwoDatacenters(version)
    const plan = requirePlan(name, request, start)
    const states = [start, ...plan.steps.map(({ after }) => after)]
    const editingSteps = plan.steps.flatMap(({ files }, index) => (files.length > 0 ? [index] : []))

    test('does not report a step in the right order as out of order', () => {
      for (const index of editingSteps) {
        const { procedures } = diffStates(states[index]!, states[index + 1]!)
        const matches = procedures.filter(match => match.name === name)
        expect(
          matches.filter(({ isOutOfOrder }) => isOutOfOrder).map(({ explanation }) => explanation),
          plan.steps[index]!.title,
        ).toEqual([])
      }
    })

    test('never names a finished step as the next one, and never says to revert a step', () => {
      for (const index of editingSteps) {
        const { procedures, added } = diffStates(states[index]!, states[index + 1]!)
        const finished = plan.steps.slice(0, index + 1).map(({ title }) => title)
        const ahead = procedures.flatMap(({ steps }) => steps.filter(({ state }) => state === 'later'))
        expect(ahead.filter(({ title }) => finished.includes(title))).toEqual([])
        expect(added.map(finding => formatHelp(finding)).filter(help => help.includes('Revert'))).toEqual([])
      }
    })

    test('detects a skipped step', () => {
      const definition = allProcedures.find(candidate => candidate.name === name)!
      const procedure = unwrap(definition.plan({ hosts: [], ...request }, start))
      for (const [index, skipped] of editingSteps.slice(0, -1).entries()) {
        const before = states[skipped]!
        const next = editingSteps[index + 1]!
        // The parts of one change may be applied in any order.
        if (procedure.steps[skipped]!.isCombinable && procedure.steps[next]!.isCombinable) continue
        const snapshot = before.snapshot.withTexts(procedure.steps[next]!.edit!(before))
        const cluster = snapshot.clusters.find(candidate => candidate.name === before.cluster.name)!
        const report = diffStates(before, { snapshot, cluster })
        // With an intermediate step skipped, an edit may look like the last step of the reverse procedure, and is then
        // reported as that.
        const isDetected = report.procedures.some(match => match.isOutOfOrder || match.title !== procedure.title)
        const problems = report.added.filter(({ severity }) => severity === 'error' || severity === 'warning')
        expect(isDetected || problems.length > 0, `without: ${plan.steps[skipped]!.title}`).toBe(true)
      }
    })
  },
)

test('says what the cluster tolerates after the step that an edit is, and after no other', () => {
  const { snapshot } = loadTwoDatacenters()
  const { path, text } = [...snapshot.parsed.values()].find(({ kind }) => kind === 'cql')!.file
  const edited = snapshot.withTexts(new Map([[path, text.replace(/(shop .*'frankfurt': )3/, '$12')]]))
  const { steps } = buildChangeReport(snapshot, edited, undefined).procedures[0]!
  expect(steps.filter(({ tolerance }) => tolerance.length > 0).map(({ state }) => state)).toEqual(['done'])
})

test('a warning that a later step ends says to go on, instead of undoing the step', () => {
  const start = loadTwoDatacenters()
  const { steps } = requirePlan('remove-datacenter', { datacenter: 'frankfurt' }, start)
  const warnings = steps
    .flatMap(({ after }, index) => diffStates(steps[index - 1]?.after ?? start, after).added)
    .filter(({ rule, severity }) => severity === 'warning' && !rule.startsWith('change/'))
  expect(warnings.map(({ rule }) => rule)).toEqual([
    'replication/system-keyspace-not-per-datacenter',
    'seeds/datacenter-without-seed',
  ])
  for (const { help } of warnings.map(wordFinding))
    expect(help).toMatch(/^If you are following the remove-datacenter plan, go on/)
})

test('old output does not show that the step for its system keyspaces was skipped', () => {
  const nodes = createRunningNodes(['UN', 'UN', 'UN']).map((node, index) => ({
    ...node,
    address: `10.20.1.1${index + 1}`,
  }))
  const description = formatDescribeCluster(nodes, {}, 'prod').replaceAll(
    'NetworkTopologyStrategy {dc1=',
    'SimpleStrategy {replication_factor=',
  )
  const { report } = reviewFixture(`#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- saved.txt
${formatStatus(nodes)}${description}#- edit
#- cluster: 2x3
`)
  expect(report.savedOutputs).toEqual(['saved.txt'])
  expect(report.procedures).toMatchObject([{ name: 'add-datacenter', isOutOfOrder: false }])
})
