/** A backup is no host, and a copy that is meant to become one holds up only itself. */
import { describe, expect, test } from 'vitest'
import { copyFiles, listOpenGates, meshed, open, run, savedOutput } from './workspaces.ts'

const running = meshed + savedOutput
const listMajor = (fixture: string) =>
  open(fixture).check.findings.flatMap(({ severity, rule }) => (/error|warning/.test(severity) ? rule : []))
const countNodes = (fixture: string) =>
  open(fixture)
    .nodes()
    .clusters.flatMap(({ nodes }) => nodes).length

describe.each([
  ...[
    'db1.bak',
    'db1 copy',
    'db1 - Copy (2)',
    'Copy of db1',
    'db1 (2)',
    'db1.20261201',
    'db1-2026-12-01',
    'db1old',
  ].map(name => ['dc1/db1/', `dc1/${name}/`]),
  ['dc1/db1/', 'dc1/db1/backup/'],
  ['dc1/db1/', 'backups/2026-12-01/db1/'],
  ['dc1/', 'dc1.orig/'],
  ['dc1/db1/wg0.conf', 'dc1/db1/wg0.old.conf'],
  ['dc1/db1/wg0.conf', 'dc1/db1/wg0 (1).conf'],
  ['dc1/db1/cassandra.yaml', 'dc1/db1/cassandra (1).yaml'],
  ['dc1/db1/cassandra.yaml', 'dc1/db1/cassandra.20261201.yaml'],
  ['dc1/db1/cassandra.yaml', 'archive/first/cassandra.yaml'],
])('a copy of %s as %s', (from, to) => {
  const fixture = running + copyFiles(meshed, from, to)

  test('changes no finding and no gate', () => {
    // A private key in a backup is as public as one in its original.
    expect(listMajor(fixture).filter(rule => rule !== 'security/committed-key')).toEqual([])
    expect(listOpenGates(fixture)).toEqual(['db1', 'db2', 'db3'])
  })

  test('is explained by nodes', async () => {
    expect(await run('nodes', fixture)).toContain('is a backup of dc1/db1/')
  })
})

const moveTo = (text: string) => text.replace(/(?<=address: |Address = )10\.20\.1\.11/g, '10.20.1.14')

test.each([
  ['has no mark', copyFiles(meshed, 'dc1/db1/', 'dc1/golden/')],
  ['has its own address', copyFiles(meshed, 'dc1/db1/', 'dc1/db1 (2)/', moveTo)],
  [
    'has its own address in one file so far',
    copyFiles(meshed, 'dc1/db1/', 'dc1/db1 (2)/', text => (text.includes('[Interface]') ? moveTo(text) : text)),
  ],
  ['has no original of its name', copyFiles(meshed, 'dc1/db1/', 'dc1/db4 (2)/')],
  [
    'is named in foretell.yaml',
    `${copyFiles(meshed, 'dc1/db1/', 'dc1/db1.bak/')}#- foretell.yaml\nnodes: { db1.bak: { cores: 4 } }\n`,
  ],
])('a folder that %s is a host', (_, copy) => {
  expect(countNodes(meshed + copy)).toBe(4)
})

test('a file that a deployment reads is no backup', () => {
  const compose = `#- compose.yaml
services:
  spare:
    image: cassandra:5.0
    volumes: ["./dc1/db1.bak/cassandra.yaml:/etc/cassandra/cassandra.yaml"]
`
  const { notNodes } = open(
    meshed + copyFiles(meshed, 'dc1/db1/cassandra.yaml', 'dc1/db1.bak/cassandra.yaml') + compose,
  ).nodes()
  expect(notNodes).toEqual([])
})

test('migrations and saved output in the folder of a backup still count', () => {
  const script = "CREATE KEYSPACE extra WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};"
  const copy = copyFiles(meshed, 'dc1/db1/', 'dc1/db1.bak/')
  expect(listOpenGates(`${meshed}${copy}#- dc1/db1.bak/V2__extra.cql\n${script}\n`)).toEqual([])
  expect(listOpenGates(meshed + copy + savedOutput.replace('cluster.txt', 'dc1/db1.bak/cluster.txt'))).toHaveLength(3)
})

test('an unreadable file in a backup leaves nothing unknown', () => {
  const damage = (text: string) => (text.includes('cluster_name') ? `a: [\n${text}` : text)
  expect(listOpenGates(running + copyFiles(meshed, 'dc1/db1/', 'dc1/db1.bak/', damage))).toHaveLength(3)
})
