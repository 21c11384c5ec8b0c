/** The title of a keyspace's code lens, such as `QUORUM fails if a datacenter is lost`. */

import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { msg } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import { hasUnknownRoles } from '../../simulation/requests/dependencies.ts'
import { listTruncations } from '../../simulation/requests/workload-requests.ts'
import { losesOnlyOwnDatacenter } from '../../simulation/verdict/lost-datacenters.ts'
import type { ScorecardRow } from '../../simulation/verdict/scorecard.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import { markAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { formatSurvivalConditions } from '../../simulation/wording/survival-conditions.ts'
import { describeFailureUnit } from '../../simulation/wording/unit-names.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { KeyspaceTolerance, LevelInUse } from './level-in-use.ts'
import { formatCause } from './level-tables.ts'
import { assessUnit, findOtherCause, isWeak, summarizeFaultsBeside } from './weakest-failure.ts'

/** With `before`, the answer in the base revision, an edit of the replication shows as `tolerates 1 node → 0`. */
export function summarizeKeyspace(answer: KeyspaceTolerance, before?: KeyspaceTolerance): string {
  const { keyspace, subject } = answer
  const truncation =
    listTruncations(keyspace).length > 0 && !answer.row && !isWeak(answer) && 'TRUNCATE needs every node; '
  const faults = summarizeFaultsBeside(answer)
  const warning = faults && `WARN: ${faults}. `
  return msg`${warning}${truncation}${summarizeTolerance(answer, before)}${markAssumedNodes(subject.scenario.cluster)}`
}

function summarizeTolerance(answer: KeyspaceTolerance, before: KeyspaceTolerance | undefined): string {
  const { scorecard, levels, row, assessment, subject } = answer
  const { level } = levels[0]!
  const down = subject.scenario.savedState?.down ?? []
  const [worst] = selectWorstResults(assessment)

  // What fails already matters more than what a further failure would break.
  if (scorecard.current.result === 'fails') {
    if (worst?.outcome.freshness === 'empty') return `${level} reads can be empty in ${worst.client} until the rebuild`
    const state = down.length > 0 ? msg`now, with ${down} down` : 'even with all nodes up'
    return msg`${level} fails${isLocalLevel(level) && worst && ` in ${worst.client}`} ${state}${nameCause(answer)}`
  }

  // `row` is the first kind of failure that the keyspace may not tolerate. After an edit, the title shows its effect,
  // as in "QUORUM tolerates 1 node → 0", unless that would hide another weak point.
  const tightest = levels.reduce((a, b) => (b.nodes < a.nodes ? b : a))
  const edit = before && describeEdit(before, answer, tightest)
  const noun = down.length > 0 ? 'more node' : 'node'
  if (row?.kind === 'node')
    return edit && tightest.nodes === 0
      ? edit
      : `${level} ${row.result === 'fails' ? 'fails' : 'can fail'} with one ${noun} down${nameWeakDatacenters(answer)}${nameCause(answer)}`
  if (row) return describeException(answer, row)
  return edit ?? describeNodes(answer, tightest, noun) + describeLargerFailures(answer)
}

function describeNodes(answer: KeyspaceTolerance, used: LevelInUse, noun: string): string {
  const { level, nodes, spare, isLowerBound } = used
  const row = answer.scorecard.rows.find(({ kind }) => kind === 'node')
  const condition = describeNodeCondition(answer, used)
  if (row?.result === 'ok')
    return msg`${level} tolerates ${isLowerBound && 'at least '}${pluralize(nodes, noun)} down${condition}`
  if (row?.trafficMovesTo) return `${level} tolerates 1 ${noun} down${condition}`

  const doubt = row && lacksOnlyLogins(row.assessment) ? ', but logins may fail' : ' (tolerance unknown)'
  return `${level} has ${spare > 0 ? pluralize(spare, 'spare replica') : 'no spare replica'}${doubt}`
}

/** Returns what must follow any claim that some nodes may be down. */
function describeNodeCondition({ scorecard, keyspace }: KeyspaceTolerance, { nodes, spare }: LevelInUse): string {
  const row = scorecard.rows.find(({ kind }) => kind === 'node')
  const condition = (row && formatCondition(row)) || (nodes > spare && formatCause({ cause: 'failover' }))
  return msg`${condition}${nodes > 0 && hasUnknownRoles(keyspace.cluster) && ', but logins may fail'}`
}

/** A lens names its level, so it makes no claim about LOCAL_QUORUM. */
const formatCondition = (row: ScorecardRow): string => formatSurvivalConditions([{ ...row, failingDefaults: [] }])

/** Returns text such as ` in dublin` if the replicas there cannot spare a node, and those elsewhere can. */
function nameWeakDatacenters({ assessment, survival, levels }: KeyspaceTolerance): string {
  const [worst] = selectWorstResults(assessment)
  const { level } = levels[0]!
  const weak = survival.levels.flatMap(row =>
    row.level === level && row.tolerated === 0 ? (row.clientDatacenter ?? []) : [],
  )

  // Other levels, roles or views may make the nodes of further datacenters matter.
  const isOnlyCause = levels.every(other => other.level === level || other.nodes > 0) && !findOtherCause(worst)
  const isLocal = survival.replication.kind !== 'simple' && weak.length < survival.datacenters.length
  return worst && weak.includes(worst.client) && isOnlyCause && isLocal ? msg` in ${weak}` : ''
}

function nameCause({ assessment, keyspace }: KeyspaceTolerance): string {
  const [worst] = selectWorstResults(assessment)
  if (worst && losesOnlyOwnDatacenter(worst)) return ' (no failover)'
  return keyspace.isSystem ? '' : formatCause({ cause: findOtherCause(worst) })
}

function describeException(answer: KeyspaceTolerance, row: ScorecardRow): string {
  const { subject, unit, assessment } = answer
  const { level } = answer.levels[0]!
  const isAny =
    row.kind === 'datacenter' &&
    row.distinctUnits.every(other => getVerdictStatus(assessUnit(subject, other)) === 'FAIL')
  if (isAny) return `${level} fails if a datacenter is lost${nameCause(answer)}`
  const lost = unit && assessment.result === 'fails' ? describeFailureUnit(unit) : `one ${row.kind}`
  const verb = row.result === 'fails' ? 'fails' : 'can fail'
  return `${level} ${verb} without ${lost}${nameCause(answer)}`
}

/** Names the largest tolerated failure, where none is a weak point. */
function describeLargerFailures({ scorecard: { rows }, keyspace }: KeyspaceTolerance): string {
  const largest = rows.findLast(
    row => ['rack', 'zone', 'datacenter'].includes(row.kind) && row.result === 'ok' && !row.needsSwitch,
  )
  if (!largest || listTruncations(keyspace).length > 0 || rows[0]!.result !== 'ok' || hasUnknownRoles(keyspace.cluster))
    return ''
  return `, or a lost ${largest.kind}${formatCondition(largest)}`
}

/** Returns undefined if as many nodes may be down as in the base, or if one of the numbers is not certain. */
function describeEdit(before: KeyspaceTolerance, after: KeyspaceTolerance, used: LevelInUse): string | undefined {
  const { level, nodes } = used
  const old = before.levels.find(other => other.level === level)?.nodes ?? nodes
  const isCertain = ({ scorecard }: KeyspaceTolerance): boolean =>
    scorecard.current.result !== 'fails' && scorecard.rows[0]?.result !== 'unknown'
  return old !== nodes && [before, after].every(isCertain)
    ? `${level} tolerates ${pluralize(old, 'node')} → ${nodes}${describeNodeCondition(after, used)}`
    : undefined
}
