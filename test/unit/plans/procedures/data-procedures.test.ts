/** Tests the commands and the order of the procedures that move data. */
import { describe, expect, test } from 'vitest'
import type { Plan } from '../../../../server/src/core/plans/generate-plan.ts'
import { findNextMigrationPath } from '../../../../server/src/core/plans/replication/migration-files.ts'
import { parsePlanRequest } from '../../../../server/src/core/plans/requests/plan-request.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { requestPlan } from '../plan-fixtures.ts'
import { buildCluster, type ClusterSketch } from '../safety/cluster-sketch.ts'

function request(command: string, sketch: ClusterSketch) {
  const [name = '', ...options] = command.split(' ')
  return requestPlan(name, unwrap(parsePlanRequest(options.join(' '))), buildCluster(sketch))
}

const plan = (command: string, sketch: ClusterSketch) => unwrap(request(command, sketch))

/** Lists the statements and the nodetool commands that move data, in short form. */
const listCommands = ({ steps }: Plan) =>
  steps
    .flatMap(({ actions }) => actions)
    .flatMap(action => {
      if (action.kind === 'cql')
        return action.statement.replace(/ WITH .*Strategy',|'|};/g, '').replace(' KEYSPACE', '')
      if (action.data?.kind === 'restrict-reads') return `reads ${action.data.keyspaces} ${action.data.to}`
      return action.kind === 'run' && action.command !== 'nodetool reloadseeds' ? action.command.slice(9) : []
    })

const listRisks = ({ steps }: Plan) => steps.flatMap(({ result }) => result.dataRisks)
const readFinalFile = ({ steps }: Plan, path: string) => steps.at(-1)!.after.snapshot.parsed.get(path)?.file.text

describe('remove-datacenter', () => {
  const sketch = { nodes: [3, 3], keyspaces: { shop: [3, 3], reports: [0, 3] } }

  test('copies a keyspace that only this datacenter has', () => {
    expect(listCommands(plan('remove-datacenter --dc dc2', { ...sketch, version: '3.11' }))).toEqual([
      'repair -full -pr reports',
      'ALTER reports dc2: 3, dc1: 3',
      'TRUNCATE system.available_ranges;',
      'rebuild -ks reports -- dc2',
      'repair -full -pr shop',
      'repair -full -pr reports',
      'ALTER shop dc1: 3',
      'ALTER reports dc1: 3',
      'TRUNCATE system.transferred_ranges;',
      'decommission',
    ])
  })

  test('moves the metadata service and keeps system_auth until the nodes have left', () => {
    const start = { nodes: [3, 3], keyspaces: { system_auth: [3, 3] }, version: '6.0' }
    expect(listCommands(plan('remove-datacenter --dc dc2', start)).slice(1)).toEqual([
      'ALTER system_auth dc1: 3, dc2: 1',
      'cms reconfigure dc1:3',
      'TRUNCATE system.transferred_ranges;',
      'TRUNCATE system.transferred_ranges_v2;',
      'decommission',
      'decommission --force',
      'ALTER system_auth dc1: 3',
    ])
  })

  test('removes a dead datacenter without running anything on it', () => {
    expect(listCommands(plan('remove-datacenter --dc dc2 --dead', { ...sketch, keyspaces: { shop: [3, 3] } }))).toEqual(
      ['ALTER shop dc1: 3', 'removenode HOST_ID', 'repair -full -pr'],
    )
  })

  test('needs consent if the dead datacenter had the only replicas, and still reports the loss', () => {
    expect(request('remove-datacenter --dc dc2 --dead', sketch)).toMatchObject({
      error: expect.stringContaining('keyspace `reports` has token ranges with no replica'),
    })
    expect(listRisks(plan('remove-datacenter --dc dc2 --dead --accept-data-loss', sketch))).toEqual([
      'Data in keyspace `reports` will be lost, because none of the remaining replicas has it.',
    ])
  })
})

