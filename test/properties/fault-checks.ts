/** Each rule that can report an error blocks a promise with it, or says why it does not. */

import { matchesRule } from '../../server/src/core/findings/phases/suppressions.ts'
import { hasKnownNodes } from '../../server/src/core/model/cluster/cluster.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { type AnyRule, severityByEffect } from '../../server/src/core/rules/rule.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'

// A broken promise is the promise's own result, and the rules about edits run only in `diff`.
const reportsErrors = ({ scope, effects }: AnyRule) =>
  scope !== 'change' && effects.some(effect => severityByEffect[effect] === 'error' && effect !== 'breaks-promise')
const isExempt = ({ affects }: AnyRule) => affects === 'nothing' || affects === 'simulated'
const isMinor = (severity: string) => severity === 'info' || severity === 'hint'

export const reportsFaults = (rule: AnyRule) => (reportsErrors(rule) || rule.warnsOfOutage === true) && !isExempt(rule)
export const listInvalidExamples = (rule: AnyRule) => [rule.invalid, ...(rule.moreInvalid ?? [])]

export function checkOutageField(rule: AnyRule): string[] {
  const mustSay =
    rule.scope !== 'change' && rule.certainty === 'proven' && rule.effects.includes('breaks-later') && !isExempt(rule)
  return mustSay && rule.warnsOfOutage === undefined ? ['warnsOfOutage: say whether its warning is a fault'] : []
}

export function checkSupersededFaults(rule: AnyRule): string[] {
  return (reportsFaults(rule) ? (rule.supersededBy ?? []) : [])
    .filter(({ minSeverity = 'hint', maxOwnSeverity = 'error' }) => isMinor(minSeverity) && !isMinor(maxOwnSeverity))
    .flatMap(supersession => allRules.filter(({ id }) => id !== rule.id && matchesRule(supersession.rule, id)))
    .filter(({ effects }) => effects.some(effect => isMinor(severityByEffect[effect])))
    .map(({ id }) => `supersededBy: an info or hint of ${id} can hide this fault, so set minSeverity`)
}

export function checkGate(rule: AnyRule): string[] {
  if (!reportsErrors(rule) || isExempt(rule)) return []

  const fixtures = listInvalidExamples(rule)
    .map(parseFixture)
    .filter(({ marks }) => marks.some(mark => mark.rule === rule.id && mark.severity === 'error'))
  if (fixtures.length === 0) return ['no example marks an error']

  // An error about an edit is reported only by `diff`.
  return fixtures.filter(({ before }) => !before).flatMap(fixture => checkGateOf(buildSnapshot(fixture), rule.id))
}

function checkGateOf(snapshot: Snapshot, id: string): string[] {
  if (!snapshot.faults.standing.some(({ rule }) => rule === id))
    return ['its error is no fault: if that is right, say why with `affects`']

  const reports = snapshot.clusters.filter(hasKnownNodes).flatMap(({ name, nodes }) => {
    const lose = nodes.map(node => `node:${node.name}`)
    const result = buildFailureReport(snapshot, { cluster: name, lose, failOnOutage: true, allUp: true })
    return result.ok ? result.value.report : []
  })
  const naming = reports.filter(({ clusters }) => clusters[0]?.faults?.some(({ rule }) => rule === id))
  if (naming.some(({ gate }) => !gate?.reasons.join(' ').includes('If the finding is wrong, suppress')))
    return ['the gate does not say how to overrule its error']

  // A file that is in no cluster has no gate, or closes it as input that was not analyzed.
  return reports.length > 0 && snapshot.coverage.complete && naming.length === 0 ? ['no gate names its error'] : []
}
