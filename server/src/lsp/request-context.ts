/** Finds the snapshot and the file that a request about a document refers to. */
import type { Range } from 'vscode-languageserver'
import { getProblemKey } from '../core/change-review/fold-changes.ts'
import type { FindingAtOccurrence } from '../core/findings/finding.ts'
import { offsetToPosition } from '../core/source/line-index.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { applyChanges, getAnalysis } from './analysis.ts'
import { addChanges, listFindingsInRange, toDiagnostics } from './diagnostics.ts'
import { getEarlyFindings, getKnownPart, getSnapshotOfFile } from './first-pass.ts'
import type { LanguageServerSession, LspRequestContext } from './session-state.ts'
import { getStaleLineMap, hasErrorOnLine, shiftLspPositions, toShownDiagnostics } from './stale-files.ts'
import type { Analysis } from './synced-workspace.ts'
import { toDiagnostic, type UriResolver } from './to-lsp.ts'
import { holdBack, keepLenses } from './typing.ts'
import { canonicalizeUri, toStandalonePath, uriToPath } from './uri-paths.ts'

const isPaste = ({ paste }: LanguageServerSession, uri: string): boolean =>
  paste !== undefined && canonicalizeUri(uri) === canonicalizeUri(paste.uri)

const isReading = ({ firstPass }: LanguageServerSession): boolean => firstPass?.stage === 'reading'

/** Returns the context for a request about the current text of a file, or undefined if the file is not analyzed. */
export function findLspRequestContext(session: LanguageServerSession, uri: string): LspRequestContext | undefined {
  if (isPaste(session, uri)) return findAnalyzedContext(session, uri)
  applyChanges(session)
  const path = uriToPath(session.roots, uri)
  if (path !== undefined && isReading(session)) {
    const file = session.main.files.synced.get(path)
    return file && createContext(session, path, { snapshot: getSnapshotOfFile(file), toUri: session.main.toUri })
  }
  const { workspace, toUri } = path === undefined ? session.standalone : session.main
  const workspacePath = path ?? toStandalonePath(uri, session.documents.get(canonicalizeUri(uri))?.languageId)
  return createContext(session, workspacePath, { snapshot: workspace.snapshot(), toUri })
}

/**
 * Returns the context for a request about the analysis of a file, which may be that of its last good text. A `range`
 * that starts or ends on an edited or broken line gets the current text, because the analysis does not know that line.
 */
export function findAnalyzedContext(
  session: LanguageServerSession,
  uri: string,
  range?: Range,
): LspRequestContext | undefined {
  if (isReading(session)) return isPaste(session, uri) ? undefined : findLspRequestContext(session, uri)
  const path = isPaste(session, uri) ? getAnalysis(session).pastePath : uriToPath(session.roots, uri)
  if (path === undefined) return findLspRequestContext(session, uri)
  const analysis = getAnalysis(session)
  const stale = analysis.staleFiles.get(path)
  const isKnown = (line: number) =>
    !stale || (getStaleLineMap(stale).findOldLine(line) !== undefined && !hasErrorOnLine(stale, line))
  if (range && !(isKnown(range.start.line) && isKnown(range.end.line))) return findLspRequestContext(session, uri)
  return createContext(session, path, { snapshot: analysis.snapshot, toUri: session.main.toUri, analysis })
}

interface ContextSource {
  readonly snapshot: Snapshot
  readonly toUri: UriResolver
  /** Set if `snapshot` is that of the analysis. */
  readonly analysis?: Analysis
}

function createContext(
  session: LanguageServerSession,
  path: string,
  { snapshot, toUri, analysis }: ContextSource,
): LspRequestContext | undefined {
  const parsed = snapshot.parsed.get(path)
  if (!parsed) return undefined
  const { file } = parsed
  const { getDocsUrl } = session.options
  const uri = toUri(path) ?? ''
  const stale = analysis?.staleFiles.get(path)
  const lineMap = stale && getStaleLineMap(stale)
  const lockedUris = [session.paste?.uri, ...[...(analysis?.staleFiles.keys() ?? [])].map(toUri)]
  const firstPass = toUri === session.main.toUri ? session.firstPass : undefined
  const listFindings = () => (firstPass ? getEarlyFindings(firstPass, file) : snapshot.getFileFindings(path))
  const isMain = toUri === session.main.toUri
  const withChanges = (finding: FindingAtOccurrence) => (isMain ? addChanges(session, finding) : finding)
  const isInFile = ({ span }: FindingAtOccurrence) => span.file.path === path && span.file.text === file.text
  return {
    snapshot,
    getBase: () => (isMain ? session.base?.workspace.snapshot() : undefined),
    keepLenses: lenses => keepLenses(session, file, lenses),
    root: isMain ? session.roots.find(({ prefix }) => path.startsWith(prefix)) : undefined,
    known: getKnownPart(firstPass),
    parsed,
    file,
    lineMap,
    listFindings,
    listChanges: () => session.changes?.all.filter(isInFile) ?? [],
    toDiagnostic: finding => toDiagnostic(withChanges(finding), toUri, getDocsUrl),
    listShownFindings: offset => {
      const position = offsetToPosition(file, offset)
      // After an edit, the findings take a full pass, which a line without a diagnostic should not wait for.
      const isMarked = session.publisher.hasDiagnosticOnLine(uri, (lineMap?.shiftPosition(position) ?? position).line)
      const changes = session.changes?.leading.filter(isInFile) ?? []
      const findings = [...(isMarked ? listFindings() : []), ...changes]
      return listFindingsInRange(findings, { start: offset, end: offset }).flatMap(finding => [
        finding,
        ...(session.changes?.folded.get(getProblemKey(finding)) ?? []),
      ])
    },
    listDiagnostics: () => {
      const shown = isMain ? getAnalysis(session) : undefined
      const findings = (shown?.snapshot ?? snapshot).getFileFindings(path).map(withChanges)
      const diagnostics = toDiagnostics(findings, toUri, getDocsUrl)
      if (!shown) return diagnostics
      const current = toShownDiagnostics(shown, uri, diagnostics, { toUri, getDocsUrl })
      return holdBack(session, uri, current, session.publisher.getShown(uri))
    },
    shiftPositions: response => (analysis ? shiftLspPositions(analysis, toUri, response, uri) : response),
    isEditable: other => !lockedUris.includes(other),
    toUri,
    getDocsUrl,
  }
}
