/** Tests `foretell new` on disk, and `--sketch`. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { derivePublicKey } from '../../../server/src/core/syntax/wireguard/keys.ts'
import { createClusterWriter } from '../../../server/src/entry/cluster-writer.ts'
import { createSandboxedCliRunner } from '../../../server/src/entry/sandboxed-host.ts'
import { mcpTools } from '../../../server/src/mcp/tools.ts'
import { runCommand } from '../cli/run-command.ts'
import { createTempFolder } from '../entry/temp-folder.ts'

const twoSites = ['--datacenters', 'east:3,west:3']
const listEntries = (folder: string): string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

describe('foretell new', () => {
  test('keeps each private key in one private file, and gives its public key to the peers', async () => {
    const { path, foretell } = createTempFolder({})
    const { status, output } = await foretell('new', '.', ...twoSites)
    expect(status).toBe(0)
    const read = (name: string) => readFileSync(join(path, name), 'utf8')
    const files = listEntries(path).filter(name => statSync(join(path, name)).isFile())
    const keyFiles = files.filter(name => name.endsWith('.key'))
    expect(new Set(keyFiles.map(read)).size).toBe(6)
    for (const [index, name] of keyFiles.entries()) {
      const key = read(name).trim()
      if (process.platform !== 'win32') expect(statSync(join(path, name)).mode & 0o777).toBe(0o600)
      expect(files.filter(other => read(other).includes(key))).toEqual([name])
      expect(output).not.toContain(key)
      expect(read(`hosts/db${index === 0 ? 2 : 1}/wg0.conf`)).toContain(
        `# db${index + 1}\n[Peer]\nPublicKey = ${derivePublicKey(key)}\n`,
      )
    }
    expect(read('.gitignore')).toMatch(/^\*\.key$/m)
    expect(await foretell('check', '--fail-on', 'warning', '--require-complete')).toMatchObject({ status: 0 })
  })

  test('writes a weak design, says what it does not survive, and asserts only the rest', async () => {
    const { path, foretell } = createTempFolder({})
    const { status, output } = await foretell('new', 'a/b', '--datacenters', 'east:3,west:2', '--network', 'gateways')
    expect(status).toBe(0)
    expect(output).toMatch(/FAIL +If any node( or rack)? in west is lost/)
    expect(readFileSync(join(path, 'a/b/README.md'), 'utf8')).toMatch(
      /does not survive\n\n\* If any node( or rack)? in west is lost/,
    )
    expect(readFileSync(join(path, 'a/b/foretell.yaml'), 'utf8')).toContain(
      '# Not met by this design: every keyspace survives any 1 node',
    )
    expect(await foretell('check', 'a/b')).toMatchObject({ status: 0 })
  })

  test('writes no tunnel that would have no peer', async () => {
    const { path, foretell } = createTempFolder({})
    const { output } = await foretell('new', '.', '--datacenters', 'east:3', '--network', 'gateways')
    expect(output).toContain('nothing for a tunnel to connect')
    expect(listEntries(path).filter(name => name.includes('wg0'))).toEqual([])
  })

  test('the plans that its README names, and those that add nodes, work on the result', async () => {
    const { foretell } = createTempFolder({})
    await foretell('new', '.', ...twoSites)
    for (const plan of ['internode-encryption --to all', 'client-encryption --to on'])
      expect(await foretell('plan', ...plan.split(' '))).toMatchObject({ status: 0 })
    const host = ['--dc', 'east', '--new', 'db7=10.1.0.14,r1,198.51.100.7']
    const { status, output } = await foretell('plan', 'add-node', ...host, '--format', 'json')
    expect(status).toBe(0)
    expect(output).toContain('hosts/db7/wg0.conf')
    // The name of the reference host's first peer is not part of the section that is copied.
    expect(output).not.toMatch(/# db\d\\n\+?\\n\+?# db\d/)
  })

  test.each([
    ['--datacenters east', 'NAME:NODES'],
    ['--datacenters east:3,', 'NAME:NODES'],
    ['--datacenters east:-1', 'NAME:NODES'],
    ['--datacenters east:0', 'at least one node'],
    ['--datacenters east:3,East:3', 'listed twice'],
    ['--datacenters ../up:3', 'ASCII letters'],
    ['--datacenters class:3', 'another meaning'],
    ['--datacenters east:150,west:51', 'more than 200 nodes'],
    [`--datacenters ${[...'abcdefghijk'].map(name => `${name}:1`)}`, 'more than 10 datacenters'],
    ['--cluster a#b', 'Invalid cluster name'],
    ['--keyspace my-app', 'Invalid keyspace name'],
    ['--keyspace system_auth', 'its own keyspaces'],
    ['--cassandra 3.0', 'Cassandra 3.0'],
    ['--subnet east=10.0.0.0/8 --subnet west=10.2.0.0/24', 'east (10.0.0.0/8) and west (10.2.0.0/24) overlap'],
    ['--subnet east=10.1.0.5/24', 'Did you mean 10.1.0.0/24?'],
    ['--subnet east=10.1.0.0/29', 'Use a /28'],
    ['--subnet east=127.0.0.0/24', 'cannot have'],
    ['--subnet east=fd00::/64', 'IPv4'],
    ['--subnet esat=10.1.0.0/24', 'east'],
    ['--subnet 10.1.0.0/24', 'east=10.1.0.0/24'],
    ['--subnet east=10.7.0.0/24 --endpoint db4=10.7.0.200', 'is in the subnet of east'],
    ['--endpoint db1=192.0.2.1,db2=192.0.2.1', 'same endpoint'],
    ['--endpoint db1=192.0.2.1:51820', 'without a port'],
    ['--endpoint db1=192.0.2', 'IP address or a host name'],
    ['--endpoint db1=localhost', 'cannot reach'],
    ['--network gateways --endpoint db1=192.0.2.1', 'gw-east'],
    ['--network none --endpoint db1=192.0.2.1', 'no tunnels'],
  ])('rejects %s, and writes nothing', async (options, message) => {
    const { path, foretell } = createTempFolder({})
    const result = await foretell('new', 'out', ...twoSites, ...options.split(' '))
    expect(result).toEqual({ status: 2, output: expect.stringContaining(message) })
    expect(listEntries(path)).toEqual([])
  })

  test.each([
    ['used', 'not empty'],
    ['used/.hidden', 'not a folder'],
    ['used/.hidden/below', 'not a folder'],
    ['dangling', 'not a folder'],
  ])('leaves %s as it is', async (target, message) => {
    const { path, foretell } = createTempFolder({ 'used/.hidden': 'mine', dangling: { to: 'nowhere' } })
    const before = listEntries(path)
    const result = await foretell('new', target, '--datacenters', 'east:1')
    expect(result).toEqual({ status: 2, output: expect.stringContaining(message) })
    expect(listEntries(path)).toEqual(before)
  })

  test('writes into a repository that has no files yet', async () => {
    const { path, foretell } = createTempFolder({ 'fresh/.git/HEAD': 'ref: refs/heads/main\n' })
    expect(await foretell('new', 'fresh', '--datacenters', 'east:1')).toMatchObject({ status: 0 })
    expect(readdirSync(join(path, 'fresh'))).toEqual(expect.arrayContaining(['.git', 'schema.cql']))
  })

  test.each(['.', 'new/below'])('leaves nothing behind if a write to %s fails halfway', target => {
    const { path } = createTempFolder({})
    const files = ['first', 'x'.repeat(300)].map(name => ({ path: name, text: '' }))
    expect(createClusterWriter(path).writeFolder(target, files)).toBeDefined()
    expect(listEntries(path)).toEqual([])
  })
})

describe('--sketch', () => {
  const brokenFolder = new Map([
    ['foretell.yaml', '{'],
    ['cassandra.yaml', 'cluster_name: other'],
  ])
  const run = (command: string) => runCommand(command.split(' '), brokenFolder)

  test('ignores the folder, and takes the names of the cluster and keyspace from the options', async () => {
    const { status, output } = await run(
      'simulate --sketch east:3,west:3 --lose dc:east --cluster orders --keyspace shop --require-complete --format json',
    )
    expect(status).toBe(0)
    expect(JSON.parse(output).clusters).toMatchObject([{ cluster: 'orders', result: 'ok' }])
  })

  test.each([
    ['east:3,west:3 --lose db4', 0],
    ['east:3,west:3 --lose db4 --replication east:3,west:2', 1],
    ['east:3,west:3 --lose db4 --lose db5 --replication east:3', 0],
    ['east:3,west:3 --lose dc:west --level QUORUM', 1],
    ['east:3,west:3,north:3 --lose dc:west --level QUORUM', 0],
    ['east:5 --lose db1 --lose db2 --replication 5', 0],
    ['east:3 --lose db1 --replication SimpleStrategy:2', 1],
  ])('simulate --sketch %s has the status %i', async (options, status) => {
    expect(await run(`simulate --fail-on-outage --sketch ${options}`)).toMatchObject({ status, errorOutput: '' })
  })

  test('a report has the replication of the sketch', async () => {
    const { status, files } = await run('report -o page.html --sketch east:3,west:3 --replication east:3,west:2')
    expect(status).toBe(0)
    expect(files.get('page.html')).toContain('RF east: 3, west: 2')
  })

  test.each([
    ['resilience hosts --sketch east:3', 'the path "hosts"'],
    ['resilience --sketch east:3 --config foretell.yaml', '--config'],
    ['resilience --sketch east:3 --replication west:3', 'west'],
    ['report -o page.html --sketch east:3 --base HEAD', '--base'],
    ['report -o page.html --replication 3', 'needs --sketch'],
  ])('rejects %s', async (command, message) => {
    expect(await run(command)).toMatchObject({ status: 2, errorOutput: expect.stringContaining(message) })
  })

  test.each([
    'resilience --verbose --sketch east:3,west:2',
    'resilience --sketch east:3 --replication 5',
    'simulate --verbose --lose db1 --sketch east:3',
    'report -o page.html --sketch east:3,west:2',
  ])('%s prints no command that needs files', async command => {
    const { status, output, files } = await run(command)
    expect(status).toBe(0)
    expect(output + (files.get('page.html') ?? '')).not.toMatch(/foretell (?:plan|check|diff|resilience)/)
  })

  test('is an input of the MCP tools', async () => {
    const argv = mcpTools.find(({ name }) => name === 'resilience')!.toArgv({ sketch: 'east:3,west:3' })
    const { output } = await createSandboxedCliRunner(createTempFolder({}).path)(argv)
    expect(output).toContain('6 nodes in 2 datacenters')
  })
})
