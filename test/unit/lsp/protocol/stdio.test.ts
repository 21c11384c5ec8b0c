/**
 * Tests the built server as an editor starts it: a process with standard input and output, and files on disk. Requires
 * `npm run build`.
 */
import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { createProtocolConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-languageserver/node'
import { statusNotification, type WorkspaceStatus } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { createLink } from '../../../support/platform.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

const dist = join(import.meta.dirname, '../../../../dist')

test.each([
  ['server.cjs', ['--stdio']],
  ['server.cjs', []],
  ['foretell.cjs', ['lsp', '--stdio']],
  ['cli.cjs', ['lsp', '--stdio']],
])(
  '%s %s reads the folder from disk, skips ignored files and symbolic links, and exits on request',
  async (file, args) => {
    const folder = mkdtempSync(join(tmpdir(), 'foretell '))
    const write = (path: string, text: string) => {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text)
    }
    try {
      for (const [path, text] of Object.entries(createTwoDcFiles())) write(path, text)
      write('.git/HEAD', '')
      write('.gitignore', 'old/\n')
      write('old/db9/cassandra.yaml', createTwoDcFiles()['dc1/db11/cassandra.yaml']!)
      write('dc1/db11/big.conf', '\u0000'.repeat(1000))
      createLink(folder, join(folder, 'dc1/again'))
      const child = spawn(process.execPath, [join(dist, file), ...args], { stdio: ['pipe', 'pipe', 'inherit'] })
      const exited = new Promise<number | null>(resolve => child.once('exit', resolve))
      const earlyExit = exited.then(code => Promise.reject(new Error(`the server stopped with ${code}: npm run build`)))
      earlyExit.catch(() => undefined)
      const client = createProtocolConnection(
        new StreamMessageReader(child.stdout),
        new StreamMessageWriter(child.stdin),
      )
      const status = new Promise<WorkspaceStatus>(resolve => client.onNotification(statusNotification, resolve))
      client.listen()
      const initialized = client.sendRequest('initialize', {
        processId: process.pid,
        rootUri: pathToFileURL(folder).href,
        capabilities: {},
        workspaceFolders: null,
      })
      await Promise.race([initialized, earlyExit])
      await client.sendNotification('initialized', {})
      expect(await status).toMatchObject({ nodes: 6, datacenters: 2, clusters: 1, keyspaces: 1 })
      await client.sendRequest('shutdown')
      await client.sendNotification('exit')
      expect(await exited).toBe(0)
      client.dispose()
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  },
)
