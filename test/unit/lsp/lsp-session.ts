/**
 * Test harness that connects a fake editor to the language server over in-memory streams, with in-memory files.
 *
 * The harness records what the server sends. It never sleeps: each analysis pass ends with a status notification, and
 * the harness waits for that.
 */
import { PassThrough } from 'node:stream'
import {
  type ClientCapabilities,
  type ConfigurationParams,
  createConnection,
  createProtocolConnection,
  type Diagnostic,
  type InitializeResult,
  type ProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
  SymbolKind,
  WorkDoneProgress,
  type WorkDoneProgressCreateParams,
} from 'vscode-languageserver/node'
import { fileNotFoundError } from '../../../server/src/core/source/source-file.ts'
import { shouldReadFile } from '../../../server/src/core/syntax/file-kind.ts'
import type { LanguageServerHost } from '../../../server/src/lsp/host.ts'
import { longPass } from '../../../server/src/lsp/passes/first-pass.ts'
import {
  listFilesRequest,
  readFileRequest,
  statusNotification,
  type WorkspaceStatus,
} from '../../../server/src/lsp/protocol/custom-requests.ts'
import { serveLsp } from '../../../server/src/lsp/serve.ts'

export interface LspSession {
  readonly client: ProtocolConnection
  readonly initialized: InitializeResult
  readonly firstPass: Promise<WorkspaceStatus>
  /** Every notification of the progress that the server created, as `kind: message`. */
  readonly progress: readonly string[]
  /** The latest published diagnostics by path. A path has no entry until diagnostics are published for it. */
  readonly published: ReadonlyMap<string, readonly Diagnostic[]>
  /** Every `publishDiagnostics` notification in order, as `path: rule ids`. */
  readonly log: string[]
  readonly errors: string[]
  /** The messages that the server has shown to the user. */
  readonly messages: string[]
  /** Every request from the server to the client, in order. */
  readonly serverRequests: { readonly method: string; readonly params: unknown }[]
  /** The in-memory file system. Changing it does not notify the server. */
  readonly disk: Map<string, string>
  uri(path: string): string
  /** Runs `action`, then waits until the server finishes its next analysis pass. */
  runAndWait(action: () => unknown): Promise<WorkspaceStatus>
  open(path: string, text?: string, languageId?: string): Promise<WorkspaceStatus>
  /** Replaces the whole text. */
  edit(path: string, text: string): Promise<WorkspaceStatus>
  close(path: string): Promise<WorkspaceStatus>
  /** Sends a request to the server and returns the response. */
  request<A>(method: string, params?: object): Promise<A>
  end(): Promise<void>
}

export interface LspSessionOptions {
  readonly folders?: readonly string[]
  readonly capabilities?: ClientCapabilities
  /** Leaves out the capabilities that all current editors have, which are otherwise added. */
  readonly isLegacyClient?: boolean
  readonly initializationOptions?: object
  /** Returns the settings of a folder, or the global settings if no folder is given. */
  readonly settings?: (folder?: string) => unknown
  readonly today?: string
  /** Sent instead of workspace folders, as older clients do. */
  readonly rootUri?: string
  /** The URI that all paths start from, for a host that reads a real folder. */
  readonly baseUri?: string
  /** Overrides for parts of the server's host. */
  readonly host?: Partial<LanguageServerHost>
  /** Makes the client fail registration requests, although it announces support for them. */
  readonly rejectsRegistrations?: boolean
  /** Makes the client fail `workspace/workspaceFolders` requests, although it announces support for them. */
  readonly rejectsFolderRequests?: boolean
  /** Whether the client applies edits from the server. Defaults to true. */
  readonly appliesEdits?: boolean
  /** Does not wait for the first pass. */
  readonly returnsAtOnce?: boolean
}

const withCurrentForms = (given: ClientCapabilities['textDocument']): ClientCapabilities['textDocument'] => ({
  documentSymbol: { hierarchicalDocumentSymbolSupport: true, symbolKind: { valueSet: Object.values(SymbolKind) } },
  rename: { prepareSupport: true },
  signatureHelp: { signatureInformation: { parameterInformation: { labelOffsetSupport: true } } },
  ...given,
  codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: [] } }, ...given?.codeAction },
})

