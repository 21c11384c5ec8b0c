/**
 * The time from an edit until its diagnostics, in a workspace that is too large to analyze for each request.
 *
 * Completion and signature help answer from the last finished analysis and the current text, and a hover has only the
 * documentation. All other requests wait for the pass, because finishing it for them would block the next key.
 */

import type { RequestMessage } from 'vscode-languageserver'
import type { Task } from '../../core/control-flow/task.ts'
import { estimateAnalysisSize } from '../../core/workspace/editing/analysis-size.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { applyEditCommand } from '../protocol/client-fallbacks.ts'
import { findJsonStringProperty, isRecord } from '../protocol/from-lsp.ts'
import type { Admission } from '../requests/request-queue.ts'
import { applyChanges, buildLastGoodAnalysis, getFilesSnapshot, isCurrent } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { getNeededPart } from './first-pass.ts'

/** In nodes. Below this size, the model of an edit takes less time than the next key. */
export const largeWorkspaceSize = 60

export const isLargeWorkspace = (snapshot: Snapshot): boolean => estimateAnalysisSize(snapshot) >= largeWorkspaceSize

/** Returns the last finished analysis of a large workspace, if a file has changed since. */
export function findOutdatedAnalysis(session: LanguageServerSession): Analysis | undefined {
  const { largeAnalysis, firstPass, stopped } = session
  if (!largeAnalysis || firstPass || stopped) return undefined
  return isCurrent(session, largeAnalysis.files) ? undefined : largeAnalysis
}

const immediateMethods: ReadonlySet<string> = new Set([
  'textDocument/completion',
  'textDocument/signatureHelp',
  'textDocument/hover',
])

export function admitAfterEdit(session: LanguageServerSession, { method, params }: RequestMessage): Admission {
  // The page of a hover's details is opened once, so it must be complete.
  const isImmediate = immediateMethods.has(method) && !(isRecord(params) && 'isWhole' in params)
  const needed = getNeededPart(method)
  if (isImmediate || !needed || !findOutdatedAnalysis(session)) return 'run'

  // The title of a lens is a verdict of the analysis that listed it. The other items are complete already.
  if (method === 'codeLens/resolve') return 'refuse'
  if (method.endsWith('/resolve') || findJsonStringProperty(params, 'command') === applyEditCommand) return 'run'

  const hasModel = session.builtFiles !== undefined && isCurrent(session, session.builtFiles)
  return hasModel && needed === 'model' && !immediateMethods.has(method) ? 'run' : 'wait'
}

/** Runs a task on the current files. In a large workspace, an edit abandons it, which gives undefined. */
export function* runUntilEdit<A>(
  session: LanguageServerSession,
  task: Task<A>,
): Task<{ readonly value: A } | undefined> {
  const { workspace, files } = session.main
  if (!session.largeAnalysis) return { value: yield* task }

  const snapshot = getFilesSnapshot(session)
  for (let step = task.next(); ; step = task.next()) {
    if (step.done) return step
    yield step.value
    if (files.dirtyPaths.size > 0) applyChanges(session)
    if (!workspace.isCurrent(snapshot)) return undefined
  }
}

/** Builds the model and then runs a task. In a large workspace, an edit starts both again. */
export function* restartAfterEdit<A>(session: LanguageServerSession, start: () => Task<A>): Task<A> {
  for (;;) {
    yield* buildLastGoodAnalysis(session)
    const result = yield* runUntilEdit(session, start())
    if (result) return result.value
  }
}
