/** The timeline of the what-if panel: the phases of an outage, each from the time at which the advice changes. */

import { type FailureSummary, summarizeFailure } from '../../analysis/failure/failure-summary.ts'
import { type Failure, isAnythingDown, noFailure } from '../../analysis/network/reachability.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences } from '../../format/message-template.ts'
import { findUnansweredView } from '../../model/observed/state-doubts.ts'
import { adviseOnDownNodes } from '../../simulation/recovery/down-node-advice.ts'
import { listSettingEvents, type ReportedTimelineEntry } from '../../simulation/recovery/failure-timeline.ts'
import { describeConflicts, restartAdvice } from '../../simulation/recovery/partition-state.ts'
import {
  buildOutage,
  clusterDownText,
  isClusterDown,
  needsNoRepair,
  type Outage,
  omitJoiningNodes,
} from '../../simulation/recovery/recovery-advice.ts'
import { describeCrash } from '../../simulation/recovery/repair-need.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import {
  adviseAfterGrace,
  adviseOnHints,
  adviseOnRepair,
  adviseOnRestart,
  adviseOnTimeouts,
  type PhaseAdvice,
  type PhaseSubject,
} from './phase-advice.ts'

export interface TimelinePhase extends PhaseAdvice {
  /** Not set for the first phase. `setting` is the one that decides the time. */
  readonly start?: { readonly seconds: number; readonly text: string; readonly setting?: string }
  /** An event at the end of a phase belongs to it, because it is its deadline. */
  readonly events: readonly { readonly time: string; readonly text: string }[]
}

interface TimelinePhases {
  readonly phases: readonly TimelinePhase[]
  readonly phasesNote?: string
}

interface TimedAdvice {
  readonly seconds: number
  readonly setting?: string
  readonly phase: PhaseAdvice
}

export function buildTimelinePhases(page: FailureTextReportData): TimelinePhases {
  const subject = isAnythingDown(page.failure) ? examineFailure(page) : examineAnyNode(page)
  if (!subject) return { phases: [], phasesNote: 'A node that has not joined has no data to repair or replace.' }

  const { outage, isAnyNode } = subject
  if (isClusterDown(outage)) {
    const crash = outage.downNodes.length > 1 && describeCrash(outage.downNodes)
    return { phases: [], phasesNote: joinSentences(clusterDownText, crash) }
  }

  const hasNoRepair = needsNoRepair(outage) && !subject.cut
  const events = isAnyNode ? listSettingEvents(outage.settings, outage.down) : page.timeline
  const timed = hasNoRepair
    ? [{ seconds: 0, phase: adviseOnRestart(subject) }]
    : listRecoveryPhases(subject, listCommonAdvice(page, outage))

  // Hints and tombstones matter only until the data is too old, and only if it has a second replica.
  const relevant = events.filter(({ event, after }) =>
    hasNoRepair ? event === 'convicted' : after <= outage.graceSeconds || !isHintEvent(event),
  )
  const phases = attachEvents(addTimeouts(subject, timed, events, hasNoRepair), relevant)

  const note = joinSentences(
    !hasNoRepair && explainMissingPhase(outage),
    outage.downNodes.some(node => outage.scenario.savedState?.down.includes(node)) &&
      'Saved output does not show when the outage began.',
  )
  return { phases, ...(note !== '' && { phasesNote: note }) }
}

const isHintEvent = (event: ReportedTimelineEntry['event']): boolean =>
  event === 'hints-stop' || event === 'hints-expire' || event === 'hints-full'

function examineFailure({ subject, failure: whole }: FailureTextReportData): PhaseSubject | undefined {
  const { scenario, selection } = subject
  const failure = omitJoiningNodes(scenario, whole)
  if (!isAnythingDown(failure)) return undefined

  const outage = buildOutage(scenario, failure, selection.keyspaces, undefined)
  return {
    ...separateCut(outage),
    nodeAdvice: adviseOnDownNodes(scenario, failure),
    crashing: outage.downNodes,
    isAnyNode: false,
    mayBeRunning: outage.downNodes.some(({ observed }) => findUnansweredView(observed)),
  }
}

/** Nodes and connections that are down together each need their own recovery. */
function separateCut(outage: Outage): Pick<PhaseSubject, 'outage' | 'cut'> {
  if (outage.down.kind === 'way') return { outage }

  const { topology, network } = getClusterAnalysisInput(outage.scenario.cluster)
  const hosts = new Set([...outage.failure.hosts].filter(host => host < topology.nodes.length))
  const down = summarizeFailure(topology, network, { ...noFailure, hosts })
  const isCut = outage.partition.cutNodes.length > 0
  return { outage: { ...outage, down }, cut: isCut ? { ...outage, down: { ...down, kind: 'way' } } : undefined }
}

const anyNode: FailureSummary = { kind: 'node', names: ['the node'], datacenters: [] }

/**
 * Takes the outage with the fewest hints. Two nodes of each datacenter are enough for that: hints can be off for a
 * datacenter, and every node is a coordinator in the outage of one of the two.
 */
