/** Tests the compile cache of the built servers. Requires `npm run build`. Only Node 22.8 and later have the cache. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import nodeModule from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import {
  createProtocolConnection,
  type PublishDiagnosticsParams,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node'

const dist = join(import.meta.dirname, '../../../dist')
const hasCache = 'flushCompileCache' in nodeModule
const isLinux = process.platform === 'linux'

let home = ''
let cache = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'foretell-'))
  cache = join(home, 'foretell')
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

/** Starts a server, expects its finding on a misspelled setting, and kills it as an editor may. Returns its log. */
async function expectWorkingServer(env: NodeJS.ProcessEnv = {}, command = ['server.cjs']): Promise<string> {
  const [file, ...args] = command
  const child = spawn(process.execPath, [join(dist, file!), ...args], {
    cwd: home,
    env: { XDG_CACHE_HOME: home, ...env },
  })
  const closed = once(child, 'close')
  let stderr = ''
  child.stderr.on('data', chunk => {
    stderr += chunk
  })

  const client = createProtocolConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin))
  const published = new Promise<PublishDiagnosticsParams>(resolve =>
    client.onNotification('textDocument/publishDiagnostics', resolve),
  )
  client.listen()
  await client.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {} })
  await client.sendNotification('initialized', {})
  const text = 'cluster_name: shop\nlisten_address: 10.0.0.1\nconcurrent_reeds: 32\n'
  await client.sendNotification('textDocument/didOpen', {
    textDocument: { uri: 'file:///db1/cassandra.yaml', languageId: 'yaml', version: 1, text },
  })
  const { diagnostics } = await published

  client.dispose()
  child.kill('SIGKILL')
  await closed
  expect(diagnostics.map(({ code }) => code)).toContain('settings/unknown-key')
  if (!env.NODE_DEBUG_NATIVE) expect(stderr).toBe('')
  return stderr
}

const listEntries = () =>
  readdirSync(home, { recursive: true, encoding: 'utf8' })
    .map(path => join(home, path))
    .filter(path => statSync(path).isFile())

const withLog = { NODE_DEBUG_NATIVE: 'COMPILE_CACHE' }
const coreIsAccepted = /core\.cjs was accepted/

test.runIf(isLinux && !('enableCompileCache' in nodeModule))('a Node without the cache writes nothing', async () => {
  await expectWorkingServer()
  expect(readdirSync(home)).toEqual([])
})

describe.runIf(isLinux && hasCache)('with a compile cache', () => {
  test.each([[['server.cjs']], [['cli.cjs', 'lsp']]])('%j loads the core from it after a kill', async command => {
    expect(await expectWorkingServer(withLog, command)).not.toMatch(coreIsAccepted)
    expect(await expectWorkingServer(withLog, command)).toMatch(coreIsAccepted)
    expect(statSync(cache).mode & 0o777).toBe(0o700)
  })

  test.each<[string, (bytes: Buffer) => Buffer]>([
    ['empty', () => Buffer.alloc(0)],
    ['cut off', bytes => bytes.subarray(0, bytes.length >> 1)],
    ['overwritten', bytes => bytes.fill(0xab, bytes.length >> 1)],
  ])('an entry that is %s is replaced', async (_, damage) => {
    await expectWorkingServer()
    expect(listEntries()).toHaveLength(1)
    for (const path of listEntries()) writeFileSync(path, damage(readFileSync(path)))

    await expectWorkingServer()
    expect(await expectWorkingServer(withLog)).toMatch(coreIsAccepted)
  })

  test('a folder that cannot be created changes nothing', async () => {
    writeFileSync(cache, '')
    await expectWorkingServer()
    expect(listEntries()).toEqual([cache])
  })

  test('an entry that cannot be written changes nothing', async () => {
    await expectWorkingServer()
    // Unlike a read-only folder, this also stops root.
    const [entry] = listEntries()
    rmSync(entry!)
    mkdirSync(entry!)

    await expectWorkingServer()
    expect(await expectWorkingServer(withLog)).not.toMatch(coreIsAccepted)
  })

  test.each<[string, () => void]>([
    ['its group can write to', () => chmodSync(cache, 0o770)],
    ['anyone can add to', () => chmodSync(cache, 0o1777)],
    ['anyone can replace', () => chmodSync(home, 0o777)],
  ])('a folder that %s is not read', async (_, share) => {
    await expectWorkingServer()
    share()
    expect(await expectWorkingServer(withLog)).not.toMatch(coreIsAccepted)
  })

  test.runIf(process.geteuid?.() === 0)("root does not read a cache in another user's home", async () => {
    await expectWorkingServer()
    chownSync(home, 1000, 1000)
    expect(await expectWorkingServer(withLog)).not.toMatch(coreIsAccepted)
  })

  test.each([{ NODE_DISABLE_COMPILE_CACHE: '1' }, { XDG_CACHE_HOME: 'relative' }])('%j writes nothing', async env => {
    await expectWorkingServer(env)
    expect(readdirSync(home)).toEqual([])
  })
})
