/** Tests which clusters a schema applies to in a workspace with several clusters. */
import { expect, test } from 'vitest'
import { compareRevisions } from '../../../server/src/core/workspace/revisions/compare-revisions.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import {
  analyze,
  createComposeCluster,
  createKeyspace,
  describeKeyspaces,
  type Files,
  listProblems,
  listSkippedFiles,
  networkTopology,
  simpleStrategy,
} from './schema-fixtures.ts'

const laptopAndMain: Files = {
  'compose.yaml': createComposeCluster('laptop', 1),
  'deploy/compose.yaml': createComposeCluster('main', 3),
}
const eastAndWest: Files = {
  'east/compose.yaml': createComposeCluster('alpha', 3, 'east'),
  'west/compose.yaml': createComposeCluster('beta', 3, 'west'),
}
const listSchemaProblems = (files: Files) => listProblems(analyze(files)).filter(problem => !problem.endsWith('.yaml'))

test.each([
  [simpleStrategy(3), 'rf=3'],
  [networkTopology('north'), 'north=3'],
])('%s applies to both clusters, and the single node causes no finding', (replication, expected) => {
  const files = { ...laptopAndMain, 'db/schema.cql': createKeyspace(replication) }
  expect(describeKeyspaces(analyze(files)).toSorted()).toEqual([`laptop/shop ${expected}`, `main/shop ${expected}`])
  expect(listSchemaProblems(files)).toEqual([])
})

test('a problem in a shared schema is reported once', () => {
  expect(listSchemaProblems({ ...eastAndWest, 'db/schema.cql': createKeyspace(simpleStrategy(1)) })).toEqual([
    'replication/single-copy db/schema.cql',
  ])
  expect(
    listSchemaProblems({ ...laptopAndMain, 'db/schema.cql': createKeyspace(networkTopology('north', 5)) }),
  ).toEqual(['replication/factor-exceeds-nodes db/schema.cql'])
})

test('a smaller cluster counts only if the schema names its datacenter', () => {
  const clusters = {
    'a/compose.yaml': createComposeCluster('alpha', 3),
    'b/compose.yaml': createComposeCluster('beta', 2),
  }
  expect(listSchemaProblems({ ...clusters, 'schema.cql': createKeyspace(simpleStrategy(3)) })).toEqual([])
  expect(listSchemaProblems({ ...clusters, 'schema.cql': createKeyspace(networkTopology('north')) })).toEqual([
    'replication/factor-exceeds-nodes schema.cql',
  ])
})

test('a change to a shared schema is reported once', () => {
  const clusters = {
    'a/compose.yaml': createComposeCluster('alpha', 3),
    'b/compose.yaml': createComposeCluster('beta', 3),
  }
  const withFactor = (factor: number) =>
    analyze({ ...clusters, 'schema.cql': createKeyspace(networkTopology('north', factor)) })
  const { added } = compareRevisions(withFactor(2), withFactor(3), '2026-06-01')
  expect(added.filter(({ rule }) => rule === 'change/replicas-moved')).toHaveLength(1)
})

test('datacenter names select the cluster, and migrations follow', () => {
  const snapshot = analyze({
    ...eastAndWest,
    'db/1.cql': createKeyspace(networkTopology('west')),
    'db/2.cql': 'ALTER KEYSPACE shop WITH durable_writes = true;',
  })
  expect(describeKeyspaces(snapshot)).toEqual(['beta/shop west=3'])
})

test('a migration with a wrong datacenter is checked against the cluster of its keyspace', () => {
  const files = {
    ...eastAndWest,
    'db/1.cql': createKeyspace(networkTopology('west')),
    'db/2.cql': `ALTER KEYSPACE shop WITH replication = ${networkTopology('wset')};`,
  }
  expect(listSchemaProblems(files)).toEqual(['replication/unknown-datacenter db/2.cql'])
})

test('an interpolated datacenter excludes no cluster', () => {
  const snapshot = analyze({ ...eastAndWest, 'db.py': `execute("${createKeyspace(networkTopology('%s'))}" % dc)` })
  expect(describeKeyspaces(snapshot)).toEqual(['alpha/shop ?=?', 'beta/shop ?=?'])
})

