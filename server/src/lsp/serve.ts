/**
 * The language server on a connection: what happens from the first message to the last, and which message changes the
 * session. Which request is answered by which feature is in language-features.ts and own-requests.ts.
 */
import {
  CodeLensRefreshRequest,
  type Connection,
  DidChangeConfigurationNotification,
  DidChangeWatchedFilesNotification,
  type Disposable,
  ErrorCodes,
  type InitializeParams,
  type InitializeResult,
  ResponseError,
  TextDocuments,
  WatchKind,
  type WorkDoneProgressReporter,
  type WorkspaceFolder,
} from 'vscode-languageserver'
import { docsOf } from '../core/help/documentation-address.ts'
import { baseName } from '../core/source/source-file.ts'
import type { Snapshot } from '../core/workspace/snapshot.ts'
import { answeringOn, linesOf, logFailure } from './answering.ts'
import { readSettings } from './client-settings.ts'
import { type InitializationOptions, statusNotification } from './custom-requests.ts'
import { answerDiagnostics, asksForDiagnostics } from './diagnostics-on-request.ts'
import { fromInitializationOptions } from './from-lsp.ts'
import type { Host } from './host.ts'
import { interestingFiles, schemaCandidateFiles } from './interesting-files.ts'
import { answerLanguageFeatures } from './language-features.ts'
import { answerOwnRequests } from './own-requests.ts'
import { answerIn, type ColumnUnits, documentsIn, unitsFor } from './position-units.ts'
import { capabilitiesFor } from './server-capabilities.ts'
import {
  changedOnDisk,
  createSession,
  documentClosed,
  documentOpened,
  type Session,
  type SessionOutput,
  setFolders,
  setSettings,
  stopSession,
} from './session.ts'
import { statusOf } from './simulate-answer.ts'

export interface ServeOptions {
  /** Milliseconds from an edit to its findings; 150 when not given. */
  readonly debounce?: number
  readonly version?: string
}

/** Makes the host once it is known what the client can do. */
export type MakeHost = (connection: Connection, client: InitializationOptions) => Host

/** A connection, and what is known of the client at its other end. */
interface Server {
  readonly connection: Connection
  readonly makeHost: MakeHost
  readonly options: ServeOptions
  /** As in the first message; until then nothing. */
  client: InitializationOptions
  parameters: InitializeParams | undefined
  units: ColumnUnits
  asksForDiagnostics: boolean
  session: Session | undefined
  /** What the client shows until the first findings are there. */
  firstPass: Promise<WorkDoneProgressReporter> | undefined
  folders: readonly WorkspaceFolder[]
  /** The watch on files that foretell.yaml names. */
  watchingNamed: Disposable | undefined
}

/** Wires a connection and listens on it. */
export function serve(connection: Connection, makeHost: MakeHost, options: ServeOptions = {}): void {
  const server: Server = {
    connection,
    makeHost,
    options,
    client: {},
    parameters: undefined,
    units: 'utf-16',
    asksForDiagnostics: false,
    session: undefined,
    firstPass: undefined,
    folders: [],
    watchingNamed: undefined,
  }
  const answering = answeringOn(connection, () => ({
    session: server.session,
    capabilities: server.parameters?.capabilities,
    hasCommands: server.client.clientCommands === true,
    units: server.units,
  }))
  listenToLife(server)
  listenToChanges(server)
  answerLanguageFeatures(connection, answering)
  answerDiagnostics(connection, answering)
  answerOwnRequests(connection, answering)
  const documents = new TextDocuments(documentsIn(() => server.units))
  documents.onDidChangeContent(({ document: { uri, languageId }, document }) => {
    if (server.session) documentOpened(server.session, { uri, text: document.getText(), languageId })
  })
  documents.onDidClose(({ document }) => {
    if (server.session) documentClosed(server.session, document.uri)
  })
  documents.listen(connection)
  connection.listen()
}

/** Begin and end. */
function listenToLife(server: Server): void {
  const { connection, options } = server
  connection.onInitialize((parameters): InitializeResult => {
    if (server.session) throw new ResponseError(ErrorCodes.InvalidRequest, 'the server is initialized')
    server.parameters = parameters
    server.client = fromInitializationOptions(parameters.initializationOptions)
    const { capabilities } = parameters
    server.units = unitsFor(capabilities.general?.positionEncodings)
    server.asksForDiagnostics = asksForDiagnostics(capabilities, server.client)
    const { debounce = 150, version } = options
    server.session = createSession(server.makeHost(connection, server.client), outputOf(server), { debounce, docsOf })
    return {
      serverInfo: { name: 'foretell', ...(version ? { version } : {}) },
      capabilities: capabilitiesFor({ ...server, hasCommands: server.client.clientCommands === true }),
    }
  })
  connection.onInitialized(() => quietly(server, 'starting', () => start(server)))
  connection.onShutdown(() => {
    if (server.session) stopSession(server.session)
  })
}

function listenToChanges(server: Server): void {
  const { connection } = server
  connection.onDidChangeConfiguration(({ settings }) => {
    if (capabilitiesOf(server).configuration) quietly(server, 'reading settings', () => readConfiguration(server))
    else if (server.session)
      setSettings(server.session, {
        settings: readSettings((settings as { foretell?: unknown } | undefined)?.foretell),
        folderSettings: new Map(),
      })
  })
  // Before the disk is watched again: a host that moved is none that is lost.
  connection.workspace.onDidRenameFiles(({ files }) => {
    quietly(server, 'reading files', async () => {
      const changes = files.flatMap(({ oldUri, newUri }) => [
        { uri: oldUri, gone: true },
        { uri: newUri, gone: false },
      ])
      if (server.session) await changedOnDisk(server.session, changes)
    })
  })
  connection.onDidChangeWatchedFiles(({ changes }) => {
    quietly(server, 'reading files', async () => {
      if (!server.session) return
      await changedOnDisk(
        server.session,
        changes.map(({ uri, type }) => ({ uri, gone: type === 3 })),
      )
    })
  })
}

