/** Registers the handlers for the standard LSP language features, each of which calls a feature of the core. */

import type {
  CodeAction,
  CodeActionParams,
  CompletionItem,
  Connection,
  HoverParams,
  Location,
  ReferenceParams,
  ResultProgressReporter,
  WorkspaceSymbol,
} from 'vscode-languageserver'
import { getCompletions } from '../../core/editor/completion.ts'
import { findDefinition, findReferences } from '../../core/editor/definition.ts'
import type { EditorCommand } from '../../core/editor/editor-types.ts'
import { prepareHelps } from '../../core/editor/finding-hover.ts'
import { getDocumentHighlights } from '../../core/editor/highlights.ts'
import { getHover } from '../../core/editor/hover.ts'
import { prepareQuickFixes } from '../../core/editor/quick-fix.ts'
import { getSignatureHelp } from '../../core/editor/signature-help.ts'
import { getWorkspaceSymbols } from '../../core/editor/workspace-symbols.ts'
import { listFindingsInRange } from '../diagnostics/diagnostics.ts'
import { showWarning } from '../edits/send-edit.ts'
import {
  supportsCodeActionLiterals,
  toCodeActionCommands,
  toSupportedSignatureHelp,
  toSupportedSymbolKind,
} from '../protocol/client-fallbacks.ts'
import {
  toCommandUri,
  toLocations,
  toLspHover,
  toLspRange,
  toSignatureHelp,
  toWorkspaceSymbol,
} from '../protocol/to-lsp.ts'
import {
  type DocumentParams,
  type LspDocumentContext,
  type LspRequestRunner,
  logError,
} from '../requests/request-runner.ts'
import { createLspResolveCache } from '../requests/resolve-cache.ts'
import { shiftLspPositions } from '../requests/stale-files.ts'
import { getAnalysis } from '../session/analysis.ts'
import { getCodeActions } from './code-actions.ts'
import { toCompletionList } from './completion-list.ts'
import { registerDocumentHandlers } from './document-features.ts'
import { registerRenameHandlers } from './rename-handlers.ts'

export function registerLanguageFeatures(connection: Connection, runner: LspRequestRunner): void {
  registerHoverHandler(connection, runner)
  registerCursorHandlers(connection, runner)
  registerNavigationHandlers(connection, runner)
  registerDocumentHandlers(connection, runner)
  registerCodeActionHandlers(connection, runner)
  registerRenameHandlers(connection, runner)
}

function registerHoverHandler(
  connection: Connection,
  { withAnalysis, withPreparation, getCapabilities, hasClientCommands }: LspRequestRunner,
): void {
  const respond = (params: HoverParams) =>
    withAnalysis('hover', { ...params, isImmediate: true }, null, context => {
      const { snapshot, path, offset, known, isAfterEdit, listShownFindings, bindCommand } = context
      const isWhole = 'isWhole' in params
      const toUri =
        hasClientCommands() && !isWhole ? (command: EditorCommand) => toCommandUri(bindCommand(command)) : undefined
      const details = { name: 'foretell.showDetails', arguments: [params] } as const
      const hover = getHover(snapshot, path, offset, {
        findings: listShownFindings(offset),
        known,
        isAfterEdit,
        toUri,
        toFileUri: context.toUri,
        details,
        isWhole,
      })
      return hover ? toLspHover(hover, getCapabilities()?.textDocument?.hover?.contentFormat) : null
    })

  const handler = ({ listShownFindings, offset }: LspDocumentContext) => prepareHelps(listShownFindings(offset))
  connection.onHover((params, token) => withPreparation('hover', { params, token, handler }, () => respond(params)))
}

/** Registers completion and signature help. */
function registerCursorHandlers(
  connection: Connection,
  { withDocument, getCapabilities, withFallback }: LspRequestRunner,
): void {
  const completions = createLspResolveCache<CompletionItem>()

  connection.onCompletion(params => {
    const list = withDocument(
      'completion',
      { ...params, isImmediate: true },
      { isIncomplete: false, items: [] },
      context =>
        toCompletionList(
          getCompletions(context.snapshot, context.path, context.offset, params.context?.triggerCharacter),
          context,
          getCapabilities(),
        ),
    )

    const resolvable = getCapabilities()?.textDocument?.completion?.completionItem?.resolveSupport?.properties ?? []
    const deferred = (['documentation', 'detail'] as const).filter(name => resolvable.includes(name))
    return { ...list, items: completions.defer(list.items, deferred) }
  })
  connection.onCompletionResolve(item => withFallback('completion', item, () => completions.resolve(item)))

  connection.onSignatureHelp(params =>
    withDocument('signature help', { ...params, isImmediate: true }, null, ({ snapshot, path, offset }) => {
      const help = getSignatureHelp(snapshot, path, offset)
      return help ? toSupportedSignatureHelp(toSignatureHelp(help), getCapabilities()) : null
    }),
  )
}

