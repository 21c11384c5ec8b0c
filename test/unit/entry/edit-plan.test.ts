/** Tests that `foretell plan` plans a typed edit, and finds a named plan again after its steps are committed. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, test } from 'vitest'
import { createSandboxedCliRunner } from '../../../server/src/entry/sandboxed-host.ts'
import { analyse } from '../../../server/src/library/analyse.ts'
import { mcpTools } from '../../../server/src/mcp/tools.ts'
import { createKey, createRepository, openRepository, type Repository } from './repository.ts'
import { createTempFolder } from './temp-folder.ts'
import { askForPlan, copyHost, expectInOrder, hasCheckMark, setReplication, yamls } from './typed-edits.ts'

const toFive = 'change-factor --keyspace app --dc east --to 5'.split(' ')
const bothRaises = [/'east': 4/, /repair/, /'east': 5/, /repair/]

async function createCluster(): Promise<Repository> {
  const repository = await createRepository('east:6', '--network', 'none')
  repository.replace(/foretell\.yaml/, /# `foretell check` fails[\s\S]*/, '')
  repository.commit()
  return repository
}

function openSample(name: string): Repository {
  const folder = createTempFolder({})
  cpSync(join('samples', name), folder.path, { recursive: true })
  return openRepository(folder)
}

describe('a typed RF', () => {
  test.each([[[]], [toFive]])('gets the plan of its base with %j', async words => {
    const repository = await createCluster()
    const before = await askForPlan(repository, ...toFive)
    setReplication(repository, "'east': 5")

    const plan = await askForPlan(repository, ...words)
    expect(plan.work).toEqual(before.work)
    expect(plan.report!.steps.map(step => step.editState)).toEqual(['overtaken', 'made'])
    expect(plan.text).toContain('Do not deploy schema.cql before step 2.')
    expect(hasCheckMark(plan)).toBe(true)
  })

  test('has a check of the present replication before each ALTER', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 5")
    const { report } = await askForPlan(repository)
    expect(report!.steps.map(({ holds }) => holds[0])).toMatchObject(
      [3, 4].map(rf => ({ says: expect.stringContaining(`RF ${rf} in east`), ask: expect.stringContaining('cqlsh') })),
    )
  })

  test('is sent from diff to the plan, with the base', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 5")
    repository.commit()
    const { output } = await repository.foretell('diff', '--base', 'HEAD~1')
    expect(output).toMatch(/run `foretell plan --base '?HEAD~1'?`/)
    expectInOrder(await askForPlan(repository, '--base', 'HEAD~1'), ...bothRaises)
  })

  test('is planned by the library and the MCP tool', async () => {
    const repository = await createCluster()
    const base = repository.listFiles()
    setReplication(repository, "'east': 5")
    const { report } = await askForPlan(repository)
    expect(analyse(repository.listFiles()).plan({ base }).steps).toEqual(report!.steps)

    const run = createSandboxedCliRunner(repository.path)
    const { toArgv } = mcpTools.find(({ name }) => name === 'plan')!
    expect(JSON.parse((await run(toArgv({ format: 'json' }))).output)).toEqual(report)
    for (const args of [{ base: '..' }, { path: '..' }])
      expect(await run(toArgv(args))).toMatchObject({ status: 2, errorOutput: expect.stringContaining('outside') })
  })
})

