/**
 * A conversation with the language server over an in-memory stream: a folder of files, an editor that talks, and what
 * the server said. Nothing sleeps: a pass of the server ends with its status, and that is awaited.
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
} from 'vscode-languageserver/node'
import { whyNotThere } from '../../server/src/core/source/source-file.ts'
import { isRead } from '../../server/src/core/syntax/file-kind.ts'
import {
  listFilesRequest,
  readFileRequest,
  type Status,
  statusNotification,
} from '../../server/src/lsp/custom-requests.ts'
import type { Host } from '../../server/src/lsp/host.ts'
import { serve } from '../../server/src/lsp/serve.ts'
import { dropCancelled } from '../../server/src/lsp/undispatched.ts'

export interface Conversation {
  readonly client: ProtocolConnection
  readonly initialized: InitializeResult
  /** What was published last, by path; a path that was never spoken of is missing. */
  readonly published: ReadonlyMap<string, readonly Diagnostic[]>
  /** Every publication in order, as `path: rules`. */
  readonly log: string[]
  readonly errors: string[]
  /** Every request of the server in order: its method, and what it asks for. */
  readonly asked: { readonly method: string; readonly params: unknown }[]
  /** Changes the disk without telling anybody. */
  readonly disk: Map<string, string>
  uri(path: string): string
  /** Runs `act`, then waits until the server has judged the result. */
  after(act: () => unknown): Promise<Status>
  open(path: string, text?: string, languageId?: string): Promise<Status>
  /** Replaces the whole text. */
  edit(path: string, text: string): Promise<Status>
  close(path: string): Promise<Status>
  /** Position of `$0` in a text given with it, or of a word in the open text. */
  request<A>(method: string, params: object): Promise<A>
  end(): Promise<void>
}

export interface ConversationOptions {
  readonly folders?: readonly string[]
  readonly capabilities?: ClientCapabilities
  readonly initializationOptions?: object
  /** Of a folder, or of all where none is asked about. */
  readonly settings?: (folder?: string) => unknown
  readonly today?: string
  /** As clients before workspace folders say where they are; then there are no folders. */
  readonly rootUri?: string
  /** Parts of the machine that behave otherwise. */
  readonly host?: Partial<Host>
  /** The client says that it can register, and then does not. */
  readonly refusesRegistrations?: boolean
  /** The client says that it tells its folders when it is asked, and then does not. */
  readonly refusesFolders?: boolean
  /** Whether the client applies edits of the server; it does when this is left out. */
  readonly applies?: boolean
}

const root = 'file:///workspace'

export async function converse(
  files: Readonly<Record<string, string>>,
  options: ConversationOptions = {},
): Promise<Conversation> {
  const disk = new Map(Object.entries(files))
  const uri = (path: string) =>
    path.includes('://') || /^(?:untitled|git):/.test(path)
      ? path
      : `${root}/${path.split('/').map(encodeURIComponent).join('/')}`
  const pathOf = (address: string) => decodeURIComponent(address.replace(`${root}/`, ''))
  const host: Host = {
    mayMatter: isRead,
    listFiles: async (folder, at = folder) =>
      [...disk.keys()].map(uri).filter(one => one === at || one.startsWith(`${at}/`)),
    readFile: async address => {
      const text = disk.get(pathOf(address))
      return text === undefined ? undefined : { text }
    },
    readNamed: async address => {
      const text = disk.get(pathOf(address))
      return text === undefined ? { text: '', unread: whyNotThere } : { text }
    },
    after: (_, run) => {
      const soon = setImmediate(run)
      return () => clearImmediate(soon)
    },
    today: () => options.today ?? '2026-06-01',
    ...options.host,
  }
  const up = new PassThrough()
  const down = new PassThrough()
  const connection = createConnection(new StreamMessageReader(up), new StreamMessageWriter(down), dropCancelled)
  serve(connection, () => host, { debounce: 0 })
  const client = createProtocolConnection(new StreamMessageReader(down), new StreamMessageWriter(up))
  const published = new Map<string, readonly Diagnostic[]>()
  const log: string[] = []
  const errors: string[] = []
  const waiting: ((status: Status) => void)[] = []
  const versions = new Map<string, number>()
  client.onNotification(
    'textDocument/publishDiagnostics',
    ({ uri: address, diagnostics }: { uri: string; diagnostics: Diagnostic[] }) => {
      published.set(pathOf(address), diagnostics)
      log.push(`${pathOf(address)}: ${diagnostics.map(diagnostic => diagnostic.code).join(' ')}`)
    },
  )
  client.onNotification(statusNotification, (status: Status) => {
    for (const resolve of waiting.splice(0)) resolve(status)
  })
  client.onNotification('window/logMessage', ({ type, message }: { type: number; message: string }) => {
    if (type === 1) errors.push(message)
  })
  const asked: { method: string; params: unknown }[] = []
  const answer = (method: string, result: (params: unknown) => unknown) =>
    client.onRequest(method, (params: unknown) => {
      asked.push({ method, params })
      return result(params)
    })
  answer('client/registerCapability', () => {
    if (options.refusesRegistrations) throw new Error('no')
    return null
  })
  answer('client/unregisterCapability', () => null)
  answer('workspace/codeLens/refresh', () => null)
  answer('workspace/inlayHint/refresh', () => null)
  answer('workspace/diagnostic/refresh', () => null)
  answer('window/workDoneProgress/create', () => null)
  answer('workspace/configuration', params =>
    (params as ConfigurationParams).items.map(({ scopeUri }) => options.settings?.(scopeUri) ?? null),
  )
  answer('workspace/workspaceFolders', () => {
    if (options.refusesFolders) throw new Error('no')
    return folders
  })
  answer('window/showDocument', () => ({ success: true }))
  answer('workspace/applyEdit', () => ({ applied: options.applies ?? true }))
  client.onRequest(listFilesRequest, () => [])
  client.onRequest(readFileRequest, () => null)
  client.listen()

  const after = (act: () => unknown) =>
    new Promise<Status>((resolve, reject) => {
      waiting.push(resolve)
      Promise.resolve(act()).catch(reject)
    })
  const folders = (options.folders ?? ['']).map(folder => ({
    uri: folder === '' ? root : `${root}/${folder}`,
    name: folder || 'workspace',
  }))
  const initialized = await client.sendRequest<InitializeResult>('initialize', {
    processId: null,
    rootUri: options.rootUri ?? null,
    workspaceFolders: options.rootUri === undefined ? folders : null,
    capabilities: options.capabilities ?? {},
    initializationOptions: options.initializationOptions ?? { clientCommands: true },
  })
  await after(() => client.sendNotification('initialized', {}))

  const notify = (method: string, params: object) => after(() => client.sendNotification(method, params))
  return {
    client,
    initialized,
    published,
    log,
    errors,
    asked,
    disk,
    uri,
    after,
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
    request: (method, params) => client.sendRequest(method, params),
    end: async () => {
      await client.sendRequest('shutdown')
      client.dispose()
    },
  }
}

/** The position of a word in a text: its first letter, or so many letters on. */
export function positionOf(
  text: string,
  word: string,
  further = 0,
): { readonly line: number; readonly character: number } {
  const at = text.indexOf(word)
  if (at < 0) throw new Error(`"${word}" is not in the text`)
  const before = text.slice(0, at + further).split('\n')
  return { line: before.length - 1, character: before.at(-1)!.length }
}
