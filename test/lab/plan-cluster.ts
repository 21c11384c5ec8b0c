/**
 * Runs real nodes on the files of a workspace, for the labs that carry out plans. Uses the loopback addresses
 * 127.0.0.41 to 127.0.0.48.
 */

import type { ChildProcess } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { PlanClusterState } from '../../server/src/core/plans/procedure.ts'
import { knownValue } from '../../server/src/core/source/fact.ts'
import {
  clientPort,
  type LaunchOptions,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  stopNode,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import {
  type Connection,
  countPeersWithTokens,
  countRows,
  executeCql,
  type Login,
  openConnection,
  type WireLevel,
} from './native-protocol.ts'
import { schemaPath } from './plan-workspaces.ts'
import { ensureKeystore, readNodeOutput, storePassword, waitForStartup } from './restart-lab.ts'

export interface PlanNode {
  readonly name: string
  readonly address: string
  readonly datacenter: string
  readonly folder: string
  readonly process: ChildProcess
  /** How the other nodes should see this node. */
  status: 'UP' | 'DOWN' | 'LEFT'
}

export interface PlanCluster extends Pick<LaunchOptions, 'javaOptions' | 'keepsSystemLog'> {
  readonly version: string
  readonly home: string
  /** Every node that has been started, by name. */
  readonly nodes: Map<string, PlanNode>
  /** The workspace, with the edits of the steps so far. */
  files: PlanClusterState
  /** The credentials of the operator. Like those of the clients, they are sent only if a node requests them. */
  operatorLogin: Login
  clientLogin: Login | undefined
  /** The datacenters whose nodes the clients use as coordinators. */
  clientDatacenters: readonly string[]
  /** The number of rows in `clientRows` whose writes were acknowledged. */
  rowCount: number
  /** The output of nodetool that the operator saved last. */
  savedOutput?: string | undefined
}

export const clientRows = 'shop.t WHERE bucket = 0'

export const mapToLoopback = (text: string) => text.replaceAll('10.20.0.', '127.0.0.')
const getJmxPort = (name: string) => 17310 + Number(name.at(-1))

const speedOptions = [
  skipGossipWaitOption,
  skipVerificationOption,
  // Flushing the system tables after each change takes much of a start. It only matters to a node that crashes.
  '-Dcassandra.unsafesystem=true',
  '-Dcassandra.test.flush_local_schema_changes=false',
  // A node that gossips after it has announced its shutdown can be marked up again, until the failure detector acts.
  '-Dcassandra.shutdown_announce_in_ms=0',
  // A replacement at a new address waits this long for signs of life from the old one.
  '-Dcassandra.broadcast_interval_ms=10000',
]

/** Starts all nodes of a workspace at once, which requires that all are seeds. Then creates the schema. */
export async function startPlanCluster(
  version: string,
  files: PlanClusterState,
  options: Partial<Pick<PlanCluster, 'clientLogin' | 'javaOptions' | 'keepsSystemLog'>> = {},
): Promise<PlanCluster> {
  const home = `${process.cwd()}/.cache/lab/plans-${version}`
  rmSync(home, { recursive: true, force: true })
  const cluster: PlanCluster = {
    version,
    home,
    nodes: new Map(),
    files,
    operatorLogin: { name: 'cassandra', password: 'cassandra' },
    clientLogin: undefined,
    clientDatacenters: files.cluster.datacenters.map(({ name }) => name),
    rowCount: 0,
    ...options,
  }
  deployFiles(cluster, files)
  await Promise.all(files.cluster.nodes.map(({ name }) => startPlanNode(cluster, name)))
  await waitForRing(cluster)
  for (const statement of files.snapshot.parsed.get(schemaPath)!.file.text.trim().split('\n'))
    await executeAsOperator(cluster, statement)
  await waitForRing(cluster)
  await assertClientsSucceed(cluster)
  return cluster
}

/** Writes the files of every node into its folder, with the keystores that they name in /etc/cassandra. */
export function deployFiles(cluster: PlanCluster, files: PlanClusterState): void {
  cluster.files = files
  for (const { name } of files.cluster.nodes)
    for (const [path, { file }] of files.snapshot.parsed) {
      if (!path.startsWith(`${name}/`)) continue
      const folder = join(cluster.home, name)
      const text = mapToLoopback(file.text)
        .replace(/\$\{\w+_PASSWORD\}/g, storePassword)
        .replaceAll(': /etc/cassandra/', `: ${folder}/`)
      writeFiles(folder, { [basename(path)]: text })
      for (const [, store] of text.matchAll(/store: (.*)/g))
        if (store!.startsWith(folder)) cpSync(ensureKeystore(), store!)
    }
}

export function getNode({ nodes }: PlanCluster, name: string): PlanNode {
  const node = nodes.get(name)
  if (!node) throw new Error(`node ${name} has never been started`)
  return node
}

export const listLiveNodes = ({ nodes }: PlanCluster): readonly PlanNode[] =>
  [...nodes.values()].filter(({ status }) => status === 'UP')

/** Starts a node with its deployed files, after stopping it if it is running. Returns whether it starts. */
export async function tryStartPlanNode(
  cluster: PlanCluster,
  name: string,
  javaOptions: readonly string[] = [],
  inside: readonly string[] = [],
): Promise<boolean> {
  const previous = cluster.nodes.get(name)
  if (previous) await stopNode(previous.process)
  const { addresses, location } = cluster.files.cluster.nodes.find(node => node.name === name)!
  const folder = join(cluster.home, name)
  const child = launchNode(cluster.version, folder, {
    jmxPort: getJmxPort(name),
    inside,
    keepsSystemLog: cluster.keepsSystemLog === true,
    javaOptions: [...speedOptions, ...(cluster.javaOptions ?? []), ...javaOptions.map(mapToLoopback)],
  })
  const address = mapToLoopback(knownValue(addresses.effectiveBroadcast)!)
  const datacenter = knownValue(location.datacenter)!
  cluster.nodes.set(name, { name, address, datacenter, folder, process: child, status: 'UP' })
  return waitForStartup(child, folder)
}

export async function startPlanNode(
  cluster: PlanCluster,
  name: string,
  javaOptions?: readonly string[],
): Promise<void> {
  if (await tryStartPlanNode(cluster, name, javaOptions)) return
  throw new Error(`node ${name} failed to start: ${readNodeOutput(getNode(cluster, name).folder).slice(-1500)}`)
}

export const runNodetoolOn = ({ version }: PlanCluster, name: string, args: readonly string[]): Promise<string> =>
  runNodetool(version, { jmxPort: getJmxPort(name) }, args)

/** Saves the members and the keyspaces as node db1 shows them, with the addresses of the workspace. */
export async function saveOutput(cluster: PlanCluster): Promise<void> {
  const outputs = await Promise.all(['status', 'describecluster'].map(name => runNodetoolOn(cluster, 'db1', [name])))
  cluster.savedOutput = outputs.join('\n').replaceAll('127.0.0.', '10.20.0.')
}

export async function withConnection<T>(
  { address }: PlanNode,
  login: Login | undefined,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(address, clientPort, 60_000, login)
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}

/** Executes a statement on node db1. It is not retried, because a statement of a plan must work the first time. */
export async function executeAsOperator(cluster: PlanCluster, statement: string): Promise<void> {
  const connection = await waitUntil('the operator can log in', () =>
    openConnection(getNode(cluster, 'db1').address, clientPort, 120_000, cluster.operatorLogin),
  )
  await executeCql(connection, statement).finally(() => connection.close())
}

/** Writes `count` rows to shop.orders through node db1, and returns their ids. */
export function insertOrders(cluster: PlanCluster, first: number, count: number, level: WireLevel) {
  const ids: readonly number[] = Array.from({ length: count }, (_, index) => first + index)
  return withConnection(getNode(cluster, 'db1'), undefined, async connection => {
    for (const id of ids) await executeCql(connection, `INSERT INTO shop.orders (id) VALUES (${id})`, level)
    return ids
  })
}

/**
 * Waits until every live node sees the other nodes in their expected status, and all have the same schema. An operator
 * would use `nodetool status` and `nodetool describecluster`, but each call of those starts a JVM.
 */
export async function waitForRing(cluster: PlanCluster): Promise<void> {
  await waitUntil('the nodes agree on the ring and the schema', async () => {
    const schemaVersions = await Promise.all(
      listLiveNodes(cluster).map(node =>
        withConnection(node, cluster.operatorLogin, async connection => {
          for (const peer of cluster.nodes.values()) if (peer !== node) await assertPeerStatus(node, connection, peer)
          const reply = await executeCql(connection, 'SELECT schema_version FROM system.local')
          return reply.subarray(-16).toString('hex')
        }),
      ),
    )
    return new Set(schemaVersions).size === 1
  })
}

async function assertPeerStatus(node: PlanNode, connection: Connection, peer: PlanNode): Promise<void> {
  const isInRing = (await countPeersWithTokens(connection, `WHERE peer = '${peer.address}'`)) > 0
  const lastChange = [
    ...readNodeOutput(node.folder).matchAll(/InetAddress \S*\/([\d.]+)\S* is now (UP|DOWN)/g),
  ].findLast(([, address]) => address === peer.address)
  const status = isInRing ? (lastChange?.[2] ?? 'DOWN') : 'LEFT'
  if (status !== peer.status) throw new Error(`${node.name} sees ${peer.name} as ${status}, not as ${peer.status}`)
}

/**
 * Asserts that each coordinator can write at ALL, which shows that it reaches every replica, and reads all earlier rows
 * at LOCAL_QUORUM. Does nothing while a node is down.
 */
export async function assertClientsSucceed(cluster: PlanCluster, avoidedNode?: string): Promise<void> {
  if ([...cluster.nodes.values()].some(({ status }) => status === 'DOWN')) return
  for (const node of listLiveNodes(cluster)) {
    if (node.name === avoidedNode || !cluster.clientDatacenters.includes(node.datacenter)) continue
    const found = await waitUntil(`${node.name} serves clients`, () =>
      withConnection(node, cluster.clientLogin, async connection => {
        await executeCql(connection, `INSERT INTO shop.t (bucket, id) VALUES (0, ${cluster.rowCount})`, 'ALL')
        return countRows(connection, clientRows, 'LOCAL_QUORUM')
      }),
    )
    if (found !== ++cluster.rowCount) throw new Error(`${node.name} finds ${found} of ${cluster.rowCount} rows`)
  }
}
