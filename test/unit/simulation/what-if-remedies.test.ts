/** The remedies that the what-if panel offers, and the names of its maps. */

import { expect, test } from 'vitest'
import { chooseClusterTitle } from '../../../server/src/core/model/cluster/cluster-name.ts'
import { buildClusterMaps } from '../../../server/src/core/reports/map/cluster-map.ts'
import { findSmallestFailure } from '../../../server/src/core/reports/resilience/smallest-failure.ts'
import { ask, load } from '../../support/ask-panel.ts'
import { type ClusterSpec, threeRacks, writeCluster } from '../remedies/cluster-spec.ts'

const nodes = { east: threeRacks, west: threeRacks }
const loadSpec = (spec: Omit<ClusterSpec, 'nodes'>) =>
  load([...writeCluster({ nodes, ...spec })].map(([path, text]) => ({ path, text })))
const weak = loadSpec({ replication: { east: 3, west: 2 } })

test('with nothing down, the weakest point has a remedy with its condition, its effort and its plan', () => {
  expect(ask(weak, {}).remedies).toMatchObject([
    {
      title: 'Raise shop to RF 3 in west',
      condition:
        'New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. Read at LOCAL_QUORUM until the new replicas have their data.',
      effort: 'The keyspace has 50 % more data per node in west.',
      plan: { command: 'foretell plan change-factor --keyspace shop --dc west --to 3' },
    },
  ])
})

test('a failure that is tolerated has no remedy, and neither has a cluster without a weak point', () => {
  expect(ask(weak, { lose: ['node:east-1'] }).remedies).toEqual([])
  expect(ask(loadSpec({ replication: { east: 3, west: 3 } }), {}).remedies).toEqual([])
})

test('nodes that are only assumed are a condition', () => {
  const text = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 2};"
  expect(ask(load([{ path: 'schema.cql', text }]), {}).remedies![0]!.condition).toMatch(
    /^Make sure that oslo has at least 3 nodes/,
  )
})

test('a weakened guarantee is in the condition and in the cost, because the title does not have it', () => {
  const workload = { read: 'LOCAL_QUORUM', write: 'EACH_QUORUM', clients: ['east', 'west'] }
  const [remedy] = ask(loadSpec({ replication: { east: 3, west: 3 }, workload }), { lose: ['link:east/west'] })
    .remedies!
  expect(remedy).toMatchObject({
    title: 'Write to shop at LOCAL_QUORUM',
    condition: 'Consistency is then weaker: reads in another datacenter may be stale.',
    cost: expect.stringContaining('may be stale'),
  })
})

test('a failover says where the application must run', () => {
  const workload = { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', clients: ['east'] }
  const [remedy] = ask(loadSpec({ replication: { east: 3, west: 3 }, workload }), { lose: ['dc:east'] }).remedies!
  expect(remedy!.condition).toBe(
    'The application must also run in west. After a failover, reads may miss the latest local writes.',
  )
})

test.each(['Raise the RF of shop to 3 in west', 'Raise shop to RF 3 in west'])(
  'the title "%s" finds its remedy',
  title => {
    const lose = ['node:west-1']
    expect(ask(weak, { lose, trial: { title, lose } }).result).toBe('ok')
  },
)

test('the smallest failure counts a tried remedy', () => {
  const request = {
    cluster: 'prod',
    keyspace: 'shop',
    level: 'LOCAL_QUORUM',
    operation: 'read',
    clientDatacenter: 'west',
  }
  const trial = { ...ask(weak, {}).remedies![0]!, lose: [] }
  expect(findSmallestFailure(weak, request).says).toMatch(/^It takes 1 node/)
  expect(findSmallestFailure(weak, { ...request, trial }).says).toMatch(/^It takes 2 nodes/)
})

test('a map has the name of its cluster as its title', () => {
  expect(buildClusterMaps(weak).map(({ title }) => title)).toEqual(['prod'])
})

test('a title has no name that Foretell made up, and only the part of a path that differs', () => {
  const names = ['unnamed (oslo)', 'foretell.yaml', 'unnamed', 'shop (k8s/live/db)', 'shop (k8s/test/db)', 'logs (old)']
  expect(names.map(name => chooseClusterTitle(name, names))).toEqual([
    undefined,
    undefined,
    undefined,
    'shop (live)',
    'shop (test)',
    'logs (old)',
  ])
})
