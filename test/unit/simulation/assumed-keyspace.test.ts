/**
 * Tests simulations without a schema, with a replication given on the command line, and with nodes whose datacenter is
 * unknown.
 */
import { describe, expect, test } from 'vitest'
import {
  createCluster,
  createKeyspace,
  listVerdicts,
  runCheck,
  runResilience,
  runText,
  simulate,
} from './simulation-fixtures.ts'

const noSchema = createCluster({ east: 'abcabc', west: 'ab' })

describe('without a schema', () => {
  test('a keyspace with RF 3, or the node count, is assumed in each datacenter', async () => {
    const { outcomes, says, assuming } = await simulate(noSchema, '--lose east1')
    expect(says[0]).toMatchObject({
      status: 'NOTE',
      says: expect.stringContaining('assumed keyspace (RF east: 3, west: 2)'),
    })
    expect(assuming).toContain(says[0]!.says)
    expect(outcomes.every(outcome => outcome.assuming.includes(says[0]!.says))).toBe(true)
    expect(await listVerdicts(noSchema, '--lose east1 --level LOCAL_QUORUM')).toEqual(['survives'])
    expect(await listVerdicts(noSchema, '--lose west1 --level LOCAL_QUORUM --client-dc west')).toEqual(['fails'])
  })

  test('resilience has a table, and restarts one node at a time', async () => {
    expect(await runText(noSchema, 'resilience')).toContain(
      'the assumed keyspace survives, one at a time (RF east: 3, west: 2)\n',
    )
    expect((await runResilience(noSchema)).restartBatches).toHaveLength(8)
  })

  test('a schema with only a system keyspace does not enlarge the restart batches', async () => {
    const files = { ...noSchema, 'auth.cql': createKeyspace('system_auth', { east: 3, west: 2 }) }
    expect((await runResilience(files)).restartBatches).toHaveLength(8)
  })

  test('the assumed keyspace causes no finding and passes no assertion', async () => {
    const files = { ...noSchema, 'foretell.yaml': 'assertions:\n  - every keyspace survives any 1 node\n' }
    const rules = (await runCheck(files)).map(({ rule }) => rule)
    expect(rules).toContain('assertions/undecidable')
    expect(rules.filter(rule => /^(failure|replication|consistency)\//.test(rule))).toEqual([])
  })

  test('a configured workload is simulated with the assumed replication', async () => {
    const files = { ...noSchema, 'foretell.yaml': 'workloads:\n  - { keyspace: shop, read: ALL, clients: [east] }\n' }
    const { workloads } = await simulate(files, '--lose west1')
    expect(workloads).toMatchObject([{ keyspace: 'shop', level: 'ALL', after: 'fails' }])
    expect(workloads[0]!.assuming.join()).toContain('the replication of keyspace shop is assumed')
  })

  test('a plan does not rely on the assumed keyspace', async () => {
    const plan = JSON.parse(await runText(noSchema, 'plan replace-node --node east2 --format json'))
    const conditions = JSON.stringify(plan).match(/\{"says":"[^"]*succeed while node east2 is down[^}]*\}/g)
    expect(conditions).toHaveLength(1)
    expect(conditions![0]).not.toMatch(/"holds":(true|false)/)
  })
})

test('a keyspace with unknown replication is reported with the others, and limits restarts to one node at a time', async () => {
  const schema = `${createKeyspace('shop', { east: 3 })}CREATE KEYSPACE logs WITH replication = {'class': 'com.example.Custom'};`
  const files = { ...createCluster({ east: 'abcabc' }), 'schema.cql': schema }
  const { says } = await simulate(files, '--lose east1')
  expect(says.map(({ status }) => status)).toEqual(['UNKNOWN', 'OK'])
  expect(says[0]!.says).toContain('Keyspace logs cannot be simulated')
  expect((await runResilience(files)).restartBatches).toHaveLength(6)
})

describe('--replication', () => {
  const files = { ...noSchema, 'schema.cql': createKeyspace('shop', { east: 1 }) + createKeyspace('logs', { east: 1 }) }

  test.each([
    ['east:3,west:2', 'survives'],
    ['east:2,west:2', 'fails'],
    ['2', 'fails'],
    ['SimpleStrategy:5', 'survives'],
  ])('%s: QUORUM with west down %s', async (replication, verdict) => {
    const options = `--lose west --level QUORUM --client-dc east --replication ${replication}`
    expect(await listVerdicts(files, options)).toEqual([verdict])
    expect(await listVerdicts(noSchema, options)).toEqual([verdict])
  })

  test('applies to one keyspace with --keyspace, and says that it is not from a file', async () => {
    const { outcomes, says } = await simulate(files, '--lose east1 --keyspace shop --replication east:3')
    expect(new Set(outcomes.map(outcome => outcome.keyspace))).toEqual(new Set(['shop']))
    expect(says[0]!.says).toContain('the replication you entered (RF east: 3)')
  })

  test('does not change the restart batches', async () => {
    expect((await runResilience(files, '--replication 3')).restartBatches).toEqual(
      (await runResilience(files)).restartBatches,
    )
  })
})

describe('nodes whose datacenter is unknown', () => {
  const unknownDatacenter = createCluster({ db: '???' })

  test.each([
    ['no schema', ''],
    ['SimpleStrategy', createKeyspace('shop', 3)],
    ['a keyspace that names one datacenter', createKeyspace('shop', { 'us-east': 3 })],
  ])('are simulated as one datacenter with %s', async (_, schema) => {
    const files = { ...unknownDatacenter, 'schema.cql': schema }
    expect(await listVerdicts(files, '--lose db1 --level LOCAL_QUORUM')).toEqual(['survives'])
    expect(await listVerdicts(files, '--lose db1 --lose db2 --level LOCAL_QUORUM')).toEqual(['fails'])
    expect((await simulate(files, '--lose db1')).assuming.join()).toContain(
      'The datacenter of db1, db2 and db3 is unknown',
    )
  })

  test('a keyspace in two datacenters is reported as unknown, not as failing', async () => {
    const { says } = await simulate(
      { ...unknownDatacenter, 'schema.cql': createKeyspace('shop', { east: 1, west: 2 }) },
      '--lose db1',
    )
    expect(new Set(says.filter(line => line.says.includes('shop')).map(({ status }) => status))).toEqual(
      new Set(['UNKNOWN']),
    )
  })

  describe('next to two known datacenters', () => {
    const files = {
      ...createCluster({ east: 'abc', west: 'abc', db: '??' }),
      'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
    }

    test('a result holds wherever the nodes are, or is unknown', async () => {
      expect(await listVerdicts(files, '--lose db1 --level LOCAL_QUORUM')).toEqual(['survives'])
      expect(await listVerdicts(files, '--lose db1 --level ALL')).toEqual(['unknown'])
      expect(await listVerdicts(files, '--lose db1 --lose db2 --level LOCAL_QUORUM')).toEqual(['unknown'])
      expect(await listVerdicts(files, '--lose db1 --lose east1 --level LOCAL_QUORUM --client-dc east')).toEqual([
        'unknown',
      ])
    })

    test('every node is restarted alone', async () => {
      expect((await runResilience(files)).restartBatches).toHaveLength(8)
    })
  })
})
