/**
 * Every procedure, carried out on the sample of two datacenters: after each step the simulator says what the step
 * promises, no file has a new fault, and who plans again half way is led on from there.
 */
import { describe, expect, test } from 'vitest'
import type { ReleaseLine } from '../../server/src/core/catalog/releases/release-lines.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import { nodetool } from '../../server/src/core/plans/operator-commands.ts'
import { planPage } from '../../server/src/core/plans/plan-page.ts'
import nodetoolCommands from '../conformance/nodetool/commands.json' with { type: 'json' }
import { ask, planFor, twoDatacenters } from './plan-of.ts'
import { procedureCases } from './procedure-cases.ts'

test('every procedure is carried out here', () => {
  expect(new Set(procedureCases.map(({ name }) => name))).toEqual(new Set(allProcedures.map(({ name }) => name)))
})

describe.each(procedureCases)(
  '$name $request.to $release',
  ({ name, request, release, left = [], isRound = false, start: begin }) => {
    const start = begin?.() ?? twoDatacenters(release)
    const plan = planFor(name, request, start)

    test('each step keeps what it promises, by the word of the simulator', () => {
      for (const step of plan.steps) {
        expect({ step: step.do, ...step.state.promise }).toEqual({ step: step.do, kept: true, says: [] })
        expect(step.state.rows.length, 'requests that are judged').toBeGreaterThan(0)
      }
    })

    test('no step leaves a fault in the files, and the last one no warning', () => {
      for (const step of plan.steps)
        expect(
          step.state.findings.filter(({ severity }) => severity === 'error').map(({ message }) => message),
        ).toEqual([])
      expect(plan.steps.at(-1)!.state.findings.map(({ rule }) => rule)).toEqual(left)
    })

    test.skipIf(isRound)('who plans again after a step finds it done, and the next ones as they were', () => {
      for (const [at, step] of plan.steps.entries()) {
        const again = ask(name, request, step.after)
        if (!again.ok) {
          expect(
            plan.steps.slice(at + 1).flatMap(({ files }) => files),
            again.error,
          ).toEqual([])
          continue
        }
        const writes = (steps: typeof plan.steps) =>
          steps.filter(({ files }) => files.length > 0).map(each => [each.do, each.files.map(({ path }) => path)])
        expect(writes(again.value.steps), `after: ${step.do}`).toEqual(writes(plan.steps.slice(at + 1)))
      }
    })

    test("prints only commands and options that its release's nodetool has", () => {
      const line = start.cluster.release.line
      const target = name === 'upgrade' ? (request.to as ReleaseLine) : line
      const lines = plan.steps.flatMap(({ actions, holds }) => [
        ...actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
        ...holds.flatMap(({ ask }) => ask ?? []),
      ])
      for (const command of lines.filter(each => each.startsWith('nodetool ')))
        expect(
          [line, target].some(each => isCommandOf(each, command)),
          command,
        ).toBe(true)
    })
  },
)

test('what clients lose is said first, and no step is called good that takes it', () => {
  const plan = planFor('change-factor', { keyspace: 'shop', datacenter: 'amsterdam', to: '2' }, twoDatacenters())
  const { verdict } = planPage(plan)
  expect(plan.steps[0]!.state.promise.kept).toBe(false)
  expect(verdict.map(({ kind }) => kind)).toContain('bad')
  expect(verdict.map(({ kind }) => kind)).not.toContain('good')
})

test('a private key that a hook sets outlives the new file', () => {
  const { steps } = planFor('rotate-key', { node: 'db3' }, twoDatacenters())
  const commands = steps.flatMap(({ actions }) =>
    actions.flatMap(action => (action.kind === 'run' ? [action.command] : [])),
  )
  for (const command of commands.filter(each => each.startsWith('wg syncconf')))
    expect(command).toContain('PrivateKey = %s')
})

test('names out of files are single words in commands', () => {
  expect(nodetool.rebuildFrom("a';reboot;'")).toBe("nodetool rebuild -- 'a'\\'';reboot;'\\'''")
  expect(nodetool.repair('shop')).toBe('nodetool repair -full shop')
})

/** Its name may be of two words; options stand before `--`. */
function isCommandOf(line: ReleaseLine, command: string): boolean {
  const words = command.split(' ').slice(1)
  const known: { readonly [name: string]: readonly string[] } = nodetoolCommands[line]
  const options = known[`${words[0]} ${words[1]}`] ?? known[words[0]!]
  const given = words.slice(0, words.includes('--') ? words.indexOf('--') : undefined)
  return options !== undefined && given.filter(word => word.startsWith('-')).every(word => options.includes(word))
}
