/** The advice of findings, remedies and plans must agree. */
import { expect, test } from 'vitest'
import { findReported, threeRacks, writeCluster } from './cluster-spec.ts'

const local = { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', clients: ['dc1'] }
const assertions = ['shop survives any 1 node']

test('roles that are read at ALL get a local level from the finding and from the remedy', async () => {
  const replication = { dc1: 3, dc2: 3 }
  const nodes = { dc1: threeRacks, dc2: threeRacks }
  const files = writeCluster({
    nodes,
    replication,
    authReplication: replication,
    authRead: 'ALL',
    workload: local,
    assertions,
  })
  for (const rule of ['replication/system-keyspace-not-per-datacenter', 'assertions/failed'])
    expect((await findReported(files, rule)).help).toMatch(/^Set auth_read_consistency_level to LOCAL_QUORUM/)
})

test('three sites of one node need no machines', async () => {
  const nodes = { dc1: ['r1'], dc2: ['r1'], dc3: ['r1'] }
  const files = writeCluster({ nodes, replication: { dc1: 1, dc2: 1, dc3: 1 }, workload: local, assertions })
  expect((await findReported(files, 'assertions/failed')).help).toMatch(/^Use QUORUM for shop, then .* fail over/)
})

test.each([
  [
    800,
    /^Enlarge the volumes in dc1 to 1800 GiB, then raise the replication factor/,
    /Without larger volumes, .* 1200 GiB/,
  ],
  [500, /^Raise the replication factor of shop to 3\..*: `foretell plan/, /750 GiB.*compaction may run out of space/],
])('a higher RF with a load of %i GiB', async (load, help, cost) => {
  const spec = { nodes: { dc1: threeRacks }, replication: { dc1: 2 }, workload: local, assertions }
  const finding = await findReported(
    writeCluster({ ...spec, space: { dc1: { load, disk: 1000 } } }),
    'assertions/failed',
  )
  expect([finding.help, finding.remedies![0]!.cost]).toEqual([expect.stringMatching(help), expect.stringMatching(cost)])
})
