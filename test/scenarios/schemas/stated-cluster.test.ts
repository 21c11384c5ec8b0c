/** What foretell.yaml can say about a cluster, and where a stated fact is not enough. */
import { expect, test } from 'vitest'
import { designCluster, type Files, layouts, open, summarize } from '../../support/cluster-layouts.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const design = designCluster({ sizes: [3] })
const schema = { 'mail.cql': design.schema }
const hosts = { ...schema, ...layouts.folders(design) }
const state = (text: string, files: Files = schema) => ({ ...files, 'foretell.yaml': `${text}\n` })
const six = 'datacenters: { turku: { nodes: 6, racks: 3 } }'
const rf3 = 'keyspaces: { mail: { replication: { turku: 3 } } }'
async function run(command: string, files: Files = {}) {
  const { output, errorOutput } = await runCommand(command.split(' '), Object.entries(files))
  return (output + errorOutput).replace(/\s+/g, ' ')
}
const gate = (node: string, files: Files) => run(`simulate --lose ${node} --all-up --no-auth --fail-on-outage`, files)

test.each([
  'nodes: -1',
  'nodes: 2.5',
  'nodes: 99999999999',
  'nodes: []',
  'nodes: <COUNT>',
  'racks: 3',
  'nodes: 2, racks: 3',
  'nodes: 3, racks: { a: 1 }',
  'racks: { a: [x], b: [x] }',
  'racks: { a: 9000, b: 9000 }',
  'racks: { a: [x, <NAME>] }',
  'racks: { <RACK>: [x] }',
  'racks: { a: 2, b: -1 }',
])('%s is an error on its line, and states no node', entry => {
  const { check, nodes } = open(state(`datacenters:\n  turku: { ${entry} }`))
  expect(check.findings.filter(({ severity }) => severity === 'error')).toMatchObject([
    { file: 'foretell.yaml', range: { start: { line: 2 } } },
  ])
  expect(nodes().clusters).toEqual([])
})

test.each([
  ['datacenters: { turku: { nodes: 2 } }', 'has 2 nodes here, but 3'],
  ['datacenters: { turku: { nodes: 3, racks: 2 } }', 'has 2 racks here, but 3'],
  ['datacenters: { turku: { racks: { row1: [turku-db2], row2: 2 } } }', 'is in row1 here, but in row2'],
  ['datacenters: { turku: { nodes: [turku-db1, turku-db2, other] } }', 'turku-db3 matches no entry'],
  ['keyspaces: { mail: { replication: "turku:5" } }', 'another replication in mail.cql'],
  ['keyspaces: { maill: { replication: 3 } }', 'If you mean "mail"'],
  ['authentication: true', 'Authentication is disabled'],
])('%s contradicts the hosts, and closes the gate', async (text, message) => {
  expect(await run('check', state(text, hosts))).toContain(message)
  expect(await gate('turku-db1', state(text, hosts))).toContain('Outage check failed')
})

test('the gate takes stated nodes, but no stated replication and no count beyond all hosts', async () => {
  expect(await gate('turku-1', state(six))).toContain('Outage check passed')
  expect(await gate('turku-1', state(`${six}\n${rf3}`, {}))).toContain('Outage check failed')
  expect(await gate('turku-db1', state(six, hosts))).toContain('may have nodes that are not in your files')
})

test('no restart batch or plan has a counted node', async () => {
  expect(open(state(six)).resilience().clusters[0]!.restartBatches).toEqual([])
  expect(await run('plan rolling-restart', state(six))).toContain('acts on real hosts')
})

const forDevelopers = {
  'mail.cql': "CREATE KEYSPACE mail WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
}
const container = { ...forDevelopers, 'compose.yaml': 'services: { store: { image: "cassandra:5.0" } }' }

test.each([rf3, `${six}\n${rf3}`, `clusters: { live: { ${six}, ${rf3} } }`])(
  '%s is production beside a container',
  async text => {
    expect(await run('resilience', state(text, container))).toContain('OK Requests survive the loss of any one node')
    expect(await run('check', state(text, container))).not.toContain('contradicts')
  },
)

test('an assertion rests on a replaced RF 1 only beside a container', async () => {
  const text = `${six}\n${rf3}\nassertions: [mail from turku survives any 1 node]`
  expect(await run('check', state(text, container))).not.toContain('assertions/')
  expect(await run('check', state(text, forDevelopers))).toContain('assertions/undecidable')
})

test('stated logins need the replication of system_auth', async () => {
  const text = `${six}\nauthentication: true`
  expect(await run('resilience', state(text))).toContain('system_auth: { replication: { turku: <RF> } }')
  for (const [rf, result] of [
    [1, 'fails'],
    [3, 'ok'],
  ])
    expect(summarize(state(`${text}\nkeyspaces: { system_auth: { replication: ${rf} } }`)).verdicts.node).toBe(result)
})

test('equal clients of unknown keyspace are tried once', () => {
  const code = 'import os\nfrom cassandra.cluster import Cluster\nCluster([os.environ["H"]]).connect(os.environ["K"])\n'
  const clients = ['a', 'b', 'c'].flatMap(name => [
    [`${name}/app.py`, code],
    [`${name}/requirements.txt`, 'cassandra-driver'],
  ])
  const files = { 'mail.cql': design.schema + design.schema.replace('mail', 'spam'), ...Object.fromEntries(clients) }
  expect(open(files).resilience().clusters[0]!.assuming.join()).toContain('and 2 like it) is tried on each keyspace')
})

test.each([
  ['check --json', '"--format json"'],
  ['simulate --cl ONE', '"--level"'],
  ['explain LOCAL_QUORUM', 'A majority of the replicas'],
])('%s leads to %s', async (command, text) => {
  expect(await run(command)).toContain(text)
})

test.each([
  ['topology: {}', 'nodes: 6, racks: 3'],
  ['datacenters: { turku: 3 }', 'nodes: 6, racks: 3'],
  ['nodes: { a: { ip: x } }', 'files, address'],
])('%s gets the right form', async (text, help) => {
  expect(await run('check', state(text))).toContain(help)
})

test('a datacenter that only a map names can be denied', async () => {
  const old = "CREATE KEYSPACE old WITH replication = {'class': 'NetworkTopologyStrategy', 'turku': 3, 'vaasa': 3};"
  const files = { 'mail.cql': design.schema + old }
  expect(await run('init', state(six, files))).toContain('{ nodes: 0 }')
  const denied = state('datacenters: { turku: { nodes: 6, racks: 3 }, vaasa: { nodes: 0 } }', files)
  expect(await run('simulate --lose rack1 --keyspace mail', denied)).toMatch(/^OK /)
  const problems = open(denied).check.findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  expect(problems).toMatchObject([{ rule: 'replication/unknown-datacenter' }])
})

test('a datacenter with hosts cannot be denied', () => {
  const { findings } = open(state('datacenters: { turku: { nodes: 0 } }', hosts)).check
  expect(findings.map(({ rule }) => rule)).toContain('assertions/contradicts-files')
})

test('a contradiction names the shell script that holds the statement', async () => {
  const script = { 'setup.sh': `#!/bin/sh\ncqlsh <<EOF\n${design.schema}\nEOF\n` }
  const { check } = open(state('keyspaces: { mail: { replication: "turku:5" } }', script))
  expect(check.findings.map(({ headline }) => headline)).toContain('Keyspace mail has another replication in setup.sh')
})

test('stated nodes without racks name the key that would give them one', async () => {
  expect(await run('nodes', state('datacenters: { turku: { nodes: 3 } }'))).toContain('does not state `racks`')
  expect(await run('nodes', state(six))).not.toContain('does not state')
})
