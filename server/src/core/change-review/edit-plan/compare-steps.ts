/**
 * Compares the user's files with the state after each step of one procedure. The result is only about files, which
 * never show whether a command has run.
 */

import { listSettingChanges } from '../../changes/setting-changes.ts'
import { listPossiblePlaceholders } from '../../model/mesh/placeholders.ts'
import type { Plan } from '../../plans/plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type Difference, listDifferences, needsOnlyRestart, wholeUnit } from './differences.ts'
import { listManualEdits } from './manual-edits.ts'

/** The user's edit of one cluster. */
export interface Edit {
  readonly base: Snapshot
  readonly edited: Snapshot
  readonly cluster: string
  readonly differences: readonly Difference[]
}

export interface ComparedPlan {
  readonly plan: Plan
  /** What each step changes. */
  readonly changes: readonly (readonly Difference[])[]
  /** After each step, where the user's files differ in something that the plan is about. */
  readonly gaps: readonly (readonly Difference[])[]
  /** The user's edits that some step makes too. */
  readonly matched: readonly Difference[]
  /** The user's values that no step has, for something that the plan is about. */
  readonly unmatched: readonly Difference[]
}

export function compareWithSteps(plan: Plan, edit: Edit): ComparedPlan {
  const { edited, cluster, differences } = edit
  const states = [plan.start, ...plan.steps.map(({ after }) => after)].map(({ snapshot }) => snapshot)

  const written = plan.steps.map((_, index) => listDifferences(states[index]!, states[index + 1]!, cluster))
  const unwritten = differences.filter(difference => !written.flat().some(other => isSameEdit(other, difference)))
  const manual = plan.steps.map(step => listManualEdits(step, unwritten))
  const changes = written.map((own, index) => [...own, ...manual[index]!])
  const planned = new Set(changes.flat().map(({ id }) => id))
  const own = differences.filter(({ id }) => planned.has(id))

  // The plan decides all settings of a node that it adds, and not only those in which the user's node is new.
  const newNodes = new Set(own.flatMap(({ unitId, change }) => (change.kind === 'node-added' ? unitId : [])))
  const isRelevant = (gap: Difference): boolean =>
    (planned.has(gap.id) || newNodes.has(gap.unitId)) && !isFreeChoice(gap, edit, newNodes.has(gap.unitId))
  const gaps = states.slice(1).map((state, index) => {
    const done = manual.slice(0, index + 1).flat()
    return listDifferences(state, edited, cluster).filter(
      gap => isRelevant(gap) && !done.some(other => isSameEdit(other, gap)),
    )
  })

  const isReached = ({ id, unitId }: Difference): boolean =>
    gaps.some(open => !open.some(gap => gap.id === id || (gap.unitId === unitId && gap.topic === wholeUnit)))
  const ofNewNodes = gaps.flat().filter(({ unitId, topic }) => newNodes.has(unitId) && topic !== wholeUnit)
  return {
    plan,
    changes,
    gaps,
    matched: own.filter(isReached),
    unmatched: [...own, ...ofNewNodes].filter(difference => !isReached(difference)),
  }
}

/** All lines of a [Peer] section share one id. */
const isSameEdit = (a: Difference, b: Difference): boolean => a.id === b.id && a.change.option === b.change.option

/** Checks whether the user's value is as good as the plan's. The rules still judge it. */
function isFreeChoice(gap: Difference, edit: Edit, isNewNode: boolean): boolean {
  const { id, change, tunnelEdit } = gap
  const typed = edit.differences.filter(other => other.id === id)

  if (tunnelEdit) {
    const isNewPeer = typed.some(other => other.tunnelEdit?.peer && !other.tunnelEdit.peer.before)
    if (isNewPeer) return change.option !== 'peer' && change.option !== 'AllowedIPs'
    const { file } = tunnelEdit.interfaces.before
    const settings = tunnelEdit.peer ? (tunnelEdit.peer.before?.section.settings ?? []) : file.interface.settings
    const isOpen = listPossiblePlaceholders(file).some(
      ({ setting }) => setting.key === change.option && settings.includes(setting),
    )
    return isOpen && typed.some(other => other.change.option === change.option)
  }

  // The keystores of a plan are only examples.
  if (change.kind === 'setting' && /_options\.(?:key|trust)store/.test(change.key) && typed.length > 0) return true
  const hasOwnToken = change.key === 'initial_token' && change.before !== undefined && change.after !== undefined
  return isNewNode && (hasOwnToken || needsOnlyRestart(gap) || isAsOnOtherNode(gap, edit))
}

/** These decide whether and where a node gets data, so another node's value proves nothing. */
const joinSettings: ReadonlySet<string> = new Set(['auto_bootstrap', 'initial_token'])

/** The user may have copied another node than the plan does. */
function isAsOnOtherNode({ unit, change: { kind, key } }: Difference, { base, edited }: Edit): boolean {
  const node = edited.nodes.find(({ name }) => name === unit.name)
  if (!node || kind !== 'setting' || joinSettings.has(key)) return false
  return base.nodes.some(
    other =>
      other.yaml &&
      other.clusterName.kind === 'known' &&
      node.clusterName.kind === 'known' &&
      other.clusterName.value === node.clusterName.value &&
      !listSettingChanges({ before: other, after: node }).some(({ name }) => name === key),
  )
}
