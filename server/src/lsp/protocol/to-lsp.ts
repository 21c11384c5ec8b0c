/** All conversions from core types to LSP types. */

import {
  type ClientCompletionItemOptions,
  type Command,
  type CompletionItem,
  CompletionItemKind,
  CompletionItemTag,
  type Diagnostic,
  DiagnosticSeverity,
  DiagnosticTag,
  type DocumentLink,
  type DocumentSymbol,
  type FoldingRange,
  FoldingRangeKind,
  type Hover,
  type InlayHint,
  InsertTextFormat,
  type Location,
  MarkupKind,
  type Range,
  type SignatureHelp,
  SymbolKind,
  type WorkspaceSymbol,
} from 'vscode-languageserver'
import type { RuleUrlResolver } from '../../core/editor/document-links.ts'
import type * as editor from '../../core/editor/editor-types.ts'
import { semanticTokenKinds } from '../../core/editor/semantic-tokens.ts'
import type { Finding, FindingAtOccurrence } from '../../core/findings/finding.ts'
import { hasTrait } from '../../core/findings/rule-by-id.ts'
import type { RelatedLocation, Severity } from '../../core/rules/rule.ts'
import { getLineText, offsetToPosition } from '../../core/source/line-index.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import type { Span } from '../../core/source/span.ts'
import type { TextEdit } from '../../core/source/text-edit.ts'
import { toSupportedMarkup } from './client-fallbacks.ts'

/** Returns the URI of a workspace file, or undefined if the client cannot open it. */
export type UriResolver = (path: string) => string | undefined

export function toLspRange(span: Span): Range {
  return { start: toPosition(span.file, span.start), end: toPosition(span.file, Math.max(span.start, span.end)) }
}

function toPosition(file: SourceFile, offset: number): Range['start'] {
  const { line, column } = offsetToPosition(file, offset)
  return { line, character: column }
}

export function toLspLocation(span: Span, toUri: UriResolver): Location | undefined {
  const uri = toUri(span.file.path)
  return uri === undefined ? undefined : { uri, range: toLspRange(span) }
}

export function toLocations(spans: readonly Span[], toUri: UriResolver): Location[] {
  return spans.flatMap(span => toLspLocation(span, toUri) ?? [])
}

const severities: { readonly [S in Severity]: DiagnosticSeverity } = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  info: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
}

export function toDiagnostic(
  finding: FindingAtOccurrence,
  toUri: UriResolver,
  getDocsUrl: RuleUrlResolver,
): Diagnostic {
  const related = selectRelatedLocations(finding).flatMap(({ span, message }) => {
    const location = toLspLocation(span, toUri)
    return location ? [{ location, message }] : []
  })
  const tags = getDiagnosticTags(finding)
  const href = getDocsUrl(finding.rule)
  return {
    range: toLspRange(getUnderlinedSpan(finding.span)),
    severity: severities[finding.severity],
    source: 'foretell',
    code: finding.rule,
    ...(href === undefined ? {} : { codeDescription: { href } }),
    message: finding.headline,
    ...(related.length ? { relatedInformation: related } : {}),
    ...(tags.length ? { tags } : {}),
  }
}

/** Returns the span to underline. For an anchor, that is the empty end of its line, which editors mark with a stub. */
export function getUnderlinedSpan(span: Span): Span {
  if (!span.isAnchor) return span
  const { file, start } = span
  const { line, column } = offsetToPosition(file, start)
  const lineEnd = Math.max(start, start - column + getLineText(file, line).length)
  return { file, start: lineEnd, end: lineEnd }
}

/** The rows that one finding may take in a list of problems, unless it has that many occurrences. */
const maxRowsPerFinding = 7

/** The hover lists the related locations first. More than this would push its help out of sight. */
const maxRowsAboveHelp = 3
/** Each occurrence is a row, and so is each related location. The occurrences share the rows that are left. */
function selectRelatedLocations(finding: FindingAtOccurrence): readonly RelatedLocation[] {
  const { related, occurrences, occurrenceIndex, consequences = [] } = finding
  const spareRows = consequences.length > 0 ? 1 : Math.max(1, maxRowsPerFinding - occurrences.length)
  const count = Math.max(0, Math.ceil((spareRows - occurrenceIndex) / occurrences.length))
  const rows = related.slice(0, Math.min(maxRowsAboveHelp, count))
  const others = consequences.some(({ span }) => span === rows[0]?.span)
    ? consequences.length - 1
    : related.length - rows.length
  return rows.map(row =>
    row === rows.at(-1) && others > 0 ? { ...row, message: `${row.message} (and ${others} more)` } : row,
  )
}

/**
 * Tags affect only the rendering: something that a version drops is struck through, and something without effect is
 * faded.
 */
function getDiagnosticTags({ rule, effect }: Finding): DiagnosticTag[] {
  if (hasTrait(rule, 'deprecation')) return [DiagnosticTag.Deprecated]
  if (effect === 'tidies') return [DiagnosticTag.Unnecessary]
  return []
}

export function toLspHover(hover: editor.Hover, formats: readonly MarkupKind[] | undefined): Hover {
  return { contents: toSupportedMarkup(hover.markdown, formats), range: toLspRange(hover.span) }
}

export const toCommandUri = (command: { readonly name: string; readonly arguments: readonly unknown[] }): string =>
  `command:${command.name}?${encodeURIComponent(JSON.stringify(command.arguments))}`

const completionKinds: { readonly [K in editor.CompletionKind]: CompletionItemKind } = {
  key: CompletionItemKind.Property,
  value: CompletionItemKind.Value,
  unit: CompletionItemKind.Unit,
  keyword: CompletionItemKind.Keyword,
  name: CompletionItemKind.Reference,
  function: CompletionItemKind.Function,
  snippet: CompletionItemKind.Snippet,
}