describe('asking again', () => {
  test('keeps the repair of a committed step, also past harmless commits', async () => {
    const repository = await createCluster()
    const start = repository.git('rev-parse', '--short', 'HEAD').trim()
    setReplication(repository, "'east': 4")
    repository.commit()
    repository.replace(yamls, /$/, 'concurrent_reads: 64\n')
    repository.commit()

    const plan = await askForPlan(repository, ...toFive)
    expectInOrder(plan, ...bothRaises)
    expect(plan.text).toContain(`This plan starts at commit ${start}.`)
    expect(hasCheckMark(plan)).toBe(true)
    expect((await askForPlan(repository, ...toFive, '--base', 'HEAD')).report!.steps).toHaveLength(1)
  })

  test('names a commit that mixes a step with another change', async () => {
    const repository = await createCluster()
    setReplication(repository, "'east': 4")
    copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.17' })
    repository.commit()
    expect((await askForPlan(repository, ...toFive)).text).toMatch(/has a step of this plan, and other edits too/)
  })

  test('says that a shallow clone cannot look back, and plans its edit', async () => {
    const origin = await createCluster()
    const clone = createTempFolder({})
    clone.git('clone', '--quiet', '--depth=1', pathToFileURL(origin.path).href, '.')
    expect((await askForPlan(clone, ...toFive)).text).toContain('This clone is shallow')

    setReplication(origin, "'east': 5")
    cpSync(join(origin.path, 'schema.cql'), join(clone.path, 'schema.cql'))
    expectInOrder(await askForPlan(clone), ...bothRaises)
  })
})

describe('without an edit to plan', () => {
  test('an unchanged repository names --base', async () => {
    const { status, output } = await (await createCluster()).foretell('plan')
    expect([status, output]).toEqual([0, expect.stringMatching(/nothing to do[\s\S]*--base/)])
  })

  test('a folder outside Git and an unknown base say what to do', async () => {
    const outside = await createTempFolder({ 'schema.cql': '' }).foretell('plan')
    expect(outside).toEqual({ status: 2, output: expect.stringMatching(/not in a Git repository.*--base DIR/) })
    const unknown = await (await createCluster()).foretell('plan', '--base', 'gone')
    expect(unknown).toEqual({ status: 2, output: expect.stringContaining('no such folder or Git revision') })
  })

  test('a new table needs no plan', async () => {
    const repository = await createCluster()
    repository.replace(/^schema/, /$/, 'CREATE TABLE app.users (id int PRIMARY KEY);\n')
    expect((await askForPlan(repository)).text).toContain('The edit needs no plan.')
  })
})

test.each([
  ['storage_port: 7005', 'storage_port'],
  ['start_native_transport: false', 'start_native_transport'],
  ['cdc_enabled: true', 'cdc_enabled'],
  ['listen_on_broadcast_address: true', 'listen_on_broadcast_address'],
])('%s gets no restart, and is named', async (line, name) => {
  const repository = await createCluster()
  repository.replace(yamls, /$/, `${line}\n`)
  const plan = await askForPlan(repository)
  expect([plan.report, plan.text]).toEqual([undefined, expect.stringContaining(name)])
})

