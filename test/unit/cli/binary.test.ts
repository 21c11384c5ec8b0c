/**
 * Tests the built CLI on a real file system: exit status, colors, standard input and malformed input. Requires `npm run
 * build`.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { healthyCluster } from '../../support/fixture.ts'
import { requirePosixTools } from '../../support/platform.ts'
import { isFullSize, share } from '../../support/test-size.ts'

beforeEach(requirePosixTools)

const binary = join(import.meta.dirname, '../../../dist/cli.cjs')
let root = ''
const write = (path: string, text: string | Buffer) => {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}
const foretell = (argv: readonly string[], { input = '', env = {} as Record<string, string>, cwd = root } = {}) =>
  spawnSync(process.execPath, [binary, ...argv], {
    cwd,
    input,
    encoding: 'utf8',
    env: { PATH: process.env.PATH ?? '', ...env },
    maxBuffer: 2 ** 28,
  })

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'foretell-'))
  for (const [path, text] of healthyCluster(1, 3)) write(`good/${path}`, text)
  write('bad/foretell.yaml', 'longestOutage: soon\n')
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

test('exits with 0 for no errors, 1 for errors and 2 for a missing path', () => {
  expect(foretell(['check', 'good'])).toMatchObject({ status: 0, stderr: '' })
  expect(foretell(['check', 'bad'])).toMatchObject({ status: 1, stderr: '' })
  expect(foretell(['check', 'nowhere'])).toMatchObject({ status: 2, stdout: '' })
})

describe.runIf(process.platform === 'linux')('on Linux', () => {
  test('writes all output to a slow pipe, keeps its status if the pipe closes, and exits with 2 on a full disk', () => {
    write(
      'long/cassandra.yaml',
      `cluster_name: a\nnum_tokens: 1\n${Array.from({ length: 400 }, (_, i) => `key_${i}: 1\n`).join('')}`,
    )
    // The later tests would analyze this file too.
    onTestFinished(() => rmSync(join(root, 'long'), { recursive: true }))
    const runWithRedirect = (redirect: string) =>
      spawnSync(
        'bash',
        ['-c', `set -o pipefail; "$0" "$1" check --format json long ${redirect}`, process.execPath, binary],
        { cwd: root, encoding: 'utf8' },
      )
    expect(JSON.parse(runWithRedirect('| (sleep 1; cat)').stdout).findings.length).toBeGreaterThan(400)
    expect(runWithRedirect('| head -1')).toMatchObject({ status: 1, stderr: '' })
    expect(runWithRedirect('> /dev/full').status).toBe(2)
  })
})

test('prints paths relative to the working directory, even below a foretell.yaml', () => {
  write('bad/deep/cassandra-rackdc.properties', '# foretell: ignore identity/none because\ndc=dc1\nrack=r1\n')
  const findings = JSON.parse(foretell(['check', '--format', 'json'], { cwd: join(root, 'bad/deep') }).stdout).findings
  expect(findings.map(({ file }: { file: string }) => file)).toContain('cassandra-rackdc.properties')
})

test('prints no colors to a pipe unless FORCE_COLOR is set, and NO_COLOR takes precedence', () => {
  const escapePrefix = '\u001b['
  expect(foretell(['check', 'bad']).stdout).not.toContain(escapePrefix)
  expect(foretell(['check', 'bad'], { env: { FORCE_COLOR: '1' } }).stdout).toContain(escapePrefix)
  expect(foretell(['check', 'bad'], { env: { FORCE_COLOR: '1', NO_COLOR: '1' } }).stdout).not.toContain(escapePrefix)
})

test.each([
  ['a usable cache directory', 'cache'],
  ['a cache directory that cannot be created', 'bad/foretell.yaml/cache'],
])('lsp --stdio runs until the client exits, with %s', async (_, cacheDirectory) => {
  const server = spawn(process.execPath, [binary, 'lsp', '--stdio'], {
    cwd: root,
    env: { ...process.env, XDG_CACHE_HOME: join(root, cacheDirectory) },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const send = (content: object) => {
    const text = JSON.stringify({ jsonrpc: '2.0', ...content })
    server.stdin.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`)
  }
  let output = ''
  server.stdout.on('data', chunk => {
    const previousOutput = output
    output += chunk
    const hasJustArrived = (text: string) => output.includes(text) && !previousOutput.includes(text)
    if (hasJustArrived('"id":1')) send({ id: 2, method: 'shutdown' })
    if (hasJustArrived('"id":2')) send({ method: 'exit' })
  })
  send({ id: 1, method: 'initialize', params: { processId: null, rootUri: null, capabilities: {} } })
  const [status] = await once(server, 'exit')
  expect(output).toContain('"serverInfo":{"name":"foretell"')
  expect(status).toBe(0)
})

test('reads a file from standard input', () => {
  const { stdout, status } = foretell(
    ['check', '--format', 'json', '--isolated', '--stdin', '--stdin-filename', 'foretell.yaml'],
    {
      input: 'asertions: []\n',
    },
  )
  expect(status).toBe(1)
  expect(JSON.parse(stdout).findings[0]).toMatchObject({ rule: 'syntax/foretell-unreadable', file: 'foretell.yaml' })
})

describe('reports malformed input without crashing', () => {
  const longText = 'x'.repeat(isFullSize ? 4 * 2 ** 20 : 2 ** 17)
  const fileNames = [
    'cassandra.yaml',
    'cassandra-rackdc.properties',
    'cassandra-topology.properties',
    'wg0.conf',
    'schema.cql',
    'jvm-server.options',
    'cassandra-env.sh',
    'foretell.yaml',
    'docker-compose.yml',
  ]
  const contents: readonly (readonly [string, string | Buffer])[] = [
    ['empty', ''],
    ['binary', Buffer.from(Array.from({ length: 4096 }, (_, i) => (i * 7919) % 256))],
    ['one long line', `cluster_name: ${longText}\nlisten_address: [Interface] CREATE KEYSPACE ${longText}`],
    ['brackets', `cluster_name: a\nlisten_address: b\nnodes: ${'['.repeat(200_000)}`],
    [
      'half',
      "cluster_name: prod\nlisten_address: \"10.0.0.1\n[Interface]\nPrivateKey = \nCREATE KEYSPACE shop WITH replication = {'class'",
    ],
    [
      'conflict',
      'cluster_name: a\nlisten_address: b\n<<<<<<< ours\nnum_tokens: 1\n=======\nnum_tokens: 2\n>>>>>>> theirs\n',
    ],
    ['other line breaks', 'cluster_name: a\rlisten_address: b\r\n\u2028num_tokens: 3\u0085'],
  ]
  test.each(share(contents))('%s', (name, content) => {
    const folder = `input-${name.replaceAll(' ', '-')}`
    const cwd = join(root, folder)
    for (const file of fileNames) write(`${folder}/${file}`, content)
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    const { status, stdout, stderr } = foretell(['check', '--format', 'json'], { cwd })
    const isBeyondLimit = name === 'brackets'
    const expectedErrors = isBeyondLimit ? /^(?:foretell: .*levels of nesting.*\n)+$/ : /^$/
    expect(isBeyondLimit ? [2] : [0, 1]).toContain(status)
    expect(stderr).toMatch(expectedErrors)
    expect(JSON.parse(stdout).version).toBe(1)
    expect(foretell(['check'], { cwd }).stderr).toMatch(expectedErrors)
  })
})

test('prints no secret in any output format', () => {
  const secrets = { key: 'yAnz5TF+lXXJte14tji3zlMNq+hd2rYUIgJBgB3fBmk=', password: 'hunter2-correct-horse' }
  write(
    'secret/db1/wg0.conf',
    `[Interface]\nPrivateKey = ${secrets.key}\nAdress = 10.0.0.1/24\n[Peer]\nPublicKey = ${secrets.key}x\nPresharedKey = ${secrets.key}\nAllowedIPs = 10.0.0.300/32\n`,
  )
  write(
    'secret/db1/cassandra.yaml',
    `cluster_name: a\nlisten_address: 10.0.0.1\nserver_encryption_options:\n  keystore_password: ${secrets.password}\n  keystore_pasword: ${secrets.password}\n`,
  )
  write('secret/schema.cql', `CREATE ROLE a WITH PASSWORD = '${secrets.password}' AND LOGINS = true;\n`)
  for (const format of ['pretty', 'json', 'sarif', 'github', 'markdown']) {
    const { stdout, stderr } = foretell(['check', '--format', format, 'secret'])
    for (const secret of Object.values(secrets)) expect(stdout + stderr, format).not.toContain(secret)
  }
})

test.each([['report', 'good'], ['lsp'], ['mcp']])('a copy of the single file says what %s lacks', (...argv) => {
  write('tools/foretell.cjs', readFileSync(binary))
  const { status, stderr } = spawnSync(process.execPath, ['tools/foretell.cjs', ...argv], {
    cwd: root,
    encoding: 'utf8',
  })
  expect(stderr).toMatch(/^foretell: This command needs \S+, which is not beside this copy of Foretell\. Install/)
  expect(status).toBe(2)
})
