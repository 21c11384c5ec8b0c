/** Tests that `simulate`, `resilience` and the restart batches treat logins as a workload. */
import { expect, test } from 'vitest'
import { createCluster, createKeyspace, runResilience, runText, simulate } from './simulation-fixtures.ts'

const authentication = 'authenticator: PasswordAuthenticator'
const shop = createKeyspace('shop', { east: 3 })
const withAuthKeyspace = (replication: Record<string, number> | number, version = '5.0') => ({
  ...createCluster({ east: 'abc' }, authentication, version),
  'schema.cql': shop + createKeyspace('system_auth', replication),
})

test('there is no all-clear while some users cannot log in', async () => {
  const { workloads, says } = await simulate(withAuthKeyspace(1), '--lose east1')
  expect(workloads).toMatchObject([
    {
      keyspace: 'system_auth',
      operation: 'read',
      level: 'LOCAL_QUORUM',
      before: 'survives',
      after: 'partial',
      login: true,
    },
  ])
  expect(says.map(({ status }) => status)).toEqual(['FAIL', 'FAIL'])
  expect(says[0]!.says).toContain('Logins fail for about 33 % of the roles')
})

test('filters do not hide failing logins', async () => {
  const { workloads } = await simulate(
    withAuthKeyspace(1),
    '--lose east1 --keyspace shop --level ONE --operation write',
  )
  expect(workloads).toMatchObject([{ keyspace: 'system_auth', after: 'partial' }])
})

test.each([
  ['4.0', 'LOCAL_ONE', 'survives'],
  ['4.1', 'LOCAL_QUORUM', 'partial'],
])('with RF 2, Cassandra %s reads at %s and the result is %s', async (version, level, after) => {
  expect((await simulate(withAuthKeyspace({ east: 2 }, version), '--lose east1')).workloads).toMatchObject([
    { level, after },
  ])
})

test('the default replication is assumed and reported if no file sets one', async () => {
  const files = { ...createCluster({ east: 'abc' }, authentication), 'schema.cql': shop }
  const { workloads, says, assuming } = await simulate(files, '--lose east1')
  expect(workloads).toMatchObject([{ keyspace: 'system_auth', after: 'partial' }])
  expect(says[0]).toMatchObject({
    status: 'UNKNOWN',
    says: expect.stringMatching(/^If system_auth still has its default/),
  })
  expect(assuming.join()).toContain('it assumes the default (SimpleStrategy, RF 1)')
  expect(await runText(files, 'resilience --verbose')).toContain(
    'logins survive, one at a time (system_auth, assumed SimpleStrategy, RF 1)',
  )
  const overridden = await simulate(files, '--lose east1 --keyspace system_auth --replication east:3')
  expect(overridden.workloads).toMatchObject([{ after: 'survives' }])
})

test('without authentication, system_auth is not a workload', async () => {
  const files = { ...createCluster({ east: 'abc' }), 'schema.cql': shop + createKeyspace('system_auth', 1) }
  expect((await simulate(files, '--lose east1')).workloads).toEqual([])
  expect(await runText(files, 'resilience')).not.toContain('WARN')
})

test('an authenticator that a template fills in leaves logins unknown', async () => {
  const files = { ...createCluster({ east: 'abc' }, 'authenticator: ${AUTHENTICATOR}'), 'schema.cql': shop }
  expect(await runText(files, 'simulate --lose east1')).toMatch(
    /^UNKNOWN .* The authenticator is unknown.*authentication: <true\|false>/s,
  )
})

test('the default superuser needs a quorum of all datacenters', async () => {
  const replication = { east: 3, west: 3 }
  const schema = createKeyspace('shop', replication) + createKeyspace('system_auth', replication)
  const files = { ...createCluster({ east: 'abc', west: 'abc' }, authentication), 'schema.cql': schema }
  expect(await runText(files, 'simulate --lose east')).toContain('that no client logs in as the superuser')
  expect(await runText(files, 'simulate --lose east --verbose')).toContain(
    'Logins in west succeed, except for the default superuser',
  )
})

test('logins are checked where the clients end up, and do not fail over by themselves', async () => {
  const files = {
    ...createCluster({ east: 'abc', west: 'abc' }, authentication),
    'schema.cql': createKeyspace('shop', { east: 3, west: 3 }) + createKeyspace('system_auth', { east: 1, west: 3 }),
    'foretell.yaml': 'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, clients: [east], failover: [west] }\n',
  }
  const simulateLogins = async (down: string) =>
    (await simulate(files, `--lose ${down}`)).workloads.filter(workload => workload.login)
  expect(await simulateLogins('east1')).toMatchObject([{ clients: ['east'], after: 'partial' }])
  expect(await simulateLogins('east')).toMatchObject([{ clients: ['west'], after: 'survives' }])
})

test('resilience warns when one node blocks logins', async () => {
  const files = withAuthKeyspace({ east: 2 })
  expect(await runText(files, 'resilience')).toContain(
    'FAIL  If any node or rack is lost, requests to keyspace shop fail for some roles',
  )
  expect((await runResilience(files)).workloads).toMatchObject([{ keyspace: 'system_auth', tolerates: { nodes: 0 } }])
})

test('logins limit the restart batches', async () => {
  const countBatches = async (settings: string) => {
    const files = {
      ...createCluster({ east: 'abcde' }, `${settings}\ndefault_keyspace_rf: 3`),
      'schema.cql': createKeyspace('shop', { east: 5 }),
    }
    return (await runResilience(files)).restartBatches.length
  }
  expect(await countBatches('')).toBe(3)
  expect(await countBatches(authentication)).toBe(5)
})
