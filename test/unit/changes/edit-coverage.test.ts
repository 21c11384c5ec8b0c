/** Tests that `diff` accounts for every edit: as a change or finding, as a proven no-op, or as not analyzed. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { allAspects } from '../../../server/src/core/source/not-analyzed.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { runCommand } from '../cli/run-command.ts'

const compose = `services:
  db1:
    image: cassandra:5.0
    environment:
      CASSANDRA_CLUSTER_NAME: shop
      CASSANDRA_SEEDS: db1,db2
  db2:
    image: cassandra:5.0
    environment:
      CASSANDRA_CLUSTER_NAME: shop
      CASSANDRA_SEEDS: db1,db2
  web:
    image: nginx:1.27
    environment:
      CASSANDRA_HOST: db1
`
const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 2};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, total int) WITH comment = 'orders' AND gc_grace_seconds = 864000;
`
const composeFiles = { 'compose.yaml': compose, 'schema.cql': schema }
const hostFiles = {
  ...Object.fromEntries(healthyCluster(1, 3)),
  'dc1/db1/cassandra-env.sh': 'MAX_HEAP_SIZE="8G"\nHEAP_NEWSIZE="800M"\n',
}
const readSample = (name: string) =>
  Object.fromEntries(
    readFolder(`samples/${name}`).flatMap(({ path, text }) => (path.endsWith('.txt') ? [] : [[path, text]])),
  )
const ansibleFiles = readSample('ansible-mesh')

type Files = Readonly<Record<string, string>>

function createReviewer(files: Files) {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  const before = workspace.snapshot()
  return (path: string, text: string) => {
    expect(text).not.toBe(files[path])
    const report = buildChangeReport(before, before.withTexts(new Map([[path, text]])), '2026-06-01')
    const reported = [
      ...report.changes.map(({ key }) => key),
      ...[...report.added, ...report.fixed].map(({ rule }) => rule),
    ]
    return { reported, notAnalyzed: report.coverage.notAnalyzed }
  }
}

const review = (files: Files, path: string, from: string | RegExp, to: string) =>
  createReviewer(files)(path, (files[path] ?? '').replace(from, to))

test.each([
  [
    'a key of a service',
    composeFiles,
    'compose.yaml',
    '  db2:\n',
    '  db2:\n    stop_grace_period: 1s\n',
    8,
    'stop_grace_period',
  ],
  ['a data statement', composeFiles, '002.cql', '', 'INSERT INTO shop.orders (id) VALUES (uuid());\n', 1, 'INSERT'],
  ['a line of a script', hostFiles, 'dc1/db1/cassandra-env.sh', /$/, 'ulimit -n 64\n', 3, 'A line was added'],
  [
    'a snitch option',
    hostFiles,
    'dc1/db1/cassandra-rackdc.properties',
    /^/,
    'ec2_naming_scheme=legacy\n',
    1,
    'ec2_naming_scheme',
  ],
  [
    'a file in a form that is not read',
    { ...hostFiles, 'main.tf': 'module "cassandra" {\n  size = 3\n}\n' },
    'main.tf',
    '3',
    '2',
    2,
    'A line was changed',
  ],
] as const)('lists %s as not analyzed', (_, files, path, from, to, line, reason) => {
  expect(review(files, path, from, to).notAnalyzed).toContainEqual({
    affects: allAspects,
    file: path,
    line,
    reason: expect.stringContaining(reason),
  })
})

test.each([
  ['a variable of the image', composeFiles, 'compose.yaml', /NAME: shop/g, 'NAME: store'],
  [
    'a new service',
    composeFiles,
    'compose.yaml',
    '  web:',
    '  db3:\n    image: cassandra:5.0\n    environment: [CASSANDRA_CLUSTER_NAME=shop, CASSANDRA_SEEDS=db1]\n  web:',
  ],
  ['more replicas', readSample('k8ssandra-two-datacenters'), 'cluster.yaml', 'size: 3', 'size: 6'],
  ['a new version', composeFiles, 'compose.yaml', /5\.0/g, '4.1'],
  ['a heap size', hostFiles, 'dc1/db1/cassandra-env.sh', '8G', '12G'],
  [
    'a new ALTER',
    composeFiles,
    '002.cql',
    '',
    "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};",
  ],
] as const)('reports %s and nothing as not analyzed', (_, files, path, from, to) => {
  const { reported, notAnalyzed } = review(files, path, from, to)
  expect(notAnalyzed).toEqual([])
  expect(reported).not.toEqual([])
})

test.each([
  ['another service', composeFiles, 'compose.yaml', 'nginx:1.27', 'nginx:1.28'],
  ['variables as a list', composeFiles, 'compose.yaml', /CASSANDRA_(CLUSTER_NAME|SEEDS): /g, '- CASSANDRA_$1='],
  ['a setting with its default', hostFiles, 'dc1/db1/cassandra.yaml', /^/, 'hinted_handoff_enabled: true\n'],
  [
    'the order of table options',
    composeFiles,
    'schema.cql',
    /(comment = 'orders') AND (gc_grace_seconds = 864000)/,
    '$2 and $1',
  ],
  ['a variable of another program', ansibleFiles, 'group_vars/cassandra.yml', /$/, 'ntp_server: time.example.org\n'],
  ['a play for other hosts', ansibleFiles, 'site.yml', /$/, '- hosts: web\n  tasks:\n    - package: { name: nginx }\n'],
] as const)('reports nothing for %s', (_, files, path, from, to) => {
  expect(review(files, path, from, to)).toEqual({ reported: [], notAnalyzed: [] })
})

test('lists an edit of commitlog_archiving.properties', () => {
  const { notAnalyzed } = review(
    hostFiles,
    'dc1/db1/commitlog_archiving.properties',
    '',
    'restore_directories=/backup\n',
  )
  expect(notAnalyzed).toMatchObject([{ file: 'dc1/db1/commitlog_archiving.properties', line: 1 }])
})

test("naming the image's own data folder is no loss of data", async () => {
  const service =
    'services:\n  db1:\n    image: cassandra:5.0\n    volumes: [data:/var/lib/cassandra, ./cassandra.yaml:/etc/cassandra/cassandra.yaml]\nvolumes: { data: }\n'
  const yaml = healthyCluster(1, 1)
    .get('dc1/db1/cassandra.yaml')!
    .replace(/^data_file_directories:.*\n(?: +- .*\n)*/m, '')
  const { output } = await runCommand(
    ['diff', '--base', 'old', 'new', '--format', 'json'],
    [
      ['old/compose.yaml', service],
      ['new/compose.yaml', service],
      ['old/cassandra.yaml', yaml],
      ['new/cassandra.yaml', `${yaml}data_file_directories: [/var/lib/cassandra/data]\n`],
    ],
  )
  expect(JSON.parse(output).changes).toMatchObject([{ key: 'data_file_directories', takesEffect: 'restart' }])
})

