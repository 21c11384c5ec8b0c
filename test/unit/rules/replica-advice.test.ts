/** Tests that the advice for a consistency level with too few replicas works for that level and number of nodes. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const workspace = (shape: string, factors: string, level: string) => `#- cluster: ${shape}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};
#- foretell.yaml
workloads:
  - { keyspace: shop, ${level.includes('SERIAL') ? 'serial' : 'write'}: ${level}, clients: [dc1] }
`

const listMessages = (rule: string, text: string) => getFindings(rule, text).map(({ message }) => message)

const ifStale = 'would still work, if stale reads are acceptable.'

const raiseTo = (rf: number) => `the replication factor of shop to ${rf}`

test.each([
  ['ALL', '1x3', "'dc1': 3", 'ALL needs every replica, so no replication factor helps. Use QUORUM instead of ALL.'],
  ['ALL', '1x3', "'dc1': 2", `QUORUM needs RF 3. Use QUORUM instead of ALL. Raise ${raiseTo(3)}.`],
  ['THREE', '1x4', "'dc1': 3", `QUORUM would still work. Add a node to dc1 in a new rack, then raise ${raiseTo(5)}.`],
  ['THREE', '1x3', "'dc1': 3", `Add 2 nodes to dc1 in 2 new racks, then raise ${raiseTo(5)}.`],
  [
    'TWO',
    '1x3',
    "'dc1': 2",
    ` ONE ${ifStale} Raise ${raiseTo(3)}. New replicas are empty, so after the change, run \`nodetool repair`,
  ],
  ['QUORUM', '2x3', "'dc1': 1, 'dc2': 1", '`foretell plan change-factor --keyspace shop --dc dc1,dc2 --to 3`'],
  ['LOCAL_QUORUM', '1x3', "'dc1': 2", `LOCAL_ONE ${ifStale} Raise ${raiseTo(3)}.`],
  ['LOCAL_QUORUM', '1x2', "'dc1': 2", `Add a node to dc1 in a new rack, then raise ${raiseTo(3)}.`],
  ['LOCAL_ONE', '2x3', "'dc1': 1, 'dc2': 3", `Raise ${raiseTo(3)} in dc1.`],
  ['EACH_QUORUM', '2x3', "'dc1': 3, 'dc2': 2", `Raise ${raiseTo(3)} in dc2.`],
  ['EACH_QUORUM', '2x2', "'dc1': 2, 'dc2': 2", 'Add a node to each of dc1 and dc2 in a new rack, then raise'],
])('gives advice for one node down at %s on %s nodes with %s', (level, shape, factors, advice) => {
  expect(listMessages('failure/lost-with-one-node', workspace(shape, factors, level))).toEqual([
    expect.stringContaining(advice),
  ])
})

test.each([
  ['LOCAL_SERIAL', "'dc1': 2, 'dc2': 2"],
  ['LOCAL_QUORUM', "'dc1': 1, 'dc2': 1"],
])('no weaker level is suggested for %s with %s', (level, factors) => {
  expect(listMessages('failure/lost-with-one-node', workspace('2x3', factors, level))).toEqual([
    expect.stringMatching(/^(?!.*would still work).* Raise the replication factor of shop to 3 in dc1\./),
  ])
})

test('RF 1 on two nodes needs another node first', () => {
  expect(listMessages('replication/single-copy', workspace('1x2', "'dc1': 1", 'ONE'))).toEqual([
    expect.stringContaining('Add a node to dc1 in a new rack, then raise'),
  ])
})

test('THREE with RF 2 needs a higher replication factor, not a lower one', () => {
  expect(listMessages('consistency/level-never-met', workspace('1x3', "'dc1': 2", 'THREE'))).toEqual([
    expect.stringContaining(`Raise ${raiseTo(3)}`),
  ])
})

test.each([
  ['replication/single-copy', "'DC1': 1", ''],
  [
    'replication/datacenter-left-out',
    "'DC1': 3, 'dc2': 3",
    '. A new replication moves replicas, so edit this statement only if it is not deployed yet. On a running cluster, the change takes more steps. Stop all reads first, because no consistency level is safe until the new replicas have their data. Before the change, run `nodetool repair -full shop` on every node, one at a time. The replicas in dc1 start empty, so run `nodetool rebuild -ks shop -- dc2` on each node there, and keep clients off dc1 until that has finished. This command prints the steps: `foretell plan change-factor --keyspace shop --dc dc1 --to 3`',
  ],
])('%s asks to correct a misspelled datacenter before anything else', (rule, factors, caveat) => {
  const fixture = `#- cassandra: 3.11\n${workspace('2x3', factors, 'ONE')}`
  expect(getFindings(rule, fixture).map(({ help }) => help)).toEqual([
    `First correct the replication of the keyspace: no node is in datacenter DC1${caveat}`,
  ])
})
