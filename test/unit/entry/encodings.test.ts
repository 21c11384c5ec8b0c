/**
 * Tests that files are decoded as the real programs decode them. SnakeYAML accepts UTF-8, and UTF-16 with a byte order
 * mark, and rejects a file with a single invalid byte.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { baseName } from '../../../server/src/core/source/source-file.ts'
import { exampleHostConfig } from '../../support/example-mesh.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { createTempFolder } from './temp-folder.ts'

const yaml = 'cluster_name: prod\nnum_tokens: 16\nnum_tokns: 16\n# caf\u00e9\n'
const littleEndian = Buffer.from(`\ufeff${yaml}`, 'utf16le')
const checkArgv = ['check', '--format', 'concise', '--fail-on', 'never', '.']

test.each([
  ['UTF-8', Buffer.from(yaml)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${yaml}`)],
  ['UTF-16, little endian', littleEndian],
  ['UTF-16, big endian', Buffer.from(littleEndian).swap16()],
])('reads %s', async (_, bytes) => {
  const { output } = await createTempFolder({ 'cassandra.yaml': bytes }).foretell(...checkArgv)
  expect(output).not.toContain('syntax/yaml-unreadable')
  expect(output).toContain('num_tokns')
})

test('rejects a Latin-1 byte even in a comment', async () => {
  const folder = createTempFolder({ 'cassandra.yaml': Buffer.from(yaml, 'latin1') })
  expect((await folder.foretell(...checkArgv)).output).toMatch(
    /cassandra.yaml:4:6: error syntax\/yaml-unreadable .*not valid UTF-8/,
  )
  writeFileSync(
    join(folder.path, 'cassandra.yaml'),
    '# \ufffd is a character like others\ncluster_name: a\nnum_tokens: 1\n',
  )
  expect((await folder.foretell(...checkArgv)).output).not.toContain('syntax/yaml-unreadable')
})

test('--fix preserves the encoding', async () => {
  const unusedSuppression = '# foretell: ignore disk/failures-ignored it is set below\n'
  const text = `\ufeffcluster_name: prod\nnum_tokens: 16\n${unusedSuppression}disk_failure_policy: stop\n`
  const folder = createTempFolder({ 'cassandra.yaml': Buffer.from(text, 'utf16le') })
  await folder.foretell('check', '--fix', '--fail-on', 'never', '.')
  const fixedText = readFileSync(join(folder.path, 'cassandra.yaml')).toString('utf16le')
  expect(fixedText).toContain('\ufeffcluster_name: prod')
  expect(fixedText).not.toContain('foretell')
})

const toBom = (text: string) => Buffer.from(`\ufeff${text}`)
const toUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')
const toBareUtf16 = (text: string) => Buffer.from(text, 'utf16le').swap16()
const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
const plainFiles: Readonly<Record<string, string>> = {
  ...Object.fromEntries(healthyCluster(1, 1)),
  'dc1/db1/wg0.conf': exampleHostConfig(1, 2),
  'dc1/db1/jvm-server.options': '-Djavax.net.ssl.keyStorePassword=hunter2hunter2\n',
  'dc1/db1/jvm11-server.options': '# Options\n-Xss256k\n',
  'dc1/db1/cassandra-env.sh': 'JMX_PORT="7199"\n',
  'schema.cql': schema,
  'more.sql': schema.replace('shop', 'more'),
}

test.each([
  ['a byte order mark', toBom, ['cassandra-env.sh', 'cassandra-rackdc.properties', 'jvm-server.options', 'wg0.conf']],
  [
    'UTF-16',
    toUtf16,
    ['cassandra-env.sh', 'cassandra-rackdc.properties', 'jvm-server.options', 'jvm11-server.options', 'wg0.conf'],
  ],
  ['UTF-16 without a mark', toBareUtf16, Object.keys(plainFiles).map(baseName)],
])('%s adds one finding to each file whose program rejects it, and changes nothing else', async (_, encode, names) => {
  const plain = await createTempFolder(plainFiles).foretell(...checkArgv)
  const folder = createTempFolder(
    Object.fromEntries(Object.entries(plainFiles).map(([path, text]) => [path, encode(text)])),
  )
  const lines = (await folder.foretell(...checkArgv)).output.split('\n')
  expect(lines.filter(line => !line.includes('syntax/unsupported-encoding'))).toEqual(plain.output.split('\n'))
  const { output } = await folder.foretell('check', '--format', 'json', '--select', 'syntax/unsupported-encoding')
  const reported = [...output.matchAll(/"file": "(.+)"/g)].map(match => baseName(match[1]!))
  expect(reported.sort()).toEqual([...names].sort())
  expect((await folder.foretell('check')).output).not.toContain('hunter2')
})
