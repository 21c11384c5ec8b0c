/**
 * Finds the schema statements that an edit adds and removes. A statement that is only reformatted or moved to another
 * file is neither.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { SelectedKeyspaces } from '../../model/keyspace/scripted-operations.ts'
import {
  listMigrationWrites,
  listPlacedOperations,
  type ScriptedOperation,
} from '../../model/keyspace/scripted-operations.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { BeforeAfter } from '../match-by-keys.ts'

export interface StatementMatch {
  readonly added: ReadonlySet<ScriptedOperation>
  readonly removed: ReadonlySet<ScriptedOperation>
  /** The paths of the scripts in the old revision. */
  readonly oldPaths: ReadonlySet<string>
  /** The same for both revisions, so that an unchanged statement stays unchanged. */
  readonly selected: SelectedKeyspaces
}

/** Lists the statements of a script that change the schema or delete data, in order. */
export function listReviewedOperations(script: ParsedCql, selected: SelectedKeyspaces): readonly ScriptedOperation[] {
  const deletes = listMigrationWrites(script, selected).filter(({ verb }) => verb === 'delete')
  return [...listPlacedOperations(script, selected), ...deletes].sort((a, b) => a.span.start - b.span.start)
}

export function matchStatements(
  { before, after }: BeforeAfter<readonly ParsedCql[]>,
  selected: SelectedKeyspaces,
): StatementMatch {
  const listEdited = (scripts: readonly ParsedCql[], others: readonly ParsedCql[]) => {
    const unchanged = new Set(others)
    return scripts.filter(script => !unchanged.has(script)).flatMap(script => listReviewedOperations(script, selected))
  }
  const edited = { before: listEdited(before, after), after: listEdited(after, before) }
  // Matching within each file comes first, so that the repetition of an old statement is found in the new file.
  const unmatchedInFile = removeMatches(edited, operation => `${operation.script.file.path}\n${serialize(operation)}`)
  const unmatched = removeMatches(unmatchedInFile, serialize)
  return {
    selected,
    added: new Set(unmatched.after),
    removed: new Set(unmatched.before),
    oldPaths: new Set(before.map(({ file }) => file.path)),
  }
}

type Operations = BeforeAfter<readonly ScriptedOperation[]>

function removeMatches({ before, after }: Operations, getKey: (operation: ScriptedOperation) => string): Operations {
  const candidates = new Map([...groupBy(before, getKey)].map(([key, group]) => [key, group.toReversed()]))
  const added = after.filter(operation => candidates.get(getKey(operation))?.pop() === undefined)
  const removed = new Set([...candidates.values()].flat())
  return { before: before.filter(operation => removed.has(operation)), after: added }
}

const serialize = memoize((operation: ScriptedOperation): string =>
  JSON.stringify([
    operation.role === 'rollback',
    operation.verb,
    operation.objectKind,
    operation.keyspace,
    operation.name.value,
    operation.attributes.map(({ kind, name, normalized }) => `${kind} ${name} ${normalized}`).sort(),
    operation.droppedColumns.map(({ value }) => value),
    operation.renamedColumns.map(({ from, to }) => [from.value, to.value]),
  ]),
)