describe('add-datacenter', () => {
  const command = 'add-datacenter --dc dc9 --new n1=10.20.9.1,r1 --new n2=10.20.9.2,r1'

  test('moves the default system_auth to NetworkTopologyStrategy before a node starts', () => {
    const { steps } = plan(command, { nodes: [3], keyspaces: { shop: [3] }, hasAuthentication: true })
    expect(steps.slice(0, 5).map(({ title }) => title)).toEqual([
      'Pause logins for the strategy change',
      'Switch keyspace system_auth to NetworkTopologyStrategy',
      'Resume logins after the strategy change',
      'Repair the existing replicas',
      'Start the nodes of datacenter dc9',
    ])
  })

  test('leaves out a regional keyspace, and rebuilds each chosen keyspace from a datacenter that has it', () => {
    const sketch = { nodes: [2, 2], keyspaces: { shop: [2, 2], eu: [2, 0], us: [0, 2] } }
    expect(listCommands(plan(command, sketch)).join()).not.toMatch(/\b(eu|us)\b/)
    expect(
      listCommands(plan(`${command} --keyspace eu,us`, sketch)).filter(text => text.startsWith('rebuild')),
    ).toEqual(['rebuild -ks eu -- dc1', 'rebuild -ks us -- dc2'])
  })
})

describe('change-factor', () => {
  test('repairs before it lowers the RF, and cleans up only that keyspace', () => {
    const result = plan('change-factor --keyspace shop --to 3', { nodes: [5], keyspaces: { shop: [5] } })
    expect(listCommands(result)).toEqual(['repair -full -pr shop', 'ALTER shop dc1: 3', 'cleanup shop'])
    expect(result.steps.flatMap(({ files }) => files.map(({ path }) => path))).toEqual([
      'schema/002_alter_replication.cql',
    ])
  })

  test('changes several datacenters in turn, adds replicas first, and skips what is done', () => {
    const sketch = { nodes: [3, 3, 3], keyspaces: { shop: [3, 2, 2] } }
    const repair = 'repair -full -pr shop'
    const raise = ['ALTER shop dc1: 3, dc2: 3, dc3: 2', repair, 'ALTER shop dc1: 3, dc2: 3, dc3: 3', repair]
    expect(listCommands(plan('change-factor --keyspace shop --dc dc1,dc2,dc3 --to 3', sketch))).toEqual(raise)
    expect(listCommands(plan('change-factor --keyspace shop --dc dc1,dc2,dc3 --to 2,3,3', sketch))).toEqual([
      ...raise,
      repair,
      'ALTER shop dc1: 2, dc2: 3, dc3: 3',
      'cleanup shop',
    ])
  })

  test('changes several keyspaces', () => {
    const sketch = { nodes: [3], keyspaces: { shop: [2], events: [3], carts: [2] } }
    expect(listCommands(plan('change-factor --keyspace shop,events,carts --to 3', sketch))).toEqual(
      ['shop', 'carts'].flatMap(name => [`ALTER ${name} dc1: 3`, `repair -full -pr ${name}`]),
    )
  })

  test.each([
    ['--dc dc1,dc1 --to 3', 'Datacenter dc1 is named twice.'],
    ['--dc dc1,dc2 --to 3,3,3', 'one for each datacenter'],
    ['--dc dc1,dc9 --to 3', 'dc9'],
    ['--dc dc1,dc2 --to 2', 'already has RF 2 in datacenter dc1 and RF 2 in datacenter dc2'],
  ])('rejects %s', (options, error) => {
    expect(() =>
      plan(`change-factor --keyspace shop ${options}`, { nodes: [3, 3], keyspaces: { shop: [2, 2] } }),
    ).toThrow(error)
  })

  test('moves reads away from LOCAL_ONE while a replica is empty', () => {
    const workloads = ['{keyspace: shop, read: LOCAL_ONE, write: LOCAL_QUORUM}']
    expect(
      listCommands(plan('change-factor --keyspace shop --to 3', { nodes: [3], keyspaces: { shop: [2] }, workloads })),
    ).toEqual(['reads shop LOCAL_QUORUM', 'ALTER shop dc1: 3', 'repair -full -pr shop', 'reads shop normal'])
  })
})

