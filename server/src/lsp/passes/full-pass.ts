/** The full pass: the analysis of the whole workspace, in steps, and the publishing of its diagnostics. */

import type { Diagnostic } from 'vscode-languageserver'
import { unique } from '../../core/collections/lists.ts'
import type { Task } from '../../core/control-flow/task.ts'
import { pluralize } from '../../core/format/text-format.ts'
import { listNamedPaths } from '../../core/syntax/named-files.ts'
import { listReferencedPaths } from '../../core/workspace/files/project-config-file.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { chooseRows } from '../diagnostics/choices.ts'
import { addChanges, groupDiagnosticsByUri, listProblems } from '../diagnostics/diagnostics.ts'
import { viewDocument } from '../files/loose-files.ts'
import { loadFiles } from '../files/read-files.ts'
import { pathToUri } from '../protocol/uri-paths.ts'
import { toShownDiagnostics } from '../requests/stale-files.ts'
import { buildLastGoodAnalysis, getAnalysis, getLastGoodAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { computeDebounceDelay } from './debounce-delay.ts'
import { endFirstPass, updateFirstPass } from './first-pass.ts'
import { isLargeWorkspace } from './late-analysis.ts'
import { choosePause, inTimeSlices } from './time-slices.ts'
import { holdBack } from './typing.ts'

/**
 * Runs a full pass and publishes its diagnostics. Messages are processed between its steps, and an edit restarts the
 * pass.
 */
export function runFullPass(session: LanguageServerSession): void {
  if (session.stopped || session.pendingReads > 0 || session.firstPass?.stage === 'starting') return
  // This pass replaces any pending one.
  session.cancelPass?.()
  session.isPassRunning = true

  const task = inTimeSlices(checkAndPublish(session), session.host)
  const { now = () => 0 } = session.host
  const runNextStep = () => {
    session.cancelPass = undefined
    try {
      const start = now()
      if (!task.next().done) {
        session.cancelPass = session.host.schedule(choosePause(now() - start), runNextStep)
        return
      }
    } catch (error) {
      session.output.onError('checking the workspace', error)
      // The waiting requests then try for themselves.
      session.largeAnalysis = undefined
      endFirstPass(session)
    }
    session.isPassRunning = false
    session.output.onPassAdvanced()
  }
  runNextStep()
}

function* checkAndPublish(session: LanguageServerSession): Task<void> {
  if (session.firstPass?.stage === 'reading') updateFirstPass(session, { progress: 'finding the nodes' })
  yield* buildLastGoodAnalysis(session)
  const analysis = getAnalysis(session)
  if (loadReferencedFiles(session, getLastGoodAnalysis(session).snapshot)) return

  session.builtFiles = analysis.files
  session.output.onPassAdvanced()
  const { length } = analysis.snapshot.nodes
  updateFirstPass(session, {
    stage: 'checking',
    progress: `checking ${length > 0 ? pluralize(length, 'node') : 'files'}`,
  })
  yield* checkAnalysis(session, analysis)

  // The status needs this, and it reads every file the first time.
  yield 'checking files'
  void analysis.snapshot.coverage

  yield 'publishing the diagnostics'
  publishAll(session, analysis)
  endFirstPass(session)
}

export function* checkAnalysis({ main }: LanguageServerSession, { snapshot, files, staleFiles }: Analysis): Task<void> {
  // The syntax errors of stale files are among the findings of the current texts.
  if (snapshot === files || staleFiles.size > 0) yield* main.workspace.check()
  yield* snapshot.check()
}

/** Returns the diagnostics of every file that has any, by URI. */
export function getAllDiagnostics(session: LanguageServerSession): ReadonlyMap<string, readonly Diagnostic[]> {
  return collectDiagnostics(session, getAnalysis(session))
}

export function collectDiagnostics(session: LanguageServerSession, analysis: Analysis) {
  const views = [...session.loose.values()].map(({ uri }) => viewDocument(session, uri))
  return new Map([
    ...listDiagnostics(session, analysis),
    ...views.flatMap(view => listDiagnostics(view, getAnalysis(view))),
  ])
}

function listDiagnostics(session: LanguageServerSession, analysis: Analysis) {
  const { main, options, publisher } = session
  const resolvers = { toUri: main.toUri, getDocsUrl: options.getDocsUrl }
  const all = listProblems(analysis.snapshot.findings)
  chooseRows(session, analysis.snapshot, all)

  const problems = all.map(finding => addChanges(session, finding))
  const byUri = groupDiagnosticsByUri(problems, main.toUri, options.getDocsUrl)
  const uris = new Set([...byUri.keys(), ...[...analysis.staleFiles.keys()].flatMap(path => main.toUri(path) ?? [])])
  const listShown = (uri: string) =>
    holdBack(session, uri, toShownDiagnostics(analysis, uri, byUri.get(uri) ?? [], resolvers), publisher.getShown(uri))
  return [...uris].map(uri => [uri, listShown(uri)] as const)
}

export function publishAll(session: LanguageServerSession, analysis: Analysis): void {
  const { output, publisher } = session
  const { snapshot, files } = analysis
  session.nodeCount = snapshot.nodes.length
  session.showsOnlyFiles = snapshot === files
  session.published = analysis
  session.largeAnalysis = isLargeWorkspace(snapshot) ? analysis : undefined
  publisher.update(collectDiagnostics(session, analysis))
  for (const rule of snapshot.failedRules) output.onError(`the ${rule}`, undefined)
  output.onRefreshed(analysis)
}

/**
 * Starts reading the files that foretell.yaml or a deployment file newly references, and returns whether there are any.
 * The pass restarts once they are read.
 */
function loadReferencedFiles(session: LanguageServerSession, snapshot: Snapshot): boolean {
  const { referencedPaths, roots, folderGeneration } = session
  const requiredPaths = snapshot.configs.all.flatMap(listReferencedPaths)
  const namedPaths = [...snapshot.parsed.values()]
    .flatMap(({ file }) => listNamedPaths(file))
    .filter(path => !path.startsWith('../') && (referencedPaths.has(path) || !session.main.files.disk.has(path)))
  session.optionalPaths = new Set(namedPaths.filter(path => !requiredPaths.includes(path)))
  const paths = unique([...requiredPaths, ...namedPaths])
  const newPaths = paths.filter(path => !referencedPaths.has(path))
  session.referencedPaths = new Set(paths)
  if (newPaths.length === 0) return false
  const uris = newPaths.flatMap(path => pathToUri(roots, path) ?? [])
  void trackRead(session, () => loadFiles(session, uris, folderGeneration)).then(() => runFullPass(session))
  return true
}

/** Debounces the full pass. */
export function scheduleFullPass(
  session: LanguageServerSession,
  delay = computeDebounceDelay(session.options.debounce, session.nodeCount),
): void {
  abandonFullPass(session)
  session.cancelPass = session.host.schedule(delay, () => {
    session.cancelPass = undefined
    runFullPass(session)
  })
}

function abandonFullPass(session: LanguageServerSession): void {
  session.published = undefined
  session.isPassRunning = false
  session.cancelPass?.()
  // The model is outdated, and no request may block the server while it is built again.
  if (session.firstPass?.stage === 'checking') updateFirstPass(session, { stage: 'reading' })
}

/** Starts the full pass without its delay, because a request waits for it. */
export function hurryFullPass(session: LanguageServerSession): void {
  if (!session.isPassRunning) scheduleFullPass(session, 0)
}

/** Abandons the pass while files are read. The caller starts the next one. */
export async function trackRead(session: LanguageServerSession, work: () => Promise<void>): Promise<void> {
  abandonFullPass(session)
  session.pendingReads++
  try {
    await work()
  } catch (error) {
    session.output.onError('reading files', error)
  } finally {
    session.pendingReads--
  }
}
