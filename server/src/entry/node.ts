/**
 * Entry point of the language server on Node. It communicates over standard input and output (`--stdio`) or over a pipe
 * to its parent process.
 */

import { existsSync, lstatSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { type Connection, createConnection, ProposedFeatures } from 'vscode-languageserver/node'
import { lazy } from '../core/cache/memoize.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { shouldReadFile } from '../core/syntax/file-kind.ts'
import { dropCancelledRequests } from '../lsp/cancellation.ts'
import type { FileText, LanguageServerHost, RevisionFiles } from '../lsp/host.ts'
import { serveLsp } from '../lsp/serve.ts'
import { createClientFileAccess } from './client-files.ts'
import { describeFileError, listFiles, validateProjectConfigPath } from './disk-files.ts'
import { decodeFileText, readBytes } from './file-text.ts'
import { validateLspFraming } from './framed-input.ts'
import { readFilesAtRevision } from './revision-host.ts'
import { today } from './today.ts'

const diskFileAccess: Pick<LanguageServerHost, 'listFiles' | 'readFile' | 'readReferencedFile'> = {
  async listFiles(folder, scope = folder) {
    try {
      return listFiles(fileURLToPath(folder), fileURLToPath(scope)).map(path => pathToFileURL(path).href)
    } catch {
      return []
    }
  },
  async readFile(uri) {
    const file = readRegularFile(uri)
    return file.readError === undefined ? file : undefined
  },
  async readReferencedFile(uri, folder) {
    const error = validateProjectConfigPath(fileURLToPath(folder), fileURLToPath(uri))
    return error === undefined ? readRegularFile(uri) : { text: '', readError: error }
  },
}

function readRegularFile(uri: string): FileText {
  try {
    const path = fileURLToPath(uri)
    if (!lstatSync(path).isFile()) return { text: '', readError: 'it is not a regular file' }
    return decodeFileText(readBytes(path))
  } catch (error) {
    return { text: '', readError: describeFileError(error) }
  }
}

/** The temporary folder for the pages that the editor opens. Only the current user can read it. */
const getPageFolder = lazy(() => mkdtempSync(join(tmpdir(), 'foretell-')))

async function savePage(name: string, text: string): Promise<string | undefined> {
  try {
    const path = join(getPageFolder(), name)
    writeFileSync(path, text)
    return pathToFileURL(path).href
  } catch {
    return undefined
  }
}

/** The server bundle is in the `dist` folder of the package. */
function findPackageFile(path: string): string | undefined {
  const absolutePath = join(import.meta.dirname, '..', path)
  return existsSync(absolutePath) ? pathToFileURL(absolutePath).href : undefined
}

async function readRevision(folder: string, revision: string): Promise<Result<RevisionFiles>> {
  try {
    const result = readFilesAtRevision(revision, fileURLToPath(folder))
    if (!result.ok) return result
    return ok(result.value.map(({ path, ...text }) => ({ uri: pathToFileURL(path).href, ...text })))
  } catch {
    return err('the workspace is not on a local disk')
  }
}

// Without a transport argument the server uses standard input and output, as editors expect.
const otherTransports = ['--node-ipc', '--socket', '--pipe']
const usesStdio = !process.argv.some(argument => otherTransports.some(transport => argument.startsWith(transport)))

function connect(): Connection {
  if (!usesStdio) return createConnection(ProposedFeatures.all, dropCancelledRequests)
  const input = validateLspFraming(process.stdin)
  input.on('error', error => process.stderr.write(`foretell: ${error.message}\n`))
  return createConnection(ProposedFeatures.all, input, process.stdout, dropCancelledRequests)
}

serveLsp(connect(), (connection, client) => {
  const clientFileAccess = client.clientFiles ? createClientFileAccess(connection) : undefined
  const getFileAccess = (uri: string) =>
    uri.startsWith('file:') || !clientFileAccess ? diskFileAccess : clientFileAccess
  return {
    isRelevantPath: shouldReadFile,
    listFiles: (folder, scope) => getFileAccess(folder).listFiles(folder, scope),
    readFile: uri => getFileAccess(uri).readFile(uri),
    readReferencedFile: (uri, folder) => getFileAccess(uri).readReferencedFile(uri, folder),
    schedule: (milliseconds, run) => {
      const timer = setTimeout(run, milliseconds)
      return () => clearTimeout(timer)
    },
    readRevision,
    savePage,
    findPackageFile,
    today,
  }
})
