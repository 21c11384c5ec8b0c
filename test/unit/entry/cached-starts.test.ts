/** The installed command and the servers answer alike, whatever is in the code cache. Requires `npm run build`. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import {
  createProtocolConnection,
  type PublishDiagnosticsParams,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node'
import { share } from '../../support/test-size.ts'

const root = join(import.meta.dirname, '../../..')
const samples = readdirSync(join(root, 'samples'), { withFileTypes: true }).filter(entry => entry.isDirectory())

let home = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'foretell-'))
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

const listCaches = () => readdirSync(join(home, 'foretell')).map(name => join(home, 'foretell', name))

/** Starts a server, and waits for its finding on a misspelled setting. Returns a function that kills it. */
async function startServer(command: string[]) {
  const child = spawn(process.execPath, command, { env: { XDG_CACHE_HOME: home } })
  const closed = once(child, 'close')
  const client = createProtocolConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin))
  const published = new Promise<PublishDiagnosticsParams>(resolve =>
    client.onNotification('textDocument/publishDiagnostics', resolve),
  )
  const kill = async () => {
    client.dispose()
    child.kill('SIGKILL')
    await closed
  }
  onTestFinished(kill)

  client.listen()
  await client.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {} })
  await client.sendNotification('initialized', {})
  const text = 'cluster_name: wombat\nlisten_address: 10.0.0.1\nwombat_reads: 32\n'
  await client.sendNotification('textDocument/didOpen', {
    textDocument: { uri: 'file:///wombat/cassandra.yaml', languageId: 'yaml', version: 1, text },
  })
  expect((await published).diagnostics.map(({ code }) => code)).toContain('settings/unknown-key')
  return kill
}

describe.runIf(process.platform === 'linux')('with the code cache', () => {
  test.each(share(samples.map(({ name }) => name)))('an empty, a filled and a damaged one agree on %s', name => {
    const check = (program: string) => {
      const options = { cwd: join(root, 'samples', name), env: { XDG_CACHE_HOME: home }, encoding: 'utf8' as const }
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        [join(root, 'dist', program), 'check', '--verbose'],
        options,
      )
      return { status, stdout, stderr }
    }
    const expected = check('cli.cjs')
    expect(expected.stdout).not.toBe('')
    expect(readdirSync(home)).toEqual([])

    expect([check('foretell.cjs'), check('foretell.cjs')]).toEqual([expected, expected])

    const cache = listCaches()[0]!
    writeFileSync(cache, readFileSync(cache).fill(0xab, 1_000_000, 2_000_000))
    expect(check('foretell.cjs')).toEqual(expected)
  })

  test('a server saves its code but no text before it is killed, and `foretell lsp` needs no cli.cjs', async () => {
    for (const name of ['foretell.cjs', 'server.cjs', 'lsp.cjs', 'core.cjs'])
      cpSync(join(root, 'dist', name), join(home, name))

    const kill = await startServer([join(home, 'server.cjs')])
    const listSaved = () => listCaches().filter(path => /-[0-9a-f]+\.code-cache$/.test(path))
    await expect.poll(listSaved, { timeout: 120_000 }).toHaveLength(2)
    await kill()

    expect(listCaches().filter(cache => readFileSync(cache).includes('wombat'))).toEqual([])

    for (const cache of listCaches()) utimesSync(cache, 0, 0)
    await (await startServer([join(home, 'foretell.cjs'), 'lsp']))()
    for (const cache of listCaches()) expect(statSync(cache).mtimeMs).toBeGreaterThan(0)
  })
})
