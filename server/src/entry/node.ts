/**
 * The language server on Node, over standard input and output (`--stdio`) or the pipe of the process that started it.
 */

import { lstatSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { type Connection, createConnection, ProposedFeatures } from 'vscode-languageserver/node'
import { once } from '../core/cache/memo.ts'
import { err, ok, type Result } from '../core/control-flow/result.ts'
import { isRead } from '../core/syntax/file-kind.ts'
import type { FileText, Host, RevisionFiles } from '../lsp/host.ts'
import { serve } from '../lsp/serve.ts'
import { dropCancelled } from '../lsp/undispatched.ts'
import { clientFiles } from './client-files.ts'
import { listFiles, reasonOf, whyNotTaken } from './disk-files.ts'
import { readBytes, textOfBytes } from './file-text.ts'
import { framedInput } from './framed-input.ts'
import { filesAtRevision } from './revision-host.ts'
import { today } from './today.ts'

const onDisk: Pick<Host, 'listFiles' | 'readFile' | 'readNamed'> = {
  async listFiles(folder, at = folder) {
    try {
      return listFiles(fileURLToPath(folder), fileURLToPath(at)).map(path => pathToFileURL(path).href)
    } catch {
      return []
    }
  },
  async readFile(uri) {
    const read = readPlainFile(uri)
    return read.unread === undefined ? read : undefined
  },
  async readNamed(uri, folder) {
    const refused = whyNotTaken(fileURLToPath(folder), fileURLToPath(uri))
    return refused === undefined ? readPlainFile(uri) : { text: '', unread: refused }
  },
}

function readPlainFile(uri: string): FileText {
  try {
    const path = fileURLToPath(uri)
    if (!lstatSync(path).isFile()) return { text: '', unread: 'it is no plain file' }
    return textOfBytes(readBytes(path), path)
  } catch (error) {
    return { text: '', unread: reasonOf(error) }
  }
}

/** For pages that are shown; only the user can read it. */
const pageFolder = once(() => mkdtempSync(join(tmpdir(), 'foretell-')))

async function keepPage(name: string, text: string): Promise<string | undefined> {
  try {
    const path = join(pageFolder(), name)
    writeFileSync(path, text)
    return pathToFileURL(path).href
  } catch {
    return undefined
  }
}

async function filesAt(folder: string, revision: string): Promise<Result<RevisionFiles>> {
  try {
    const found = filesAtRevision(revision, fileURLToPath(folder))
    if (!found.ok) return found
    return ok(found.value.map(({ path, ...text }) => ({ uri: pathToFileURL(path).href, ...text })))
  } catch {
    return err('it lies on no disk')
  }
}

// Without a word about the transport: what editors expect of a server that is started plainly.
const otherTransports = ['--node-ipc', '--socket', '--pipe']
const isPlain = !process.argv.some(argument => otherTransports.some(transport => argument.startsWith(transport)))

function connect(): Connection {
  if (!isPlain) return createConnection(ProposedFeatures.all, dropCancelled)
  const input = framedInput(process.stdin)
  input.on('error', error => process.stderr.write(`foretell: ${error.message}\n`))
  return createConnection(ProposedFeatures.all, input, process.stdout, dropCancelled)
}

serve(connect(), (connection, client) => {
  const throughClient = client.clientFiles ? clientFiles(connection) : undefined
  const filesOf = (uri: string) => (uri.startsWith('file:') || !throughClient ? onDisk : throughClient)
  return {
    mayMatter: isRead,
    listFiles: (folder, at) => filesOf(folder).listFiles(folder, at),
    readFile: uri => filesOf(uri).readFile(uri),
    readNamed: (uri, folder) => filesOf(uri).readNamed(uri, folder),
    after: (milliseconds, run) => {
      const timer = setTimeout(run, milliseconds)
      return () => clearTimeout(timer)
    },
    filesAt,
    keepPage,
    today,
  }
})
