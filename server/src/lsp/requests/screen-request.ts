/**
 * What happens to a request before it may wait for the analysis. An editor finishes neither a save nor a rename before
 * it has an answer, so one that cannot concern Foretell gets that at once. A request for an edit waits for the disk.
 */
import { CodeActionKind, CodeActionTriggerKind, type RequestMessage } from 'vscode-languageserver'
import { mayEditOnMove } from '../../core/editor/rename/moved-files.ts'
import { isInFolder, type SourceFile } from '../../core/source/source-file.ts'
import { parseFile } from '../../core/syntax/file-kind.ts'
import { listProjectConfigPaths } from '../../core/workspace/editing/early-findings.ts'
import { listConfigurationPaths } from '../../core/workspace/snapshot.ts'
import { isRequestedKind, offeredActionKinds } from '../features/code-actions.ts'
import { compareWithDisk, compareWithDiskIfCheap } from '../files/follow-disk.ts'
import { resolveFile } from '../files/workspace-files.ts'
import { readPath } from '../passes/first-pass.ts'
import { initialConfigRequest, migrateToVersionRequest, stateFactsRequest } from '../protocol/custom-requests.ts'
import { findJsonStringProperty, isRecord } from '../protocol/from-lsp.ts'
import { mendRequest } from '../protocol/mend-requests.ts'
import { fillValueRequest, planRequest } from '../protocol/plan-requests.ts'
import { canonicalizeUri, findRootUri, uriToPath } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import type { Admission, FixedAnswer } from './request-queue.ts'

const editRequests: ReadonlySet<string> = new Set([
  ...['textDocument/rename', 'workspace/executeCommand'],
  ...[fillValueRequest, initialConfigRequest, mendRequest, migrateToVersionRequest, planRequest, stateFactsRequest],
])

/** Undefined lets the request go on. */
type Screening = FixedAnswer | undefined

const screenings = new WeakMap<RequestMessage, Admission | undefined>()

/** Screens a request once, and lets it wait meanwhile. Returns undefined if it may go on. */
export function admitAfterScreening(session: LanguageServerSession, request: RequestMessage): Admission | undefined {
  if (screenings.has(request)) return screenings.get(request)
  const screening = screenRequest(session, request)
  if (!screening) return undefined

  screenings.set(request, 'wait')
  void screening
    .catch((error: unknown) => void session.output.onError('reading files', error))
    .then(answer => {
      screenings.set(request, answer)
      session.output.onPassAdvanced()
    })
  return 'wait'
}

/** Returns undefined for a request that needs no screening. */
function screenRequest(
  session: LanguageServerSession,
  { method, params }: RequestMessage,
): Promise<Screening> | undefined {
  if (method === 'textDocument/codeAction' && isRecord(params)) return screenCodeActions(session, params)
  if (method === 'workspace/willRenameFiles' && isRecord(params)) return screenMoves(session, params.files)
  return editRequests.has(method) ? compareWithDisk(session).then(() => undefined) : undefined
}

async function screenCodeActions(
  session: LanguageServerSession,
  { context, textDocument }: Record<string, unknown>,
): Promise<Screening> {
  const { only, triggerKind } = isRecord(context) ? context : { only: undefined, triggerKind: undefined }
  if (Array.isArray(only)) {
    const kinds = offeredActionKinds.filter(kind => isRequestedKind(kind, only))
    const isForSave = kinds.every(kind => isRequestedKind(kind, [CodeActionKind.SourceFixAll]))
    const uri = findJsonStringProperty(textDocument, 'uri') ?? ''
    if (kinds.length === 0 || (isForSave && !mayHaveFixes(session, uri))) return { result: [] }
  }

  const followsCursor = triggerKind === CodeActionTriggerKind.Automatic && only === undefined
  await (followsCursor ? compareWithDiskIfCheap(session) : compareWithDisk(session))
  return undefined
}

/** A Compose file or a role has no kind. It counts if the last analysis has found nodes or a problem in it. */
function mayHaveFixes(session: LanguageServerSession, uri: string): boolean {
  const { builtFiles, documents, loose, publisher, roots } = session
  const key = canonicalizeUri(uri)
  const path = loose.get(key)?.path ?? uriToPath(roots, uri) ?? key
  if (publisher.getShown(uri)?.length || (builtFiles && listConfigurationPaths(builtFiles).includes(path))) return true
  return parseFile({ path, text: documents.get(key)?.text ?? '' }).kind !== 'unrecognised'
}

async function screenMoves(session: LanguageServerSession, moves: unknown): Promise<Screening> {
  for (const move of Array.isArray(moves) ? moves : []) {
    if (!(await mayMoveConcern(session, findJsonStringProperty(move, 'oldUri') ?? ''))) continue
    await compareWithDisk(session)
    return undefined
  }
  return { result: null }
}

/** It reads the few files that decide this, because the workspace may not be loaded yet. */
async function mayMoveConcern(session: LanguageServerSession, uri: string): Promise<boolean> {
  const { firstPass, host, main, roots } = session
  const moved = uriToPath(roots, uri)
  if (moved === undefined) return false

  const configs = await readCurrentFiles(session, [...listProjectConfigPaths(moved), `${moved}/foretell.yaml`])
  if (configs.length === 0) return false

  const paths = firstPass
    ? (await host.listFiles(findRootUri(roots, uri)!, uri)).flatMap(listed => uriToPath(roots, listed) ?? [])
    : [...main.files.disk.keys()].filter(path => isInFolder(path, moved))
  return mayEditOnMove(configs, moved, await readCurrentFiles(session, paths))
}

async function readCurrentFiles(
  session: LanguageServerSession,
  paths: readonly string[],
): Promise<readonly SourceFile[]> {
  const { main } = session
  const files: SourceFile[] = []
  for (const path of paths) {
    const onDisk = main.files.disk.get(path) ?? (await readPath(session, path))
    const file = resolveFile(path, main.files.documents.get(path), onDisk)
    if (file) files.push(file)
  }
  return files
}
