/** Tests that large, deep or unusually spaced input is read like small input, and that unrelated input stays quiet. */
import { describe, expect, test } from 'vitest'
import { listJobs } from '../../../server/src/core/deployments/jobs/jobs.ts'
import { candidateStartLength } from '../../../server/src/core/syntax/file-kind.ts'
import { readFilesAtPaths } from '../../../server/src/entry/disk-files.ts'
import { createProject, mainTasks } from '../../conformance/deployments/ansible/playbook-project.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { analyze, compose, type Files, keyspace, repeat, statefulSet, wrapInShells } from './limit-fixtures.ts'

const schema = `${keyspace}\nCREATE TABLE shop.t (id int PRIMARY KEY);\nCREATE TABLE shop.u (id int PRIMARY KEY);\n`
const project = { 'compose.yaml': compose, 'db/V1__init.cql': schema }
const inserts = (count: number) => repeat(count, i => `INSERT INTO shop.u (id) VALUES (${i});\n`)
const padding = (comment: string) => `${comment} ${'x'.repeat(1000)}\n`.repeat(candidateStartLength / 1000 + 1)

async function diff(added: Files) {
  const place = (folder: string, files: Files) =>
    Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text])
  const folder = createTempFolder(Object.fromEntries([...place('a', project), ...place('b', { ...project, ...added })]))
  const { status, output } = await folder.foretell('diff', '--base', 'a', 'b', '--require-complete')
  return { status, output: output.replace(/\s+/g, ' ') }
}

describe('diff', () => {
  test.each([
    ['before 3,000 inserts', `DROP TABLE shop.t;\n${inserts(3000)}`],
    ['after a megabyte', `${padding('--')}DROP TABLE shop.t;\n`],
    ['after another statement on its line', 'USE shop; DROP TABLE t;\n'],
    ['far from the margin', `${' '.repeat(200)}DROP${' '.repeat(200)}TABLE shop.t;\n`],
  ])('names a DROP TABLE %s in a .sql migration', async (_, text) => {
    expect(await diff({ 'db/V2__reload.sql': text })).toEqual({
      status: 1,
      output: expect.stringContaining('(DROP TABLE)'),
    })
  })

  const rows = `ALTER TABLE a ADD b int;\n${'1\tthe shop. create keyspace\n'.repeat(50_000)}`
  test.each([
    ['db/dump.sql', `--\n-- PostgreSQL database dump\n--\n${rows}`],
    ['db/dump.sql', `-- MySQL dump 10.13\n${rows}`],
    ['db/dump.sql', `/*M!999999\\- enable the sandbox mode */ \n-- MariaDB dump 10.19\n${rows}`],
    ['billing/seed.sql', `DROP TABLE a;\n${'INSERT INTO a VALUES (1);\n'.repeat(50_000)}`],
    ['web/app.js', `${padding('//')}run("${keyspace}")\n`.concat(`// ${keyspace}\n`.repeat(1001))],
    ['vars/cities.yml', `cities:\n${'- Lisbon\n'.repeat(150_000)}`],
  ])('at most names a large %s of another program (%#)', async (path, text) => {
    const output = path.endsWith('.js')
      ? 'No changes to cluster configuration. '
      : `No changes in the files that could be compared. Foretell did not read your edit of b/${path}. `
    expect(await diff({ [path]: text })).toEqual({ status: 0, output })
  })
})

const datacenters = repeat(300, i => `, 'datacenter${i + 1}': 3`)
const longKeyspace = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy'${datacenters}}`

test.each([
  ['notes.txt', `${padding('Note:')}Run ${keyspace}\n`],
  ['notes.txt', `Run ${keyspace.replace(' ', '\n')}\n`],
  ['notes.txt', `Run ${longKeyspace} and wait.\n`],
  ['notes.txt', `Run ${keyspace.replace('WITH', `/* ${'x'.repeat(20_000)} */ WITH`)}\n`],
  ['schema.sql', `${padding('--')}${keyspace}\n`],
  ['setup.py', `${padding('#')}session.execute("${keyspace}")\n`],
  ['setup.py', `session.execute("${longKeyspace}")\n`],
  ['setup.sh', wrapInShells(`cqlsh -e "${keyspace}"`, 7)],
  ['setup.sh', `run \${CLIENT:-cqlsh -u admin}\ncqlsh -e "${keyspace}"`],
  ['schema.cql.j2', `{# ${"Don't edit; generated.\n".repeat(100)}#}\n${keyspace}\n`],
  ['schema.cql.j2', `{{ header }}\n${keyspace}\n`],
  ['schema.cql.erb', `<%# License %>\n<% if enabled %>\n${keyspace}\n<% end %>\n`],
])('reads the replication of a keyspace in %s (%#)', (path, text) => {
  const folder = createTempFolder({ [path]: text })
  const { files } = readFilesAtPaths(folder.path, folder.path, ['.'])
  const { keyspaces } = analyze(Object.fromEntries(files.map(file => [file.path, file.text])))
  expect(keyspaces.map(({ replication }) => replication.kind)).toEqual([
    text.includes(longKeyspace) ? 'network-topology' : 'simple',
  ])
})