test('never quotes the text of an edit', () => {
  const edits = [
    review(hostFiles, 'dc1/db1/cassandra-env.sh', /$/, 'hunter2 login\n'),
    review(composeFiles, 'compose.yaml', '  db2:\n', '  db2:\n    logging:\n      driver: |\n        hunter2\n'),
    review(composeFiles, 'schema.cql', /$/, "INSERT INTO shop.users (name, pin) VALUES ('a', 'hunter2');\n"),
  ]
  expect(edits.map(({ notAnalyzed }) => notAnalyzed.length)).toEqual([1, 1, 1])
  expect(JSON.stringify(edits)).not.toContain('hunter2')
})

test('an edit that was not analyzed gets no all-clear, and fails only with --require-complete', async () => {
  const files = [
    ['old/compose.yaml', compose],
    ['new/compose.yaml', compose.replace('  db2:\n', '  db2:\n    stop_grace_period: 1s\n')],
  ] as const
  for (const format of ['pretty', 'markdown']) {
    const { status, output } = await runCommand(['diff', '--base', 'old', 'new', '--format', format], files)
    expect(status).toBe(0)
    expect(output).toMatch(/Review this edit yourself[\s\S]*Not analyzed[\s\S]*compose\.yaml:8/)
  }
  expect((await runCommand(['diff', '--base', 'old', 'new', '--require-complete'], files)).status).toBe(1)
})

describe.each(['compose-two-datacenters', 'k8ssandra-two-datacenters', 'ansible-mesh'])('random edits of %s', name => {
  const files = readSample(name)
  const reviewText = createReviewer(files)
  const lines = Object.entries(files)
    .filter(([path]) => path !== 'foretell.yaml')
    .flatMap(([path, text]) =>
      text.split('\n').flatMap((line, index) => (/^(?!\s*(?:#|--)).*\w/.test(line) ? { path, line, index } : [])),
    )
  const editLine = ({ path, index }: (typeof lines)[number], text: string) =>
    reviewText(path, files[path]!.split('\n').with(index, text).join('\n'))

  test('a changed word appears in the changes, the findings or the coverage', () => {
    // The name of an Ansible play or task is only printed.
    const editable = lines.filter(({ path, line }) => !/site\.yml|tasks\//.test(path) || !line.includes('- name:'))
    fc.assert(
      fc.property(fc.constantFrom(...editable), fc.nat(), (target, position) => {
        const words = [...target.line.matchAll(/\w+/g)]
        const { index, 0: word } = words[position % words.length]!
        const changed = /^\d+$/.test(word) ? String(Number(word) + 1) : `${word}x`
        const { reported, notAnalyzed } = editLine(
          target,
          target.line.slice(0, index) + changed + target.line.slice(index + word.length),
        )
        expect(reported.length + notAnalyzed.length).toBeGreaterThan(0)
      }),
      { numRuns: shareOfRuns(30), endOnFailure: true },
    )
  })

  test('a comment, an empty line or a trailing space appears nowhere', () => {
    // Inside a block of text, these are part of the value.
    const editable = lines.filter(({ path, line }) => path.endsWith('.cql') || !/cqlsh|'class'/.test(line))
    fc.assert(
      fc.property(fc.constantFrom(...editable), fc.nat(2), (target, kind) => {
        const comment = target.path.endsWith('.cql') ? '-- note' : '# note'
        const text = [`${comment}\n${target.line}`, `\n${target.line}`, `${target.line} `][
          target.path.endsWith('.j2') ? kind % 2 : kind
        ]!
        expect(editLine(target, text)).toEqual({ reported: [], notAnalyzed: [] })
      }),
      { numRuns: shareOfRuns(20), endOnFailure: true },
    )
  })
})
