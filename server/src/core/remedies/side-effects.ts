/** Checks what else a change does, with the assertions and the rules themselves. */

import { evaluateAssertion } from '../assertions/evaluate-assertion.ts'
import { lazy, memoize } from '../cache/memoize.ts'
import { groupBy } from '../collections/group-by.ts'
import type { RawFinding } from '../findings/finding.ts'
import { ruleById } from '../findings/rule-by-id.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { getWorkloads } from '../model/keyspace/workload.ts'
import { parseAssertion, type ValidAssertion } from '../model/project-config/assertion.ts'
import type { Supersession } from '../rules/rule.ts'
import { findStrongReadGap } from '../simulation/verdict/stale-reads.ts'
import { runClusterRulesOfGroups, runKeyspaceRules } from '../workspace/check-subjects.ts'
import type { Goal } from './goals.ts'
import type { RemedyChange } from './remedy-change.ts'

/**
 * Lists the findings that the change brings. Returns undefined if it is no remedy: it breaks an assertion or
 * `strong`, or brings an error. With `isStrict`, a warning or a new way to fail is enough.
 */
export function checkSideEffects(
  goal: Goal,
  change: RemedyChange,
  changed: Keyspace,
  isStrict: boolean,
): readonly RawFinding[] | undefined {
  const [before, after] = [goal.keyspace.cluster!, changed.cluster!]
  const names = listAffectedKeyspaces(goal, change)
  const findings = listFindings(after, names)
  const breaksStrong = ({ rule, severity }: RawFinding) =>
    rule === 'consistency/read-may-miss-write' && severity === 'error'
  const mayBreakStrong = (): boolean => findings.some(breaksStrong) || getWorkloads(changed).some(findStrongReadGap)
  if (goal.mayWeaken && (change.read ?? change.write) && mayBreakStrong()) return undefined
  const added = subtractFindings(findings, dropUncovered(goal, listFindings(before, names), findings, changed))
  const isUnacceptable = ({ rule, severity }: RawFinding): boolean => {
    if (severity === 'error' || before.config.rules.get(rule)?.value === 'error') return true
    if (!goal.mayWeaken && rule === 'consistency/read-may-miss-write') return true
    return isStrict && severity === 'warning'
  }
  if (added.some(isUnacceptable)) return undefined
  const keepsAssertions = listAssertions(before, change.addNodes ? undefined : names).every(assertion => {
    const { kind } = evaluateAssertion(before, assertion)
    if (kind === 'failed') return true
    const result = evaluateAssertion(after, assertion).kind
    return kind === 'holds' ? result === 'holds' : result !== 'failed'
  })
  return keepsAssertions ? added : undefined
}

/** Drops the findings that are superseded only before the change, because the user sees them as new. */
function dropUncovered(
  goal: Goal,
  before: readonly RawFinding[],
  after: readonly RawFinding[],
  changed: Keyspace,
): readonly RawFinding[] {
  const failsAnAssertion = lazy(() =>
    listAssertions(changed.cluster!, [changed.name]).some(assertion => {
      const result = evaluateAssertion(changed.cluster!, assertion)
      return result.kind === 'failed' && result.size <= 1 && result.keyspace === changed.name
    }),
  )
  const has = (findings: readonly RawFinding[], id: string): boolean =>
    findings.some(({ rule, severity }) => rule === id && severity !== 'info')
  const isLifted = ({ rule, maxOwnSeverity }: Supersession): boolean =>
    rule === 'assertions/failed'
      ? goal.isAssertion === true && !failsAnAssertion()
      : !maxOwnSeverity && has(before, rule) && !has(after, rule)
  return before.filter(
    ({ rule, severity }) =>
      severity !== 'warning' || !has(after, rule) || !ruleById.get(rule)?.supersededBy?.some(isLifted),
  )
}

/** The level in the file of a client can also apply to other keyspaces. */
function listAffectedKeyspaces({ keyspace, workloads }: Goal, { read, write }: RemedyChange): readonly string[] {
  const editsClient = (read ?? write) !== undefined && workloads.some(({ config }) => config?.levelsFrom)
  const isAffected = (other: Keyspace): boolean =>
    other === keyspace || (editsClient && getWorkloads(other).some(({ config }) => config?.levelsFrom))
  return keyspace.cluster!.keyspaces.filter(isAffected).map(({ name }) => name)
}

const checkCluster = memoize((cluster: Cluster) => runClusterRulesOfGroups(cluster, ['client', 'replication']))

function listFindings(cluster: Cluster, names: readonly string[]): readonly RawFinding[] {
  const keyspaces = cluster.keyspaces.filter(({ name }) => names.includes(name))
  return [...keyspaces.flatMap(runKeyspaceRules), ...checkCluster(cluster)]
}

/** A change may reword, split or merge findings, so they are counted by rule, severity and operation. */
function subtractFindings(after: readonly RawFinding[], before: readonly RawFinding[]): readonly RawFinding[] {
  const group = (findings: readonly RawFinding[]) =>
    groupBy(
      findings.flatMap(finding => (finding.goal?.use?.kinds ?? ['']).map(operation => ({ finding, operation }))),
      ({ finding, operation }) => `${finding.rule} ${finding.severity} ${operation}`,
    )
  const known = group(before)
  return [...group(after)].flatMap(([key, entries]) =>
    entries.slice(known.get(key)?.length ?? 0).map(({ finding }) => finding),
  )
}

const parseAssertions = memoize(({ assertions }: Cluster['config']) => assertions.map(parseAssertion))

/** Lists the assertions about these keyspaces, one for each keyspace. Without names, lists all assertions. */
function listAssertions(
  { config, keyspaces }: Cluster,
  names: readonly string[] | undefined,
): readonly ValidAssertion[] {
  return parseAssertions(config).flatMap((assertion): readonly ValidAssertion[] => {
    if (assertion.kind === 'unreadable') return []
    if (assertion.kind !== 'survives' && assertion.kind !== 'stays local') return [assertion]
    return keyspaces
      .filter(({ name, isSystem }) => (assertion.keyspace ? name === assertion.keyspace.value : !isSystem))
      .filter(({ name }) => names?.includes(name) ?? true)
      .map(({ name, nameSpan }) => ({ ...assertion, keyspace: { value: name, span: nameSpan } }))
  })
}