/** What the client can do with a workspace. */
function capabilitiesOf({ parameters }: Server) {
  return parameters?.capabilities.workspace ?? {}
}

/** Runs something that nobody waits for; when it fails, the log says so. */
function quietly({ connection }: Server, what: string, work: () => Promise<void>): void {
  void work().catch((error: unknown) => logFailure(connection, what, error))
}

function outputOf(server: Server): SessionOutput {
  const { connection } = server
  return {
    publish: (uri, diagnostics) => {
      if (server.asksForDiagnostics || !server.session) return
      const sent = answerIn(server.units, [...diagnostics], linesOf(server.session), uri)
      void connection.sendDiagnostics({ uri, diagnostics: sent })
    },
    refreshed: snapshot => sayRefreshed(server, snapshot),
    watch: paths => quietly(server, 'watching files', () => watchNamed(server, paths)),
    failed: (what, error) => logFailure(connection, what, error),
  }
}

/** The status, and that lenses and hints are to be asked for again. */
function sayRefreshed(server: Server, snapshot: Snapshot): void {
  const { connection } = server
  void server.firstPass?.then(progress => progress.done()).catch(() => undefined)
  server.firstPass = undefined
  const { codeLens, inlayHint, diagnostics } = capabilitiesOf(server)
  void connection.sendNotification(statusNotification, statusOf(snapshot))
  if (codeLens?.refreshSupport) void connection.sendRequest(CodeLensRefreshRequest.type).catch(() => undefined)
  if (server.asksForDiagnostics && diagnostics?.refreshSupport)
    void connection.languages.diagnostics.refresh().catch(() => undefined)
  if (inlayHint?.refreshSupport) void connection.languages.inlayHint.refresh().catch(() => undefined)
}

async function start(server: Server): Promise<void> {
  const { connection } = server
  server.firstPass = connection.window.createWorkDoneProgress().then(progress => {
    progress.begin('Foretell: reading the workspace')
    return progress
  })
  // A client that refuses goes without.
  server.firstPass.catch(() => undefined)
  const { didChangeWatchedFiles, didChangeConfiguration, workspaceFolders } = capabilitiesOf(server)
  // Clients that can register say nothing of changes before somebody does.
  if (didChangeConfiguration?.dynamicRegistration)
    await connection.client
      .register(DidChangeConfigurationNotification.type, { section: 'foretell' })
      .catch(() => undefined)
  if (didChangeWatchedFiles?.dynamicRegistration) {
    const watching = connection.client.register(DidChangeWatchedFilesNotification.type, {
      watchers: [
        { globPattern: interestingFiles, kind: WatchKind.Change },
        { globPattern: schemaCandidateFiles, kind: WatchKind.Change },
        // Of a folder that comes or goes only its own name is reported.
        { globPattern: '**/*', kind: WatchKind.Create | WatchKind.Delete },
      ],
    })
    // Emacs refuses some patterns, and still wants to know what is wrong.
    await watching.catch(() => undefined)
  }
  if (workspaceFolders)
    connection.workspace.onDidChangeWorkspaceFolders(() =>
      quietly(server, 'reading folders', () => readFolders(server)),
    )
  await readFolders(server)
}

async function readFolders(server: Server): Promise<void> {
  const { connection, parameters, session } = server
  const canAsk = capabilitiesOf(server).workspaceFolders
  const folders = canAsk ? await connection.workspace.getWorkspaceFolders().catch(() => undefined) : undefined
  // Clients before workspace folders say where they are by rootUri.
  const rootUri = parameters?.rootUri
  const root = rootUri ? [{ uri: rootUri, name: '' }] : []
  server.folders = folders ?? parameters?.workspaceFolders ?? root
  await readConfiguration(server)
  if (session) await setFolders(session, server.folders)
}

async function readConfiguration(server: Server): Promise<void> {
  if (!capabilitiesOf(server).configuration) return
  const { connection, folders, session } = server
  const section = 'foretell'
  // Several folders may each have their own.
  const scopes = folders.length > 1 ? folders.map(({ uri }) => ({ section, scopeUri: uri })) : []
  const [everywhere, ...own] = await connection.workspace.getConfiguration([{ section }, ...scopes])
  if (session)
    setSettings(session, {
      settings: readSettings(everywhere),
      folderSettings: new Map(scopes.map(({ scopeUri }, i) => [scopeUri, readSettings(own[i])])),
    })
}

/** Watches files that foretell.yaml names, whose own names promise nothing. */
async function watchNamed(server: Server, paths: readonly string[]): Promise<void> {
  server.watchingNamed?.dispose()
  server.watchingNamed = undefined
  if (paths.length === 0 || !capabilitiesOf(server).didChangeWatchedFiles?.dynamicRegistration) return
  // What means something in a glob is any one character.
  const names = new Set(paths.map(path => baseName(path).replace(/[^\w. -]/g, '?')))
  const watchers = [...names].map(name => ({ globPattern: `**/${name}`, kind: WatchKind.Create | WatchKind.Change }))
  server.watchingNamed = await server.connection.client.register(DidChangeWatchedFilesNotification.type, { watchers })
}
