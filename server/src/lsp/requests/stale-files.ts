/** Presents results that come from the last good text of a document: at their current positions, and with a notice. */
import { type Diagnostic, DiagnosticSeverity } from 'vscode-languageserver'
import type { RuleUrlResolver } from '../../core/editor/document-links.ts'
import { getLineMap, type LineMap } from '../../core/editor/line-map.ts'
import { escapeMarkdownText } from '../../core/format/escape.ts'
import { formatList } from '../../core/format/text-format.ts'
import { offsetToPosition } from '../../core/source/line-index.ts'
import type { Span } from '../../core/source/span.ts'
import type { StaleFile } from '../../core/workspace/editing/last-good-files.ts'
import { toDiagnostics } from '../diagnostics/diagnostics.ts'
import type { StaleFileItem } from '../protocol/custom-requests.ts'
import { toLspRange, type UriResolver } from '../protocol/to-lsp.ts'
import type { Analysis } from '../session/synced-workspace.ts'
import { mapLspPositions } from './map-positions.ts'

export const getStaleLineMap = ({ lastGood, current }: StaleFile): LineMap => getLineMap(lastGood)(current)

const getLine = ({ file, start }: Span): number => offsetToPosition(file, start).line

export const hasErrorOnLine = ({ errors }: StaleFile, line: number): boolean =>
  errors.some(span => getLine(span) === line)

/** Moves the positions in a response to the current texts. `uri` is the file of the positions that do not name one. */
export function shiftLspPositions<A>({ staleFiles }: Analysis, toUri: UriResolver, response: A, uri = ''): A {
  if (staleFiles.size === 0) return response
  const lineMaps = new Map([...staleFiles].map(([path, file]) => [toUri(path), getStaleLineMap(file)]))
  return mapLspPositions(response, uri, (fileUri, { line, character }) => {
    const shifted = lineMaps.get(fileUri)?.shiftPosition({ line, column: character })
    return shifted ? { line: shifted.line, character: shifted.column } : { line, character }
  })
}

/** Converts the diagnostics of a file in `analysis.snapshot` to those to show. A stale file gets its syntax errors. */
export function toShownDiagnostics(
  analysis: Analysis,
  uri: string,
  diagnostics: readonly Diagnostic[],
  { toUri, getDocsUrl }: { readonly toUri: UriResolver; readonly getDocsUrl: RuleUrlResolver },
): readonly Diagnostic[] {
  const stale = [...analysis.staleFiles.values()].find(({ current }) => toUri(current.path) === uri)
  if (!stale) return shiftLspPositions(analysis, toUri, diagnostics, uri)
  const errors = analysis.files
    .getFileFindings(stale.current.path)
    .filter(({ severity, span }) => severity === 'error' && hasErrorOnLine(stale, getLine(span)))
  // No rule reports the syntax of a client's file.
  const mark: Diagnostic = {
    range: toLspRange(stale.errors[0]!),
    severity: DiagnosticSeverity.Warning,
    source: 'foretell',
    message: 'Foretell cannot read this file because of a syntax error',
  }
  // An edit may already have corrected what was found on its line.
  const kept = diagnostics.filter(({ range }) => !getStaleLineMap(stale).isEdited(range.start.line))
  return [
    ...(errors.length > 0 ? toDiagnostics(errors, toUri, getDocsUrl) : [mark]),
    ...shiftLspPositions(analysis, toUri, kept, uri),
  ]
}

export function listStaleFileItems({ staleFiles }: Analysis): readonly StaleFileItem[] {
  return [...staleFiles].map(([file, { errors }]) => ({ file, line: getLine(errors[0]!) + 1 }))
}

const formatErrorLocations = (analysis: Analysis): string =>
  formatList(listStaleFileItems(analysis).map(({ file, line }) => `${file}:${line}`))

/** Returns the reason to refuse a plan or a rename, whose edits would not fit the text of a stale file. */
export function findStaleProblem(analysis: Analysis): string | undefined {
  return analysis.staleFiles.size > 0 ? `Fix the syntax error in ${formatErrorLocations(analysis)} first.` : undefined
}

/** Starts the page of a response with a notice if its results are stale, and adds the notice for the what-if panel. */
export function withStaleNotice<A extends { readonly markdown: string }>(analysis: Analysis, response: A): A {
  if (analysis.staleFiles.size === 0 || response.markdown === '') return response
  const notice = `These results are from before the syntax error in ${formatErrorLocations(analysis)}.`
  return { ...response, notice, markdown: `**${escapeMarkdownText(notice)}**\n\n${response.markdown}` }
}
