/**
 * Handler for `foretell/compare`, which shows how the edits since a revision affect running clusters.
 *
 * The response has a Markdown page, a tree, code lenses, and the diagnostics that were not folded under those of the
 * current files.
 */

import { memoizeByKey, memoizeGenerator } from '../../core/cache/memoize.ts'
import { groupChanges, summarizeChangeReport } from '../../core/change-review/change-groups.ts'
import { buildChangeLenses } from '../../core/change-review/change-lenses.ts'
import { renderChangeMarkdown } from '../../core/change-review/change-markdown.ts'
import { buildChangeReportTask } from '../../core/change-review/change-report.ts'
import { type FoldedChanges, foldChanges } from '../../core/change-review/fold-changes.ts'
import { err, ok, type Result } from '../../core/control-flow/result.ts'
import { mapTasks, type Task } from '../../core/control-flow/task.ts'
import { listCodeLenses, maxLensesPerLine } from '../../core/editor/code-lens.ts'
import { type Finding, formatMessage } from '../../core/findings/finding.ts'
import { foldConsequences } from '../../core/findings/views/consequences.ts'
import { joinSentences } from '../../core/format/message-template.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import type { Span } from '../../core/source/span.ts'
import { prepareHelp } from '../../core/workspace/fix-harms/state-harms.ts'
import { placePastedOutput } from '../../core/workspace/saved-output/pasted-output.ts'
import { hasFileText, type Snapshot } from '../../core/workspace/snapshot.ts'
import type { Workspace } from '../../core/workspace/workspace.ts'
import { findAlarm } from '../diagnostics/comparison-alarm.ts'
import { addChanges, groupDiagnosticsByUri } from '../diagnostics/diagnostics.ts'
import { toFixEdit } from '../edits/compute-edit.ts'
import { followPlans } from '../features/stepless-lenses.ts'
import { restartAfterEdit } from '../passes/late-analysis.ts'
import { inTimeSlices } from '../passes/time-slices.ts'
import { holdBack } from '../passes/typing.ts'
import type { CompareParams, CompareResponse } from '../protocol/custom-requests.ts'
import { toLspLocation } from '../protocol/to-lsp.ts'
import { createWorkspaceRoots, findRootUri, uriToPath } from '../protocol/uri-paths.ts'
import { getAnalysis, getFilesSnapshot } from '../session/analysis.ts'
import { getRevisionOptions, reuseFile, toSourceFiles } from '../session/revision-workspace.ts'
import { setChanges, setComparisonBase } from '../session/session.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { getBaseSnapshot } from './undeployed-handler.ts'

export const emptyCompareResponse: CompareResponse = { markdown: '', verdict: '', files: [], groups: [], lenses: [] }

export type LoadedBase = Pick<CompareResponse, 'problem' | 'gitFolders'>

/** Loads the base revision for subsequent comparisons. On failure, keeps the previous base. */
export async function loadBaseRevision(
  session: LanguageServerSession,
  { base, folder, again, ifMoved }: CompareParams,
): Promise<LoadedBase> {
  const { host, roots, folderGeneration } = session
  if (base === undefined) setComparisonBase(session, undefined)
  const isLoaded = session.base?.name === base
  if (base === undefined || (again && isLoaded)) return {}
  const revisions = folder === undefined ? roots.flatMap(({ uri }) => host.resolveRevision?.(uri, base) ?? []) : []
  const gitFolders = revisions.length > 0 ? { gitFolders: revisions.map(({ gitFolder }) => gitFolder) } : {}
  const commits = revisions.map(({ commit }) => commit).join(' ')
  if (ifMoved && isLoaded && commits !== '' && commits === session.base?.commits) return gitFolders
  const files = folder === undefined ? await readRevisionFiles(session, base) : await readFolderCopy(session, folder)
  if (!files.ok) return { ...gitFolders, problem: files.error }
  const workspace = await analyzeInBackground(session, files.value)
  if (folderGeneration !== session.folderGeneration)
    return { problem: 'The workspace folders changed while the base was read. Compare again.' }
  setComparisonBase(session, { name: base, workspace, commits })
  return gitFolders
}

const filesPerStep = 32

/** Parses and checks the base in short steps, so that edits and hovers do not have to wait for it. */
async function analyzeInBackground(session: LanguageServerSession, files: readonly SourceFile[]): Promise<Workspace> {
  const pause = () => new Promise<void>(resolve => void session.host.schedule(0, resolve))
  const workspace = session.main.workspace.createRevision(getRevisionOptions(session))
  for (let start = 0; start < files.length; start += filesPerStep) {
    await pause()
    workspace.apply({ set: files.slice(start, start + filesPerStep).map(file => reuseFile(session, file)) })
  }
  const [task, { settings, undeployed }] = [inTimeSlices(workspace.check(), session.host), session]
  do await pause()
  while (!session.stopped && !task.next().done)
  if (settings !== session.settings || undeployed !== session.undeployed)
    workspace.apply({ options: getRevisionOptions(session) })
  return workspace
}

async function readRevisionFiles(
  session: LanguageServerSession,
  revision: string,
): Promise<Result<readonly SourceFile[]>> {
  const { host, roots, main } = session
  if (!host.readRevision) return err('Git revisions cannot be read in the browser. Compare with a folder instead.')
  const paths = [...getFilesSnapshot(session).parsed.keys()]
  const usedRoots = new Set(paths.map(path => findRootUri(roots, main.toUri(path) ?? '')))
  let files: readonly SourceFile[] = []
  let isInRepository = false
  for (const root of roots) {
    const result = await host.readRevision(root.uri, revision)
    // An unrelated folder of the workspace need not be a repository.
    if (!result.ok && paths.length > 0 && !usedRoots.has(root.uri)) continue
    if (!result.ok) return err(`Cannot compare with ${revision}: ${result.error}.`)
    isInRepository = true
    files = files.concat(toSourceFiles(session, result.value))
  }
  return isInRepository ? ok(files) : err(`Cannot compare with ${revision}: no Git repository is open.`)
}

