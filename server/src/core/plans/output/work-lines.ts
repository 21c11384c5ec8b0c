/** The lines of a step that say what to do: its edits and actions in order, and apart from them, its undo. */

import { joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import { isManagedByOperator } from '../deployed/platform.ts'
import type { PrintableStep } from '../plan.ts'
import type { PlanStepAction } from '../procedure.ts'
import { hasIrreversibleAction, isStreaming, listUndoActions } from '../safety/step-actions.ts'
import { describeBatches, describeRestartCheck } from './action-wording.ts'
import { type EditChange, type EditDescription, formatEditChange } from './edit-description.ts'
import { formatNodes } from './name-lists.ts'

export interface PlanLine {
  readonly label:
    | 'Before'
    | 'Edit'
    | 'Deploy'
    | 'Do'
    | 'CQL'
    | 'Run'
    | 'Restart'
    | 'Verify'
    | 'Retry'
    | 'Undo'
    | 'After'
    | 'Risk'
  /**
   * `text` is prose, a `command` is copied verbatim, and a `change` is one line of an edit. The other kinds
   * give the status of a check.
   */
  readonly kind: 'text' | 'command' | 'change' | 'to check' | 'holds' | 'fails'
  readonly text: string
  /** Set for a command that is a CQL statement. */
  readonly isCql?: boolean
  /** A `change` as the lines of a diff. */
  readonly diff?: readonly DiffLine[]
}

interface DiffLine {
  readonly kind: 'removed' | 'added' | 'context'
  readonly text: string
}

/** `restartStep` is the number of an earlier step that says how to check a restarted node. */
export function buildWorkLines(
  step: PrintableStep,
  edits: readonly EditDescription[],
  restartStep: number | undefined,
): readonly PlanLine[] {
  const [actions, after] = [joinRestarts(step.actions), step.after]
  const health =
    restartStep === undefined ? describeRestartCheck(step) : `Check each restart as in step ${restartStep}.`
  const followUps = actions.map((action, index) => buildFollowUpLines(action, actions[index + 1], health))
  const actionLines = actions.map((action, index) => [
    ...buildActionLines(action, followUps[index - 1]?.length === 0 ? actions[index - 1] : undefined),
    ...followUps[index]!,
  ])
  const editLines = edits.flatMap(edit => buildEditLines(edit, actions))
  const lastRemoval = actions.findLastIndex(({ data }) => data?.kind === 'decommission' || data?.kind === 'remove-node')
  // A node must leave the ring before its files, service or pod are removed. Only an operator does that by itself.
  if (lastRemoval < 0 || edits.length === 0 || (after && isManagedByOperator(after.cluster)))
    return actionLines
      .toSpliced(actions.findLastIndex(({ precedesEdits }) => precedesEdits) + 1, 0, [...editLines])
      .flat()
  const reload = actions.findIndex(({ purpose }, i) => i > lastRemoval && purpose === 'reload-tunnels')
  const label = edits[0]!.isDeployment ? 'Deploy' : 'Edit'
  const position = reload < 0 ? actions.length : reload
  return [
    ...actionLines.slice(0, position).flat(),
    { label, kind: 'text', text: `${label} only after \`nodetool status\` no longer lists the removed nodes.` },
    ...editLines,
    ...actionLines.slice(position).flat(),
  ]
}

type Restart = Extract<PlanStepAction, { kind: 'restart' }>

/** Restarts that follow each other and differ only in their nodes, as those of two datacenters, are printed as one. */
function joinRestarts(actions: readonly PlanStepAction[]): readonly PlanStepAction[] {
  const identify = ({ batches: _, method, ...rest }: Restart) =>
    JSON.stringify([rest, method?.map(({ command }) => command)])

  const joined: PlanStepAction[] = []
  for (const action of actions) {
    const last = joined.at(-1)
    if (last?.kind === 'restart' && action.kind === 'restart' && identify(last) === identify(action)) {
      // The method says whether a batch has several nodes.
      const model = action.batches.some(({ length }) => length > 1) ? action : last
      joined[joined.length - 1] = { ...model, batches: [...last.batches, ...action.batches] }
    } else joined.push(action)
  }
  return joined
}

const maxListedChanges = 40

function buildEditLines(edit: EditDescription, actions: readonly PlanStepAction[]): readonly PlanLine[] {
  const { where, changes } = edit
  if (edit.isDeployment) return [{ label: 'Deploy', kind: 'text', text: where }]
  const migration = describeMigration(edit, actions)
  if (migration !== undefined) return [{ label: 'Edit', kind: 'text', text: migration }]
  const omitted = changes.length - maxListedChanges
  const rest = `Use \`--format json\` to see ${pluralize(omitted, 'more line')}.`
  return [
    { label: 'Edit', kind: 'text', text: where },
    ...changes
      .slice(0, maxListedChanges)
      .map(
        (change): PlanLine => ({ label: 'Edit', kind: 'change', text: formatEditChange(change), diff: toDiff(change) }),
      ),
    ...(omitted > 0 ? [{ label: 'Edit', kind: 'text', text: rest } as const] : []),
  ]
}

/** Describes a migration by reference, if it has nothing but statements that the step runs. */
function describeMigration({ migrationPath, changes }: EditDescription, actions: readonly PlanStepAction[]) {
  if (migrationPath === undefined) return undefined
  const texts = changes.map(formatEditChange)
  const statements = actions.flatMap(action => (action.kind === 'cql' && action.alters ? action : []))
  const saved = statements.filter(({ statement }) => texts.includes(statement))
  if (saved.length < texts.length) return undefined
  const keyspaces = saved.map(({ alters }) => alters!.keyspace)
  const selection = saved.length < statements.length ? ` for ${formatNodes(keyspaces, 'keyspace')}` : ''
  return `Create ${migrationPath} with the ALTER ${saved.length === 1 ? 'statement' : 'statements'}${selection} below.`
}

function toDiff(change: EditChange): readonly DiffLine[] {
  if (change.kind !== 'value')
    return [{ kind: change.kind === 'line' ? 'context' : change.kind, text: formatEditChange(change) }]
  const { key, from, to } = change
  return [
    ...(from === undefined ? [] : toDiff({ kind: 'removed', text: `${key}: ${from}` })),
    ...(to === undefined ? [] : toDiff({ kind: 'added', text: `${key}: ${to}` })),
  ]
}

/** `previous` is the action on the line above, if no other line lies between them. */
function buildActionLines(action: PlanStepAction, previous: PlanStepAction | undefined): readonly PlanLine[] {
  switch (action.kind) {
    case 'do':
      return [{ label: 'Do', kind: 'text', text: action.instruction }]
    case 'cql':
      return [{ label: 'CQL', kind: 'command', text: action.statement, isCql: true }]
    case 'run': {
      const isContinued = previous?.kind === 'run' && previous.on === action.on
      const heading: PlanLine = { label: 'Run', kind: 'text', text: `On ${action.on}:` }
      return [...(isContinued ? [] : [heading]), { label: 'Run', kind: 'command', text: action.command }]
    }
    case 'restart':
      return [
        { label: 'Restart', kind: 'text', text: describeBatches(action.batches) },
        ...(action.method ?? []).flatMap(({ text, command }): readonly PlanLine[] => [
          { label: 'Restart', kind: 'text', text },
          ...(command === undefined ? [] : [{ label: 'Restart', kind: 'command', text: command } as const]),
        ]),
      ]
  }
}

/** Lists how to verify and retry an action. If the next action has the same text, it is shown once after both. */
function buildFollowUpLines(
  { kind, verify, retry }: PlanStepAction,
  next: PlanStepAction | undefined,
  health: string,
): readonly PlanLine[] {
  const check = joinSentences(kind === 'restart' && health, verify !== next?.verify && verify)
  return [
    ...(check === '' ? [] : [{ label: 'Verify', kind: 'text', text: check } as const]),
    ...(retry === undefined || retry === next?.retry ? [] : [{ label: 'Retry', kind: 'text', text: retry } as const]),
  ]
}

export function buildUndoLines({ actions }: PrintableStep, edits: readonly EditDescription[]): readonly PlanLine[] {
  const undo = listUndoActions(joinRestarts(actions))
  const lines = undo.flatMap((action, index): readonly PlanLine[] => [
    ...(action.kind === 'cql' && index === 0 ? [{ label: 'Undo', kind: 'text', text: 'In cqlsh:' } as const] : []),
    ...buildActionLines(action, undo[index - 1]).map((line): PlanLine => ({ ...line, label: 'Undo' })),
    ...(isStreaming(action) && action.retry !== undefined && action.retry !== undo[index + 1]?.retry
      ? [{ label: 'Undo', kind: 'text', text: action.retry } as const]
      : []),
  ])
  // An undo in prose says itself what to do with the files.
  const isListed = actions.some(action => Array.isArray(action.undo) && action.undo.length > 0)
  if (!isListed || edits.every(({ isDeployment }) => isDeployment) || hasIrreversibleAction(actions)) return lines
  const text = joinSentences(
    edits.some(({ migrationPath }) => migrationPath !== undefined) && 'Update your schema files to match.',
    edits.some(({ migrationPath }) => migrationPath === undefined) && 'Revert the edits of this step.',
  )
  return [...lines, { label: 'Undo', kind: 'text', text }]
}
