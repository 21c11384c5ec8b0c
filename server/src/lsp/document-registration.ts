/**
 * Asks the extension to synchronize the files that are analyzed because of their content, such as manifests,
 * inventories and `.env`, and to offer features in them. No selector of names could list these files.
 *
 * Only the features that an editor merges with those of other extensions are registered. A second formatter or outline
 * would get in the way of the YAML or Python extension.
 */
import { type Registration, type ServerCapabilities, TextDocumentSyncKind } from 'vscode-languageserver'
import { baseName, pastedFileName, type SourceFile } from '../core/source/source-file.ts'
import { matchesStarPattern } from '../core/strings/wildcards.ts'
import type { ParsedFile } from '../core/syntax/parsed-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { documentNamePatterns } from './file-globs.ts'
import { canonicalizeUri } from './uri-paths.ts'

/** Returns the registrations for the files that earlier snapshots did not have. */
export type DocumentRegistrar = (snapshot: Snapshot, toUri: (path: string) => string | undefined) => Registration[]

/** A file stays registered, so that it is still synchronized while an edit makes it unrecognizable. */
export function createDocumentRegistrar(capabilities: ServerCapabilities): DocumentRegistrar {
  const registrars = [
    createFeatureRegistrar(() => true, {
      didOpen: true,
      didChange: { syncKind: TextDocumentSyncKind.Incremental },
      didSave: true,
      didClose: true,
      hover: capabilities.hoverProvider,
      completion: capabilities.completionProvider,
      codeLens: capabilities.codeLensProvider,
      codeAction: capabilities.codeActionProvider,
      definition: capabilities.definitionProvider,
      references: capabilities.referencesProvider,
      inlayHint: capabilities.inlayHintProvider,
    }),
    // Saved output is plain text, which no other extension highlights.
    createFeatureRegistrar(kind => kind === 'saved-output', { semanticTokens: capabilities.semanticTokensProvider }),
    createFeatureRegistrar(kind => kind === 'client-config', { rename: capabilities.renameProvider }),
  ]
  return (snapshot, toUri) => registrars.flatMap(register => register(snapshot, toUri))
}

function createFeatureRegistrar(
  appliesTo: (kind: ParsedFile['kind']) => boolean,
  optionsByMethod: Readonly<Record<string, unknown>>,
): DocumentRegistrar {
  const registeredUris = new Set<string>()
  return ({ parsed }, toUri) => {
    const documentSelector = [...parsed.values()].flatMap(({ kind, file }) => {
      const uri = appliesTo(kind) ? toUri(file.path) : undefined
      if (uri === undefined || registeredUris.has(uri) || isSelectedByClient(file)) return []
      registeredUris.add(uri)
      return [toDocumentFilter(uri)]
    })
    return (documentSelector.length === 0 ? [] : Object.entries(optionsByMethod)).map(([method, options]) => ({
      id: `foretell.${method}.${registeredUris.size}`,
      method: `textDocument/${method}`,
      registerOptions: { ...(typeof options === 'object' ? options : {}), documentSelector },
    }))
  }
}

/** The extension also selects the language `wireguard`, which a file gets from its first line, and pasted output. */
function isSelectedByClient({ path, text }: SourceFile): boolean {
  const name = baseName(path)
  if (name === pastedFileName) return true
  return documentNamePatterns.some(pattern => matchesStarPattern(pattern, name)) || text.startsWith('[Interface]')
}

function toDocumentFilter(uri: string): { readonly scheme: string; readonly pattern: string } {
  const path = canonicalizeUri(uri).replace(/^[^/]*\/\/[^/]*(?:\/[a-z]:)?/, '')
  // `?` matches any one character, and so stands in for those that are special in a glob.
  return { scheme: uri.slice(0, uri.indexOf(':')), pattern: `**${path.replace(/[*{}[\]]/g, '?')}` }
}