test('a keyspace statement below prose is listed', () => {
  const text = `CREATE TABLE logs.t (id int PRIMARY KEY);\nNow the shop\n${keyspace}\n`
  expect(analyze({ 'schema.cql': text }).coverage.notAnalyzed).toMatchObject([
    { file: 'schema.cql', line: 3, affects: ['replication', 'settings'] },
  ])
})

test('an autoscaler in a large bundle is seen', () => {
  const autoscaler = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: db }
spec: { minReplicas: 1, maxReplicas: 5, scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: db } }
`
  const summarize = (text: string) => {
    const { findings, coverage } = analyze({ 'db.yaml': statefulSet(3), 'all.yaml': text })
    return [...findings.map(({ rule }) => rule), ...coverage.notAnalyzed.map(({ reason }) => reason)]
  }
  expect(summarize(autoscaler + padding('#'))).toEqual(summarize(autoscaler))
  expect(summarize(autoscaler)).not.toEqual(summarize(''))
})

describe('Ansible', () => {
  const analyzeProject = (changes: Record<string, string>) =>
    analyze(Object.fromEntries(createProject(changes).map(({ path, text }) => [path, text])))
  const template = 'roles/cassandra/templates/cassandra.yaml.j2'
  const withTokens = (expression: string) => `cluster_name: shop\nnum_tokens: ${expression}\n`

  test('a large variables file is applied', () => {
    const { nodes } = analyzeProject({
      [template]: withTokens('{{ count | default(16) }}'),
      'group_vars/all.yml': `count: 4\n${padding('#')}`,
    })
    expect(nodes[0]!.tokenCount).toMatchObject({ value: 4 })
  })

  test.each([
    ['{{ v0 }}', `${repeat(40, i => `v${i}: "{{ v${i + 1} }}"\n`)}v40: 4\n`],
    ['{{ range(20000) | length }}', ''],
    [`{{ ${'('.repeat(100)}4${')'.repeat(100)} }}`, ''],
    [`${'{% if true %}'.repeat(60)}4${'{% endif %}'.repeat(60)}`, ''],
    ["{{ '4' | indent(300) }}", ''],
  ])('a value beyond a limit of Jinja is unknown and listed (%#)', (expression, variables) => {
    const { nodes, coverage } = analyzeProject({ [template]: withTokens(expression), 'group_vars/all.yml': variables })
    expect([nodes[0]!.tokenCount.kind, coverage.complete]).toEqual(['unknown', false])
  })

  test('a job in deeply nested blocks is read', () => {
    const job = "{ cron: { name: repair, special_time: daily, job: 'nodetool repair -pr -local' } }"
    const text = `- ${'{ block: ['.repeat(10)}${job}${'] }'.repeat(10)}\n`
    expect(listJobs({ path: mainTasks, text })).toMatchObject([{ kind: 'cron' }])
  })
})

test('a database five local charts deep is found, although the charts form a cycle', () => {
  const chart = (i: number) =>
    `name: c${i}\ndependencies:\n- { name: c${(i + 1) % 6}, repository: "file://../c${(i + 1) % 6}" }\n`
  const files = Object.fromEntries([0, 1, 2, 3, 4, 5].map(i => [`c${i}/Chart.yaml`, chart(i)]))
  const { nodes } = analyze({
    ...files,
    'c5/Chart.yaml': `${chart(5)}- { name: cassandra, version: 12.0.0, repository: "https://charts.bitnami.com/bitnami" }\n`,
    'app/Chart.yaml': 'name: app\ndependencies:\n- { name: c0, repository: "file://../c0" }\n',
  })
  expect(nodes.map(({ name }) => name)).toContain('app-cassandra-0')
})

test('the last of 40 clusters with the same addresses finds its seed', () => {
  const seeds = 'seed_provider:\n- class_name: SimpleSeedProvider\n  parameters:\n  - seeds: 127.0.0.1:7000\n'
  const files = Array.from({ length: 40 }, (_, i) =>
    [7000, 7002].map(port => [
      `${port === 7000 ? 'seeds' : 'others/more'}/c${i + 10}/cassandra.yaml`,
      `cluster_name: c${i}\nlisten_address: 127.0.0.1\nstorage_port: ${port}\n${seeds}`,
    ]),
  )
  expect(analyze(Object.fromEntries(files.flat())).clusters.map(({ nodes }) => nodes.length)).toEqual(Array(40).fill(2))
})
