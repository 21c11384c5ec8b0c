/** `diff` orders an upgrade and the statements that the new version needs. */

import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../../support/fixture.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

type Files = Readonly<Record<string, string>>

const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
const compaction = (name: string) => `compaction = {'class': '${name}CompactionStrategy'}`
const create = (name: string) => `CREATE TABLE shop.visits (page text PRIMARY KEY) WITH ${compaction(name)};\n`
const alter = (name: string) => `ALTER TABLE shop.visits WITH ${compaction(name)};\n`
const describeOutput = (name: string) => `
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'}  AND durable_writes = true;

CREATE TABLE shop.visits (
    page text PRIMARY KEY
) WITH bloom_filter_fp_chance = 0.01
    AND ${compaction(`org.apache.cassandra.db.compaction.${name}`)}
    AND crc_check_chance = 1.0
    AND speculative_retry = '99p';
`
const oldSchema = { 'db/001_init.cql': keyspace + create('DateTiered') }

const nodes = Object.fromEntries(healthyCluster(1, 3))
const onHosts = (version: string): Files => ({ ...nodes, 'foretell.yaml': `cassandra: "${version}"\n` })
const deployments: Readonly<Record<string, (version: string) => Files>> = {
  hosts: onHosts,
  'one of the hosts': version => ({
    ...nodes,
    'foretell.yaml': `cassandra: "4.1"\nnodes:\n  db1: { cassandra: "${version}" }\n`,
  }),
  'a schema alone': version => ({ 'foretell.yaml': `cassandra: "${version}"\n` }),
  'stated nodes': version => ({ 'foretell.yaml': `cassandra: "${version}"\ndatacenters:\n  dc1: { nodes: 3 }\n` }),
  Compose: version => ({
    'compose.yaml': `services:\n  db:\n    image: cassandra:${version}\n    environment:\n      CASSANDRA_DC: dc1\n      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch\n`,
  }),
}

/** Returns the text of `diff` on one line. */
async function review(before: Files, after: Files): Promise<string> {
  const files = Object.entries({ before, after }).flatMap(([folder, texts]) =>
    Object.entries(texts).map(([path, text]) => [`${folder}/${path}`, text] as const),
  )
  const { output, errorOutput } = await runCommand(['diff', '--base', 'before', 'after'], files)
  expect(errorOutput).toBe('')
  return output.replace(/\s+/g, ' ')
}

const upgrade = (base: Files, edit: Files = {}, deploy = onHosts) =>
  review({ ...deploy('4.1'), ...base }, { ...deploy('5.0'), ...base, ...edit })

const blocked = 'Cassandra 5.0 will not start, because table shop.visits still has DateTieredCompactionStrategy'
const runFirst = 'Run it before the first node is upgraded'
const runLast = 'Finish the upgrade on every node before you run the migration'

describe.each(Object.entries(deployments))('with the version of %s', (_, deploy) => {
  test('editing the CREATE leaves the stored table as it is', async () => {
    const edit = { 'schema.cql': keyspace + create('Leveled') }
    const output = await upgrade({ 'schema.cql': keyspace + create('DateTiered') }, edit, deploy)
    expect(output).toContain(blocked)
    expect(output).toContain(`Before the upgrade, run \`ALTER TABLE shop.visits WITH ${compaction('Leveled')}\``)
  })

  test('an ALTER in the same edit runs first', async () => {
    const output = await upgrade(oldSchema, { 'db/002_window.cql': alter('TimeWindow') }, deploy)
    expect(output).toContain(runFirst)
    expect(output).not.toContain(blocked)
    expect(output).not.toContain(runLast)
  })

  test('saved output shows that the table was altered', async () => {
    const output = await upgrade(oldSchema, { 'describe.txt': describeOutput('TimeWindow') }, deploy)
    expect(output).not.toContain(blocked)
  })
})

test.each<[string, Files]>([
  ['an ALTER', { 'db/002_window.cql': alter('TimeWindow') }],
  ['a DROP', { 'db/002_drop_visits.cql': 'DROP TABLE shop.visits;\n' }],
  ['DESCRIBE output in a .cql file', { 'db/live.cql': describeOutput('TimeWindow') }],
])('after %s in the base, the old CREATE fails only on a new cluster', async (_, base) => {
  const output = await upgrade({ ...oldSchema, ...base })
  expect(output).toContain('This statement has already run, but after this edit it fails on a new cluster')
  expect(output).not.toContain(blocked)
  expect(output).not.toContain(runFirst)
})

