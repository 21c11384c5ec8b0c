/**
 * Every procedure, carried out on the sample of two datacenters: after each step the simulator says what the step
 * promises, no file has a new fault, and who plans again half way is led on from there.
 */
import { describe, expect, test } from 'vitest'
import type { VersionSeries } from '../../server/src/core/catalog/releases/release-lines.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import { nodetool } from '../../server/src/core/plans/operator-commands.ts'
import { buildPlanPage } from '../../server/src/core/plans/plan-page.ts'
import nodetoolCommands from '../conformance/nodetool/commands.json' with { type: 'json' }
import { loadTwoDatacenters, requestPlan, requirePlan } from './plan-of.ts'
import { procedureCases } from './procedure-cases.ts'

test('every procedure is carried out here', () => {
  expect(new Set(procedureCases.map(({ name }) => name))).toEqual(new Set(allProcedures.map(({ name }) => name)))
})

describe.each(procedureCases)(
  '$name $request.to $release',
  ({ name, request, version, remainingRules = [], isRoundTrip = false, createStart }) => {
    const start = createStart?.() ?? loadTwoDatacenters(version)
    const plan = requirePlan(name, request, start)

    test('each step keeps what it promises, by the word of the simulator', () => {
      for (const step of plan.steps) {
        expect({ step: step.title, ...step.result.guarantee }).toEqual({ step: step.title, isMet: true, reasons: [] })
        expect(step.result.rows.length, 'requests that are judged').toBeGreaterThan(0)
      }
    })

    test('no step leaves a fault in the files, and the last one no warning', () => {
      for (const step of plan.steps)
        expect(
          step.result.findings.filter(({ severity }) => severity === 'error').map(({ message }) => message),
        ).toEqual([])
      expect(plan.steps.at(-1)!.result.findings.map(({ rule }) => rule)).toEqual(remainingRules)
    })

    test.skipIf(isRoundTrip)('who plans again after a step finds it done, and the next ones as they were', () => {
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

    test("prints only commands and options that its release's nodetool has", () => {
      const series = start.cluster.version.series
      const targetSeries = name === 'upgrade' ? (request.to as VersionSeries) : series
      const commands = plan.steps.flatMap(({ actions, preconditions }) => [
        ...actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
        ...preconditions.flatMap(({ verifyWith }) => verifyWith ?? []),
      ])
      for (const command of commands.filter(text => text.startsWith('nodetool ')))
        expect(
          [series, targetSeries].some(candidate => isNodetoolCommand(candidate, command)),
          command,
        ).toBe(true)
    })
  },
)

test('what clients lose is said first, and no step is called good that takes it', () => {
  const plan = requirePlan(
    'change-factor',
    { keyspace: 'shop', datacenter: 'amsterdam', to: '2' },
    loadTwoDatacenters(),
  )
  const { summary } = buildPlanPage(plan)
  expect(plan.steps[0]!.result.guarantee.isMet).toBe(false)
  expect(summary.map(({ kind }) => kind)).toContain('bad')
  expect(summary.map(({ kind }) => kind)).not.toContain('good')
})

test('a private key that a hook sets outlives the new file', () => {
  const { steps } = requirePlan('rotate-key', { node: 'db3' }, loadTwoDatacenters())
  const commands = steps.flatMap(({ actions }) =>
    actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
  )
  for (const command of commands.filter(text => text.startsWith('wg syncconf')))
    expect(command).toContain('PrivateKey = %s')
})

test('names out of files are single words in commands', () => {
  expect(nodetool.rebuildFrom("a';reboot;'")).toBe("nodetool rebuild -- 'a'\\'';reboot;'\\'''")
  expect(nodetool.repair('shop')).toBe('nodetool repair -full shop')
})

/** Its name may be of two words; options stand before `--`. */
function isNodetoolCommand(series: VersionSeries, command: string): boolean {
  const args = command.split(' ').slice(1)
  const optionsByCommand: { readonly [name: string]: readonly string[] } = nodetoolCommands[series]
  const options = optionsByCommand[`${args[0]} ${args[1]}`] ?? optionsByCommand[args[0]!]
  const leadingArgs = args.slice(0, args.includes('--') ? args.indexOf('--') : undefined)
  return options !== undefined && leadingArgs.filter(arg => arg.startsWith('-')).every(arg => options.includes(arg))
}
