/**
 * The time from opening the workspace folders until their first diagnostics.
 *
 * A part of a workspace gives false alarms and false all-clears, so requests wait for the rest. If the pass is
 * long, it shows its progress, and the open documents get their early findings, hovers and completions meanwhile.
 */
import { memoize } from '../../core/cache/memoize.ts'
import type { KnownPart } from '../../core/editor/hover.ts'
import type { FindingAtOccurrence } from '../../core/findings/finding.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import {
  listEarlyFindings,
  listProjectConfigPaths,
  takeEarlySnapshot,
} from '../../core/workspace/editing/early-findings.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { toDiagnostics } from '../diagnostics/diagnostics.ts'
import { resolveFile } from '../files/workspace-files.ts'
import { explainRuleRequest } from '../protocol/custom-requests.ts'
import { newClusterRequest } from '../protocol/new-cluster-requests.ts'
import { findRootUri, pathToUri } from '../protocol/uri-paths.ts'
import type { FirstPass, LanguageServerSession } from '../session/session-state.ts'

/** A pass is long if it has this many files, or once it has taken this many milliseconds. */
export const longPass = { files: 200, milliseconds: 1000 } as const

/** Starts to hold back requests and diagnostics. It replaces any pass that is under way. */
export function beginFirstPass(session: LanguageServerSession): void {
  if (session.stopped) return
  session.cancelPass?.()
  session.firstPass?.cancelTimer()
  session.firstPass = {
    stage: 'starting',
    isLong: session.firstPass?.isLong ?? false,
    progress: 'listing files',
    mayBeDeployed: true,
    diskFiles: new Map(),
    earlyFindings: new Map(),
    cancelTimer: session.host.schedule(longPass.milliseconds, () => markPassAsLong(session)),
  }
}

export function markPassAsLong(session: LanguageServerSession): void {
  if (session.firstPass?.isLong) return
  updateFirstPass(session, { isLong: true })
  void publishEarlyFindings(session)
}

export type FirstPassChange = Partial<Pick<FirstPass, 'stage' | 'isLong' | 'progress' | 'mayBeDeployed'>>

export function updateFirstPass(session: LanguageServerSession, change: FirstPassChange): void {
  if (!session.firstPass) return
  Object.assign(session.firstPass, change)
  session.output.onFirstPassChanged()
}

export function endFirstPass(session: LanguageServerSession): void {
  if (!session.firstPass) return
  session.firstPass.cancelTimer()
  session.firstPass = undefined
  session.output.onFirstPassChanged()
}

/** Checks whether the open documents get early findings and hovers. */
const hasEarlyResults = (pass: FirstPass | undefined): pass is FirstPass =>
  pass?.isLong === true && pass.stage !== 'starting'

const fileIndependentRequests: ReadonlySet<string> = new Set(['shutdown', explainRuleRequest, newClusterRequest])
/** The other requests about a document need neither the rules nor simulations, which would block the pass. */
const slowDocumentRequestPattern = /^textDocument\/(?:codeAction|codeLens|diagnostic|rename)$/

/** Returns the part of the analysis that a request needs, if any. */
export function getNeededPart(method: string): KnownPart | undefined {
  if (fileIndependentRequests.has(method)) return undefined
  return method.startsWith('textDocument/') && !slowDocumentRequestPattern.test(method) ? 'model' : 'findings'
}

/** These can be answered from the open file alone. */
const singleFileRequests: ReadonlySet<string> = new Set([
  'textDocument/hover',
  'textDocument/completion',
  'completionItem/resolve',
])

export function mustWaitForFirstPass(pass: FirstPass | undefined, method: string): boolean {
  const needed = getNeededPart(method)
  if (!pass || !needed) return false
  if (!hasEarlyResults(pass)) return true
  return !singleFileRequests.has(method) && (pass.stage === 'reading' || needed === 'findings')
}

/** Publishes the early findings of the open documents. Never rejects. */
export async function publishEarlyFindings(session: LanguageServerSession): Promise<void> {
  const { firstPass: pass, main, options, output, publisher } = session
  if (!hasEarlyResults(pass)) return
  try {
    for (const path of [...main.files.documents.keys()]) {
      const paths = [path, ...listProjectConfigPaths(path)]
      const onDisk = await Promise.all(paths.map(other => readOnce(session, pass, other)))
      if (session.firstPass !== pass) return
      const files = paths.flatMap((other, i) => resolveFile(other, main.files.documents.get(other), onDisk[i]) ?? [])
      const findings = listEarlyFindings(takeEarlySnapshot(files), path, pass.mayBeDeployed)
      // An empty list would remove the diagnostics from before the folders changed.
      if (findings.length === 0 && !pass.earlyFindings.has(path)) continue
      pass.earlyFindings.set(path, findings)
      publisher.updateFile(main.toUri(path)!, toDiagnostics(findings, main.toUri, options.getDocsUrl))
    }
  } catch (error) {
    output.onError('checking the open files', error)
  }
}

/** These files stay apart from the workspace, because the list of its files may not include them. */
function readOnce(
  session: LanguageServerSession,
  { diskFiles }: FirstPass,
  path: string,
): Promise<SourceFile | undefined> {
  if (!diskFiles.has(path)) diskFiles.set(path, readPath(session, path))
  return diskFiles.get(path)!
}

/** Reads a file without adding it to the workspace. */
export async function readPath({ host, roots }: LanguageServerSession, path: string): Promise<SourceFile | undefined> {
  const uri = pathToUri(roots, path)
  const contents = uri === undefined ? undefined : await host.readFile(uri, findRootUri(roots, uri)!)
  return contents && { path, ...contents }
}

export const getSnapshotOfFile = memoize((file: SourceFile): Snapshot => takeEarlySnapshot([file]))

export function getKnownPart(pass: FirstPass | undefined): KnownPart {
  if (!pass) return 'findings'
  return pass.stage === 'checking' ? 'model' : 'file'
}

export function getEarlyFindings({ earlyFindings }: FirstPass, file: SourceFile): readonly FindingAtOccurrence[] {
  return (earlyFindings.get(file.path) ?? []).filter(({ span }) => span.file.text === file.text)
}
