/**
 * Runs every procedure on the two-datacenter sample.
 *
 * After each step, the simulator confirms the step's availability guarantee and no file has a new error. Planning again
 * halfway through continues from that point.
 */

import { describe, expect, test } from 'vitest'
import { parseCassandraVersion } from '../../../../server/src/core/catalog/cassandra-version.ts'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { formatMessage } from '../../../../server/src/core/findings/finding.ts'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import { buildRebuildAction } from '../../../../server/src/core/plans/commands/data-commands.ts'
import { nodetoolCommands } from '../../../../server/src/core/plans/commands/operator-commands.ts'
import { describeUndo, restartCheck } from '../../../../server/src/core/plans/output/action-wording.ts'
import { buildPlanPage } from '../../../../server/src/core/plans/output/plan-page.ts'
import recordedCommands from '../../../conformance/nodetool/commands.json' with { type: 'json' }
import { loadTwoDatacenters, requestPlan, requirePlan } from '../plan-fixtures.ts'
import { procedureCases } from './procedure-cases.ts'

test('every procedure has a test case', () => {
  expect(new Set(procedureCases.map(({ name }) => name))).toEqual(new Set(allProcedures.map(({ name }) => name)))
})

describe.each(procedureCases)(
  '$name $request.to $version',
  ({ name, request, version, remainingRules = [], isRoundTrip = false, createStart }) => {
    const start = createStart?.() ?? loadTwoDatacenters(version)
    const plan = requirePlan(name, request, start)

    test('the simulator confirms the guarantee of each step', () => {
      for (const step of plan.steps) {
        expect({ step: step.title, ...step.result.guarantee }).toEqual({ step: step.title, isMet: true, reasons: [] })
        expect(step.result.rows.length, 'simulated requests').toBeGreaterThan(0)
      }
    })

    test('no step causes an error, and the last step leaves only the expected findings', () => {
      for (const step of plan.steps)
        expect(
          step.result.findings.filter(({ severity }) => severity === 'error').map(finding => formatMessage(finding)),
        ).toEqual([])
      expect(plan.steps.at(-1)!.result.findings.map(({ rule }) => rule)).toEqual(remainingRules)
    })

    test.skipIf(isRoundTrip)('planning again after a step gives the remaining steps', () => {
      for (const [index, step] of plan.steps.entries()) {
        const replanned = requestPlan(name, request, step.after)
        if (!replanned.ok) {
          expect(
            plan.steps.slice(index + 1).flatMap(({ files }) => files),
            replanned.error,
          ).toEqual([])
          continue
        }
        const listEditedPaths = (steps: typeof plan.steps) =>
          steps
            .filter(({ files }) => files.length > 0)
            .map(planStep => [planStep.title, planStep.files.map(({ path }) => path)])
        expect(listEditedPaths(replanned.value.steps), `after: ${step.title}`).toEqual(
          listEditedPaths(plan.steps.slice(index + 1)),
        )
      }
    })

    test('uses only commands and options that nodetool has in this version', () => {
      const series = start.cluster.version.series
      const targetSeries = name === 'upgrade' ? parseCassandraVersion(request.to!)!.series : series
      const commands = plan.steps.flatMap(({ actions, preconditions }) => [
        ...actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
        ...preconditions.flatMap(({ verifyWith }) => verifyWith ?? []),
        ...actions.flatMap(action =>
          `${action.verify} ${restartCheck} ${action.retry} ${describeUndo(action)}`
            .split('`')
            .filter((_, index) => index % 2 === 1),
        ),
      ])
      for (const command of commands.filter(text => text.startsWith('nodetool ')))
        expect(
          [series, targetSeries].some(candidate => isNodetoolCommand(candidate, command)),
          command,
        ).toBe(true)
    })
  },
)

test('the summary reports a step that reduces availability, and is never positive about it', () => {
  const plan = requirePlan(
    'change-factor',
    { keyspace: 'shop', datacenter: 'amsterdam', to: '2' },
    loadTwoDatacenters(),
  )
  const { summary } = buildPlanPage(plan)
  expect(plan.steps[1]!.result.guarantee.isMet).toBe(false)
  expect(summary.map(({ kind }) => kind)).toContain('bad')
  expect(summary.map(({ kind }) => kind)).not.toContain('good')
})

test('wg syncconf keeps a private key that a hook sets', () => {
  const { steps } = requirePlan('rotate-key', { node: 'db3' }, loadTwoDatacenters())
  const commands = steps.flatMap(({ actions }) =>
    actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
  )
  for (const command of commands.filter(text => text.startsWith('wg syncconf')))
    expect(command).toContain('PrivateKey = %s')
})

test('shell-quotes names from files in commands', () => {
  expect(buildRebuildAction(loadTwoDatacenters().cluster, 'frankfurt', "a';reboot;'")).toMatchObject({
    command: "nodetool rebuild -- 'a'\\'';reboot;'\\'''",
  })
  expect(nodetoolCommands.repair('shop')).toBe('nodetool repair -full shop')
})

/**
 * Checks whether nodetool of a version series has a command and its options. A command name may have two words, and
 * options come before `--`.
 */
function isNodetoolCommand(series: VersionSeries, command: string): boolean {
  const args = command.split(' ').slice(1)
  const optionsByCommand: { readonly [name: string]: readonly string[] } = recordedCommands[series]
  const options = optionsByCommand[`${args[0]} ${args[1]}`] ?? optionsByCommand[args[0]!]
  const leadingArgs = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined)
  return options !== undefined && leadingArgs.filter(arg => arg.startsWith('-')).every(arg => options.includes(arg))
}