async function readFolderCopy(
  { host, roots }: LanguageServerSession,
  folder: string,
): Promise<Result<readonly SourceFile[]>> {
  if (roots.length !== 1) return err('To compare with a folder, the workspace must have exactly one root folder.')
  const copyRoots = createWorkspaceRoots([{ uri: folder, name: '' }])
  const files: SourceFile[] = []
  for (const uri of await host.listFiles(folder)) {
    const path = uriToPath(copyRoots, uri)
    const text = path !== undefined && host.isRelevantPath(path) && (await host.readFile(uri, folder))
    if (text) files.push({ path, ...text })
  }
  return files.length > 0 ? ok(files) : err('That folder contains no Cassandra or WireGuard configuration.')
}

/** The editor asks again after each save and whenever its window gets the focus, usually for the same snapshots. */
const getChangeReport = memoizeByKey((before: Snapshot, today: string) =>
  memoizeGenerator((after: Snapshot) => buildChangeReportTask(before, after, today)),
)

const listLensLines = memoizeByKey((snapshot: Snapshot, path: string) =>
  listCodeLenses(snapshot, path)
    .filter(({ isAppendix }) => !isAppendix)
    .map(({ span }) => offsetToPosition(span.file, span.start).line),
)

function listChangeDiagnostics(session: LanguageServerSession, { leading }: FoldedChanges): CompareResponse['files'] {
  const { main, options, base, changeDiagnostics } = session
  const source = `Foretell: changes since ${base?.name}`
  const findings = leading.map(finding => addChanges(session, finding))
  const files = [...groupDiagnosticsByUri(findings, main.toUri, options.getDocsUrl)].map(([uri, all]) => ({
    uri,
    diagnostics: holdBack(session, uri, all, changeDiagnostics.get(uri)).map(diagnostic => ({ ...diagnostic, source })),
  }))
  changeDiagnostics.clear()
  for (const { uri, diagnostics } of files) changeDiagnostics.set(uri, diagnostics)
  return files
}

/** Lists the errors of the change rules, which the map marks as Problems does. */
export function* listChangeErrors(session: LanguageServerSession, base: Snapshot): Task<readonly Finding[]> {
  const { added } = yield* getChangeReport(base, session.host.today())(getFilesSnapshot(session))
  return foldConsequences(added.filter(({ rule }) => rule.startsWith('change/'))).filter(
    ({ severity }) => severity === 'error',
  )
}

export const compareWithBaseRevision = (session: LanguageServerSession): Task<CompareResponse> =>
  restartAfterEdit(session, () => compareFiles(session))

/** Compares the files as they are when the task starts. Edits that arrive between its steps are not included. */
function* compareFiles(session: LanguageServerSession): Task<CompareResponse> {
  const { host, base, main } = session
  if (!base) return emptyCompareResponse

  // Pasted output shows the cluster that runs, and is no edit, so both sides get it.
  const { paste } = session
  const addPaste = (files: Snapshot) => (paste ? placePastedOutput(files, paste.text).snapshot : files)
  const snapshot = addPaste(getFilesSnapshot(session))
  const isStale = getAnalysis(session).staleFiles.size > 0
  const files = { base: addPaste(getBaseSnapshot(session)!), edited: snapshot, today: host.today(), isStale }
  const report = yield* getChangeReport(files.base, files.today)(snapshot)
  yield* mapTasks(report.added, prepareHelp)

  yield 'describing the changes'
  const groups = groupChanges({ ...report, added: foldConsequences(report.added) })

  // A span in the base's text of a file does not match the current lines.
  const findLocation = (span: Span) => (hasFileText(snapshot, span.file) ? toLspLocation(span, main.toUri) : undefined)
  const changes = foldChanges(report.added, snapshot)
  const lenses = followPlans(buildChangeLenses(report, groups, snapshot), report, files)
  const { waysBack } = report.review
  if (session.base === base) setChanges(session, { ...changes, lenses, waysBack, parsed: snapshot.parsed })
  const countLenses = ({ file, start }: Span) =>
    listLensLines(snapshot, file.path).filter(line => line === offsetToPosition(file, start).line).length
  const alarm = findAlarm(session, snapshot, groups)

  return {
    ...(alarm && { alarm }),
    markdown: renderChangeMarkdown(report, path => path, 'editor'),
    verdict: summarizeChangeReport(report),
    files: listChangeDiagnostics(session, changes),
    groups: groups.map(({ kind, title, rows }) => ({
      kind,
      title,
      rows: rows.map(({ finding, text, note, steps = [], span }) => {
        const location = findLocation(span)
        return {
          headline: finding?.headline ?? text.replaceAll('`', ''),
          text: joinSentences(finding ? formatMessage(finding, 'editor') : text, note, ...steps),
          ...(location ? { at: location } : {}),
        }
      }),
    })),
    lenses: lenses.flatMap(({ span, fixes, ...lens }) => {
      const location = findLocation(span)
      const edits = fixes.flatMap(fix => toFixEdit(fix, span.file.path, main.toUri) ?? [])
      const room = Math.max(lens.plan ? 1 : 0, maxLensesPerLine - countLenses(span))
      return location ? [{ ...lens, ...location, fixes: edits, room }] : []
    }),
  }
}
