/** Tests which scripts count: copies, examples and third-party scripts change no verdict, gate or plan. */
import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { commitFiles, writeCluster } from '../workspace/small-estate.ts'

type Files = Readonly<Record<string, string>>

const { 'prod/cql/schema.cql': schema = '', ...hosts } = writeCluster('prod', 'orders', '10.1.0', 3)
const reset = 'TRUNCATE shop.carts;\n'
const cluster = { ...hosts, 'prod/cql/V1__start.cql': schema, 'prod/cql/V2__reset.cql': reset }
const column = { 'prod/cql/V3__total.cql': 'ALTER TABLE shop.carts ADD total int;\n' }
const createKeyspace = (name: string, rf = 1) =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};\n`
const trial = createKeyspace('trial')

const toList = (files: Files) => Object.entries(files).map(([path, text]) => ({ path, text }))
const listKeyspaces = (files: Files) =>
  analyse(toList(files))
    .nodes()
    .clusters.flatMap(({ keyspaces }) => keyspaces.map(({ name }) => name))
const plan = (before: Files, after: Files) => analyse(toList(after)).plan({ base: toList(before) })
const askGate = (files: Files) =>
  analyse(toList(files)).simulate({ lose: ['orders3'], allUp: true, noAuth: true, failOnOutage: true }).gate!

test.each<[string, Files]>([
  ['an example', { 'examples/hello/schema.cql': trial }],
  ['a tutorial with the same keyspace', { 'docs/start.cql': createKeyspace('shop') + reset }],
  ['a shell script among the documents', { 'doc/try.sh': `cqlsh -e "${trial.trim()}"\n` }],
  ['a vendored script', { 'vendor/tracer/schema.cql': trial }],
  ['build output', { 'app/build/resources/main/V2__reset.cql': reset }],
  ['the script of a test', { 'tests/seed.cql': trial, 'tests/run.sh': 'cqlsh -f seed.cql\n' }],
  ['a test resource', { 'app/src/test/resources/setup.cql': trial }],
  ['a copied folder', { 'prod/cql.bak/V1__start.cql': schema, 'prod/cql.bak/V2__reset.cql': reset }],
  ['an outdated copy', { 'prod/cql/old/V1__start.cql': schema.replace("'dc1': 3", "'dc1': 1") }],
])('%s changes no gate and no plan', (_, added) => {
  const expected = plan(cluster, { ...cluster, ...column })
  const actual = plan(cluster, { ...cluster, ...column, ...added })

  expect([actual.summary, actual.steps]).toEqual([expected.summary, expected.steps])
  expect(askGate({ ...cluster, ...added }).passed).toBe(true)
})

test.each<[string, Files]>([
  ['a script runs it', { 'docs/trial.cql': trial, 'deploy.sh': 'cqlsh db1 -f docs/trial.cql\n' }],
  ['a loop runs it', { 'vendor/a/x.cql': trial, 'up.sh': 'for f in vendor/a/*.cql; do\n  cqlsh -f "$f"\ndone\n' }],
  ['it is stated', { 'docs/x.cql': trial, 'foretell.yaml': 'clusters:\n  orders:\n    schemas: [docs/x.cql]\n' }],
  ['only its folder is called old', { 'prod/old/trial.cql': trial }],
  ['only its path is that of a copy', { 'prod/archive/cql/V1__start.cql': trial }],
])('a script counts if %s', (_, added) => {
  expect(listKeyspaces({ ...cluster, ...added })).toContain('trial')
})

test('no step runs the copy of a migration between the new ones', () => {
  const { steps } = plan(cluster, { ...cluster, ...column, 'prod/cql/V2__reset copy.cql': reset })

  expect(steps.flatMap(({ actions }) => actions)).toMatchObject([{ do: expect.stringContaining('V3__total.cql') }])
})

test('a command that means the own scripts does not run an example', () => {
  const files = { 'examples/V1__start.cql': trial, 'deploy.sh': 'cqlsh -f /tmp/V1__start.cql\ncat *.cql | cqlsh\n' }

  expect(listKeyspaces({ ...cluster, ...files })).toEqual(['shop'])
})

test.each([
  ['cassandra:5.0', '/backup', false],
  ['cassandra:5.0', '/docker-entrypoint-initdb.d', false],
  ['bitnami/cassandra:5.0', '/docker-entrypoint-initdb.d', true],
])('a mount into %s at %s runs a script: %s', (image, target, isRun) => {
  const compose = `services:\n  db:\n    image: ${image}\n    volumes:\n      - ./samples:${target}\n`
  const files = { 'compose.yaml': compose, 'own.cql': createKeyspace('shop'), 'samples/trial.cql': trial }

  expect(listKeyspaces(files).includes('trial')).toBe(isRun)
})

test('the only schema counts from any folder, but the gate takes it as assumed', () => {
  const files = { ...hosts, 'docs/schema.cql': schema }

  expect(listKeyspaces(files)).toEqual(['shop'])
  expect(askGate(files).reasons.join()).toContain('nothing shows that this cluster runs docs/schema.cql')
  expect(askGate({ ...files, 'deploy.sh': 'cqlsh -f docs/schema.cql\n' }).passed).toBe(true)
})

test('a cluster among the examples keeps its schema beside another cluster', () => {
  const files = { ...cluster, ...writeCluster('examples/big', 'show', '10.2.0', 3) }

  expect(listKeyspaces(files)).toEqual(['shop', 'shop'])
})

test('an edit that adds another schema hides no edit of the one that counted', () => {
  const before = { ...hosts, 'docs/schema.cql': createKeyspace('shop', 2) }
  const after = { ...hosts, 'docs/schema.cql': createKeyspace('shop', 3), 'prod/new.cql': createKeyspace('more', 3) }

  expect(JSON.stringify(plan(before, after).steps)).toContain('nodetool repair')
})

test('without nodes, an example is no cluster beside the own schema', () => {
  const report = JSON.stringify(analyse(toList({ 'cql/schema.cql': schema, 'examples/a.cql': trial })).resilience())

  expect([report.includes('shop'), report.includes('trial')]).toEqual([true, false])
})

test('nodes says why each script is left out, and a script that Git excludes counts once something runs it', async () => {
  const repository = commitFiles({ ...cluster, 'prod/cql.bak/V2__reset.cql': reset, 'docs/a.cql': reset })
  repository.write('.git/info/exclude', 'mine/\n')
  repository.write('mine/scratch.cql', trial)
  const ask = async (command: string) => (await repository.foretell(command)).output.replace(/\s+/g, ' ')

  const nodes = await ask('nodes')
  expect(nodes).toContain('prod/cql.bak/V2__reset.cql: it is a copy of prod/cql/V2__reset.cql')
  expect(nodes).toContain('docs/a.cql: it is in a folder for examples or documents')
  expect(nodes).toContain('mine/scratch.cql: ignored by .git/info/exclude')
  expect(await ask('plan')).not.toContain('trial')

  repository.write('deploy.sh', 'cqlsh -f mine/scratch.cql\n')
  expect(await ask('nodes')).toMatch(/trial RF/)
})
