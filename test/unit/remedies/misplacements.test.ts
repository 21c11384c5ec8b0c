/** No advice is computed from a node, a client or replicas that a mistake puts in the wrong place. */
import { describe, expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, findReported, type ReportedFinding, writeCluster } from './cluster-spec.ts'
import { twoSites, use } from './remedy-fixtures.ts'

type Edit = readonly [path: string, from: string | RegExp, to: string]

const [yaml, rackdc] = ['west/west-3/cassandra.yaml', 'west/west-3/cassandra-rackdc.properties']
const driver = 'web/application.conf'
const weak: ClusterSpec = { ...twoSites, replication: { east: 2, west: 2 } }

function write(spec: ClusterSpec, ...edits: readonly Edit[]): Map<string, string> {
  const files = writeCluster(spec).set(
    driver,
    `datastax-java-driver.basic {
  contact-points = ["10.0.0.1:9042", "10.0.0.2:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = east
  request.consistency = LOCAL_QUORUM
}
`,
  )
  for (const [path, from, to] of edits) {
    expect(files.get(path)).toMatch(from)
    files.set(path, files.get(path)!.replace(from, to))
  }
  return files
}

const print = async (command: string, files: Map<string, string>): Promise<string> =>
  (await runCommand(command.split(' '), files)).output.replace(/\s+/g, ' ')

/** Returns the helps of `check`, and the text of the other commands. */
async function listAdvice(files: Map<string, string>): Promise<readonly string[]> {
  const { findings } = JSON.parse((await runCommand(['check', '--format', 'json'], files)).output)
  const helps = (findings as ReportedFinding[]).map(({ help }) => help)
  return [helps.join(' '), await print('resilience', files), await print('simulate --lose east-1', files)]
}

const designPlan = /plan (add-node|change-factor|change-strategy)/

describe.each([
  ['NetworkTopologyStrategy', weak],
  ['SimpleStrategy', { ...twoSites, replication: 2 }],
])('with %s, the advice waits for', (_, spec) => {
  test.each<readonly [string, Edit]>([
    ['a capital letter in a datacenter', [rackdc, 'dc=west', 'dc=West']],
    ['a comment that becomes part of the name', [rackdc, 'dc=west', 'dc=west # new']],
    ['a missing rack', [rackdc, 'rack=r3\n', '']],
    ['SimpleSnitch on one node', [yaml, 'GossipingPropertyFileSnitch', 'SimpleSnitch']],
    ['a misspelled snitch', [yaml, 'FileSnitch', 'FileSnich']],
    ["a client's wrong datacenter", [driver, '= east', '= datacenter1']],
    ["a client's misspelled level", [driver, 'LOCAL_QUORUM', 'LOCAL_QUORM']],
  ])('%s', async (_, edit) => {
    expect(await listAdvice(write(spec))).toEqual([1, 2, 3].map(() => expect.stringMatching(designPlan)))
    for (const text of await listAdvice(write(spec, edit))) expect(text).not.toMatch(designPlan)
  })
})

test('the next step names the mistake', async () => {
  const files = write(weak, [rackdc, 'dc=west', 'dc=west # new'])
  for (const text of await listAdvice(files)) expect(text).toContain(`First fix the problem in ${rackdc}: `)
})

test.each<readonly [string, Edit]>([
  ['a setting that keeps a node from starting', [yaml, 'num_tokens: 16', 'num_tokens: 16\nconcurrent_reads: many']],
  ['uneven racks', [rackdc, 'rack=r3', 'rack=r2']],
  [
    'a wrong name in another keyspace',
    ['schema.cql', /$/, "CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'East': 3};\n"],
  ],
])('the advice does not wait for %s', async (_, edit) => {
  const [helps] = await listAdvice(write(weak, edit))
  expect(helps).toContain('plan change-factor --keyspace shop')
})

test('advice whose plan needs saved output waits too', async () => {
  const files = write({ nodes: {}, replication: { EAST: 3 } }, [driver, '= east', '= west'])
  files.set('foretell.yaml', 'datacenters: { east: { nodes: 3, racks: 3 }, west: { nodes: 1, racks: 1 } }\n')
  const { help } = await findReported(files, 'client/no-local-replicas')
  expect(help).toMatch(/^First fix the problem in schema\.cql: .*EAST/)
})

test('a suppression says that the place is right', async () => {
  const slip: Edit = [driver, '= east', '= datacenter1']
  const off: Edit = ['foretell.yaml', /$/, 'rules: { client/unknown-datacenter: off }\n']
  expect((await listAdvice(write(weak, slip, off)))[0]).toContain('plan change-factor --keyspace shop')
})

test('an unknown answer names its mistake, and asks for no lines of foretell.yaml', async () => {
  const files = write(twoSites, [driver, '= east', '= datacenter1'])
  for (const command of ['resilience', 'simulate --lose west-1 --level QUORUM']) {
    const output = await print(command, files)
    expect(output).toContain('UNKNOWN')
    expect(output).toContain(`First fix the problem in ${driver}: `)
    expect(output).not.toContain('foretell.yaml')
  }
})

test('reads in a joining datacenter wait for its rebuild, and get no other level or RF', async () => {
  const spec = { ...twoSites, workload: use('LOCAL_QUORUM', 'east', 'west') }
  const files = write(spec, ['foretell.yaml', /$/, 'datacenters: { west: { state: joining } }\n'])
  expect(await print('resilience', files)).toMatch(/First fix .* joining datacenter west\. Until `nodetool rebuild`/)
})

test('a failure in one datacenter is not blamed on a doubt about the other', async () => {
  const spec = { nodes: { east: ['r1'], west: twoSites.nodes.west }, replication: { east: 3, west: 3 } }
  const files = write({ ...spec, workload: use('LOCAL_QUORUM', 'east') }, [yaml, 'name: prod', 'name: pord'])
  const output = await print('resilience', files)
  expect(output).toContain('FAIL Now, with all nodes up, LOCAL_QUORUM on keyspace shop fails')
  expect(output).toContain('Node west-3 may be outside the ring')
})

test('a warning that merely stands on the name of a datacenter withholds no advice', async () => {
  const manifest = `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: parcels }
spec:
  cassandra:
    serverVersion: 4.1.5
    datacenters:
      - { metadata: { name: oslo }, size: 3 }
      - { metadata: { name: porto }, size: 3 }
`
  const schema =
    "CREATE KEYSPACE parcels WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 2, 'porto': 3};"
  const output = await print('check', new Map(Object.entries({ 'cluster.yaml': manifest, 'schema.cql': schema })))
  expect(output).toContain('warning security/internode-plaintext')
  expect(output).toContain('warning failure/lost-with-one-node')
  expect(output).not.toContain('First fix')
})
