/** Tests the cluster tree: its hierarchy, and the description, location and failure target id of each item. */
import { afterEach, describe, expect, test } from 'vitest'
import {
  type ClusterTreeNode,
  type ClusterTreeResponse,
  clusterTreeRequest,
} from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createNodeYaml, createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

async function requestTree(files: Readonly<Record<string, string>>): Promise<readonly ClusterTreeNode[]> {
  lsp = await startLspSession(files)
  return (await lsp.request<ClusterTreeResponse>(clusterTreeRequest, {})).clusters
}

/** Renders each item as `kind name · detail`, indented by depth. Files have no detail. */
function renderTree(nodes: readonly ClusterTreeNode[], indent = ''): string[] {
  return nodes.flatMap(({ kind, name, detail, children }) => [
    `${indent}${kind} ${name}${kind === 'file' ? '' : ` · ${detail}`}`,
    ...renderTree(children, `${indent}  `),
  ])
}

/** Lists the given tree nodes and all their descendants. */
const flattenTree = (nodes: readonly ClusterTreeNode[]): readonly ClusterTreeNode[] =>
  nodes.flatMap(node => [node, ...flattenTree(node.children)])

describe('tree of two datacenters', () => {
  test('does not call it a failure if only the traffic of a lost site must move', async () => {
    const workloads =
      'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }\n'
    const lines = renderTree(await requestTree({ ...createTwoDcFiles(), 'foretell.yaml': workloads }))
    expect(lines[1]).toContain('Traffic must move if a datacenter fails')
  })

  test('has racks, nodes, files and keyspaces', async () => {
    const lines = renderTree(await requestTree(createTwoDcFiles()))
    expect(lines.slice(0, 12)).toEqual([
      'cluster prod · Cassandra 5.0 (inferred from settings) · 6 nodes',
      '  scorecard Tolerates any single failure, if clients switch · Your files name no consistency level, so Foretell assumed that clients use LOCAL_QUORUM.',
      '    scorecard If any node is lost · requests succeed',
      '    scorecard If any rack is lost · requests succeed',
      '    scorecard If any datacenter is lost · requests succeed if its clients connect to another datacenter',
      '    scorecard If any link is lost · requests succeed',
      '  datacenter dc1 · 3 nodes, 3 racks',
      '    rack r1 · 1 node',
      '      node db11 · dc1/r1 · 10.20.1.1',
      '        file cassandra.yaml',
      '        file cassandra-rackdc.properties',
      '    rack r2 · 1 node',
    ])
    expect(lines.at(-1)).toBe('  keyspace shop · tolerates 1 failure, if clients switch')
    expect(lines.filter(line => line.startsWith('  datacenter'))).toHaveLength(2)
  })
  test('gives each item its location and failure target id', async () => {
    const nodes = flattenTree(await requestTree(createTwoDcFiles()))
    const getNode = (kind: ClusterTreeNode['kind'], name: string) =>
      nodes.find(node => node.kind === kind && node.name === name)!
    expect(nodes.every(({ cluster }) => cluster === 'prod')).toBe(true)
    expect(getNode('datacenter', 'dc2')).toMatchObject({
      loseId: 'dc:dc2',
      at: { uri: lsp.uri('dc2/db21/cassandra-rackdc.properties') },
    })
    expect(getNode('rack', 'r2').loseId).toBe('rack:dc1/r2')
    expect(getNode('node', 'db13').loseId).toBe('node:db13')
    expect(getNode('keyspace', 'shop')).toMatchObject({
      at: { uri: lsp.uri('schema.cql'), range: { start: { line: 0, character: 16 } } },
    })
    expect(getNode('keyspace', 'shop')).not.toHaveProperty('loseId')
    expect(getNode('file', 'cassandra.yaml')).toMatchObject({
      detail: 'dc1/db11/cassandra.yaml',
      at: { uri: lsp.uri('dc1/db11/cassandra.yaml'), range: { start: { line: 0, character: 0 } } },
    })
    const targetIds = (await lsp.request<{ id: string }[]>('foretell/losableThings', {})).map(({ id }) => id)
    const treeIds = nodes.flatMap(({ loseId }) => loseId ?? [])
    expect(treeIds.filter(id => !targetIds.includes(id))).toEqual([])
  })
  test('shows a configured version without an inference note', async () => {
    const [cluster] = await requestTree({ ...createTwoDcFiles(), 'foretell.yaml': 'cassandra: "4.1"\n' })
    expect(cluster!.detail).toBe('Cassandra 4.1 · 6 nodes')
  })
})

test('lists a node without a rack under its datacenter, and one without a datacenter where the map has it', async () => {
  const ec2Yaml = createNodeYaml(1, 2).replace('GossipingPropertyFileSnitch', 'Ec2Snitch')
  const files = {
    'db1/cassandra.yaml': createNodeYaml(1, 1),
    'db1/cassandra-rackdc.properties': 'dc=dc1\nrack={{ rack }}\n',
    'db2/cassandra.yaml': ec2Yaml,
  }
  expect(renderTree(await requestTree(files)).filter(line => !/file |scorecard /.test(line))).toEqual([
    'cluster prod · Cassandra 5.0 (inferred from settings) · 2 nodes and 1 assumed',
    '  datacenter dc1 · 2 nodes and 1 assumed',
    '    node db1 · dc1 · 10.20.1.1',
    '    node db2 · datacenter unknown · 10.20.1.2',
    '    node dc1-2 · dc1 · assumed',
  ])
})
test('answers a request without parameters, as the extension sends it', async () => {
  const expected = await requestTree(createTwoDcFiles())
  expect((await lsp.request<ClusterTreeResponse>(clusterTreeRequest)).clusters).toEqual(expected)
})

