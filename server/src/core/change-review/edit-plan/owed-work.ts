/** Corrects an ordered edit for what is not known: migrations that must wait, and a repair that may still be owed. */

import { listEdits } from '../../changes/comparison.ts'
import { getReleaseOrder } from '../../changes/schema/release-order.ts'
import { editsReplication } from '../../changes/unknown-replication.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Surface } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { compareScriptPaths, getSequence } from '../../model/keyspace/migration-name.ts'
import { buildRepairAction } from '../../plans/commands/data-commands.ts'
import { findKeyspace } from '../../plans/replication/replication-edits.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ChangeReport } from '../change-report.ts'
import type { Edit, TypedDifference } from '../steps/differences.ts'
import { getPath } from '../steps/differences.ts'
import type { OrderedEdit } from './order-edit.ts'
import { createPlainStep, type OrderedStep } from './ordered-step.ts'
import { createStatementStep, listScripts, type Script, selectConflicts } from './statement-steps.ts'

/**
 * Takes back the steps that would run an edit which has no step. A migration runs as a whole, and after all earlier
 * ones of its history. The release waits too, because it may need them, or run them when it starts.
 */
export function withholdMigrations(
  ordered: OrderedEdit,
  edit: Edit,
  { added }: ChangeReport,
  surface: Surface,
): OrderedEdit {
  const { steps, unplaced } = ordered
  const isOwn = ({ step, origin }: OrderedStep) =>
    !origin && (step.purpose === 'statements' || step.purpose === 'clients')
  const start = steps.findLastIndex(step => !isOwn(step)) + 1
  const applied = steps.slice(start).flatMap(({ applies }) => applies)
  const scripts = listScripts(
    edit,
    applied.filter(({ change }) => change.kind !== 'client'),
  )

  const blocking = listBlockingPaths(edit, unplaced)
  const isBlockedBy = ({ path, isMigration, startsAfresh }: Script, other: string): boolean =>
    isMigration
      ? getSequence(other) === getSequence(path) && !edit.base.parsed.has(other) && compareScriptPaths(other, path) <= 0
      : startsAfresh && other === path
  const held = scripts.filter(script => blocking.some(path => isBlockedBy(script, path)))
  if (held.length === 0) return ordered

  // What the running release still uses has to wait with the new one.
  const { breaking } = getReleaseOrder(edit.comparison)
  const cut = scripts.findIndex(script => selectConflicts(script, breaking).length > 0)
  const free = scripts.filter((script, index) => !held.includes(script) && (cut < 0 || index < cut))
  const waiting = formatList(
    scripts.flatMap(script => (free.includes(script) ? [] : script.path)),
    3,
  )
  const release = steps.slice(start).some(({ step }) => step.purpose === 'clients')
    ? ', and the release of the application,'
    : ''

  const context = { findings: added, comparison: edit.comparison, surface }
  return {
    steps: [...steps.slice(0, start), ...(free.length > 0 ? [createStatementStep(free, [], context)] : [])],
    unplaced,
    notes: [`Hold back ${waiting}${release} until every edit of the schema has a step.`],
  }
}

/** The difference of a replication has only the place of its last statement. */
function listBlockingPaths({ comparison }: Edit, unplaced: readonly TypedDifference[]): readonly string[] {
  const statements = listEdits(comparison)
    .flatMap(({ schemaChanges }) => schemaChanges)
    .filter(change => editsReplication(change) && unplaced.some(({ unit }) => unit.name === change.name))
  return [...unplaced.map(getPath), ...statements.map(({ span }) => getOriginPath(span))]
}

/** Output that supplies an old replication may show a step of this very plan, whose repair has not run. */
export function listOwedRepairSteps({ cluster }: Edit, steps: readonly OrderedStep[]): readonly OrderedStep[] {
  if (!cluster) return []

  const altered = steps.flatMap(({ applies }) => applies).filter(({ unit }) => unit.kind === 'keyspace')
  const supplied = cluster.keyspaces.pairs
    .map(({ before }) => before)
    .filter(keyspace => keyspace !== findKeyspace(cluster.before, keyspace.name) && keyspace.isObserved)
    .filter(({ name }) => altered.some(({ unit }) => unit.name === name))
  if (supplied.length === 0) return []

  const description = joinSentences(
    'The saved output may show an ALTER whose new replicas are still empty.',
    'Skip this step only if the repair or rebuild after the last ALTER has finished.',
  )
  const actions = supplied.map(({ name }) => buildRepairAction(cluster.before, name))
  return [createPlainStep({ title: 'Repair the present replicas', preconditions: [{ description }], actions }, [])]
}
