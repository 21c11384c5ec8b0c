/** Tests that an edit with an unknown side gets no mild action, and that the advice on supplying the value works. */
import { describe, expect, test } from 'vitest'
import { toSourceFiles } from '../../../support/ansible-site.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../../support/saved-outputs.ts'
import { commitFiles } from '../../cli/memory-repository.ts'
import { askForPlan, expectInOrder, hasCheckMark } from './typed-edits.ts'

type Files = Record<string, string>

const variable = (name: string) => `\${${name}}`
const toMap = (factors: string) => `{'class': 'NetworkTopologyStrategy', ${factors}}`
const simple = "{'class': 'SimpleStrategy', 'replication_factor': 3}"
const create = (factors: string) => `CREATE KEYSPACE shop WITH replication = ${toMap(factors)};\n`
const alter = (factors: string) => `ALTER KEYSPACE shop WITH replication = ${toMap(factors)};\n`
const table = 'CREATE TABLE shop.items (id int PRIMARY KEY);\n'
const addColumn = (name: string) => `ALTER TABLE shop.items ADD ${name} int;\n`
const unknownCreate = create(`'dc1': ${variable('rf')}`)

function writeHosts(datacenter: 1 | 2, lines = 'num_tokens: 1'): Files {
  const entries = [1, 2, 3].flatMap(host => [
    [
      `hosts/db${datacenter}${host}/cassandra.yaml`,
      `# foretell: cassandra 5.0
cluster_name: orders
${lines}
listen_address: 10.${datacenter}.0.${host}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.1.0.1,10.1.0.2
`,
    ],
    [`hosts/db${datacenter}${host}/cassandra-rackdc.properties`, `dc=dc${datacenter}\nrack=r${host}\n`],
  ])
  return Object.fromEntries(entries)
}

function edit(base: Files, edited: Files) {
  const repository = commitFiles(toSourceFiles(base))
  for (const [path, text] of Object.entries(edited)) repository.write(path, text)
  return repository
}

const editSchema = (schema: string, edited: Files, more: Files = {}) =>
  edit({ ...writeHosts(1), 'cql/V1__start.cql': schema, ...more }, edited)

function saveOutput(rf: number): Files {
  const nodes = createRunningNodes(['UN', 'UN', 'UN'])
  return {
    'live.txt': formatStatus(nodes) + formatDescribeCluster(nodes, { shop: `dc1=${rf}` }),
  }
}

describe('an unknown replication', () => {
  const raise = { 'cql/V2__raise.cql': alter("'dc1': 3") }
  const bases: [string, string, Files][] = [
    ['a variable', unknownCreate + table, {}],
    ['a missing CREATE', table, {}],
    ['a second CREATE', create("'dc1': 2") + table, { 'setup/init.cql': create("'dc1': 3") }],
  ]

  test.each(bases)('%s leaves the ALTER without a step, until the old value is supplied', async (_, schema, more) => {
    const repository = editSchema(schema, raise, more)
    const plan = await askForPlan(repository)
    expect([plan.status, plan.work]).toEqual([1, []])
    expect(plan.text).toContain('depend on the old replication')

    const diff = await repository.foretell('diff')
    expect(diff.output).toMatch(/^Foretell knows no safe way/)
    expect(diff.output).not.toContain('is new')

    const stated = { ...more, 'foretell.yaml': 'keyspaces:\n  shop: { replication: { dc1: 2 } }\n' }
    expectInOrder(await askForPlan(editSchema(schema, raise, stated)), /^ALTER.*'dc1': 3/, /^nodetool repair/)
    expectInOrder(
      await askForPlan(editSchema(schema, { ...raise, ...saveOutput(2) }, more)),
      /^ALTER.*'dc1': 3/,
      /^nodetool repair/,
    )
  })

  test('output may show a step of the plan, so its repair comes first', async () => {
    const plan = await askForPlan(editSchema(unknownCreate, { ...raise, ...saveOutput(2) }))
    expectInOrder(plan, /^Repair the present replicas/, /^nodetool repair/, /^ALTER/)
  })

  test.each([unknownCreate, table])('output that shows the new value leaves the repair owed', async schema => {
    const plan = await askForPlan(editSchema(schema, { ...raise, ...saveOutput(3) }))
    expect([plan.status, plan.work]).toEqual([1, []])
    expect(plan.text).toContain('`nodetool repair -full shop` is still owed')
  })

  test('equal variables may have different values', async () => {
    const plan = await askForPlan(editSchema(unknownCreate, { 'cql/V2__again.cql': alter(`'dc1': ${variable('rf')}`) }))
    expect([plan.status, plan.text]).toEqual([1, expect.stringContaining('Write that without variables')])
  })

  test('it fixes no finding', async () => {
    const diff = await editSchema(create("'dc1': 1"), { 'cql/V2__rf.cql': alter(`'dc1': ${variable('rf')}`) }).foretell(
      'diff',
    )
    expect(diff.output).not.toMatch(/fixed/i)
  })

  test.each([toMap(`'dc1': 3, 'dc2': ${variable('rf')}`), simple])('%s removes no datacenter', async map => {
    const migration = { 'cql/V2__map.cql': `ALTER KEYSPACE shop WITH replication = ${map};\n` }
    const plan = await askForPlan(editSchema(create("'dc1': 3, 'dc2': 3"), migration, writeHosts(2)))
    expect([plan.status, plan.work]).toEqual([1, []])
  })

  test('a new datacenter stops at it, until output supplies it', async () => {
    const repository = editSchema(unknownCreate, writeHosts(2))
    const plan = await askForPlan(repository)
    expect([plan.status, plan.work]).toEqual([1, []])
    expect(plan.text).toContain('which datacenters have replicas of keyspace `shop`')
    expect((await repository.foretell('diff')).output).toContain('which datacenters have replicas')

    const supplied = { ...writeHosts(2), ...saveOutput(3), 'cql/V2__dc2.cql': alter("'dc1': 3, 'dc2': 3") }
    expectInOrder(
      await askForPlan(editSchema(unknownCreate, supplied)),
      /^ALTER KEYSPACE shop.*dc2/,
      /^nodetool rebuild/,
    )
  })

  test('other statements keep their step', async () => {
    const plan = await askForPlan(
      editSchema(unknownCreate + table, {
        'cql/V2__add.cql': addColumn('price') + unknownCreate.replace('shop', 'IF NOT EXISTS shop'),
      }),
    )
    expect([plan.status, plan.work[0]]).toEqual([0, 'Run the migration'])
  })
})

