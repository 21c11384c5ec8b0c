/**
 * Rename, complete or not at all: the edits are tried on a copy of the workspace first. Where a node would go astray,
 * or a fault would come that is not there now, the answer is the reason.
 */

import type { Task } from '../../control-flow/in-slices.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Finding } from '../../findings/finding.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { prepareAddressRename } from './address.ts'
import { prepareEntityRename } from './named-thing.ts'
import { preparePublicKeyRename } from './public-key.ts'
import type { RenameTarget } from './renaming.ts'
import { findUnexpectedChange } from './shape.ts'

export interface RenameResult {
  readonly edits: readonly TextEdit[]
  /** `datacenter dc1 → ams` */
  readonly title: string
  /** What Cassandra makes of another name on nodes that run already. */
  readonly warning: string | undefined
}

/** What can be renamed at a place; why not, where something has a name that stays; undefined where nothing has one. */
export function prepareRename(snapshot: Snapshot, path: string, offset: number): Result<RenameTarget> | undefined {
  return (
    preparePublicKeyRename(snapshot, path, offset) ??
    prepareAddressRename(snapshot, path, offset) ??
    prepareEntityRename(snapshot, path, offset)
  )
}

/** Every edit that the new name needs, or why it cannot be had. */
export function* computeRename(
  snapshot: Snapshot,
  path: string,
  offset: number,
  newName: string,
): Task<Result<RenameResult> | undefined> {
  const target = prepareRename(snapshot, path, offset)
  if (!target?.ok) return target
  const what = target.value
  const renamed = what.rename(newName)
  if (!renamed.ok) return renamed
  const edits = renamed.value
  const after = yield* snapshot.withEdits(edits)
  const changedEntity = findUnexpectedChange(snapshot, after, what, newName)
  if (changedEntity !== undefined)
    return err(`More depends on the name ${what.name} than the places that spell it: ${changedEntity} would change.`)
  const newProblem = findNewProblem(snapshot.findings, after.findings)
  if (newProblem) return err(`The new name would bring a fault: ${newProblem.message}`)
  return ok({
    edits,
    title: `${what.kind} ${what.name} → ${newName}`,
    warning: what.warning ?? warningsByKind[what.kind],
  })
}

const warningsByKind: { readonly [K in RenameTarget['kind']]?: string } = {
  cluster: 'Nodes that have data refuse to start under another cluster_name.',
  datacenter: 'Nodes that have data refuse to start in a datacenter of another name.',
  rack: 'Nodes that have data refuse to start in a rack of another name.',
  keyspace: 'A running cluster keeps the old keyspace with its data: Cassandra renames none.',
}

/** The first finding of a rule that has more to say than before. */
function findNewProblem(before: readonly Finding[], after: readonly Finding[]): Finding | undefined {
  const remainingByRule = new Map<string, number>()
  const isProblem = ({ severity }: Finding) => severity === 'error' || severity === 'warning'
  const countLocations = ({ occurrences }: Finding) => Math.max(1, occurrences.length)
  for (const finding of before)
    if (isProblem(finding))
      remainingByRule.set(finding.rule, (remainingByRule.get(finding.rule) ?? 0) + countLocations(finding))
  return after.find(finding => {
    if (!isProblem(finding)) return false
    const remaining = (remainingByRule.get(finding.rule) ?? 0) - countLocations(finding)
    remainingByRule.set(finding.rule, remaining)
    return remaining < 0
  })
}