test('change-strategy repairs and protects reads only if replicas move', () => {
  const sketch = { nodes: [6], keyspaces: { shop: 3 } }
  expect(listCommands(plan('change-strategy', sketch))).toEqual(['ALTER shop dc1: 3'])
  expect(listCommands(plan('change-strategy', { ...sketch, racks: 3 }))).toEqual([
    'repair -full -pr shop',
    'reads shop ALL',
    'ALTER shop dc1: 3',
    'repair -full -pr shop',
    'reads shop normal',
    'cleanup shop',
  ])
})

describe('replace-node', () => {
  const sketch = { nodes: [3], keyspaces: { shop: [3] }, version: '3.11' }

  test('always repairs, restores the seed lists, and restarts no other node', () => {
    const result = plan('replace-node --node a1', sketch)
    expect(listCommands(result)).toEqual(['repair -full'])
    expect(readFinalFile(result, 'dc1/a2/cassandra.yaml')).toContain('seeds: "10.20.1.1"')
    expect(result.steps.flatMap(({ actions }) => actions).map(({ kind }) => kind)).not.toContain('restart')
  })

  test('names the old address in the option and the new one in the files', () => {
    const result = plan('replace-node --node a1 --to 10.20.1.99', sketch)
    expect(JSON.stringify(result.steps[1]!.actions)).toContain('replace_address_first_boot=10.20.1.1`')
    expect(readFinalFile(result, 'dc1/a1/cassandra.yaml')).toContain('listen_address: 10.20.1.99')
    expect(readFinalFile(result, 'dc1/a2/cassandra.yaml')).toContain('seeds: "10.20.1.99"')
  })
})

test('add-node splits the largest range in a ring with one token per node', () => {
  const base = { nodes: [2], keyspaces: { shop: [2] } }
  const { snapshot } = buildCluster(base)
  const files = Object.fromEntries(
    [0n, 1n << 62n].map((token, index) => {
      const path = `dc1/a${index + 1}/cassandra.yaml`
      return [
        path,
        snapshot.parsed.get(path)!.file.text.replace('num_tokens: 16', `num_tokens: 1\ninitial_token: ${token}`),
      ]
    }),
  )
  const result = plan('add-node --new a3=10.20.1.3,r1', { ...base, files })
  expect(readFinalFile(result, 'dc1/a3/cassandra.yaml')).toContain(`initial_token: ${-3n << 61n}`)
})

test.each([
  ['db/001_init.cql', ['db/009_orders.cql'], 'db/010_alter_replication.cql'],
  ['V1__init.cql', ['V9__a.cql', 'V10__b.cql', 'U11__b.cql'], 'V11__alter_replication.cql'],
  ['V1_0__init.cql', ['V1_2__orders.cql'], 'V1_3__alter_replication.cql'],
  ['20240101120000_init.up.cql', ['20240101120000_init.down.cql'], '20240101120001_alter_replication.up.cql'],
  ['01-create-keyspace.cql', [], '02-alter-replication.cql'],
  ['7.cql', [], '8.cql'],
  ['m/003_init/up.cql', ['m/004_orders/up.cql'], 'm/005_alter_replication/up.cql'],
  ['schema.cql', ['other/005_x.cql'], 'schema_001_alter_replication.cql'],
  ['schema.cql', ['schema_001_alter_replication.cql'], 'schema_002_alter_replication.cql'],
  ['cassandra3.cql', [], 'cassandra3_001_alter_replication.cql'],
])('the migration after %s and %j is %s', (anchor, others, expected) => {
  expect(findNextMigrationPath(anchor, [anchor, ...others])).toBe(expected)
})
