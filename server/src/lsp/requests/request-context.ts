/** Finds the snapshot and the file that a request about a document refers to. */

import type { Range } from 'vscode-languageserver'
import { applyAdvice, getProblemKey } from '../../core/change-review/fold-changes.ts'
import { type PlanToOpen, toEditPlan } from '../../core/editor/remedy-actions.ts'
import type { FindingAtOccurrence } from '../../core/findings/finding.ts'
import { getLineText, offsetToPosition, shareLine } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { getBaseSnapshot } from '../commands/undeployed-handler.ts'
import { wouldUndoChoice } from '../diagnostics/choices.ts'
import { addChanges, listFindingsInRange, toDiagnostics } from '../diagnostics/diagnostics.ts'
import { viewDocument, viewWorkspace } from '../files/loose-files.ts'
import { getEarlyFindings, getKnownPart, getSnapshotOfFile } from '../passes/first-pass.ts'
import { findOutdatedAnalysis } from '../passes/late-analysis.ts'
import { holdBack, keepLenses } from '../passes/typing.ts'
import { isRecord } from '../protocol/from-lsp.ts'
import { getUnderlinedSpan, toDiagnostic } from '../protocol/to-lsp.ts'
import { canonicalizeUri, uriToPath } from '../protocol/uri-paths.ts'
import { applyChanges, getAnalysis } from '../session/analysis.ts'
import type { LanguageServerSession, LspRequestContext } from '../session/session-state.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { getStaleLineMap, hasErrorOnLine, shiftLspPositions, toShownDiagnostics } from './stale-files.ts'

const isPaste = ({ paste }: LanguageServerSession, uri: string): boolean =>
  paste !== undefined && canonicalizeUri(uri) === canonicalizeUri(paste.uri)

const isReading = ({ firstPass }: LanguageServerSession): boolean => firstPass?.stage === 'reading'

/** Returns the context for a request about the current text of a file, or undefined if the file is not analyzed. */
export function findLspRequestContext(whole: LanguageServerSession, uri: string): LspRequestContext | undefined {
  if (isPaste(whole, uri)) return findAnalyzedContext(whole, uri)
  applyChanges(whole)
  const session = viewDocument(whole, uri)
  const path = findPath(session, uri)
  const file = session.main.files.synced.get(path ?? '')
  return (
    file &&
    createContext(session, file.path, isReading(session) ? getSnapshotOfFile(file) : session.main.workspace.snapshot())
  )
}

/**
 * Returns undefined unless the analysis is behind. The context then has an interim snapshot of the workspace, or a
 * snapshot of the file alone, and is missing if the file is not analyzed.
 */
export function findInterimContext(
  session: LanguageServerSession,
  uri: string,
  scope: 'workspace' | 'file',
): { readonly context: LspRequestContext | undefined } | undefined {
  const isLoose = session.loose.has(canonicalizeUri(uri))
  const earlier = isLoose ? undefined : findOutdatedAnalysis(session)?.snapshot
  if (!earlier) return undefined

  const path = uriToPath(session.roots, uri) ?? ''
  const interim = session.main.workspace.takeInterim(earlier, path)
  const snapshot = interim && scope === 'file' ? getSnapshotOfFile(interim.parsed.get(path)!.file) : interim
  const context = snapshot && createContext(session, path, snapshot)
  return { context: context && { ...context, known: 'file', isAfterEdit: true, listShownFindings: () => [] } }
}

const findPath = ({ viewed, roots }: LanguageServerSession, uri: string): string | undefined =>
  viewed?.path ?? uriToPath(roots, uri)

/**
 * Returns the context for a request about the analysis of a file, which may be that of its last good text. A `range`
 * that starts or ends on an edited or broken line gets the current text, because the analysis does not know that line.
 */
export function findAnalyzedContext(
  whole: LanguageServerSession,
  uri: string,
  range?: Range,
): LspRequestContext | undefined {
  const session = isPaste(whole, uri) ? viewWorkspace(whole) : viewDocument(whole, uri)
  if (isReading(session)) return isPaste(session, uri) ? undefined : findLspRequestContext(session, uri)
  const path = isPaste(session, uri) ? getAnalysis(session).pastePath : findPath(session, uri)
  if (path === undefined) return undefined
  const analysis = getAnalysis(session)
  const stale = analysis.staleFiles.get(path)
  const isKnown = (line: number) =>
    !stale || (getStaleLineMap(stale).findOldLine(line) !== undefined && !hasErrorOnLine(stale, line))
  if (range && !(isKnown(range.start.line) && isKnown(range.end.line))) return findLspRequestContext(session, uri)
  return createContext(session, path, analysis.snapshot, analysis)
}