test('an ALTER that a later line undoes is not run alone', async () => {
  const plan = await askForPlan(
    editSchema(create("'dc1': 3"), { 'cql/V2__both.cql': alter("'dc1': 1") + alter("'dc1': 3") }),
  )
  expect([plan.status, plan.work]).toEqual([1, []])
})

test('a keyspace is not new if it is a system keyspace, or the base uses it', async () => {
  const logins = editSchema(create("'dc1': 3"), {
    'cql/V2__auth.cql': `ALTER KEYSPACE system_auth WITH replication = ${simple};\n`,
  })
  expect(await askForPlan(logins)).toMatchObject({ status: 1, work: [] })
  expect((await logins.foretell('diff')).output).not.toContain('is new')

  const used = await editSchema(table, { 'cql/keyspace.cql': create("'dc1': 3") }).foretell('diff')
  expect(used.output).toContain('gets a CREATE, which changes nothing if it exists already')
})

test('a migration without a step holds back itself and the later ones of its history', async () => {
  const plan = await askForPlan(
    editSchema(unknownCreate + table, {
      'cql/V2__early.cql': addColumn('early'),
      'cql/V3__raise.cql': alter("'dc1': 3") + addColumn('beside'),
      'cql/V4__late.cql': addColumn('late'),
    }),
  )
  expect(plan.work).toEqual(['Run the migration', expect.stringMatching(/^Run cql\/V2__early/)])
  expect(plan.text).toContain('Hold back cql/V3__raise.cql and cql/V4__late.cql until')
})

test.each([
  [variable('TOKENS'), '16', 'do not show the old value'],
  ['16', variable('TOKENS'), 'do not show the new value'],
])('num_tokens from %s to %s has no step', async (before, after, reason) => {
  const plan = await askForPlan(edit(writeHosts(1, `num_tokens: ${before}`), writeHosts(1, `num_tokens: ${after}`)))
  expect(plan).toMatchObject({ status: 1, work: [], text: expect.stringContaining(reason) })
})

describe('an image', () => {
  const compose = (tag: string): Files => ({
    'compose.yaml': `services:\n  db:\n    image: cassandra:${tag}\n    volumes: ['db:/var/lib/cassandra']\nvolumes:\n  db:\n`,
  })

  test('whose old version is unknown has no step, until foretell.yaml gives it', async () => {
    const base = compose(variable('TAG'))
    expect(await askForPlan(edit(base, compose('5.0.5')))).toMatchObject({ status: 1, work: [] })

    const stated = edit({ ...base, 'foretell.yaml': 'cassandra: "4.1"\n' }, compose('5.0.5'))
    expectInOrder(await askForPlan(stated), /nodetool snapshot/)
  })

  test('that shows no version on either side restarts on a condition', async () => {
    const plan = await askForPlan(edit(compose('nightly-a'), compose('nightly-b')))
    expectInOrder(plan, /^restart/)
    expect([plan.status, hasCheckMark(plan)]).toEqual([0, false])
    expect(plan.text).toContain('only if the series stays the same')
  })
})

test.each([
  [2, 'FAIL'],
  [5, 'OK'],
])('without a schema, tokens for RF %i give %s', async (rf, verdict) => {
  const host = Object.entries(
    writeHosts(1, `num_tokens: 16\nallocate_tokens_for_local_replication_factor: ${rf}`),
  ).slice(0, 2)
  const { output } = await edit(Object.fromEntries(host), {}).foretell('simulate', '--lose', 'db11')
  expect(output).toMatch(new RegExp(`^${verdict}`))
  expect(output).toContain(`RF dc1: ${Math.min(rf, 3)}`)
})
