/**
 * Rename, complete or not at all: the edits are tried on a copy of the workspace first. Where a node would go astray,
 * or a fault would come that is not there now, the answer is the reason.
 */

import type { Slices } from '../../control-flow/in-slices.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import type { Finding } from '../../findings/finding.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { addressAt } from './address.ts'
import { namedThingAt } from './named-thing.ts'
import { publicKeyAt } from './public-key.ts'
import type { Renameable } from './renaming.ts'
import { firstThingAstray } from './shape.ts'

export interface Renaming {
  readonly edits: readonly TextEdit[]
  /** `datacenter dc1 → ams` */
  readonly title: string
  /** What Cassandra makes of another name on nodes that run already. */
  readonly warning: string | undefined
}

/** What can be renamed at a place; why not, where something has a name that stays; undefined where nothing has one. */
export function renameableAt(snapshot: Snapshot, path: string, offset: number): Result<Renameable> | undefined {
  return (
    publicKeyAt(snapshot, path, offset) ?? addressAt(snapshot, path, offset) ?? namedThingAt(snapshot, path, offset)
  )
}

/** Every edit that the new name needs, or why it cannot be had. */
export function* renameAt(
  snapshot: Snapshot,
  path: string,
  offset: number,
  newName: string,
): Slices<Result<Renaming> | undefined> {
  const target = renameableAt(snapshot, path, offset)
  if (!target?.ok) return target
  const what = target.value
  const renamed = what.rename(newName)
  if (!renamed.ok) return renamed
  const edits = renamed.value
  const after = yield* snapshot.withEdits(edits)
  const astray = firstThingAstray(snapshot, after, what, newName)
  if (astray !== undefined)
    return err(`More depends on the name ${what.name} than the places that spell it: ${astray} would change.`)
  const fault = newFault(snapshot.findings, after.findings)
  if (fault) return err(`The new name would bring a fault: ${fault.message}`)
  return ok({ edits, title: `${what.kind} ${what.name} → ${newName}`, warning: what.warning ?? warnings[what.kind] })
}

const warnings: { readonly [K in Renameable['kind']]?: string } = {
  cluster: 'Nodes that have data refuse to start under another cluster_name.',
  datacenter: 'Nodes that have data refuse to start in a datacenter of another name.',
  rack: 'Nodes that have data refuse to start in a rack of another name.',
  keyspace: 'A running cluster keeps the old keyspace with its data: Cassandra renames none.',
}

/** The first finding of a rule that has more to say than before. */
function newFault(before: readonly Finding[], after: readonly Finding[]): Finding | undefined {
  const left = new Map<string, number>()
  const isFault = ({ severity }: Finding) => severity === 'error' || severity === 'warning'
  const countOf = ({ places }: Finding) => Math.max(1, places.length)
  for (const finding of before)
    if (isFault(finding)) left.set(finding.rule, (left.get(finding.rule) ?? 0) + countOf(finding))
  return after.find(finding => {
    if (!isFault(finding)) return false
    const rest = (left.get(finding.rule) ?? 0) - countOf(finding)
    left.set(finding.rule, rest)
    return rest < 0
  })
}
