/**
 * Finds the revision at which a named plan began, so that asking again after a step gives the same plan. It keeps every
 * command, because no commit proves that a repair or a rebuild has run.
 */

import { code } from '../../format/message-template.ts'
import { generateNamedPlan, type NamedPlanRequest, selectPlanCluster } from '../../plans/named-plan.ts'
import type { Plan } from '../../plans/plan.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { alignBase, withAlignedOutput } from './align-edit.ts'
import { listOpenEdits } from './chain-procedures.ts'
import { type ComparedPlan, compareWithSteps, type Edit } from './compare-steps.ts'
import { type Difference, hasNoEffect, isSchemaAddition, needsOnlyRestart } from './differences.ts'
import { addProgress, createEdit, type EditPlanOptions } from './plan-edit.ts'

export interface Revision {
  /** As `--base` takes it. */
  readonly name: string
  readonly snapshot: Snapshot
}

export interface ResumedPlan {
  /** Undefined if the files have none of its edits. */
  readonly plan: Plan | undefined
  /** Which base was used, and why no earlier one. */
  readonly notes: readonly string[]
}

/** No step depends on a table. But a plan from before a new keyspace would leave that out. */
function isUnrelated(difference: Difference): boolean {
  const { kind } = difference.change
  return (
    needsOnlyRestart(difference) ||
    kind === 'table-option' ||
    (isSchemaAddition(difference) && kind !== 'keyspace-added')
  )
}

const isHarmless = (difference: Difference): boolean => isUnrelated(difference) || hasNoEffect(difference)

/** Several plans have the user edit the clients. Such an edit must hide no step, so the plan only names it. */
const endsSearch = (difference: Difference): boolean => !isHarmless(difference) && difference.change.kind !== 'client'

const getValueKey = ({ id, change }: Difference): string => `${id} ${change.before}`

/** `revisions` start with the last commit, and are read only as far as needed. */
export function resumePlan(
  named: NamedPlanRequest,
  edited: Snapshot,
  revisions: Iterable<Revision>,
  options: EditPlanOptions,
): ResumedPlan {
  let start: { readonly name: string; readonly edit: Edit; readonly part: ComparedPlan } | undefined
  let head: { readonly name: string; readonly uncommitted: ReadonlySet<string> } | undefined
  let seen = new Set<string>()

  const finish = (...notes: readonly string[]): ResumedPlan => {
    if (!start) return { plan: undefined, notes }
    const { name, edit, part } = start
    const deployed = edit.differences.filter(other => !head!.uncommitted.has(other.id) && isHarmless(other))
    const origin = `This plan starts at commit ${name}. For a new one that starts now, add ${code(`--base ${head!.name}`)}.`
    const plan = addProgress([part], edit, options, deployed)
    return { plan, notes: [...(name === head!.name ? [] : [origin]), ...notes] }
  }

  const compare = (base: Snapshot, files: Snapshot) => {
    const plan = generateNamedPlan(named, base, options.cluster, options.surface)
    const edit = plan.ok && createEdit(base, files, plan.value.cluster)
    return plan.ok && edit ? { edit, part: compareWithSteps(plan.value, edit) } : undefined
  }

  for (const { name, snapshot } of revisions) {
    const base = alignBase(snapshot, edited)
    const cluster = selectPlanCluster(named, base, options.cluster)
    if (!cluster.ok) return finish()

    const edit = createEdit(base, edited, cluster.value.name)
    head ??= { name, uncommitted: new Set(edit.differences.map(({ id }) => id)) }
    const added = edit.differences.filter(difference => !seen.has(getValueKey(difference)))
    seen = new Set(edit.differences.map(getValueKey))
    if (added.every(isUnrelated)) continue

    const compared = withAlignedOutput(snapshot, edited, compare, result => result?.part.plan)
    const part = compared?.part
    const isAdded = ({ id }: Difference) => added.some(other => other.id === id)
    const hasStep = part?.matched.some(other => isAdded(other) && other.change.kind !== 'stated') === true

    // An older base would undo what another change has done since.
    const others = name === head.name ? [] : listOpenEdits(edit, part ? [part] : []).filter(isAdded)
    if (others.some(endsSearch)) return hasStep ? finish(describeMixedCommit(name)) : finish()
    if (compared && (hasStep || (start && compared.part.matched.length > 0))) start = { name, ...compared }
  }
  return finish()
}

const describeMixedCommit = (name: string): string =>
  `The commit after ${name} has a step of this plan, and other edits too. If the commands of that step have not run, add ${code(`--base ${name}`)}.`