/** Starts and initializes a server for the given files, and waits for its first analysis pass. */
export async function startLspSession(
  files: Readonly<Record<string, string>>,
  options: LspSessionOptions = {},
): Promise<LspSession> {
  const disk = new Map(Object.entries(files))
  const rootUri = options.baseUri ?? 'file:///workspace'
  const uri = (path: string) =>
    path.includes('://') || /^(?:untitled|git):/.test(path)
      ? path
      : `${rootUri}/${path.split('/').map(encodeURIComponent).join('/')}`
  const toPath = (fileUri: string) => decodeURIComponent(fileUri.replace(`${rootUri}/`, ''))
  const host: LanguageServerHost = {
    isRelevantPath: shouldReadFile,
    listFiles: async (folder, scopeUri = folder) =>
      [...disk.keys()].map(uri).filter(fileUri => fileUri === scopeUri || fileUri.startsWith(`${scopeUri}/`)),
    readFile: async fileUri => {
      const text = disk.get(toPath(fileUri))
      return text === undefined ? undefined : { text }
    },
    readReferencedFile: async fileUri => {
      const text = disk.get(toPath(fileUri))
      return text === undefined ? { text: '', readError: fileNotFoundError } : { text }
    },
    schedule: (milliseconds, run) => {
      // No time passes, so only its size makes a first pass long.
      if (milliseconds === longPass.milliseconds) return () => undefined
      const immediate = setImmediate(run)
      return () => clearImmediate(immediate)
    },
    today: () => options.today ?? '2026-06-01',
    ...options.host,
  }
  const toServer = new PassThrough()
  const toClient = new PassThrough()
  serveLsp(
    connectionOptions =>
      createConnection(new StreamMessageReader(toServer), new StreamMessageWriter(toClient), connectionOptions),
    () => host,
    { debounce: 0 },
  )
  const client = createProtocolConnection(new StreamMessageReader(toClient), new StreamMessageWriter(toServer))
  const published = new Map<string, readonly Diagnostic[]>()
  const log: string[] = []
  const errors: string[] = []
  const statusWaiters: ((status: WorkspaceStatus) => void)[] = []
  const versions = new Map<string, number>()
  client.onNotification(
    'textDocument/publishDiagnostics',
    ({ uri: fileUri, diagnostics }: { uri: string; diagnostics: Diagnostic[] }) => {
      published.set(toPath(fileUri), diagnostics)
      log.push(`${toPath(fileUri)}: ${diagnostics.map(diagnostic => diagnostic.code).join(' ')}`)
    },
  )
  client.onNotification(statusNotification, (status: WorkspaceStatus) => {
    for (const resolve of statusWaiters.splice(0)) resolve(status)
  })
  client.onNotification('window/logMessage', ({ type, message }: { type: number; message: string }) => {
    if (type === 1) errors.push(message)
  })
  const messages: string[] = []
  client.onNotification('window/showMessage', ({ message }: { message: string }) => void messages.push(message))
  const serverRequests: { method: string; params: unknown }[] = []
  const handleRequest = (method: string, handler: (params: unknown) => unknown) =>
    client.onRequest(method, (params: unknown) => {
      serverRequests.push({ method, params })
      return handler(params)
    })
  handleRequest('client/registerCapability', () => {
    if (options.rejectsRegistrations) throw new Error('no')
    return null
  })
  handleRequest('client/unregisterCapability', () => null)
  handleRequest('workspace/codeLens/refresh', () => null)
  handleRequest('workspace/inlayHint/refresh', () => null)
  handleRequest('workspace/diagnostic/refresh', () => null)
  const progress: string[] = []
  handleRequest('window/workDoneProgress/create', params => {
    client.onProgress(WorkDoneProgress.type, (params as WorkDoneProgressCreateParams).token, ({ kind, message }) => {
      progress.push(`${kind}: ${message ?? ''}`)
    })
    return null
  })
  handleRequest('workspace/configuration', params =>
    (params as ConfigurationParams).items.map(({ scopeUri }) => options.settings?.(scopeUri) ?? null),
  )
  handleRequest('workspace/workspaceFolders', () => {
    if (options.rejectsFolderRequests) throw new Error('no')
    return folders
  })
  handleRequest('window/showDocument', () => ({ success: true }))
  handleRequest('workspace/applyEdit', () => ({ applied: options.appliesEdits ?? true }))
  client.onRequest(listFilesRequest, () => [])
  client.onRequest(readFileRequest, () => null)
  client.listen()

  const runAndWait = (action: () => unknown) =>
    new Promise<WorkspaceStatus>((resolve, reject) => {
      statusWaiters.push(resolve)
      Promise.resolve(action()).catch(reject)
    })
  const folders = (options.folders ?? ['']).map(folder => ({
    uri: folder === '' ? rootUri : `${rootUri}/${folder}`,
    name: folder || 'workspace',
  }))
  const initialized = await client.sendRequest<InitializeResult>('initialize', {
    processId: null,
    rootUri: options.rootUri ?? null,
    workspaceFolders: options.rootUri === undefined ? folders : null,
    capabilities: {
      ...options.capabilities,
      textDocument: options.isLegacyClient
        ? options.capabilities?.textDocument
        : withCurrentForms(options.capabilities?.textDocument),
    },
    initializationOptions: options.initializationOptions ?? { clientCommands: true, rulePageScheme: 'foretell-rule' },
  })
  const firstPass = runAndWait(() => client.sendNotification('initialized', {}))
  if (!options.returnsAtOnce) await firstPass

  const notify = (method: string, params: object) => runAndWait(() => client.sendNotification(method, params))
  return {
    client,
    initialized,
    firstPass,
    progress,
    published,
    log,
    errors,
    messages,
    serverRequests,
    disk,
    uri,
    runAndWait,
    open: (path, text, languageId = 'plaintext') => {
      versions.set(path, 1)
      return notify('textDocument/didOpen', {
        textDocument: { uri: uri(path), languageId, version: 1, text: text ?? disk.get(path) ?? '' },
      })
    },
    edit: (path, text) => {
      const version = (versions.get(path) ?? 1) + 1
      versions.set(path, version)
      return notify('textDocument/didChange', { textDocument: { uri: uri(path), version }, contentChanges: [{ text }] })
    },
    close: path => notify('textDocument/didClose', { textDocument: { uri: uri(path) } }),
    request: (method, params) => (params ? client.sendRequest(method, params) : client.sendRequest(method)),
    end: async () => {
      await client.sendRequest('shutdown')
      client.dispose()
    },
  }
}

/** Returns the position of the first occurrence of `word` in `text`, moved right by `offset` characters. */
export function getPosition(
  text: string,
  word: string,
  offset = 0,
): { readonly line: number; readonly character: number } {
  const index = text.indexOf(word)
  if (index < 0) throw new Error(`"${word}" is not in the text`)
  const linesBefore = text.slice(0, index + offset).split('\n')
  return { line: linesBefore.length - 1, character: linesBefore.at(-1)!.length }
}