function findEditPlan(session: LanguageServerSession, range: Span): PlanToOpen | undefined {
  const { changes } = session
  const { path, text } = range.file
  if (changes?.parsed.get(path)?.file.text === text)
    return changes.lenses.find(({ plan, span }) => plan && span.file.path === path && shareLine(span, range))?.plan

  // The comparison waits for a pause in typing. Until then, a line counts as edited if the base does not have it.
  const old = getBaseSnapshot(session)?.parsed.get(path)?.file
  const line = getLineText(range.file, offsetToPosition(range.file, range.start).line)
  return old && !old.text.includes(line) ? toEditPlan(undefined) : undefined
}

/** `analysis` is set if `snapshot` is its own. */
function createContext(
  session: LanguageServerSession,
  path: string,
  snapshot: Snapshot,
  analysis?: Analysis,
): LspRequestContext | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return undefined

  const { file } = parsed
  const { getDocsUrl } = session.options
  const {
    firstPass,
    viewed,
    main: { toUri },
  } = session
  const uri = toUri(path) ?? ''

  const stale = analysis?.staleFiles.get(path)
  const lineMap = stale && getStaleLineMap(stale)
  const lockedUris = [session.paste?.uri, ...[...(analysis?.staleFiles.keys() ?? [])].map(toUri)]
  const listFindings = () =>
    firstPass
      ? getEarlyFindings(firstPass, file)
      : snapshot.getFileFindings(path).map(finding => applyAdvice(finding, session.changes))
  const withChanges = (finding: FindingAtOccurrence) => addChanges(session, finding)
  const isInFile = ({ span }: { readonly span: Span }) => span.file.path === path && span.file.text === file.text

  return {
    snapshot,
    getBase: () => session.base?.workspace.snapshot(),
    bindCommand: command =>
      viewed
        ? {
            ...command,
            arguments: command.arguments.map(value => (isRecord(value) ? { ...value, document: viewed.uri } : value)),
          }
        : command,
    keepLenses: lenses => keepLenses(session, canonicalizeUri(uri), file, lenses),
    root: session.roots.find(({ prefix }) => path.startsWith(prefix)),
    known: getKnownPart(firstPass),
    parsed,
    file,
    lineMap,
    listFindings,
    listChanges: () => session.changes?.all.filter(isInFile) ?? [],
    listWaysBack: () => session.changes?.waysBack.filter(isInFile) ?? [],
    wouldUndoChoice: finding => wouldUndoChoice(session, finding),
    findEditPlan: range => findEditPlan(session, range),
    toDiagnostic: finding => toDiagnostic(withChanges(finding), toUri, getDocsUrl),
    listShownFindings: offset => {
      const position = offsetToPosition(file, offset)
      // After an edit, the findings take a full pass, which a line without a diagnostic should not wait for.
      const isMarked = session.publisher.hasDiagnosticOnLine(uri, (lineMap?.shiftPosition(position) ?? position).line)
      const changes = session.changes?.leading.filter(isInFile) ?? []
      const findings = [...(isMarked ? listFindings() : []), ...changes].filter(
        ({ span }) => getUnderlinedSpan(span).start <= offset,
      )
      return listFindingsInRange(findings, { start: offset, end: offset }).flatMap(finding => [
        finding,
        ...(session.changes?.folded.get(getProblemKey(finding)) ?? []),
      ])
    },
    listDiagnostics: () => {
      const shown = getAnalysis(session)
      const findings = shown.snapshot.getFileFindings(path).map(withChanges)
      const diagnostics = toDiagnostics(findings, toUri, getDocsUrl)
      const current = toShownDiagnostics(shown, uri, diagnostics, { toUri, getDocsUrl })
      return holdBack(session, uri, current, session.publisher.getShown(uri))
    },
    shiftPositions: response => (analysis ? shiftLspPositions(analysis, toUri, response, uri) : response),
    isEditable: other => !lockedUris.includes(other),
    toUri,
    getDocsUrl,
  }
}
