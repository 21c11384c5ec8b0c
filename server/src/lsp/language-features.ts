/** The protocol's language features: which request is answered by which feature of the core. */
import type {
  CodeAction,
  CompletionItem,
  Connection,
  Location,
  ReferenceParams,
  ResultProgressReporter,
  WorkspaceSymbol,
} from 'vscode-languageserver'
import { completionsAt } from '../core/editor/completion.ts'
import { definitionAt, referencesAt } from '../core/editor/definition.ts'
import { highlightsAt } from '../core/editor/highlights.ts'
import { hoverAt } from '../core/editor/hover.ts'
import { signatureHelpAt } from '../core/editor/signature-help.ts'
import { workspaceSymbolsOf } from '../core/editor/workspace-symbols.ts'
import { type Answering, type AskedOfFile, logFailure } from './answering.ts'
import { codeActionsAt } from './code-actions.ts'
import { toCompletionList } from './completion-answer.ts'
import { answerAboutDocuments } from './document-features.ts'
import { answerRenames } from './rename-answers.ts'
import { restOnRequest } from './rest-on-request.ts'
import { currentSnapshot } from './session.ts'
import { toHover, toLocations, toRange, toSignatureHelp, toWorkspaceSymbol } from './to-lsp.ts'

export function answerLanguageFeatures(connection: Connection, answering: Answering): void {
  answerAtCursor(connection, answering)
  answerWithPlaces(connection, answering)
  answerAboutDocuments(connection, answering)
  answerWithEdits(connection, answering)
  answerRenames(connection, answering)
}

/** What is at a place, and what may be written there. */
function answerAtCursor(connection: Connection, { about, can, later }: Answering): void {
  const completions = restOnRequest<CompletionItem>()
  connection.onHover(asked =>
    about('hover', asked, null, ({ snapshot, path, offset }) => {
      const hover = hoverAt(snapshot, path, offset)
      return hover ? toHover(hover) : null
    }),
  )
  connection.onCompletion(asked => {
    const list = about('completion', asked, { isIncomplete: false, items: [] }, place =>
      toCompletionList(completionsAt(place.snapshot, place.path, place.offset), place, can()),
    )
    const resolved = can()?.textDocument?.completion?.completionItem?.resolveSupport?.properties ?? []
    const rest = (['documentation', 'detail'] as const).filter(name => resolved.includes(name))
    return { ...list, items: completions.withoutRest(list.items, rest) }
  })
  connection.onCompletionResolve(item => later('completion', item, () => completions.withRest(item)))
  connection.onSignatureHelp(asked =>
    about('signature help', asked, null, ({ snapshot, path, offset }) => {
      const help = signatureHelpAt(snapshot, path, offset)
      return help ? toSignatureHelp(help) : null
    }),
  )
}

/** Where the thing at a place stands, and where things of a name do. */
function answerWithPlaces(connection: Connection, { about, overall, can, later }: Answering): void {
  const define = (asked: AskedOfFile) =>
    about('definition', asked, [], ({ snapshot, path, offset, uriOf }) =>
      toLocations(definitionAt(snapshot, path, offset)?.targets ?? [], uriOf),
    )
  connection.onDefinition(define)
  connection.onDeclaration(define)
  connection.onReferences((asked: ReferenceParams, _, __, parts) =>
    inParts(
      about('references', asked, [], ({ snapshot, path, offset, uriOf }) =>
        toLocations(referencesAt(snapshot, path, offset), uriOf),
      ).filter(isAskedFor(asked, define)),
      parts,
    ),
  )
  connection.onDocumentHighlight(asked =>
    about('highlights', asked, [], ({ snapshot, path, offset }) =>
      highlightsAt(snapshot, path, offset).map(span => ({ range: toRange(span) })),
    ),
  )
  const symbols = restOnRequest<WorkspaceSymbol>()
  connection.onWorkspaceSymbol(({ query }, _, __, parts) => {
    const found = overall('workspace symbols', [], session =>
      workspaceSymbolsOf(currentSnapshot(session), query).flatMap(
        symbol => toWorkspaceSymbol(symbol, session.inside.uriOf) ?? [],
      ),
    )
    const resolved = can()?.workspace?.symbol?.resolveSupport?.properties
    if (!resolved?.includes('location.range')) return inParts(found, parts)
    return symbols
      .withoutRest(found, ['location'])
      .map((symbol, at) => ({ ...symbol, location: { uri: found[at]!.location.uri } }))
  })
  connection.onWorkspaceSymbolResolve(symbol => later('workspace symbols', symbol, () => symbols.withRest(symbol)))
}

/** Without the declaration, when the client wants none; a thing that nothing declares keeps all its places. */
function isAskedFor(asked: ReferenceParams, define: (asked: AskedOfFile) => Location[]): (place: Location) => boolean {
  if (asked.context?.includeDeclaration !== false) return () => true
  const own = new Set(define(asked).map(place => JSON.stringify(place)))
  return place => !own.has(JSON.stringify(place))
}

/** Things that are sent at a time. */
const partSize = 500

/** In parts for a client that wants them: then the answer itself is empty. */
function inParts<T>(things: T[], parts: ResultProgressReporter<T[]> | undefined): T[] {
  if (!parts) return things
  for (let at = 0; at < things.length; at += partSize) parts.report(things.slice(at, at + partSize))
  return []
}

/** What changes files, when the editor applies it. */
function answerWithEdits(connection: Connection, { about, can, clientCommands, later }: Answering): void {
  const actions = restOnRequest<CodeAction>()
  connection.onCodeAction(asked => {
    const all = about('code actions', asked, [], place => {
      const found = codeActionsAt(place, place.range, asked.context, clientCommands())
      for (const rule of place.snapshot.failedFixes) logFailure(connection, `the fixes of ${rule}`, undefined)
      return found
    })
    const resolved = can()?.textDocument?.codeAction?.resolveSupport?.properties
    return actions.withoutRest(all, resolved?.includes('edit') ? ['edit'] : [])
  })
  connection.onCodeActionResolve(action => later('code actions', action, () => actions.withRest(action)))
}
