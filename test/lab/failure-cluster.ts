/** The cluster of the node failure lab: six real nodes in two deliberately uneven datacenters. */

import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import { createTopology, type RingReplication } from '../../server/src/core/analysis/ring/cluster-topology.ts'
import { createSplitMix64 } from '../../server/src/core/analysis/ring/sampled-rings.ts'
import { computePartitionKeyToken } from '../unit/analysis/constructors.ts'
import {
  connectWhenReady,
  createNodeFiles,
  killNode,
  type LabNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  startNode,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import { type Connection, countPeersWithTokens, executeCql } from './native-protocol.ts'

const locations = [
  ['dc1', 'r1'],
  ['dc1', 'r2'],
  ['dc1', 'r3'],
  ['dc2', 'r1'],
  ['dc2', 'r1'],
  ['dc2', 'r2'],
] as const
const nextToken = createSplitMix64(20261121n)
export const nodes: LabNode[] = locations.map(([datacenter, rack], i) => ({
  name: `node${i + 1}`,
  address: `127.0.0.${11 + i}`,
  datacenter,
  rack,
  tokens: [nextToken(), nextToken(), nextToken(), nextToken()],
}))
export const topology = createTopology(nodes.map(node => ({ ...node, tokenCount: 4 })))
const createNtsReplication = (factors: Record<string, number>): RingReplication => ({
  kind: 'networkTopology',
  rfByDatacenter: new Map(Object.entries(factors).map(([name, rf]) => [name, { total: rf, transient: 0 }])),
})
export const keyspaces: { name: string; replication: RingReplication }[] = [
  { name: 'nts33', replication: createNtsReplication({ dc1: 3, dc2: 3 }) },
  { name: 'nts22', replication: createNtsReplication({ dc1: 2, dc2: 2 }) },
  { name: 'only2', replication: createNtsReplication({ dc2: 2 }) },
  { name: 'nts35', replication: createNtsReplication({ dc1: 3, dc2: 5 }) },
  { name: 'simple3', replication: { kind: 'simple', rf: { total: 3, transient: 0 } } },
]

function formatReplicationMap(replication: RingReplication): string {
  if (replication.kind === 'simple') return `{'class': 'SimpleStrategy', 'replication_factor': ${replication.rf.total}}`
  const factors = [...replication.rfByDatacenter].map(([name, { total }]) => `'${name}': ${total}`)
  return `{'class': 'NetworkTopologyStrategy', ${factors.join(', ')}}`
}

export const schemaStatements: readonly string[] = keyspaces.flatMap(({ name, replication }) => [
  `CREATE KEYSPACE ${name} WITH replication = ${formatReplicationMap(replication)}`,
  `CREATE TABLE ${name}.t (id int PRIMARY KEY, v int)`,
  `CREATE TABLE ${name}.l (id int PRIMARY KEY, v int)`,
  `CREATE TABLE ${name}.c (id int PRIMARY KEY, n counter)`,
])

export interface ClusterDescription {
  readonly nodes: readonly LabNode[]
  readonly schema: readonly string[]
  readonly settings?: readonly string[]
}

/** Writes a workspace. Foretell would treat each loopback node as a separate cluster, so the addresses differ. */
export function writeClusterFiles(folder: string, version: string, cluster: ClusterDescription): void {
  const { schema, settings = [] } = cluster
  const getAddress = (index: number) => `10.20.0.${11 + index}`
  const seeds = [getAddress(0), getAddress(3)]
  for (const [index, node] of cluster.nodes.entries())
    writeFiles(
      join(folder, node.name),
      createNodeFiles(version, { ...node, address: getAddress(index) }, { seeds, settings }),
    )
  writeFiles(folder, {
    'foretell.yaml': `cassandra: "${version}"\n`,
    'schema.cql': schema.map(statement => `${statement};\n`).join(''),
  })
}

export function computeToken(key: number): bigint {
  const token = computePartitionKeyToken([{ type: 'int', value: String(key) }])
  if (token.kind === 'refused') throw new Error(token.reason)
  return token.token
}

/** One key in each token range, with the range's share of the ring. Together they cover every replica set. */
export const listRangeKeys = (ring: readonly LabNode[]): readonly { readonly key: number; readonly share: number }[] =>
  ring
    .flatMap(({ tokens }) => tokens)
    .toSorted((a, b) => (a < b ? -1 : 1))
    .map((end, index, tokens) => {
      const width = BigInt.asUintN(64, end - tokens.at(index - 1)!)
      let key = 0
      while (BigInt.asUintN(64, end - computeToken(key)) >= width) key++
      return { key, share: Number(width) / 2 ** 64 }
    })

export const rangeKeys = listRangeKeys(nodes)

export interface FailureCluster {
  readonly version: string
  /** The nodes that were killed, in order. */
  readonly killed: readonly LabNode[]
  /** Returns a connection to the first live node of a datacenter. */
  getCoordinator(datacenter: string): Connection
  /** Runs nodetool on the first live node. */
  runNodetool(command: string): Promise<string>
  kill(name: string): Promise<void>
  /** Waits until each live node sees exactly the live nodes as up. */
  waitForFailureDetection(): Promise<void>
}

const getJmxPort = (node: LabNode) => 17190 + nodes.indexOf(node)

/** Starts the nodes under `home`, and creates the schema. Call it inside `withNodes`. */
export async function startFailureCluster(version: string, home: string): Promise<FailureCluster> {
  const live = new Map<LabNode, { readonly child: ChildProcess; readonly connection: Connection }>()
  const killed: LabNode[] = []
  // Start the nodes one at a time. Nodes that start together may not see each other's tokens in time.
  for (const node of nodes) {
    const child = startNode(version, home, node, {
      seeds: ['127.0.0.11', '127.0.0.14'],
      jmxPort: getJmxPort(node),
      javaOptions: [skipGossipWaitOption, skipVerificationOption],
    })
    live.set(node, { child, connection: await connectWhenReady(node.address, child) })
  }
  const waitOnLiveNodes = async (description: string, poll: (connection: Connection) => Promise<boolean>) => {
    for (const [{ name }, { connection }] of live) await waitUntil(`${name} ${description}`, () => poll(connection))
  }
  const cluster: FailureCluster = {
    version,
    killed,
    getCoordinator: datacenter => [...live].find(([node]) => node.datacenter === datacenter)![1].connection,
    runNodetool: command => runNodetool(version, { jmxPort: getJmxPort([...live.keys()][0]!) }, [command]),
    async kill(name) {
      const [node, { child, connection }] = [...live].find(([candidate]) => candidate.name === name)!
      live.delete(node)
      killed.push(node)
      connection.close()
      await killNode(child)
    },
    // Every node is a replica of this keyspace, so a failed write at ALL reports how many are alive.
    waitForFailureDetection: () =>
      waitOnLiveNodes(`sees ${live.size} nodes as up`, async connection => {
        const reply = await connection.query('INSERT INTO nts33.t (id, v) VALUES (999, 1)', 'ALL')
        return killed.length === 0 ? reply.kind === 'ok' : reply.kind === 'error' && reply.alive === live.size
      }),
  }
  await waitOnLiveNodes(
    'knows the tokens of all nodes',
    async connection => (await countPeersWithTokens(connection)) === nodes.length - 1,
  )
  for (const statement of schemaStatements) await executeCql(cluster.getCoordinator('dc1'), statement)
  await waitOnLiveNodes('has the whole schema', async connection => {
    const reply = await connection.query(`SELECT n FROM ${keyspaces.at(-1)!.name}.c WHERE id = 0`, 'ALL')
    return reply.kind === 'ok'
  })
  await cluster.waitForFailureDetection()
  return cluster
}