test('a replacement with a new key is one procedure', async () => {
  const repository = await createRepository('east:4')
  repository.replace(/hosts\//, /10\.1\.0\.14/g, '10.1.0.44')
  repository.replace(/wg0\.conf/, /(?<=# db4\n\[Peer\]\nPublicKey = ).*/, createKey('new'))
  repository.write('hosts/db4/jvm-server.options', '-Dcassandra.replace_address_first_boot=10.1.0.14\n')
  const plan = await askForPlan(repository)
  expect([plan.report!.name, hasCheckMark(plan)]).toEqual(['replace-node', true])
})

describe('with saved output', () => {
  const describeKeyspace = (rf: number) =>
    `Cluster Information:\n\tName: main\n\nKeyspaces:\n\tapp -> Replication class: NetworkTopologyStrategy {east=${rf}}\n`
  const status = [
    'Datacenter: east\n================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving',
    '--  Address    Load     Tokens  Owns (effective)  Host ID                               Rack',
    ...[1, 2, 3, 4, 5, 6].map(
      n =>
        `UN  10.1.0.1${n}  1.0 GiB  16      50.0%             0000000${n}-0000-4000-8000-000000000000  r${((n - 1) % 3) + 1}`,
    ),
  ].join('\n')

  async function createObservedCluster(): Promise<Repository> {
    const repository = await createCluster()
    repository.write('status.txt', `${status}\n\n${describeKeyspace(3)}`)
    repository.commit()
    return repository
  }

  test('output that was saved after an ALTER does not hide its repair', async () => {
    const repository = await createObservedCluster()
    setReplication(repository, "'east': 4")
    repository.commit()
    repository.write('status.txt', `${status}\n\n${describeKeyspace(4)}`)
    expectInOrder(await askForPlan(repository, ...toFive), ...bothRaises)
  })

  test('several procedures ask only at their end to save it again', async () => {
    const repository = await createObservedCluster()
    copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.17' })
    setReplication(repository, "'east': 4")
    const { steps } = (await askForPlan(repository)).report!
    const saving = steps.filter(({ actions }) => JSON.stringify(actions).includes('Save the output in status.txt'))
    expect(saving).toEqual([steps.at(-1)])
  })
})

test('a datacenter that is no longer marked as new gets its rebuild', async () => {
  const { foretell } = openSample('adding-a-datacenter')
  expectInOrder(await askForPlan({ foretell }, '--base', '3-replicated', '4-rebuilt'), /nodetool rebuild/)
})

test.each(['pretty', 'markdown', 'json'])('typed secrets are not in the %s plan', async format => {
  const repository = await createRepository('east:3')
  const key = 'foretellExampleKeyOfDb4///////////////////A='
  copyHost(repository, { from: 'db1', name: 'db4', address: '10.1.0.14' })
  repository.replace(/db4\/wg0/, /^PostUp.*/m, `PrivateKey = ${key}`)
  const options = '  internode_encryption: all\n  keystore: /etc/node.jks\n  keystore_password: tangerine-1\n'
  repository.replace(yamls, /$/, `server_encryption_options:\n${options}`)

  const { output } = await repository.foretell('plan', '--verbose', '--format', format)
  expect(output).toMatch(/nable TLS between nodes[\s\S]*add node db4/)
  for (const secret of [key, 'tangerine']) expect(output).not.toContain(secret)
})

describe('deployments', () => {
  test('a host of an inventory that its template makes a seed joins first', async () => {
    const repository = openSample('ansible-mesh')
    const host = `        n4: { tunnel: 10.80.0.14, public: 198.51.100.14, rack: r1, key: "${createKey('n4')}" }\n`
    repository.replace(/hosts\.yml/, /(?= {6}vars: { datacenter: north)/, host)
    const plan = await askForPlan(repository)
    expectInOrder(plan, /wg genkey/, /Bootstrap node n4/, /reloadseeds/)
    expect(plan.text).toContain('Your files are ahead of step 2')
  })

  test('a service of Compose is recreated for its new heap', async () => {
    const repository = openSample('compose-two-datacenters')
    repository.replace(/compose/, '1G', '2G')
    expect(JSON.stringify((await askForPlan(repository)).report!.steps)).toContain('--force-recreate')
  })

  test('an operator removes pods in its own order, and restarts them by itself', async () => {
    const repository = openSample('k8ssandra-two-datacenters')
    repository.replace(/cluster\.yaml/, 'size: 6', 'size: 4')
    repository.replace(/cluster\.yaml/, '5s', '6s')
    const plan = await askForPlan(repository)
    expectInOrder(plan, /Decommission node .*r3-sts-1/, /Decommission node .*r2-sts-1/)
    expect(plan.text).toContain('The operator then restarts the pods by itself.')
  })

  test('of two clusters, the edited one is planned, or the user chooses', async () => {
    const repository = openSample('two-clusters')
    repository.replace(/search\.cql/, "'amsterdam': 2", "'amsterdam': 3")
    expect((await askForPlan(repository)).report!.cluster).toBe('search')

    repository.replace(/cassandra\.yaml\.j2/, /$/, 'concurrent_reads: 64\n')
    expect((await askForPlan(repository)).text).toContain('Choose one with --cluster: billing, search')
    expect((await askForPlan(repository, '--cluster', 'billing')).report!.name).toBe('rolling-restart')
  })
})