test('gives no verdict on a keyspace with an unknown strategy, and omits system keyspaces', async () => {
  const files = {
    ...createTwoDcFiles(),
    'schema.cql':
      "CREATE KEYSPACE own WITH replication = {'class': 'com.example.Own'};\nALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
  }
  expect(renderTree(await requestTree(files)).filter(line => line.startsWith('  keyspace'))).toEqual([
    '  keyspace own · tolerance unknown',
  ])
})
test('gives each keyspace its own verdict, and none to a keyspace that does not count', async () => {
  const factors = { safe: 3, weak: 2, unused: 1 }
  const files = {
    ...createTwoDcFiles(),
    'foretell.yaml': 'workloads: [{ keyspace: safe, read: LOCAL_QUORUM }, { keyspace: weak, read: LOCAL_QUORUM }]\n',
    'schema.cql': Object.entries(factors)
      .map(
        ([name, rf]) =>
          `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}, 'dc2': 3};\n`,
      )
      .join(''),
  }
  const keyspaces = flattenTree(await requestTree(files)).filter(({ kind }) => kind === 'keyspace')
  expect(keyspaces.map(({ name, result, detail }) => `${name} ${result}: ${detail}`).toSorted()).toEqual([
    'safe ok: tolerates 1 failure, if clients switch',
    'unused undefined: no workload',
    'weak fails: would fail with 1 node down',
  ])
  expect(keyspaces.find(({ name }) => name === 'weak')!.tooltip).toMatch(
    /^FAIL: If any node or rack in dc1 is lost, LOCAL_QUORUM/,
  )
})
test('marks each node that has an error, in whichever of its files', async () => {
  const files: Record<string, string> = { ...createTwoDcFiles() }
  const find = (node: string, name: string) => Object.keys(files).find(path => path.endsWith(`${node}/${name}`))!
  files[find('db11', 'cassandra.yaml')] += 'max_hint_window: 6\n'
  files[find('db22', 'cassandra-rackdc.properties')] = 'dc=dc2\n'
  const marked = flattenTree(await requestTree(files)).filter(({ hasErrors }) => hasErrors)
  expect(marked.map(({ name }) => name)).toEqual(['db11', 'db22'])
  expect(marked[0]).toMatchObject({
    detail: expect.stringMatching(/^1 error/),
    tooltip: expect.stringContaining('will not start'),
  })
})
test('has no clusters if there are no nodes', async () => {
  expect(await requestTree({ 'schema.cql': 'USE shop;\n' })).toEqual([])
})

test('lists clients and the workloads of foretell.yaml', async () => {
  const files = {
    ...createTwoDcFiles(),
    'foretell.yaml': 'workloads:\n  - { keyspace: shop, read: ONE, write: QUORUM, clients: [dc2] }\n',
    'checkout/src/main/resources/application.conf': `datastax-java-driver.basic {
  contact-points = ["10.20.1.1:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc1
}`,
  }
  expect(renderTree(await requestTree(files)).slice(-2)).toEqual([
    '  client checkout · client of shop · LOCAL_ONE · dc1',
    '  client shop workload · reads ONE · writes QUORUM · dc2',
  ])
})

test('marks the nodes that saved output shows as down', async () => {
  const status = `Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address   Load     Tokens  Owns (effective)  Host ID                               Rack
UN  10.0.0.1  1.2 GiB  16      100.0%            11111111-1111-4111-8111-111111111111  r1
DN  10.0.0.2  1.2 GiB  16      100.0%            22222222-2222-4222-8222-222222222222  r1

`
  const items = flattenTree(
    await requestTree({
      'status.txt': status,
      'schema.cql': "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};",
    }),
  )
  expect(items.at(-1)).toMatchObject({ result: 'fails', detail: 'fails already', isCurrent: true })
  expect(items[0]!.detail).toContain('(assumed)')
  expect(items.filter(({ kind, isCurrent }) => kind === 'scorecard' && isCurrent).map(({ name }) => name)).toEqual([
    'Requests fail now',
    'Now, with 10.0.0.2 down',
  ])
  expect(items.filter(({ isDown }) => isDown)).toMatchObject([
    { name: '10.0.0.2', at: { range: { start: { line: 6 } } } },
  ])
  expect(items.filter(({ detail }) => detail.startsWith('1 down')).map(({ kind }) => kind)).toEqual([
    'cluster',
    'datacenter',
    'rack',
  ])
})

test('lists what was not analyzed, with its location', async () => {
  const path = 'dc1/db13/cassandra.yaml'
  lsp = await startLspSession({ ...createTwoDcFiles(), [path]: `${createNodeYaml(1, 3)}\thints_directory: x\n` })
  const { notAnalyzed } = await lsp.request<ClusterTreeResponse>(clusterTreeRequest, {})
  expect(notAnalyzed).toMatchObject([{ kind: 'gap', name: expect.stringContaining(path), at: { uri: lsp.uri(path) } }])
})

test('locates the files of a container in its Compose file', async () => {
  const compose =
    'services:\n  db1:\n    image: cassandra:5.0\n  db2:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_SEEDS: db1\n'
  const items = flattenTree(await requestTree({ 'compose.yaml': compose }))
  expect(new Set(items.flatMap(({ at }) => at?.uri ?? []))).toEqual(new Set([lsp.uri('compose.yaml')]))
})
