/**
 * Entry point of the language server in a web worker. It communicates by messages instead of pipes, and reads files
 * through the client.
 */
import {
  BrowserMessageReader,
  BrowserMessageWriter,
  type ConnectionOptions,
  createConnection,
} from 'vscode-languageserver/browser'
import { shouldReadFile } from '../core/syntax/file-kind.ts'
import { serveLsp } from '../lsp/serve.ts'
import { createClientFileAccess } from './client-files.ts'

const worker = self as unknown as DedicatedWorkerGlobalScope
const connect = (options: ConnectionOptions) =>
  createConnection(new BrowserMessageReader(worker), new BrowserMessageWriter(worker), options)

serveLsp(connect, connection => ({
  ...createClientFileAccess(connection),
  isRelevantPath: shouldReadFile,
  schedule: (milliseconds, run) => {
    const timer = setTimeout(run, milliseconds)
    return () => clearTimeout(timer)
  },
  now: () => performance.now(),
  today: () => {
    const now = new Date()
    return `${now.getFullYear()}-${String(now.getMonth() + 1).padStart(2, '0')}-${String(now.getDate()).padStart(2, '0')}`
  },
}))
