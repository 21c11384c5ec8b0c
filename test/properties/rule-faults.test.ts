/** Tests that a fault does not block the plan that mends it. fault-checks.ts has what each rule must say about faults. */

import { expect, test } from 'vitest'
import { isFault } from '../../server/src/core/findings/faults.ts'
import { formatHelp } from '../../server/src/core/findings/finding.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { runOnFixture } from '../support/run-fixture.ts'
import { listInvalidExamples, reportsFaults } from './fault-checks.ts'

test('no plan that the help of a fault names is blocked by that fault', async () => {
  const commands = []
  for (const example of allRules.filter(reportsFaults).flatMap(listInvalidExamples)) {
    for (const finding of buildSnapshot(parseFixture(example)).findings.filter(isFault))
      for (const [, command] of formatHelp(finding).matchAll(/`foretell (plan [^`]+)`/g))
        commands.push({ command, example, finding })
  }
  expect(commands).not.toEqual([])

  for (const { command, example, finding } of commands) {
    const { output } = await runOnFixture(`${command} --format json`, example)
    const unmet = JSON.parse(output).steps.flatMap(({ holds }: { holds: { says: string; holds: boolean }[] }) =>
      holds.filter(({ holds }) => holds === false),
    )
    expect.soft(JSON.stringify(unmet), command).not.toContain(JSON.stringify(finding.headline).slice(1, -1))
  }
})
