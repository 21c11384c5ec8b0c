/** Which remedy comes first for a level that needs other datacenters, or for SimpleStrategy, and what it costs. */
import { expect, test } from 'vitest'
import type { FailureAdvice } from '../../../server/src/core/remedies/reported-remedies.ts'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, findReported, threeRacks, writeCluster } from './cluster-spec.ts'
import { twoSites, use } from './remedy-fixtures.ts'

const advise = async (command: string, spec: ClusterSpec): Promise<FailureAdvice> =>
  JSON.parse((await runCommand(`${command} --format json`.split(' '), writeCluster(spec))).output).clusters[0]

const threeSites = { nodes: { ...twoSites.nodes, north: threeRacks }, replication: { east: 3, west: 3, north: 3 } }

test.each([
  ['EACH_QUORUM', threeSites, 'LOCAL_QUORUM'],
  ['ALL', threeSites, 'QUORUM'],
  ['ALL', twoSites, 'LOCAL_QUORUM'],
])('%s on %j becomes %s', async (level, spec, next) => {
  const { remedies } = await advise('simulate --lose dc:west', { ...spec, workload: use(level, 'east') })
  expect(remedies.map(({ change }) => change)).toEqual([{ read: next, write: next }])
})

test('a failover says where the application must run, and nothing about logins', async () => {
  const { remedies } = await advise('simulate --lose dc:east', { ...twoSites, workload: use('LOCAL_QUORUM', 'east') })
  expect(remedies).toMatchObject([
    {
      change: { failover: ['west'] },
      cost: 'The application must also run in west. After a failover, reads may miss the latest local writes.',
    },
  ])
})

test('SimpleStrategy on two racks gets a third rack of the same size', async () => {
  const spec = { nodes: { east: ['r1', 'r2', 'r1', 'r2'] }, replication: 3, workload: use('QUORUM', 'east') }
  const inThird = { datacenter: 'east', rack: 'r3' }
  expect((await advise('resilience', spec)).remedies).toMatchObject([
    { failure: 'rack', change: { replication: { east: 3 }, addNodes: [inThird, inThird] } },
  ])
})

const moveAndRepair = 'move the clients, and run `nodetool repair -full shop` on every node, one at a time.'
const cleanUp = 'After the change, run `nodetool cleanup shop` on every node of west, one at a time'

test.each([
  [{ east: 3, west: 3 }, `Remove west from the replication map. If it is deployed, first ${moveAndRepair} ${cleanUp}`],
  [
    { west: 3 },
    expect.stringMatching(/first add replicas in those, and run `nodetool rebuild .* Then move the clients/),
  ],
])('a keyspace with %j that must stay in east is copied there before it leaves west', async (replication, help) => {
  const files = writeCluster({ ...twoSites, replication, assertions: ['shop is stored only in east'] })
  expect((await findReported(files, 'assertions')).help).toEqual(help)
})