test('schema variants apply to the environment in their file name', () => {
  const snapshot = analyze({
    ...laptopAndMain,
    'db/schema-dev.cql': createKeyspace(simpleStrategy(1)),
    'db/schema.cql': createKeyspace(simpleStrategy(3)),
  })
  expect(describeKeyspaces(snapshot).toSorted()).toEqual(['laptop/shop rf=1', 'main/shop rf=3'])
})

test('a schema beside a cluster takes precedence there', () => {
  const snapshot = analyze({
    ...eastAndWest,
    'db/schema.cql': createKeyspace(simpleStrategy(2)),
    'west/schema.cql': createKeyspace(networkTopology('west')),
  })
  expect(describeKeyspaces(snapshot)).toEqual(['alpha/shop rf=2', 'beta/shop west=3'])
})

test('a replicated schema beside a single node also applies to the larger cluster', () => {
  const clusters = {
    'app/compose.yaml': createComposeCluster('laptop', 1),
    'deploy/compose.yaml': createComposeCluster('main', 3),
  }
  const files = { ...clusters, 'app/schema.cql': createKeyspace(simpleStrategy(3)) }
  expect(describeKeyspaces(analyze(files))).toEqual(['laptop/shop rf=3', 'main/shop rf=3'])
  expect(listSchemaProblems(files)).toEqual([])
  expect(describeKeyspaces(analyze({ ...clusters, 'app/schema.cql': createKeyspace(simpleStrategy(1)) }))).toEqual([
    'laptop/shop rf=1',
  ])
})

test('a schema that fits no cluster is listed', async () => {
  const files = { ...eastAndWest, 'db/schema.cql': createKeyspace(networkTopology('tokyo')) }
  expect(analyze(files).unassignedKeyspaces).toEqual([{ name: 'shop', file: 'db/schema.cql' }])
  expect(listSchemaProblems(files)).toEqual([])
  const { output } = await runCommand(['nodes'], Object.entries(files))
  expect(output).toContain('db/schema.cql: the schema of `shop` is not applied because no cluster has')
})

test('a wrong datacenter is a finding when the folder identifies the cluster', () => {
  expect(listSchemaProblems({ ...eastAndWest, 'west/schema.cql': createKeyspace(networkTopology('tokyo')) })).toEqual([
    'replication/unknown-datacenter west/schema.cql',
  ])
})

test.each([
  ['src/test/resources/schema.cql', 'the schema is a test resource'],
  ['west/drop_and_create.cql', 'the file name suggests a rollback or cleanup script'],
])('%s is listed as skipped with a reason', (path, reason) => {
  const snapshot = analyze({
    ...eastAndWest,
    'west/logs.cql': createKeyspace(simpleStrategy(3), 'logs'),
    [path]: createKeyspace(simpleStrategy(3)),
  })
  expect(listSkippedFiles(snapshot)).toEqual([`${path}: ${reason}`])
})

test.each([
  ['GossipingPropertyFileSnitch', ['beta/shop tokyo=3']],
  ['SimpleSnitch', []],
])('with a seed outside the workspace and %s, the assigned keyspaces are %j', (snitch, expected) => {
  const partial = createComposeCluster('beta', 3, 'west')
    .replaceAll('beta1,beta2', 'beta1,10.9.0.1')
    .replaceAll('    image:', '    ports: [7000]\n    image:')
    .replaceAll('GossipingPropertyFileSnitch', snitch)
  const files = {
    ...eastAndWest,
    'west/compose.yaml': partial,
    'db/schema.cql': createKeyspace(networkTopology('tokyo')),
  }
  expect(describeKeyspaces(analyze(files))).toEqual(expected)
})

test('assertions and workloads are checked on the real cluster, not on the single node', () => {
  const withAssertion = (assertion: string): Files => ({
    ...laptopAndMain,
    'db/schema.cql': createKeyspace(networkTopology('north')),
    'foretell.yaml': `workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [north] }
assertions:
  - ${assertion}
`,
  })
  const listConfigProblems = (files: Files) =>
    listProblems(analyze(files)).filter(problem => !problem.endsWith('compose.yaml'))
  expect(listConfigProblems(withAssertion('shop survives any 1 node'))).toEqual([])
  expect(listConfigProblems(withAssertion('shop survives any 2 nodes'))).toEqual(['assertions/failed foretell.yaml'])
})