test.each<[string, Files, Files]>([
  ['no other edit', {}, {}],
  ['a deleted CREATE', {}, { 'db/001_init.cql': keyspace }],
  ['an ALTER in a migration that has run', {}, { 'db/001_init.cql': oldSchema['db/001_init.cql'] + alter('Leveled') }],
  ['an ALTER of another option', {}, { 'db/002_note.cql': "ALTER TABLE shop.visits WITH comment = 'x';\n" }],
  ['a new ALTER that the old version rejects', {}, { 'db/002_unified.cql': alter('Unified') }],
  ['an old ALTER that the old version rejects', { 'db/002_unified.cql': alter('Unified') }, {}],
  ['an ALTER in a rollback script', { 'db/002_window.down.cql': alter('TimeWindow') }, {}],
  ['a later ALTER back', { 'db/002_window.cql': alter('TimeWindow'), 'db/003_back.cql': alter('DateTiered') }, {}],
])('the upgrade stays blocked with %s', async (_, base, edit) => {
  const output = await upgrade({ ...oldSchema, ...base }, edit)
  expect(output).toContain('Nodes db1, db2 and db3 will not start after this edit.')
  expect(output).toContain(blocked)
  expect(output).not.toContain(runFirst)
})

test('saved output blocks an upgrade that the scripts would allow', async () => {
  const base = { 'db/001_init.cql': keyspace + create('TimeWindow'), 'describe.txt': describeOutput('DateTiered') }
  const output = await upgrade(base)
  expect(output).toContain(blocked)
  expect(output).toContain('Then save the output of DESCRIBE again')
})

test('a table whose keyspace no script creates blocks the upgrade too', async () => {
  const table = `CREATE TABLE "Visits" (page text PRIMARY KEY) WITH ${compaction('DateTiered')};\n`
  for (const deploy of [onHosts, deployments['a schema alone']!])
    expect(await upgrade({ 'db/001_init.cql': table }, {}, deploy)).toContain('run `ALTER TABLE "Visits" WITH')
})

test('other migrations still wait for the end of the upgrade', async () => {
  const edit = {
    'db/002_window.cql': alter('TimeWindow'),
    'db/003_note.cql': 'ALTER TABLE shop.visits ADD note text;\n',
  }
  const output = await upgrade(oldSchema, edit)
  expect(output).toContain(`${runFirst}, apart from the other schema changes`)
  expect(output).toContain(`db/003_note.cql:1 help: ${runLast}`)

  const optional = await upgrade({ 'db/001_init.cql': keyspace + create('Leveled') }, edit)
  expect(optional).toContain(`db/002_window.cql:1 help: ${runLast}`)
  expect(optional).not.toContain(runFirst)
})

test('a node that already runs the new version shows that the table was altered', async () => {
  const output = await review(
    { ...deployments['one of the hosts']!('5.0'), ...oldSchema },
    { ...onHosts('5.0'), ...oldSchema },
  )
  expect(output).not.toContain(blocked)
})

test('a JavaScript function is replaced before the upgrade', async () => {
  const define = (verb: string, language: string) =>
    `${verb} FUNCTION shop.gross (net double) CALLED ON NULL INPUT RETURNS double LANGUAGE ${language} AS 'net';\n`
  const base = { 'db/001_init.cql': keyspace + define('CREATE', 'javascript') }
  const failing = 'Calls of the javascript function shop.gross will fail'
  expect(await upgrade(base, { 'db/001_init.cql': keyspace + define('CREATE', 'java') })).toContain(failing)

  for (const statement of [define('CREATE OR REPLACE', 'java'), 'DROP FUNCTION IF EXISTS shop.gross;\n']) {
    const removal = { 'db/002_gross.cql': statement }
    expect(await upgrade(base, removal)).toContain(runFirst)
    expect(await upgrade({ ...base, ...removal })).not.toContain(failing)
  }
})

test('a removed replication strategy blocks the upgrade to 4.0', async () => {
  const replication = "replication = {'class': 'OldNetworkTopologyStrategy', 'replication_factor': 3}"
  const output = await review(
    { ...onHosts('3.11'), 'schema.cql': `CREATE KEYSPACE shop WITH ${replication};\n` },
    { ...onHosts('4.0'), 'schema.cql': keyspace },
  )
  expect(output).toContain('Cassandra 4.0 will not start, because keyspace shop still has OldNetworkTopologyStrategy')
})

test('an ALTER also satisfies `upgradeTo` and the plan', async () => {
  const files = { ...nodes, 'foretell.yaml': 'cassandra: "4.1"\nupgradeTo: "5.0"\n', ...oldSchema }
  for (const command of ['check', 'plan upgrade --to 5.0']) {
    const run = async (more: Files) =>
      (await runCommand(command.split(' '), Object.entries({ ...files, ...more }))).output.replace(/\s+/g, ' ')
    expect(await run({})).toContain('will not start after the upgrade')
    expect(await run({ 'db/002_window.cql': alter('TimeWindow') })).not.toContain('will not start after the upgrade')
  }
})
