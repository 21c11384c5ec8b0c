/**
 * The hover of a keyspace, or of a client's level on it: the arithmetic of the level in use, its weakest point, and
 * whether reads see the latest write. VS Code shows about 250 pixels of a hover, which is ten lines.
 */

import { isMeshKind } from '../../analysis/network/failure-kinds.ts'
import type { FailureUnit } from '../../analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { escapeMarkdownText, formatBold, renderMarkdownText } from '../../format/escape.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import { listTruncations } from '../../simulation/requests/workload-requests.ts'
import { computeSingleFailureTolerance } from '../../simulation/tolerance/keyspace-survival.ts'
import type { RequestResult } from '../../simulation/verdict/assess-failure.ts'
import { describeNeededNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { describeDoubts } from '../../simulation/wording/doubt-messages.ts'
import { describeTrafficMove } from '../../simulation/wording/summary-lines.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { describeWeakestPoint } from '../../simulation/wording/weakest-point.ts'
import type { Span } from '../../source/span.ts'
import { describeNeeds, groupRequirements } from './explain-quorum.ts'
import type { KeyspaceTolerance } from './level-in-use.ts'
import {
  describeUnknownNodes,
  describeUnknownTolerance,
  formatCause,
  isOnSingleNode,
  listKeyspaceCaveats,
  renderReplication,
  renderSingleNode,
  toQuorumSubject,
} from './level-tables.ts'
import {
  chooseShownUnit,
  countsCommit,
  drawOutcome,
  listLevelOutcomes,
  listReplicaCounts,
  nameUnit,
  renderOutageTable,
} from './outage-table.ts'
import { describeOverlap } from './read-after-write.ts'
import { findUnreachableReplicas, type UnreachableReplicas } from './unreachable-replicas.ts'
import { findOtherCause, isWeak, summarizeFaultsBeside } from './weakest-failure.ts'

export interface QuorumHover {
  readonly markdown: string
  readonly background?: string
  /** Stands for the background where a finding takes its room. */
  readonly summary?: string
  /** The place of the finding that costs a replica, or that the warning is about. */
  readonly cause?: Span
}

const charactersPerLine = 110

/** `maxRows` is exceeded only for levels in use that fail. */
export function renderKeyspaceHover(answer: KeyspaceTolerance, maxRows = 3): QuorumHover {
  const { levels, survival, keyspace, subject } = answer
  const { level, required } = levels[0]!
  const unit = chooseShownUnit(answer)
  const notes = joinSentences(...listNotes(answer))
  const all = listExpectedRequests(subject.scenario.cluster, subject.selection).requests
  const overlap =
    !keyspace.isSystem &&
    describeOverlap(keyspace, [...all, ...subject.expected.requests], { levels: levels.map(used => used.level) })

  // A weak keyspace also gets a line of help, and a long sentence on reads and writes takes a second line.
  const size = notes || isWeak(answer) ? Math.min(2, maxRows) : maxRows
  const outcomes = listLevelOutcomes(answer, unit, size, overlap && overlap.length > charactersPerLine ? 1 : 0)

  const [needs, ...otherNeeds] = describeNeeds(level, required, toQuorumSubject(survival))
  const neededNodes = describeNeededNodes(subject.scenario.cluster, [])
  const unreachable = findUnreachableReplicas(answer)
  const lead = joinSentences(
    formatBold(needs ?? `${level} is in use.`),
    unreachable ? describeUnreachable(answer, unreachable) : describeWeakness(answer),
    ...otherNeeds.map(escapeMarkdownText),
    neededNodes && `*Foretell assumed that ${escapeMarkdownText(neededNodes)}.*`,
  )

  const used = outcomes.filter(({ isUsed }) => isUsed).map(outcome => `${outcome.level} ${drawOutcome(outcome)}`)
  const faults = summarizeFaultsBeside(answer)
  const warning = faults && !unreachable?.fault && `**WARN** ${escapeMarkdownText(faults)}.`
  const cause = unreachable?.fault ?? (faults ? subject.listFaults()[0] : undefined)
  return {
    ...(cause && { cause: cause.span }),
    markdown: [warning, lead, notes].filter(Boolean).join('  \n'),
    background: [renderOutageTable(answer, unit, outcomes), overlap].filter(Boolean).join('\n\n'),
    summary: msg`${unit && !answer.unit && `With ${nameUnit(answer, unit)} down: `}${used.join(' · ')}`,
  }
}

function describeUnreachable(answer: KeyspaceTolerance, { up, reachable, fault }: UnreachableReplicas): string {
  const start = answer.unit ? `Without ${nameUnit(answer, answer.unit)}` : 'Now'
  const reached = reachable === 0 ? 'none' : `only ${reachable}`
  return joinSentences(
    msg`${start}, ${up} [is|are] up, but ${reached} can be reached through the tunnels.`,
    fault && `${renderMarkdownText(fault.headline)}.`,
  )
}

function describeWeakness(answer: KeyspaceTolerance): string | undefined {
  const { row, unit, assessment, scorecard } = answer
  if (!row || !unit) {
    const moved = [scorecard.current, ...scorecard.rows].find(({ trafficMovesTo }) => trafficMovesTo)
    const start = moved && 'kind' in moved ? `Without one ${moved.kind}, it` : 'It'
    return moved && `${start} ${escapeMarkdownText(describeTrafficMove(moved.trafficMovesTo!))}.`
  }
  const [worst] = selectWorstResults(assessment)
  if (!worst || assessment.result !== 'fails')
    return `Without one ${row.kind}, it ${row.result === 'fails' ? 'fails for some data' : 'may fail'}${formatCause({ cause: findOtherCause(worst) })}.`
  return `Without ${nameUnit(answer, unit)}, ${describeEffect(answer, unit, worst)}.`
}

function describeEffect(answer: KeyspaceTolerance, unit: FailureUnit, worst: RequestResult): string {
  const { keyspace, levels, subject, assessment } = answer
  if (worst.hasNoCoordinator) return `the clients in ${escapeMarkdownText(worst.client)} have no node to ask`
  const short = listReplicaCounts(worst).find(({ alive, needed }) => alive < needed)
  if (short && worst.keyspace === keyspace.name && !short.pending) {
    if (countsCommit(worst, levels[0]!)) return `too few are left for its commit at ${worst.commitLevel}`
    const left = short.alive === 0 ? 'none is' : msg`only ${short.alive} [is|are]`
    const named = groupRequirements(levels[0]!.required)[0]?.datacenters ?? []
    const place =
      short.datacenter !== null && !named.includes(short.datacenter) && ` in ${escapeMarkdownText(short.datacenter)}`
    return msg`${left} ${unit.kind === 'link' || isMeshKind(unit.kind) ? 'in reach' : 'left'}${place}`
  }
  if (worst.outcome.failsWith === 'timeout') return 'some requests time out'
  return `it fails because of ${renderMarkdownText(describeWeakestPoint(subject.scenario, unit, assessment).text)}`
}

function listNotes({ keyspace, survival, scorecard, subject }: KeyspaceTolerance): readonly (string | false)[] {
  const [doubt] = describeDoubts((scorecard.rows[0]?.assessment ?? scorecard.current).doubts)
  const down = subject.scenario.savedState?.down ?? []
  const assumed = listAssumedClientSettings(subject.scenario.cluster).find(
    setting => setting.keyspace === keyspace.name && setting.noun === 'consistency level',
  )
  return [
    assumed !== undefined && renderMarkdownText(assumed.text),
    down.length > 0 && renderMarkdownText(msg`Saved output shows ${down} as down.`),
    doubt !== undefined && `Some results are unknown, because ${renderMarkdownText(doubt.cause)}.`,
    listTruncations(keyspace).length > 0 && 'TRUNCATE needs every node.',
    ...listKeyspaceCaveats(keyspace, survival),
  ]
}

/** Renders the arithmetic alone, where no failure can be simulated. Without a level, a quorum is assumed. */
export function renderUnsimulatedHover(keyspace: Keyspace, stated?: ConsistencyLevel): QuorumHover {
  const result = computeSingleFailureTolerance(keyspace)
  if (!result.ok) return { markdown: describeUnknownTolerance(keyspace, result.error) }
  const survival = result.value
  if (isOnSingleNode(keyspace)) return { markdown: renderSingleNode(survival, stated) }
  const level = stated ?? (survival.datacenters.length > 0 ? 'LOCAL_QUORUM' : 'QUORUM')
  const required = survival.levels.flatMap(row => (row.level === level ? row.required : [])).filter(({ rf }) => rf > 0)
  const needs = describeNeeds(level, required, toQuorumSubject(survival)).join(' ')
  return {
    markdown: joinSentences(
      needs ? formatBold(needs) : renderReplication(survival),
      needs !== '' && !stated && 'The level is assumed.',
      describeUnknownNodes(survival),
      ...listKeyspaceCaveats(keyspace, survival),
    ),
  }
}
