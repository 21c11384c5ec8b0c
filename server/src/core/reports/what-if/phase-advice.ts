/**
 * The label and the advice of each phase of an outage. The decisions and most sentences are those of `simulate --for`,
 * but the action comes first.
 */

import { joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { renderOn } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import type { Node } from '../../model/node/node.ts'
import { type DownNodeAdvice, describeData } from '../../simulation/recovery/down-node-advice.ts'
import {
  chooseLateAction,
  describeMissingHints,
  describeOperatorReplacement,
  describeRebuild,
  describeRepair,
  describeRepairDeadline,
  describeReplacement,
  describeRestartWithOldData,
  describeTablesWithoutGrace,
  hasReplacementPlan,
  isReplacedByOperator,
  lateAdvice,
  listHintLimits,
  noRepairText,
  type Outage,
  repairNewNode,
  selectSeeds,
} from '../../simulation/recovery/recovery-advice.ts'
import { describeCrash } from '../../simulation/recovery/repair-need.ts'

export interface PhaseAdvice {
  /** `replace` is the time after gc_grace_seconds. Only its label and advice say whether to replace anything. */
  readonly kind: 'timeouts' | 'hints' | 'repair' | 'replace'
  readonly label: string
  readonly tone: 'quiet' | 'warning' | 'danger'
  /** The most important words. If they end with a colon, the first sentence of `advice` continues them. */
  readonly lead: string
  readonly advice: readonly string[]
  /** The node whose replace-node plan has the steps. */
  readonly replaces?: string
}

export interface PhaseSubject {
  /** The nodes that are down or, if there are none, the connections. */
  readonly outage: Outage
  /** The connections that are down in addition to nodes. */
  readonly cut?: Outage | undefined
  readonly nodeAdvice: DownNodeAdvice
  /** The nodes whose crash is in question. */
  readonly crashing: readonly Node[]
  /** Nothing is down, so the advice must hold for any one node. */
  readonly isAnyNode: boolean
  /** Saved output shows that a node which counts as down still gossips. */
  readonly mayBeRunning: boolean
}

const listSentences = (...sentences: readonly (string | false | undefined)[]): readonly string[] =>
  sentences.flatMap(sentence => sentence || [])

/** An outage this short needs the same repairs as one of the phase that `follows`. */
export function adviseOnTimeouts(subject: PhaseSubject, follows: 'restart' | 'hints' | 'repair'): PhaseAdvice {
  const { outage, crashing } = subject
  const { kind, names } = outage.down
  const cause =
    kind === 'way'
      ? 'the two sides have not marked each other down yet.'
      : `the other nodes have not marked ${formatList(names)} down yet.`
  const repairs = {
    restart: [],
    hints: [describeCrash(crashing), describeTablesWithoutGrace(outage.settings)],
    repair: [`${describeMissingHints(outage)}, so even this outage needs a repair.`, ...listRepairSteps(subject)],
  }

  return {
    kind: 'timeouts',
    label: follows === 'repair' ? 'Timeouts; repair' : 'Timeouts',
    tone: follows === 'repair' ? 'warning' : 'quiet',
    lead: 'Requests can time out:',
    advice: listSentences(cause, ...repairs[follows]),
  }
}

/** For a cluster in which no data has a second replica. */
export const adviseOnRestart = ({ nodeAdvice }: PhaseSubject): PhaseAdvice => ({
  kind: 'hints',
  label: 'Restart, do not replace',
  tone: 'warning',
  lead: 'Restart with the old data, however long the outage lasts.',
  advice: [noRepairText, `${renderOn('editor', nodeAdvice.fallback)}.`],
})

export function adviseOnHints({ outage, cut, crashing }: PhaseSubject): PhaseAdvice {
  const crash = describeCrash(crashing)
  const tables = describeTablesWithoutGrace(outage.settings)

  // The ends of a cut tunnel do not mark each other down, so their timeouts have no phase of their own.
  const hints = outage.partition.silentNodes.length > 0 ? 'Timeouts and hints' : 'Hints'
  const exception = (tables && '; repair some tables') || (crash && '; repair after a crash') || ''
  const isLastChance = outage.hintSeconds >= outage.graceSeconds

  return {
    kind: 'hints',
    label: hints + exception,
    tone: tables ? 'warning' : 'quiet',
    lead: `Hints replace the missed writes${tables ? ' of most tables' : ''}${crash ? ' after a clean shutdown' : ''}.`,
    advice: listSentences(
      tables,
      crash,
      ...listHintLimits(outage),
      cut && listHintLimits(cut)[0],
      isLastChance && describeRepairDeadline(outage),
    ),
  }
}

export function adviseOnRepair(subject: PhaseSubject): PhaseAdvice {
  const [lead, ...steps] = listRepairSteps(subject)
  return {
    kind: 'repair',
    label: 'Repair',
    tone: 'warning',
    lead: lead!,
    advice: listSentences(
      `${describeMissingHints(subject.outage)}.`,
      ...steps,
      describeTablesWithoutGrace(subject.outage.settings),
    ),
  }
}

function listRepairSteps({ outage, cut, isAnyNode }: PhaseSubject): readonly string[] {
  return listSentences(
    isAnyNode ? `Run ${formatRepair({ on: 'the node', isOneNode: true })}.` : describeRepair(outage),
    cut && describeRepair(cut),
    describeRepairDeadline(outage),
  )
}

export function adviseAfterGrace(subject: PhaseSubject): PhaseAdvice {
  const { outage, cut } = subject
  const main = wordLateAction(subject, outage)
  const ofCut = cut && wordLateAction(subject, cut)
  const advice = ofCut ? [...main.advice, joinSentences(ofCut.lead, ...ofCut.advice)] : main.advice
  return { kind: 'replace', tone: 'danger', ...main, advice }
}

type LateWording = Omit<PhaseAdvice, 'kind' | 'tone'>

function wordLateAction(subject: PhaseSubject, outage: Outage): LateWording {
  const { nodeAdvice, mayBeRunning } = subject
  const { down, downNodes } = outage
  const names = formatList(down.names)

  const danger = 'deleted data can come back.'
  const lead = `Do not restart ${names} with ${downNodes.length === 1 ? 'its' : 'the'} old data:`
  const warnings = listSentences(
    danger,
    mayBeRunning && 'First check which nodes have really stopped, because `nodetool status` shows some of them as up.',
    nodeAdvice.copies === 'unverified' && lateAdvice.keepDisks,
  )

  switch (chooseLateAction(outage, nodeAdvice)) {
    case 'reconnect':
      return { label: 'Repair; deleted data returns', lead: lateAdvice.reconnect, advice: [lateAdvice.expectDeleted] }
    case 'keep-apart':
      return { label: 'Do not reconnect', lead: `${lateAdvice.keepApart}:`, advice: [danger, lateAdvice.copyOut] }
    case 'keep-data':
      return {
        label: 'Restart, do not replace',
        lead: `${subject.isAnyNode ? capitalize(names) : names} may have the only copy of ${describeData(nodeAdvice.keyspacesAtRisk)}.`,
        advice: [
          describeRestartWithOldData(outage, nodeAdvice.keyspacesAtRisk),
          `${renderOn('editor', nodeAdvice.fallback)}.`,
        ],
      }
    case 'rebuild':
      return {
        label: 'Rebuild, do not restart',
        lead,
        advice: [...warnings, describeRebuild({ ...outage, isInEditor: true })],
      }
    case 'replace': {
      const { step, ...plan } = wordReplacement(subject)
      return { label: 'Replace, do not restart', lead, advice: [...warnings, step], ...plan }
    }
  }
}

/** The commands are left to the plan, if there is one to open. */
function wordReplacement({ outage, cut, isAnyNode, mayBeRunning }: PhaseSubject): { step: string; replaces?: string } {
  const { cluster } = outage.scenario
  const [node, other] = outage.downNodes
  if (isAnyNode && isReplacedByOperator(node!)) return { step: describeOperatorReplacement('it') }
  if (isAnyNode) return { step: `Remove it from any seed lists, replace it with an empty node, then ${repairNewNode}.` }
  if (other || cut || mayBeRunning || !hasReplacementPlan(cluster, node!))
    return { step: describeReplacement({ ...outage, isInEditor: true }) }

  const isSeed = selectSeeds(cluster, [node!]).length > 0
  const step = isSeed ? 'Remove it from the seed lists, replace it' : 'Replace it with an empty node'
  return { step: `${step}, then ${repairNewNode}.`, replaces: node!.name }
}
