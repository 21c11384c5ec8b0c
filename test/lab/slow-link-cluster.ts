/**
 * A lab cluster with two nodes in dc1 and one node behind a slow link in dc2. Uses the loopback addresses 127.0.0.21 to
 * 127.0.0.23, and 127.0.0.33.
 */
import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import {
  connectWhenReady,
  type LabNode,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  startNode,
  stopNode,
  waitUntil,
  withNodes,
} from './cassandra-node.ts'
import { startDelayedLink } from './delayed-link.ts'
import { type Connection, executeCql } from './native-protocol.ts'

export const delayMillis = 80
/** Every node is a replica of all data, so the coordinator is always a replica. */
export const replicationFactors = { dc1: 2, dc2: 1 }

const relayAddress = '127.0.0.33'
const nodes = [
  { name: 'near1', address: '127.0.0.21', datacenter: 'dc1', rack: 'r1', tokens: [-6n * 10n ** 18n, 3n * 10n ** 18n] },
  { name: 'near2', address: '127.0.0.22', datacenter: 'dc1', rack: 'r2', tokens: [-3n * 10n ** 18n, 6n * 10n ** 18n] },
  { name: 'far', address: '127.0.0.23', datacenter: 'dc2', rack: 'r1', tokens: [0n, 9n * 10n ** 18n] },
] as const satisfies readonly LabNode[]
export type NodeName = (typeof nodes)[number]['name']

export interface SlowLinkCluster {
  readonly version: string
  readonly home: string
  readonly getConnection: (name: NodeName) => Connection
  readonly nodetool: (name: NodeName, ...command: string[]) => Promise<string>
  /** `stopFar` and `startFar` resolve once the near nodes have detected the change. */
  readonly stopFar: () => Promise<void>
  readonly startFar: () => Promise<void>
}

const schema = [
  `CREATE KEYSPACE lab WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${replicationFactors.dc1}, 'dc2': ${replicationFactors.dc2}}`,
  'CREATE TABLE lab.t (id int PRIMARY KEY, v int)',
  'CREATE TABLE lab.l (id int PRIMARY KEY, v int)',
  'CREATE TABLE lab.c (id int PRIMARY KEY, n counter)',
  'CREATE TABLE lab.b (id int PRIMARY KEY, v blob)',
]

const getLaunchOptions = (name: NodeName) => ({
  jmxPort: 17290 + nodes.findIndex(node => node.name === name),
  javaOptions: [skipGossipWaitOption],
})

/** Starts empty nodes with additional cassandra.yaml lines, runs `work`, and kills the nodes. */
export async function withSlowLinkCluster<T>(
  version: string,
  getSettings: (name: NodeName) => readonly string[],
  work: (cluster: SlowLinkCluster) => Promise<T>,
): Promise<T> {
  const link = await startDelayedLink(relayAddress, nodes[2].address, 17000, delayMillis)
  try {
    return await withNodes(async () => work(await startCluster(version, getSettings)))
  } finally {
    link.close()
  }
}

async function startCluster(
  version: string,
  getSettings: (name: NodeName) => readonly string[],
): Promise<SlowLinkCluster> {
  const home = `${process.cwd()}/.cache/lab/latency-${version}`
  const running = new Map<string, { readonly child: ChildProcess; readonly connection: Connection }>()
  const register = async ({ name, address }: LabNode, child: ChildProcess) =>
    running.set(name, { child, connection: await connectWhenReady(address, child) })
  const getConnection = (name: NodeName) => running.get(name)!.connection
  const waitForFarState = async (isUp: boolean) => {
    for (const { name } of isUp ? nodes : nodes.slice(0, 2))
      await waitUntil(`${name} has noticed`, async () => {
        const reply = await getConnection(name).query('SELECT v FROM lab.b WHERE id = -1', 'ALL')
        return isUp ? reply.kind === 'ok' : reply.kind === 'error' && reply.alive === replicationFactors.dc1
      })
  }
  for (const node of nodes) {
    const settings = [...getSettings(node.name), ...(node.name === 'far' ? [`broadcast_address: ${relayAddress}`] : [])]
    await register(
      node,
      startNode(version, home, node, { seeds: [nodes[0].address], settings, ...getLaunchOptions(node.name) }),
    )
  }
  for (const cql of schema) await waitUntil(cql, () => executeCql(getConnection('near1'), cql))
  await waitForFarState(true)
  return {
    version,
    home,
    getConnection,
    nodetool: (name, ...command) => runNodetool(version, getLaunchOptions(name), command),
    async stopFar() {
      await stopNode(running.get('far')!.child)
      await waitForFarState(false)
    },
    async startFar() {
      await register(nodes[2], launchNode(version, join(home, 'far'), getLaunchOptions('far')))
      await waitForFarState(true)
    },
  }
}
