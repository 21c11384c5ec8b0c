/**
 * Documents outside the client's folders, including untitled ones. Each is a workspace with that one file. A request
 * about it gets a view of the session in which that workspace is the main one, so no handler treats it differently.
 */

import { memoize } from '../../core/cache/memoize.ts'
import { baseName } from '../../core/source/source-file.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { listConfigurationPaths } from '../../core/workspace/snapshot.ts'
import { createWorkspace } from '../../core/workspace/workspace.ts'
import { findJsonStringProperty } from '../protocol/from-lsp.ts'
import { canonicalizeUri } from '../protocol/uri-paths.ts'
import { applyChanges } from '../session/analysis.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import type { LooseFile, SyncedWorkspace } from '../session/synced-workspace.ts'
import { createSyncedWorkspace } from '../session/synced-workspace.ts'
import { openDocument } from './workspace-files.ts'

const extensionByLanguage: Readonly<Record<string, string>> = { cql: '.cql', wireguard: '.conf', yaml: '.yaml' }

/** Without a text, removes the document. Old revisions and other virtual views of a file are ignored. */
export function syncLooseFile(
  session: LanguageServerSession,
  uri: string,
  text: string | undefined,
  languageId: string,
): void {
  const key = canonicalizeUri(uri)
  const [scheme] = uri.split(':', 1)
  const name = baseName(key.slice(scheme!.length + 1))
  const path = scheme === 'untitled' && !name.includes('.') ? name + (extensionByLanguage[languageId] ?? '') : name
  const known = session.loose.get(key)
  session.loose.delete(key)
  if (text === undefined || !['file', 'untitled'].includes(scheme!) || !session.host.isRelevantPath(path)) return
  const file = known ?? {
    ...createSyncedWorkspace(createWorkspace(), () => session.paste?.uri),
    uri,
    path,
    optionsKey: '',
  }
  openDocument(file.files, file.path, uri, text)
  session.loose.set(key, file)
}

const hasConfiguration = ({ workspace }: SyncedWorkspace): boolean => hasFiles(workspace.snapshot())
const hasFiles = memoize((snapshot: Snapshot): boolean => listConfigurationPaths(snapshot).length > 0)

/** If the folders have nothing to show, the file that was opened or edited last stands for the window. */
function findDefaultFile(session: LanguageServerSession): LooseFile | undefined {
  if (session.loose.size === 0 || session.firstPass?.stage === 'reading') return undefined
  applyChanges(session)
  return hasConfiguration(session.main) ? undefined : [...session.loose.values()].findLast(hasConfiguration)
}

/** Returns the session itself for a document of the folders. A view is only for reading. */
export function viewDocument(session: LanguageServerSession, uri: string): LanguageServerSession {
  const file = session.loose.get(canonicalizeUri(uri))
  if (!file) return session
  applyChanges(session)
  const paste = session.paste && file === findDefaultFile(session) ? session.paste : undefined
  return {
    ...session,
    main: file,
    viewed: file,
    paste,
    roots: [],
    base: undefined,
    changes: undefined,
    firstPass: undefined,
  }
}

/** Returns the view for a request about a whole workspace, which may name a loose file in `document`. */
export function viewWorkspace(session: LanguageServerSession, params?: unknown): LanguageServerSession {
  const named = viewDocument(session, findJsonStringProperty(params, 'document') ?? '')
  return named.viewed && hasConfiguration(named.viewed)
    ? named
    : viewDocument(session, findDefaultFile(session)?.uri ?? '')
}
