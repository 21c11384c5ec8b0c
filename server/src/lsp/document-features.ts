/** What an editor draws into a document and beside it, and how it moves and types in it. */
import type { CodeLens, Connection, InlayHint, SelectionRange } from 'vscode-languageserver'
import { codeLensesOf } from '../core/editor/code-lens.ts'
import { documentLinksOf } from '../core/editor/document-links.ts'
import { documentSymbolsOf } from '../core/editor/document-symbols.ts'
import { foldingRangesOf } from '../core/editor/folding.ts'
import { formattingAfterTyping, formattingOf } from '../core/editor/formatting.ts'
import { inlayHintsOf } from '../core/editor/inlay-hints.ts'
import { linkedNamesAt } from '../core/editor/linked-editing.ts'
import { selectionsAt } from '../core/editor/selection.ts'
import { semanticTokensOf } from '../core/editor/semantic-tokens.ts'
import type { Span } from '../core/source/span.ts'
import type { Answering, AskedOfFile, PlaceContext } from './answering.ts'
import { restOnRequest } from './rest-on-request.ts'
import {
  toCodeLens,
  toDocumentLink,
  toDocumentSymbol,
  toFoldingRange,
  toInlayHint,
  toRange,
  toSemanticTokens,
  toTextEdit,
} from './to-lsp.ts'
import { tokensByEdits } from './tokens-by-edits.ts'

export function answerAboutDocuments(connection: Connection, answering: Answering): void {
  answerWithNotes(connection, answering)
  answerWithShape(connection, answering)
  answerWithTokens(connection, answering)
  answerWithFormat(connection, answering)
}

/** Lenses and hints: what they say is worked out, or sent, once they are on the screen. */
function answerWithNotes(connection: Connection, answering: Answering): void {
  const { about, can, settings, later, clientCommands } = answering
  const lenses = restOnRequest<CodeLens>()
  const hints = restOnRequest<InlayHint>()
  connection.onCodeLens(asked => {
    const isLazy = can()?.textDocument?.codeLens?.resolveSupport?.properties.includes('command') === true
    const all = about('code lens', asked, [], ({ snapshot, path, uriOf }) =>
      (settings()?.codeLenses ? codeLensesOf(snapshot, path) : []).map(lens => {
        const shown = toCodeLens(lens, uriOf, clientCommands())
        return isLazy ? shown : { ...shown }
      }),
    )
    return lenses.withoutRest(all, isLazy ? ['command'] : [])
  })
  connection.onCodeLensResolve(lens => later('code lens', lens, () => lenses.withRest(lens)))
  connection.languages.inlayHint.on(asked => {
    const all = about('inlay hints', asked, [], ({ snapshot, path, range }) =>
      settings()?.inlayHints ? inlayHintsOf(snapshot, path, range).map(toInlayHint) : [],
    )
    const resolved = can()?.textDocument?.inlayHint?.resolveSupport?.properties
    return hints.withoutRest(all, resolved?.includes('tooltip') ? ['tooltip'] : [])
  })
  connection.languages.inlayHint.resolve(hint => later('inlay hints', hint, () => hints.withRest(hint)))
}

/** How a document is built. */
function answerWithShape(connection: Connection, { about }: Answering): void {
  connection.onDocumentSymbol(asked =>
    about('document symbols', asked, [], ({ snapshot, path }) =>
      documentSymbolsOf(snapshot, path).map(toDocumentSymbol),
    ),
  )
  connection.onFoldingRanges(asked =>
    about('folding', asked, null, ({ snapshot, path }) => foldingRangesOf(snapshot, path)?.map(toFoldingRange) ?? null),
  )
  connection.onSelectionRanges(({ textDocument, positions }) =>
    positions.flatMap(position =>
      about<SelectionRange[]>(
        'selection',
        { textDocument, position },
        [{ range: { start: position, end: position } }],
        ({ snapshot, path, offset }) => nested(selectionsAt(snapshot, path, offset)),
      ),
    ),
  )
  connection.onDocumentLinks(asked =>
    about('links', asked, [], ({ snapshot, path, uriOf }) =>
      documentLinksOf(snapshot, path).flatMap(link => toDocumentLink(link, uriOf) ?? []),
    ),
  )
  connection.languages.onLinkedEditingRange(asked =>
    about('linked editing', asked, null, ({ snapshot, path, offset }) => {
      const names = linkedNamesAt(snapshot, path, offset)
      return names.length > 0 ? { ranges: names.map(toRange) } : null
    }),
  )
}

/** One range that knows the next around it. */
function nested(spans: readonly Span[]): SelectionRange[] {
  const whole = spans.reduceRight<SelectionRange | undefined>(
    (parent, span) => ({ range: toRange(span), ...(parent ? { parent } : {}) }),
    undefined,
  )
  return whole ? [whole] : []
}

function answerWithTokens(connection: Connection, { about, units }: Answering): void {
  const remembered = tokensByEdits()
  const dataOf = (asked: AskedOfFile, isWanted: (span: Span, place: PlaceContext) => boolean) =>
    about<number[]>('semantic tokens', asked, [], place =>
      toSemanticTokens(
        semanticTokensOf(place.snapshot, place.path).filter(({ span }) => isWanted(span, place)),
        units(),
      ),
    )
  const all = () => true
  const { semanticTokens } = connection.languages
  semanticTokens.on(asked => remembered.whole(asked.textDocument.uri, dataOf(asked, all)))
  semanticTokens.onDelta(({ textDocument, previousResultId }) =>
    remembered.since(textDocument.uri, previousResultId, dataOf({ textDocument }, all)),
  )
  semanticTokens.onRange(asked => ({
    data: dataOf(asked, ({ start, end }, { range }) => start <= range.end && end >= range.start),
  }))
}

function answerWithFormat(connection: Connection, { about }: Answering): void {
  connection.onDocumentFormatting(asked =>
    about('formatting', asked, [], ({ snapshot, path }) => formattingOf(snapshot, path).map(toTextEdit)),
  )
  connection.onDocumentRangeFormatting(asked =>
    about('formatting', asked, [], ({ snapshot, path, range }) => formattingOf(snapshot, path, range).map(toTextEdit)),
  )
  connection.onDocumentRangesFormatting(({ textDocument, ranges }) => {
    const edits = ranges.flatMap(range =>
      about('formatting', { textDocument, range }, [], place =>
        formattingOf(place.snapshot, place.path, place.range).map(toTextEdit),
      ),
    )
    // A statement that two of the ranges touch is written once.
    return [...new Map(edits.map(edit => [JSON.stringify(edit.range), edit])).values()]
  })
  connection.onDocumentOnTypeFormatting(asked =>
    about('formatting', asked, [], ({ snapshot, path, offset }) =>
      formattingAfterTyping(snapshot, path, offset).map(toTextEdit),
    ),
  )
}