export function toCompletionItem(
  item: editor.CompletionItem,
  support: ClientCompletionItemOptions | undefined,
): CompletionItem {
  const { detail, documentation } = item
  const supportsSnippets = support?.snippetSupport === true
  const isSnippet = item.snippet === true && supportsSnippets
  const newText = item.snippet === true && !supportsSnippets ? stripTabStops(item.insertText) : item.insertText
  return {
    label: item.label,
    kind: completionKinds[item.kind],
    ...(isSnippet ? { insertTextFormat: InsertTextFormat.Snippet } : {}),
    textEdit: { range: toLspRange(item.replace), newText },
    ...(detail === undefined ? {} : { detail }),
    ...(documentation === undefined
      ? {}
      : { documentation: toSupportedMarkup(documentation, support?.documentationFormat) }),
    ...(item.deprecated ? { tags: [CompletionItemTag.Deprecated] } : {}),
  }
}

/**
 * Converts a snippet to plain text for clients without snippet support: `${1:word}` becomes `word`, and `$1` is
 * removed.
 */
export function stripTabStops(snippet: string): string {
  return snippet.replace(
    /\\([$}\\])|\$\{\d+:([^${}]*)\}|\$\{\d+\|([^,|${}]*)(?:,[^|${}]*)?\|\}|\$\{?\d+\}?/g,
    (_, escaped, placeholder, choice) => escaped ?? placeholder ?? choice ?? '',
  )
}

export const toLspCommand = (title: string, command: editor.EditorCommand): Command => ({
  title,
  command: command.name,
  arguments: [...command.arguments],
})
export function toInlayHint(hint: editor.InlayHint): InlayHint {
  const isAfter = hint.side === 'after'
  return {
    position: toPosition(hint.span.file, isAfter ? hint.span.end : hint.span.start),
    label: hint.text,
    paddingLeft: isAfter,
    paddingRight: !isAfter,
    ...(hint.tooltip === undefined ? {} : { tooltip: { kind: MarkupKind.Markdown, value: hint.tooltip } }),
  }
}

const symbolKinds: { readonly [K in editor.SymbolKind]: SymbolKind } = {
  cluster: SymbolKind.Namespace,
  datacenter: SymbolKind.Module,
  rack: SymbolKind.Package,
  node: SymbolKind.Object,
  section: SymbolKind.Struct,
  setting: SymbolKind.Property,
  keyspace: SymbolKind.Module,
  table: SymbolKind.Class,
  type: SymbolKind.Struct,
  index: SymbolKind.Key,
  column: SymbolKind.Field,
  peer: SymbolKind.Interface,
  interface: SymbolKind.Class,
}

export function toDocumentSymbol(symbol: editor.DocumentSymbol): DocumentSymbol {
  return {
    // VS Code discards the whole response if a name is empty.
    name: symbol.name.trim() || '(no name)',
    kind: symbolKinds[symbol.kind],
    range: toLspRange(symbol.span),
    selectionRange: toLspRange(symbol.nameSpan),
    children: symbol.children.map(toDocumentSymbol),
    ...(symbol.detail === undefined ? {} : { detail: symbol.detail }),
  }
}

/** Converts an edit of the requested document. */
export function toTextEdit({ span, newText }: TextEdit): { readonly range: Range; readonly newText: string } {
  return { range: toLspRange(span), newText }
}

/** Returns undefined if the client cannot open the link's target. */
export function toDocumentLink(link: editor.DocumentLink, toUri: UriResolver): DocumentLink | undefined {
  const target = link.url ?? (link.path === undefined ? undefined : toUri(link.path))
  return target === undefined ? undefined : { range: toLspRange(link.span), target, tooltip: link.tooltip }
}

/** Converts a folding range without its columns, because editors fold whole lines. */
export function toFoldingRange({ span, kind }: editor.FoldingRange): FoldingRange {
  const { start, end } = toLspRange(span)
  return {
    startLine: start.line,
    endLine: end.line,
    kind: kind === 'comment' ? FoldingRangeKind.Comment : FoldingRangeKind.Region,
  }
}

export function toSignatureHelp({ label, parameters, activeParameter }: editor.SignatureHelp): SignatureHelp {
  return {
    activeSignature: 0,
    activeParameter,
    signatures: [
      {
        label,
        parameters: parameters.map(({ start, end, documentation }) => ({
          label: [start, end],
          documentation: { kind: MarkupKind.Markdown, value: documentation },
        })),
      },
    ],
  }
}

/**
 * Encodes tokens as LSP's five integers each, with lines and columns relative to the previous token. Multiline tokens
 * are omitted.
 */
export function toSemanticTokens(tokens: readonly editor.SemanticToken[]): number[] {
  const data: number[] = []
  let line = 0
  let column = 0
  for (const { span, kind } of tokens) {
    const { start, end } = toLspRange(span)
    if (start.line !== end.line) continue
    const [startColumn, endColumn] = [start.character, end.character]
    if (start.line < line || (start.line === line && startColumn < column)) continue
    data.push(
      start.line - line,
      start.line === line ? startColumn - column : startColumn,
      endColumn - startColumn,
      semanticTokenKinds.indexOf(kind),
      0,
    )
    line = start.line
    column = startColumn
  }
  return data
}

/** Returns undefined if the client cannot open the symbol's file. */
export function toWorkspaceSymbol(
  { name, kind, container, span }: editor.WorkspaceSymbol,
  toUri: UriResolver,
): (WorkspaceSymbol & { readonly location: Location }) | undefined {
  const location = toLspLocation(span, toUri)
  return location ? { name, kind: symbolKinds[kind], location, containerName: container } : undefined
}