function examineAnyNode({ subject: { scenario, selection } }: FailureTextReportData): PhaseSubject | undefined {
  const { topology, nodes } = getClusterAnalysisInput(scenario.cluster)
  const outages = topology.ownersByDatacenter
    .flatMap(owners => owners.slice(0, 2))
    .map((host): Failure => omitJoiningNodes(scenario, { ...noFailure, hosts: new Set([host]) }))
    .filter(isAnythingDown)
    .map(failure => buildOutage(scenario, failure, selection.keyspaces, undefined))

  const [worst] = keepBest(outages, ({ hintSeconds }) => -hintSeconds)
  if (!worst) return undefined

  // Whatever the RF, a datacenter with one node has one copy.
  const alone = outages
    .filter(({ down }) => down.kind === 'datacenter')
    .map(({ failure }) => adviseOnDownNodes(scenario, failure, { omitsNames: true }))

  // The failure of a node that forwards traffic also cuts connections, which that of any other does not.
  const partition = { cutNodes: [], silentNodes: [], hasSides: false, splitsDatacenters: false, cutLinks: [] }
  return {
    outage: { ...worst, down: anyNode, partition },
    nodeAdvice: alone.find(({ copies }) => copies === 'only-here') ?? adviseOnDownNodes(scenario),
    crashing: nodes,
    isAnyNode: true,
    mayBeRunning: false,
  }
}

/** Lists the advice that holds however long the outage lasts. */
function listCommonAdvice({ subject, wayBack }: FailureTextReportData, { partition }: Outage): readonly string[] {
  const { requests, leftOut } = subject.expected
  return [
    partition.silentNodes.length > 0 && restartAdvice,
    partition.splitsDatacenters && describeConflicts([...requests, ...leftOut]),
    ...wayBack,
  ].filter(sentence => sentence !== false)
}

function listRecoveryPhases(subject: PhaseSubject, common: readonly string[]): readonly TimedAdvice[] {
  const { hintSeconds, graceSeconds } = subject.outage
  const timed: TimedAdvice[] = []

  if (hintSeconds > 0) timed.push({ seconds: 0, phase: adviseOnHints(subject) })
  if (hintSeconds < graceSeconds)
    timed.push({ seconds: hintSeconds, setting: nameHintLimit(subject.outage), phase: adviseOnRepair(subject) })
  timed.push({ seconds: graceSeconds, setting: 'gc_grace_seconds', phase: adviseAfterGrace(subject) })

  return timed.map(({ phase, ...time }) => ({ ...time, phase: { ...phase, advice: [...phase.advice, ...common] } }))
}

function nameHintLimit({ isHintStorageFull, hintSeconds, settings }: Outage): string {
  if (isHintStorageFull) return 'max_hints_size_per_host'
  return hintSeconds === settings.maxHintWindow ? 'max_hint_window' : 'cassandra.maxHintTTL'
}

/** The time until the nodes are marked down is the start of the first phase, and never delays the second. */
function addTimeouts(
  subject: PhaseSubject,
  timed: readonly TimedAdvice[],
  events: readonly ReportedTimelineEntry[],
  hasNoRepair: boolean,
): readonly TimedAdvice[] {
  const seconds = events.find(({ event }) => event === 'convicted')?.after
  if (seconds === undefined) return timed

  const [first, ...later] = timed as [TimedAdvice, ...TimedAdvice[]]
  const recovery = subject.outage.hintSeconds > 0 ? 'hints' : 'repair'
  const isHidden = later[0] !== undefined && later[0].seconds <= seconds
  return [
    { seconds: 0, phase: adviseOnTimeouts(subject, hasNoRepair ? 'restart' : recovery) },
    ...(isHidden ? [] : [{ seconds, phase: first.phase }]),
    ...later,
  ]
}

const formatTime = (seconds: number): string => formatDuration(Math.round(seconds) * 1000, 'rounded', true)

function attachEvents(
  timed: readonly TimedAdvice[],
  events: readonly ReportedTimelineEntry[],
): readonly TimelinePhase[] {
  // The times of events may be rounded, and those of phases not.
  const findPhase = (after: number) =>
    Math.max(
      0,
      timed.findLastIndex(({ seconds }) => Math.round(seconds * 10) < Math.round(after * 10)),
    )

  return timed.map(({ seconds, setting, phase }, index) => ({
    ...phase,
    advice: unique(phase.advice),
    ...(index > 0 && { start: { seconds, text: formatTime(seconds), ...(setting && { setting }) } }),
    events: events.flatMap(({ after, text }) => (findPhase(after) === index ? { time: formatTime(after), text } : [])),
  }))
}

function explainMissingPhase({ settings, hintSeconds, graceSeconds }: Outage): string | false {
  if (hintSeconds === 0)
    return settings.hintsEnabled && settings.noHintsReason !== undefined
      ? 'Some writes get no hints.'
      : 'Hints are off.'

  const isGraceFirst = hintSeconds >= graceSeconds && Number.isFinite(settings.maxHintWindow)
  return isGraceFirst && 'gc_grace_seconds ends within the hint window.'
}
