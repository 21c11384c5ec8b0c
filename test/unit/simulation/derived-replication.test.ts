/** Tests what a paste alone tells: the replication in `Owns`, the members of a deployment, and outputs without nodes. */

import { expect, test } from 'vitest'
import { findKeyspaceArgument } from '../../../server/src/core/syntax/saved-output/command-line.ts'
import { formatVerdict } from '../../support/verdict-text.ts'
import { runCommand } from '../cli/run-command.ts'
import { createKeyspace, runText, simulate } from './simulation-fixtures.ts'

/** Each row is a state, a share and a rack. */
function formatStatus(datacenters: Record<string, string[]>, { command = 'nodetool status', load = '12 GiB' } = {}) {
  const blocks = Object.entries(datacenters).map(([name, rows], site) => {
    const lines = rows.map((row, index) => {
      const [state, share, rack] = row.split(' ')
      return `${state}  10.0.${site}.${index + 1}  ${load}  16  ${share}%  ...  ${rack}\n`
    })
    return `Datacenter: ${name}\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n${lines.join('')}\n`
  })
  return `$ ${command}\n${blocks.join('')}`
}

const ask = (status: string) => simulate({ 'status.txt': status }, '--no-auth')
const rfTwo = { dc1: ['DN 66.7 a', 'UN 66.7 b', 'UN 66.6 c'] }

test.each([
  ['one replica', { dc1: ['DN 33.3 a', 'UN 33.3 a', 'UN 33.4 a'] }, 'fails', 'RF dc1: 1 (derived'],
  ['two replicas', rfTwo, 'fails', 'RF dc1: 2 (derived'],
  ['three replicas', { dc1: ['DN 75.0 a', 'UN 75.0 a', 'UN 75.0 a', 'UN 75.0 a'] }, 'ok', 'RF dc1: 3 (derived'],
  [
    'a sum over the cluster',
    { a: ['UN 80.0 r', 'UN 70.0 r'], b: ['UN 75.0 r', 'UN 75.0 r'] },
    'fails',
    'SimpleStrategy',
  ],
  ['a rack with two replicas', { dc1: ['UN 75.0 a', 'UN 75.0 a', 'UN 75.0 b', 'UN 75.0 c'] }, 'ok', 'SimpleStrategy'],
  ['no replicas', { dc1: ['UN 0.0 a'] }, 'fails', 'no replicas'],
])('the column shows %s', async (_, datacenters, result, text) => {
  const answer = await ask(formatStatus(datacenters))
  expect([answer.result, formatVerdict(answer)]).toEqual([result, expect.stringContaining(text)])
})

const fourRacks = [...'aabbccdd'].map(rack => `UN 37.5 ${rack}`)
const threeRacks = formatStatus({ dc1: [...'aabbcc'].map(rack => `UN 50.0 ${rack}`) })

test.each([
  ['more racks than replicas', formatStatus({ dc1: fourRacks }), 'rack:dc1/a', 'unknown'],
  ['two nodes of a rack', formatStatus({ dc1: fourRacks }), '10.0.0.1 --lose 10.0.0.2', 'unknown'],
  ['evenly spaced single tokens', threeRacks.replaceAll('  16  ', '  1  '), 'rack:dc1/a', 'unknown'],
  ['one node', formatStatus({ dc1: fourRacks }), '10.0.0.1', 'ok'],
  ['a level that any placement meets', formatStatus({ dc1: fourRacks }), 'rack:dc1/a --level ONE', 'ok'],
  ['one replica in each rack', threeRacks, 'rack:dc1/a', 'ok'],
  ['whole replicas in each datacenter', formatStatus({ dc1: fourRacks, dc2: fourRacks }), 'rack:dc1/a', 'ok'],
])('rack awareness is not taken for granted: %s', async (_, status, target, expected) => {
  const answer = await simulate({ 'status.txt': status }, `--no-auth --lose ${target}`)
  expect([answer.result, formatVerdict(answer).includes('SimpleStrategy')]).toEqual([expected, expected === 'unknown'])
})

