/** Two nodes in dc1 and one behind a slow link in dc2, on the loopback addresses 127.0.0.21 to 23 and 33. */
import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import {
  connected,
  eventually,
  type LabNode,
  launch,
  nodetool,
  startNode,
  stopNode,
  withNodes,
  withoutSettling,
} from './cassandra-node.ts'
import { delayedLink } from './delayed-link.ts'
import { type Connection, done } from './native-protocol.ts'

export const delayMillis = 80
/** Every node of a datacenter has everything: whoever coordinates is a replica. */
export const factors = { dc1: 2, dc2: 1 }

const behind = '127.0.0.33'
const nodes = [
  { name: 'near1', address: '127.0.0.21', datacenter: 'dc1', rack: 'r1', tokens: [-6n * 10n ** 18n, 3n * 10n ** 18n] },
  { name: 'near2', address: '127.0.0.22', datacenter: 'dc1', rack: 'r2', tokens: [-3n * 10n ** 18n, 6n * 10n ** 18n] },
  { name: 'far', address: '127.0.0.23', datacenter: 'dc2', rack: 'r1', tokens: [0n, 9n * 10n ** 18n] },
] as const satisfies readonly LabNode[]
export type NodeName = (typeof nodes)[number]['name']

export interface SlowLinkCluster {
  readonly version: string
  readonly home: string
  readonly connectionTo: (name: NodeName) => Connection
  readonly nodetool: (name: NodeName, ...command: string[]) => Promise<string>
  /** Both resolve once the near nodes have noticed. */
  readonly stopFar: () => Promise<void>
  readonly startFar: () => Promise<void>
}

const schema = [
  `CREATE KEYSPACE lab WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${factors.dc1}, 'dc2': ${factors.dc2}}`,
  'CREATE TABLE lab.t (id int PRIMARY KEY, v int)',
  'CREATE TABLE lab.l (id int PRIMARY KEY, v int)',
  'CREATE TABLE lab.c (id int PRIMARY KEY, n counter)',
  'CREATE TABLE lab.b (id int PRIMARY KEY, v blob)',
]

const launchOf = (name: NodeName) => ({
  jmxPort: 17290 + nodes.findIndex(node => node.name === name),
  javaOptions: [withoutSettling],
})

/** Starts empty nodes with further lines of cassandra.yaml, and ends them when the work is done. */
export async function onSlowLink<T>(
  version: string,
  settingsOf: (name: NodeName) => readonly string[],
  work: (cluster: SlowLinkCluster) => Promise<T>,
): Promise<T> {
  const link = await delayedLink(behind, nodes[2].address, 17000, delayMillis)
  try {
    return await withNodes(async () => work(await startCluster(version, settingsOf)))
  } finally {
    link.close()
  }
}

async function startCluster(
  version: string,
  settingsOf: (name: NodeName) => readonly string[],
): Promise<SlowLinkCluster> {
  const home = `${process.cwd()}/.cache/lab/latency-${version}`
  const running = new Map<string, { readonly child: ChildProcess; readonly connection: Connection }>()
  const keep = async ({ name, address }: LabNode, child: ChildProcess) =>
    running.set(name, { child, connection: await connected(address, child) })
  const connectionTo = (name: NodeName) => running.get(name)!.connection
  const seeFar = async (isUp: boolean) => {
    for (const { name } of isUp ? nodes : nodes.slice(0, 2))
      await eventually(`${name} has noticed`, async () => {
        const reply = await connectionTo(name).query('SELECT v FROM lab.b WHERE id = -1', 'ALL')
        return isUp ? reply.kind === 'ok' : reply.kind === 'error' && reply.alive === factors.dc1
      })
  }
  for (const node of nodes) {
    const settings = [...settingsOf(node.name), ...(node.name === 'far' ? [`broadcast_address: ${behind}`] : [])]
    await keep(node, startNode(version, home, node, { seeds: [nodes[0].address], settings, ...launchOf(node.name) }))
  }
  for (const cql of schema) await eventually(cql, () => done(connectionTo('near1'), cql))
  await seeFar(true)
  return {
    version,
    home,
    connectionTo,
    nodetool: (name, ...command) => nodetool(version, launchOf(name), command),
    async stopFar() {
      await stopNode(running.get('far')!.child)
      await seeFar(false)
    },
    async startFar() {
      await keep(nodes[2], launch(version, join(home, 'far'), launchOf('far')))
      await seeFar(true)
    },
  }
}
