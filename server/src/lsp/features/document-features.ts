/**
 * Request handlers for whole-document features: code lenses, inlay hints, symbols, folding, selection ranges, links,
 * linked editing, semantic tokens and formatting.
 */

import type { Connection, FormattingOptions, InlayHint, SelectionRange } from 'vscode-languageserver'
import { getDocumentLinks } from '../../core/editor/document-links.ts'
import { getDocumentSymbols } from '../../core/editor/document-symbols.ts'
import { getFoldingRanges } from '../../core/editor/folding.ts'
import { getFormattingEdits, getOnTypeFormattingEdits } from '../../core/editor/formatting.ts'
import { getInlayHints } from '../../core/editor/inlay-hints.ts'
import { getLinkedEditingRanges } from '../../core/editor/linked-editing.ts'
import { getSelectionRanges } from '../../core/editor/selection-ranges.ts'
import { getSemanticTokens } from '../../core/editor/semantic-tokens.ts'
import type { Span } from '../../core/source/span.ts'
import { toSupportedDocumentSymbols } from '../protocol/client-fallbacks.ts'
import {
  toDocumentLink,
  toDocumentSymbol,
  toFoldingRange,
  toInlayHint,
  toLspRange,
  toSemanticTokens,
  toTextEdit,
} from '../protocol/to-lsp.ts'
import type { DocumentParams, LspDocumentContext, LspRequestRunner } from '../requests/request-runner.ts'
import { createLspResolveCache } from '../requests/resolve-cache.ts'
import { registerLensHandlers } from './lens-handlers.ts'
import { createSemanticTokensCache } from './semantic-tokens-cache.ts'

export function registerDocumentHandlers(connection: Connection, runner: LspRequestRunner): void {
  registerLensHandlers(connection, runner)
  registerAnnotationHandlers(connection, runner)
  registerStructureHandlers(connection, runner)
  registerSemanticTokenHandlers(connection, runner)
  registerFormattingHandlers(connection, runner)
}

/** Registers inlay hints. Their tooltips are sent only when they become visible. */
function registerAnnotationHandlers(connection: Connection, runner: LspRequestRunner): void {
  const { withAnalysis, getCapabilities, getSettings, withFallback } = runner
  const hints = createLspResolveCache<InlayHint>()
  connection.languages.inlayHint.on(params => {
    const items = withAnalysis(
      'inlay hints',
      { ...params, isViewport: true },
      [],
      ({ snapshot, path, range, lineMap }) =>
        (getSettings()?.inlayHints ? getInlayHints(snapshot, path, range) : [])
          .map(toInlayHint)
          .filter(({ position }) => !lineMap?.isEdited(position.line)),
    )
    const resolvable = getCapabilities()?.textDocument?.inlayHint?.resolveSupport?.properties
    return hints.defer(items, resolvable?.includes('tooltip') ? ['tooltip'] : [])
  })
  connection.languages.inlayHint.resolve(hint => withFallback('inlay hints', hint, () => hints.resolve(hint)))
}

/** Registers the handlers for a document's structure. */
function registerStructureHandlers(connection: Connection, { withDocument, getCapabilities }: LspRequestRunner): void {
  connection.onDocumentSymbol(params =>
    withDocument('document symbols', params, [], ({ snapshot, path }) =>
      toSupportedDocumentSymbols(
        getDocumentSymbols(snapshot, path).map(toDocumentSymbol),
        params.textDocument.uri,
        getCapabilities(),
      ),
    ),
  )

  connection.onFoldingRanges(params =>
    withDocument(
      'folding',
      params,
      null,
      ({ snapshot, path }) => getFoldingRanges(snapshot, path)?.map(toFoldingRange) ?? null,
    ),
  )

  connection.onSelectionRanges(({ textDocument, positions }) =>
    positions.flatMap(position =>
      withDocument<SelectionRange[]>(
        'selection',
        { textDocument, position },
        [{ range: { start: position, end: position } }],
        ({ snapshot, path, offset }) => toSelectionRanges(getSelectionRanges(snapshot, path, offset)),
      ),
    ),
  )

  connection.onDocumentLinks(params =>
    withDocument('links', params, [], ({ snapshot, path, toUri, getDocsUrl }) =>
      getDocumentLinks(snapshot, path, getDocsUrl).flatMap(link => toDocumentLink(link, toUri) ?? []),
    ),
  )

  connection.languages.onLinkedEditingRange(params =>
    withDocument('linked editing', params, null, ({ snapshot, path, offset }) => {
      const names = getLinkedEditingRanges(snapshot, path, offset)
      return names.length > 0 ? { ranges: names.map(toLspRange) } : null
    }),
  )
}

/** Chains the spans into one selection range, in which each range has the enclosing one as its parent. */
function toSelectionRanges(spans: readonly Span[]): SelectionRange[] {
  const innermost = spans.reduceRight<SelectionRange | undefined>(
    (parent, span) => ({ range: toLspRange(span), ...(parent ? { parent } : {}) }),
    undefined,
  )
  return innermost ? [innermost] : []
}

function registerSemanticTokenHandlers(connection: Connection, { withDocument }: LspRequestRunner): void {
  const tokenCache = createSemanticTokensCache()
  const encodeTokens = (params: DocumentParams, shouldInclude: (span: Span, context: LspDocumentContext) => boolean) =>
    withDocument<number[]>('semantic tokens', params, [], context =>
      toSemanticTokens(
        getSemanticTokens(context.snapshot, context.path).filter(({ span }) => shouldInclude(span, context)),
      ),
    )
  const includeAll = () => true
  const { semanticTokens } = connection.languages
  semanticTokens.on(params => tokenCache.full(params.textDocument.uri, encodeTokens(params, includeAll)))
  semanticTokens.onDelta(({ textDocument, previousResultId }) =>
    tokenCache.delta(textDocument.uri, previousResultId, encodeTokens({ textDocument }, includeAll)),
  )
  semanticTokens.onRange(params => ({
    data: encodeTokens(params, ({ start, end }, { range }) => start <= range.end && end >= range.start),
  }))
}

const getIndent = ({ insertSpaces, tabSize }: FormattingOptions): string => (insertSpaces ? ' '.repeat(tabSize) : '\t')

function registerFormattingHandlers(connection: Connection, { withDocument }: LspRequestRunner): void {
  connection.onDocumentFormatting(params =>
    withDocument('formatting', params, [], ({ snapshot, path }) =>
      getFormattingEdits(snapshot, path, { indent: getIndent(params.options) }).map(toTextEdit),
    ),
  )
  connection.onDocumentRangeFormatting(params =>
    withDocument('formatting', params, [], ({ snapshot, path, range }) =>
      getFormattingEdits(snapshot, path, { indent: getIndent(params.options), range }).map(toTextEdit),
    ),
  )
  connection.onDocumentRangesFormatting(({ textDocument, ranges, options }) => {
    const edits = ranges.flatMap(range =>
      withDocument('formatting', { textDocument, range }, [], context =>
        getFormattingEdits(context.snapshot, context.path, { indent: getIndent(options), range: context.range }).map(
          toTextEdit,
        ),
      ),
    )
    // A statement that overlaps two of the ranges is edited only once.
    return [...new Map(edits.map(edit => [JSON.stringify(edit.range), edit])).values()]
  })
  connection.onDocumentOnTypeFormatting(params =>
    withDocument('formatting', params, [], ({ snapshot, path, offset }) =>
      getOnTypeFormattingEdits(snapshot, path, offset, getIndent(params.options)).map(toTextEdit),
    ),
  )
}