test('a remark after a rack gives no all-clear', async () => {
  const status = formatStatus({ dc1: [...'aabb'].map(rack => `UN 75.0 ${rack}`) }).replace('b\n\n', 'b (new)\n')
  const files = { 'status.txt': status, 'schema.cql': createKeyspace('shop', { dc1: 3 }) }
  expect((await simulate(files, '--no-auth --lose rack:dc1/a')).result).toBe('unknown')
})

test('an empty cluster may show a system keyspace, unless the command names another', async () => {
  expect((await ask(formatStatus(rfTwo, { load: '90 KiB' }))).result).toBe('unknown')
  const named = await ask(formatStatus(rfTwo, { load: '90 KiB', command: 'nodetool status carts' }))
  expect(named).toMatchObject({ result: 'fails', headline: expect.stringContaining('keyspace carts') })
})

test('plain ownership and that of a system keyspace tell nothing', async () => {
  const plain = formatStatus({ dc1: ['DN 33.3 a', 'UN 33.3 a', 'UN 33.4 a'] }).replace(' (effective)', '')
  for (const status of [plain, formatStatus(rfTwo, { command: 'nodetool status system_auth' })])
    expect(formatVerdict(await ask(status))).toMatch(
      /works\. .* use LOCAL_QUORUM, and that the keyspace has RF dc1: 3\.$/,
    )
})

test('check reports the requests that fail at the derived replication', async () => {
  expect(await runText({ 'status.txt': formatStatus(rfTwo) }, 'check')).toMatch(/and requests\s+fail/)
})

test.each([
  ['$ nodetool status shop', 'shop'],
  ['kubectl exec db-0 -- nodetool -u admin status -r -- shop | tee out', 'shop'],
  ['(nodetool status; nodetool ring) > cluster.txt', undefined],
  ['nodetool status | grep UN', undefined],
  ['nodetool status output', undefined],
  ['nodetool status on every node', undefined],
])('the keyspace of `%s` is %s', (line, keyspace) => {
  expect(findKeyspaceArgument(line, 'status')).toBe(keyspace)
})

test('three rings are not called two', async () => {
  const rings = [1, 2, 3].map(last => formatStatus({ dc1: ['UN 100.0 a'] }).replace('10.0.0.1', `10.0.0.${last}`))
  expect(await runText({ 'status.txt': rings.join('') }, 'check')).toContain('The nodes run as 3 separate clusters')
})

test('a table of keyspaces is checked without a cluster', async () => {
  const row = "events | {'class': 'org.apache.cassandra.locator.SimpleStrategy', 'replication_factor': '1'}"
  const table = ` keyspace_name | replication\n---------------+------------\n        ${row}\n\n(1 rows)\n`
  expect(await runText({ 'keyspaces.txt': table }, 'check')).toContain('Keyspace events has RF 1')
})

test('a DESCRIBE with its prompt is read from standard input', async () => {
  const replication = "{'class': 'SimpleStrategy', 'replication_factor': '1'}"
  const stdin = `cqlsh> describe keyspace x\n\nCREATE KEYSPACE x WITH replication = ${replication}  AND durable_writes = true;\n`
  expect((await runCommand(['check', '-'], [], { standardInput: stdin })).output).toContain('Keyspace x has RF 1')
})

test('wg showconf is compared with the file of its interface', async () => {
  const peer = '[Peer]\nPublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\nAllowedIPs = 10.20.1.12/32'
  const files = {
    'db1/wg0.conf': `[Interface]\nAddress = 10.20.1.11/24\nListenPort = 51820\n\n${peer}\n`,
    'db1/running.txt': `$ sudo wg showconf wg0\n[Interface]\nListenPort = 51820\n\n${peer}, 10.30.0.0/24\n`,
  }
  expect(await runText(files, 'check --verbose')).toMatch(/live\/drift-tunnel.*will remove `?10\.30\.0\.0\/24/s)
})
