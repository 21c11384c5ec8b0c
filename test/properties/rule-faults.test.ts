/** Each rule that can report an error blocks a promise with it, or says why it does not. */

import { describe, expect, test } from 'vitest'
import { isFault } from '../../server/src/core/findings/faults.ts'
import { matchesRule } from '../../server/src/core/findings/suppressions.ts'
import { hasKnownNodes } from '../../server/src/core/model/cluster/cluster.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { type AnyRule, severityByEffect } from '../../server/src/core/rules/rule.ts'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { runOnFixture } from '../support/run-fixture.ts'

// A broken promise is the promise's own result, and the rules about edits run only in `diff`.
const errorRules = allRules.filter(
  ({ scope, effects }) =>
    scope !== 'change' && effects.some(effect => severityByEffect[effect] === 'error' && effect !== 'breaks-promise'),
)
const isExempt = ({ affects }: AnyRule) => affects === 'nothing' || affects === 'simulated'
const faultRules = allRules.filter(rule => (errorRules.includes(rule) || rule.warnsOfOutage) && !isExempt(rule))
const listExamples = (rule: AnyRule) => [rule.invalid, ...(rule.moreInvalid ?? [])]

describe.each(errorRules.filter(rule => !isExempt(rule)))('$id', rule => {
  test('closes the gate', () => {
    const fixtures = listExamples(rule)
      .map(parseFixture)
      .filter(({ marks }) => marks.some(mark => mark.rule === rule.id && mark.severity === 'error'))
    expect(fixtures).not.toEqual([])

    // An error about an edit is reported only by `diff`.
    for (const snapshot of fixtures.filter(({ before }) => !before).map(buildSnapshot)) {
      expect(snapshot.faults.standing.map(fault => fault.rule)).toContain(rule.id)

      const reports = snapshot.clusters.filter(hasKnownNodes).flatMap(({ name, nodes }) => {
        const lose = nodes.map(node => `node:${node.name}`)
        const result = buildFailureReport(snapshot, { cluster: name, lose, failOnOutage: true, allUp: true })
        return result.ok ? result.value.report : []
      })
      const naming = reports.filter(({ clusters }) => clusters[0]?.faults?.some(fault => fault.rule === rule.id))
      for (const { gate } of naming) expect(gate!.reasons.join(' ')).toContain('If the finding is wrong, suppress')
      // A file that is in no cluster has no gate, or closes it as input that was not analyzed.
      if (reports.length > 0 && snapshot.coverage.complete) expect(naming).not.toEqual([])
    }
  })
})

test('a proven rule that can break something later says whether that is a fault', () => {
  const silent = allRules.filter(
    rule =>
      rule.scope !== 'change' &&
      rule.certainty === 'proven' &&
      rule.effects.includes('breaks-later') &&
      !isExempt(rule) &&
      rule.warnsOfOutage === undefined,
  )
  expect(silent.map(({ id }) => id)).toEqual([])
})

test('no info or hint can hide a fault', () => {
  const isMinor = (severity: string) => severity === 'info' || severity === 'hint'
  const hiding = faultRules.flatMap(rule =>
    (rule.supersededBy ?? [])
      .filter(({ minSeverity = 'hint', maxOwnSeverity = 'error' }) => isMinor(minSeverity) && !isMinor(maxOwnSeverity))
      .flatMap(supersession => allRules.filter(({ id }) => id !== rule.id && matchesRule(supersession.rule, id)))
      .filter(({ effects }) => effects.some(effect => isMinor(severityByEffect[effect])))
      .map(({ id }) => `${id} hides ${rule.id}`),
  )
  expect(hiding).toEqual([])
})

test('no plan that the help of a fault names is blocked by that fault', async () => {
  const commands = []
  for (const example of faultRules.flatMap(listExamples)) {
    for (const finding of buildSnapshot(parseFixture(example)).findings.filter(isFault))
      for (const [, command] of finding.help.matchAll(/`foretell (plan [^`]+)`/g))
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
