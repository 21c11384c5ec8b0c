/** A plan as the stable JSON of `foretell plan`. What would tell a secret is left out, and said to be. */
import { rangeOf } from '../source/range-from-one.ts'
import { isOpenText } from './plan-page.ts'
import { placeholdersIn } from './plan-verdict.ts'
import type { Action } from './procedure.ts'
import { changeOf, type Plan, type PlannedFile, type PlannedStep } from './write-plan.ts'

export function planReport({ name, cluster, title, why, steps }: Plan) {
  return { version: 1, name, cluster, title, why, steps: steps.map(reportOfStep) }
}

function reportOfStep({ do: title, holds, files, actions, promise, state, outOfOrder }: PlannedStep) {
  return {
    do: title,
    holds: holds.map(({ says, holds, ask }) => ({ says, holds: holds ?? null, ask: ask ?? null })),
    files: files.map(reportOfFile),
    actions: actions.map(reportOfAction),
    after: {
      promise,
      kept: state.promise.kept ?? null,
      because: state.promise.says,
      says: state.says,
      rows: state.rows.map(
        ({ keyspace, operation, level, commitLevel, clientDatacenter, smallestFatal, tolerates }) => ({
          keyspace,
          operation,
          level,
          ...(commitLevel === undefined ? {} : { commitLevel }),
          clientDatacenter,
          served: smallestFatal.nodes.size !== 0,
          tolerates,
        }),
      ),
      findings: state.findings.map(({ rule, severity, message, span, id }) => ({
        rule,
        severity,
        message,
        file: span.file.path,
        range: rangeOf(span),
        id,
      })),
    },
    outOfOrder,
  }
}

function reportOfFile(file: PlannedFile) {
  const { path, before, text, edits } = file
  const change = changeOf(file)
  const isOpen = before ? edits.every(({ newText }) => isOpenText(newText)) : isOpenText(text ?? '')
  return {
    file: path,
    change,
    fillIn: [...new Set(placeholdersIn(file))],
    ...(change === 'new' ? { text: isOpen ? text : null } : {}),
    ...(change === 'edited'
      ? { edits: isOpen ? edits.map(({ at, newText }) => ({ range: rangeOf(at), newText })) : null }
      : {}),
  }
}

function reportOfAction(action: Action) {
  switch (action.kind) {
    case 'run':
      return { run: action.command, on: action.on }
    case 'cql':
      return { cql: action.statement }
    case 'do':
      return { do: action.says }
    case 'restart':
      return { restart: action.batches, ...(action.says === undefined ? {} : { do: action.says }) }
  }
}
