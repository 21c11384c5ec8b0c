/** Tests how many replicas a datacenter gets at first, and from where they are filled. */
import { expect, test } from 'vitest'
import { assessReplicationChange } from '../../../server/src/core/changes/safe-replication.ts'
import { findAlterableFactors } from '../../../server/src/core/plans/replication/replication-steps.ts'
import { chooseFirstRf } from '../../../server/src/core/rules/shared/factor-plan.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createCluster, createKeyspace, runText } from '../simulation/simulation-fixtures.ts'

const createSchema = (factors: string, strategy = 'NetworkTopologyStrategy'): string =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': '${strategy}', ${factors}};\n`
const joining = '#- foretell.yaml\ndatacenters: { dc1: { state: joining } }\n'
const buildCluster = (files: string) => buildSnapshot(parseFixture(`#- cluster: 3x3\n${files}`)).clusters[0]!

test.each([
  [1, 9, 3],
  [3, 2, 3],
  [4, 9, 3],
  [5, 4, 3],
  [5, 9, 5],
  [5, undefined, 5],
  [7, 6, 5],
])('beside RF %i, a datacenter of %s nodes gets RF %i', (highest, nodes, rf) => {
  expect(chooseFirstRf(highest, nodes)).toBe(rf)
})

test.each([
  ['has the most replicas', { dc1: 1, dc2: 3 }, '', 'dc2'],
  ['is not joining', { dc1: 3, dc2: 2 }, joining, 'dc2'],
  ['has nodes', { ashburn: 5, dc2: 2 }, '', 'dc2'],
  ['is unknown if no datacenter has the data', { dc1: 3, dc2: 0 }, joining, undefined],
])('the source of a rebuild %s', (_, factors, files, source) => {
  const from = new Map(Object.entries(factors))
  const change = { keyspace: 'shop', cluster: buildCluster(files), from, to: from }
  expect(assessReplicationChange(change).rebuildSource).toBe(source)
})

test.each([
  ["'dc1': 3, 'dc2': 2", 'dc2'],
  ["'dc1': 3", 'SOURCE_DATACENTER'],
])('a datacenter that is added to %s is not rebuilt from the joining dc1', (factors, source) => {
  const edit = `#- cluster: 3x3\n${joining}${createSchema(factors)}#- edit\n${createSchema(`${factors}, 'dc3': 3`)}`
  expect(getFindings('change/datacenter-added', edit)[0]!.message).toContain(`-- ${source}\``)
})

test.each([
  ["'dc1': 3", undefined, new Map([['dc1', 3]])],
  ["'dc1': '3/1'", undefined, undefined],
  ["'replication_factor': 3", 'SimpleStrategy', 3],
  ["'replication_factor': '3/1'", 'SimpleStrategy', undefined],
])('a plan writes %s back only if no replica is transient', (factors, strategy, expected) => {
  expect(findAlterableFactors(buildCluster(createSchema(factors, strategy)), 'shop')).toEqual(expected)
})

test.each([
  ['the most replicas', [{ east: 1, north: 3, west: 2 }], 'north'],
  [
    'every keyspace',
    [
      { east: 2, north: 3, west: 2 },
      { east: 1, west: 2 },
    ],
    'east',
  ],
])('after a long outage, the source is the datacenter with %s', async (_, replications, source) => {
  const keyspaces = replications.map((factors, index) => createKeyspace(`shop${index}`, factors))
  const files = { ...createCluster({ east: 'abc', north: 'abc', west: 'abc' }), 'schema.cql': keyspaces.join('\n') }
  expect(await runText(files, 'simulate --lose west --for 11d')).toContain(`nodetool rebuild -ks KEYSPACE -- ${source}`)
})

test('the add-datacenter plan rebuilds from the datacenter with the most replicas', async () => {
  const files = {
    ...createCluster({ east: 'abc', north: 'abc' }),
    'schema.cql': createKeyspace('shop', { east: 2, north: 3 }),
  }
  const hosts = [1, 2, 3].map(number => `--new south${number}=10.0.9.${number},r${number}`).join(' ')
  expect(await runText(files, `plan add-datacenter --dc south ${hosts}`)).toContain('nodetool rebuild -- north')
})
