/** The capabilities that the server announces to a client. */

import { type ClientCapabilities, type ServerCapabilities, TextDocumentSyncKind } from 'vscode-languageserver'
import { cqlTriggerCharacter } from '../../core/editor/completion.ts'
import { formatTriggerCharacter } from '../../core/editor/formatting.ts'
import { semanticTokenKinds } from '../../core/editor/semantic-tokens.ts'
import { reportPageCommands } from '../commands/editor-commands.ts'
import { mendCommand, offeredActionKinds } from '../features/code-actions.ts'
import { applyEditCommand, supportsCodeActionLiterals } from './client-fallbacks.ts'

export interface LspClientProfile {
  readonly capabilities: ClientCapabilities
  /** The client has the Foretell extension and its commands. Other clients ask the server to execute them. */
  readonly hasCommands: boolean
  /** The client pulls diagnostics instead of receiving notifications. */
  readonly usesPullDiagnostics: boolean
}

/** Matches folders too, because a host's files are in a folder that can be renamed. */
const allFiles = { filters: [{ pattern: { glob: '**/*' } }] }

export function buildServerCapabilities({
  capabilities,
  hasCommands,
  usesPullDiagnostics,
}: LspClientProfile): ServerCapabilities {
  return {
    textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental, save: true },
    hoverProvider: true,
    completionProvider: {
      triggerCharacters: [':', ' ', '=', "'", ',', '/', cqlTriggerCharacter],
      resolveProvider: true,
    },
    codeLensProvider: { resolveProvider: true },
    codeActionProvider: supportsCodeActionLiterals(capabilities)
      ? { codeActionKinds: offeredActionKinds, resolveProvider: true }
      : true,
    documentSymbolProvider: { label: 'Foretell' },
    documentLinkProvider: {},
    declarationProvider: true,
    definitionProvider: true,
    referencesProvider: true,
    documentHighlightProvider: true,
    linkedEditingRangeProvider: true,
    renameProvider: capabilities.textDocument?.rename?.prepareSupport ? { prepareProvider: true } : true,
    inlayHintProvider: { resolveProvider: true },
    foldingRangeProvider: true,
    selectionRangeProvider: true,
    documentFormattingProvider: true,
    documentRangeFormattingProvider: { rangesSupport: true },
    documentOnTypeFormattingProvider: { firstTriggerCharacter: formatTriggerCharacter },
    signatureHelpProvider: { triggerCharacters: ['{', ',', ':'], retriggerCharacters: [' '] },
    semanticTokensProvider: {
      legend: { tokenTypes: [...semanticTokenKinds], tokenModifiers: [] },
      full: { delta: true },
      range: true,
    },
    workspaceSymbolProvider: { resolveProvider: true },
    ...(usesPullDiagnostics
      ? { diagnosticProvider: { identifier: 'foretell', interFileDependencies: true, workspaceDiagnostics: true } }
      : {}),
    ...(hasCommands
      ? {}
      : {
          executeCommandProvider: {
            commands: [...reportPageCommands, 'foretell.migrateToRelease', mendCommand, applyEditCommand],
          },
        }),
    workspace: {
      workspaceFolders: { supported: true, changeNotifications: true },
      fileOperations: { willRename: allFiles, didRename: allFiles },
    },
  }
}