/** Registers definitions, references, highlights and workspace symbols. */
function registerNavigationHandlers(
  connection: Connection,
  { withAnalysis, withSession, getCapabilities, withFallback }: LspRequestRunner,
): void {
  const findDefinitions = (params: DocumentParams) =>
    withAnalysis('definition', params, [], ({ snapshot, path, offset, toUri }) =>
      toLocations(findDefinition(snapshot, path, offset)?.targets ?? [], toUri),
    )
  connection.onDefinition(findDefinitions)
  connection.onDeclaration(findDefinitions)

  connection.onReferences((params: ReferenceParams, _, __, partialResults) =>
    sendPartialResults(
      withAnalysis('references', params, [], ({ snapshot, path, offset, toUri }) =>
        toLocations(findReferences(snapshot, path, offset), toUri),
      ).filter(createDeclarationFilter(params, findDefinitions)),
      partialResults,
    ),
  )

  connection.onDocumentHighlight(params =>
    withAnalysis('highlights', params, [], ({ snapshot, path, offset }) =>
      getDocumentHighlights(snapshot, path, offset).map(span => ({ range: toLspRange(span) })),
    ),
  )

  const symbols = createLspResolveCache<WorkspaceSymbol>()
  connection.onWorkspaceSymbol(({ query }, _, __, partialResults) => {
    const support = getCapabilities()?.workspace?.symbol
    const matches = withSession('workspace symbols', [], session => {
      const analysis = getAnalysis(session)
      const found = getWorkspaceSymbols(analysis.snapshot, query)
        .flatMap(symbol => toWorkspaceSymbol(symbol, session.main.toUri) ?? [])
        .map(symbol => ({ ...symbol, kind: toSupportedSymbolKind(symbol.kind, support?.symbolKind?.valueSet) }))
      return shiftLspPositions(analysis, session.main.toUri, found)
    })

    const resolvable = support?.resolveSupport?.properties
    if (!resolvable?.includes('location.range')) return sendPartialResults(matches, partialResults)
    return symbols
      .defer(matches, ['location'])
      .map((symbol, index) => ({ ...symbol, location: { uri: matches[index]!.location.uri } }))
  })
  connection.onWorkspaceSymbolResolve(symbol =>
    withFallback('workspace symbols', symbol, () => symbols.resolve(symbol)),
  )
}

/**
 * Returns a filter that drops the declaration if the client excludes it. An entity without a declaration keeps all its
 * locations.
 */
function createDeclarationFilter(
  params: ReferenceParams,
  findDefinitions: (params: DocumentParams) => Location[],
): (location: Location) => boolean {
  if (params.context?.includeDeclaration !== false) return () => true
  const declarations = new Set(findDefinitions(params).map(location => JSON.stringify(location)))
  return location => !declarations.has(JSON.stringify(location))
}

/** The number of items in one partial result. */
const partialResultSize = 500

/** Sends the items as partial results if the client asks for that, in which case the response itself is empty. */
function sendPartialResults<T>(items: T[], partialResults: ResultProgressReporter<T[]> | undefined): T[] {
  if (!partialResults) return items
  for (let start = 0; start < items.length; start += partialResultSize)
    partialResults.report(items.slice(start, start + partialResultSize))
  return []
}

/** Registers code actions, whose edits the editor applies. */
function registerCodeActionHandlers(
  connection: Connection,
  { withAnalysis, withPreparation, getCapabilities, hasClientCommands, withFallback, confirmEdit }: LspRequestRunner,
): void {
  const confirmActions = async (items: readonly CodeAction[]): Promise<CodeAction[]> => {
    const confirmed: CodeAction[] = []
    for (const action of items) {
      const edit = action.edit && (await confirmEdit(action.edit))
      if (edit?.ok !== false) confirmed.push(edit ? { ...action, edit: edit.value } : action)
    }
    return confirmed
  }

  const actions = createLspResolveCache<CodeAction>()
  const respond = async (params: CodeActionParams) => {
    const items = withAnalysis('code actions', params, [], context => {
      const operations = getCapabilities()?.workspace?.workspaceEdit?.resourceOperations ?? []
      const codeActions = getCodeActions(context, context.range, params.context, {
        canExplain: hasClientCommands(),
        canCreateFiles: operations.includes('create'),
        canRenameFiles: operations.includes('rename'),
      })
      for (const rule of context.snapshot.failedFixes) logError(connection, `the fixes of ${rule}`, undefined)
      return codeActions
    })

    if (!supportsCodeActionLiterals(getCapabilities())) return toCodeActionCommands(items)
    const resolvable = getCapabilities()?.textDocument?.codeAction?.resolveSupport?.properties
    return resolvable?.includes('edit') ? actions.defer(items, ['edit']) : confirmActions(items)
  }

  const handler = ({ listFindings, range }: LspDocumentContext) =>
    prepareQuickFixes(listFindingsInRange(listFindings(), range))
  connection.onCodeAction((params, token) =>
    withPreparation('code actions', { params, token, handler }, () => respond(params)),
  )

  // The menu may have been open for a long time.
  connection.onCodeActionResolve(async listed => {
    const action = withFallback('code actions', listed, () => actions.resolve(listed))
    if (!action.edit || action === listed) return action
    const edit = await confirmEdit(action.edit)
    if (!edit.ok) showWarning(connection, edit.error)
    return edit.ok ? { ...action, edit: edit.value } : listed
  })
}
