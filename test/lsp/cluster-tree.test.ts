/** The tree of clusters: what is in what, what each says of itself, where it stands and what losing it is called. */
import { afterEach, describe, expect, test } from 'vitest'
import {
  type ClusterTreeAnswer,
  type ClusterTreeNode,
  clusterTreeRequest,
} from '../../server/src/lsp/custom-requests.ts'
import { type Conversation, converse } from './conversation.ts'
import { twoDatacenters, yamlOf } from './two-datacenters.ts'

let it: Conversation
afterEach(async () => {
  expect(it.errors).toEqual([])
  await it.end()
})

async function treeOf(files: Readonly<Record<string, string>>): Promise<readonly ClusterTreeNode[]> {
  it = await converse(files)
  return (await it.request<ClusterTreeAnswer>(clusterTreeRequest, {})).clusters
}

/** `kind name · detail`, indented by depth; files by their name alone. */
function drawn(nodes: readonly ClusterTreeNode[], indent = ''): string[] {
  return nodes.flatMap(({ kind, name, detail, children }) => [
    `${indent}${kind} ${name}${kind === 'file' ? '' : ` · ${detail}`}`,
    ...drawn(children, `${indent}  `),
  ])
}

/** Every node below these, themselves included. */
const all = (nodes: readonly ClusterTreeNode[]): readonly ClusterTreeNode[] =>
  nodes.flatMap(node => [node, ...all(node.children)])

describe('two datacenters', () => {
  test('are drawn with racks, nodes, files and keyspaces', async () => {
    const lines = drawn(await treeOf(twoDatacenters()))
    expect(lines.slice(0, 7)).toEqual([
      'cluster prod · Cassandra 5.0 (taken from its keys) · 6 nodes',
      '  datacenter dc1 · 3 nodes, 3 racks',
      '    rack r1 · 1 node',
      '      node db11 · dc1/r1 · 10.20.1.1',
      '        file cassandra.yaml',
      '        file cassandra-rackdc.properties',
      '    rack r2 · 1 node',
    ])
    expect(lines.at(-1)).toBe('  keyspace shop · LOCAL_QUORUM tolerates one node, rack or remote datacenter down')
    expect(lines.filter(line => line.startsWith('  datacenter'))).toHaveLength(2)
  })
  test('each say where they stand, and what losing them is called', async () => {
    const nodes = all(await treeOf(twoDatacenters()))
    const named = (kind: ClusterTreeNode['kind'], name: string) =>
      nodes.find(node => node.kind === kind && node.name === name)!
    expect(nodes.every(({ cluster }) => cluster === 'prod')).toBe(true)
    expect(named('datacenter', 'dc2')).toMatchObject({
      loseId: 'dc:dc2',
      at: { uri: it.uri('dc2/db21/cassandra-rackdc.properties') },
    })
    expect(named('rack', 'r2').loseId).toBe('rack:dc1/r2')
    expect(named('node', 'db13').loseId).toBe('node:db13')
    expect(named('keyspace', 'shop')).toMatchObject({
      at: { uri: it.uri('schema.cql'), range: { start: { line: 0, character: 16 } } },
    })
    expect(named('keyspace', 'shop')).not.toHaveProperty('loseId')
    expect(named('file', 'cassandra.yaml')).toMatchObject({
      detail: 'dc1/db11/cassandra.yaml',
      at: { uri: it.uri('dc1/db11/cassandra.yaml'), range: { start: { line: 0, character: 0 } } },
    })
    const known = (await it.request<{ id: string }[]>('foretell/losableThings', {})).map(({ id }) => id)
    const losable = nodes.flatMap(({ loseId }) => loseId ?? [])
    expect(losable.filter(id => !known.includes(id))).toEqual([])
  })
  test('a stated release is said as it is', async () => {
    const [cluster] = await treeOf({ ...twoDatacenters(), 'foretell.yaml': 'cassandra: "4.1"\n' })
    expect(cluster!.detail).toBe('Cassandra 4.1 · 6 nodes')
  })
})

test('nodes without a rack stand in their datacenter, nodes without a datacenter in the cluster', async () => {
  const clouds = yamlOf(1, 2).replace('GossipingPropertyFileSnitch', 'Ec2Snitch')
  const files = {
    'db1/cassandra.yaml': yamlOf(1, 1),
    'db1/cassandra-rackdc.properties': 'dc=dc1\nrack={{ rack }}\n',
    'db2/cassandra.yaml': clouds,
  }
  expect(drawn(await treeOf(files)).filter(line => !line.includes('file '))).toEqual([
    'cluster prod · Cassandra 5.0 (taken from its keys) · 2 nodes',
    '  datacenter dc1 · 1 node, 0 racks',
    '    node db1 · dc1 · 10.20.1.1',
    '  node db2 · datacenter unknown · 10.20.1.2',
  ])
})
test('a keyspace of which nothing is known says nothing, and those of Cassandra itself are left out', async () => {
  const files = {
    ...twoDatacenters(),
    'schema.cql':
      "CREATE KEYSPACE own WITH replication = {'class': 'com.example.Own'};\nALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
  }
  expect(drawn(await treeOf(files)).filter(line => line.includes('keyspace'))).toEqual(['  keyspace own · '])
})
test('where nothing is described there is no cluster', async () => {
  expect(await treeOf({ 'schema.cql': 'USE shop;\n' })).toEqual([])
})
