/**
 * Runs real nodes on the files of a workspace and acts as the operator of a plan: writes its files, runs its statements
 * and commands, and restarts its batches. Uses the loopback addresses 127.0.0.41 to 127.0.0.43.
 */

import type { ChildProcess } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { PlanClusterState, PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { knownValue } from '../../server/src/core/source/fact.ts'
import { createClusterState } from '../plans/plan-fixtures.ts'
import {
  clientPort,
  createNodeFiles,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  stopNode,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import { type Connection, countRows, executeCql, type Login, openConnection } from './native-protocol.ts'
import { ensureKeystore, storePassword, waitForStartup } from './restart-lab.ts'

export interface PlanCluster {
  readonly version: string
  readonly home: string
  readonly running: Map<string, ChildProcess>
  /** The files that a node reads at its next start. */
  files: PlanClusterState
  /** The credentials that clients send when a node requests them. */
  login: Login | undefined
  /** The number of rows whose writes were acknowledged. */
  rowCount: number
}

/**
 * Returns the address of db1, db2 or db3 in the workspace. It is not a loopback address, because Foretell would treat
 * each loopback node as a separate cluster.
 */
export const getWorkspaceAddress = (name: string) => `10.20.0.4${name.at(-1)}`
const mapToLoopback = (text: string) => text.replaceAll('10.20.0.', '127.0.0.')
const getLaunchOptions = (name: string) => ({
  jmxPort: 17310 + Number(name.at(-1)),
  javaOptions: [skipGossipWaitOption],
})

const schema = [
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};",
  'CREATE TABLE shop.t (bucket int, id int, PRIMARY KEY (bucket, id));',
  ...['system_auth', 'system_distributed', 'system_traces'].map(
    name => `ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};`,
  ),
]

/** Starts two nodes in dc1, each a replica of all data, and waits until they serve requests. */
export async function startPlanCluster(version: string): Promise<PlanCluster> {
  const names = ['db1', 'db2']
  const nodeFiles = names.flatMap((name, index) => {
    const node = {
      name,
      address: getWorkspaceAddress(name),
      datacenter: 'dc1',
      rack: `r${index + 1}`,
      tokens: [BigInt(index) << 62n],
    }
    const texts = createNodeFiles(version, node, { seeds: [getWorkspaceAddress('db1')] })
    return Object.entries(texts).map(([file, text]) => ({ path: `${name}/${file}`, text }))
  })
  const files = createClusterState([
    ...nodeFiles,
    { path: 'schema.cql', text: `${schema.join('\n')}\n` },
    { path: 'foretell.yaml', text: `cassandra: "${version}"\n` },
  ])
  const home = `${process.cwd()}/.cache/lab/plans-${version}`
  rmSync(home, { recursive: true, force: true })
  const cluster: PlanCluster = { version, home, running: new Map(), files, login: undefined, rowCount: 0 }
  for (const name of names) await restartNode(cluster, name)
  for (const cql of schema) await withClientConnection('db1', undefined, connection => executeCql(connection, cql))
  await assertNodesServe(cluster)
  return cluster
}

/** Stops a node if it is running and starts it with the given files. Returns whether it starts. */
export async function tryRestartNode(
  { version, home, running }: PlanCluster,
  name: string,
  { snapshot }: PlanClusterState,
): Promise<boolean> {
  const oldProcess = running.get(name)
  if (oldProcess) await stopNode(oldProcess)
  const folder = join(home, name)
  for (const [path, { file }] of snapshot.parsed)
    if (path.startsWith(`${name}/`))
      writeFiles(folder, { [basename(path)]: mapToLoopback(file.text).replace(/\$\{\w+_PASSWORD\}/g, storePassword) })
  const stores = snapshot.parsed.get(`${name}/cassandra.yaml`)!.file.text.matchAll(/store: (.*)/g)
  for (const [, store] of stores) cpSync(ensureKeystore(), join(folder, store!))
  const child = launchNode(version, folder, getLaunchOptions(name))
  running.set(name, child)
  return waitForStartup(child, folder)
}

export async function restartNode(cluster: PlanCluster, name: string): Promise<void> {
  if (!(await tryRestartNode(cluster, name, cluster.files)))
    throw new Error(`${name} failed to start: see ${cluster.home}`)
}

export async function withClientConnection<T>(
  name: string,
  login: Login | undefined,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(mapToLoopback(getWorkspaceAddress(name)), clientPort, 60_000, login)
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}

export const allRows = 'shop.t WHERE bucket = 0'

/**
 * Asserts that each node can write at ALL, which shows that it reaches every replica, and reads all rows at
 * LOCAL_QUORUM.
 */
export async function assertNodesServe(
  cluster: PlanCluster,
  names: Iterable<string> = cluster.running.keys(),
): Promise<void> {
  for (const name of names) {
    const write = `INSERT INTO shop.t (bucket, id) VALUES (0, ${cluster.rowCount})`
    const actualRows = await waitUntil(`${name} serves`, () =>
      withClientConnection(name, cluster.login, async connection => {
        await executeCql(connection, write, 'ALL')
        return countRows(connection, allRows, 'LOCAL_QUORUM')
      }),
    )
    if (actualRows !== ++cluster.rowCount) throw new Error(`${name} finds ${actualRows} of ${cluster.rowCount} rows`)
  }
}

/**
 * Executes a plan action and calls `afterBatch` after each restart batch. Instructions that are only prose are left to
 * the caller.
 */
export async function executeAction(
  cluster: PlanCluster,
  action: PlanStepAction,
  afterBatch: () => Promise<void>,
): Promise<void> {
  if (action.kind === 'cql')
    await waitUntil(action.statement, () =>
      withClientConnection('db1', cluster.login, connection => executeCql(connection, action.statement)),
    )
  if (action.kind === 'run')
    for (const name of resolveTargetNodes(cluster, action.on))
      await runNodetool(cluster.version, getLaunchOptions(name), action.command.split(' ').slice(1))
  if (action.kind === 'restart')
    for (const batch of action.batches) {
      for (const name of batch) await restartNode(cluster, name)
      await afterBatch()
    }
}

/**
 * Resolves a target such as `each node of datacenter dc2` to the nodes of that datacenter, or to all nodes if it names
 * no datacenter.
 */
function resolveTargetNodes({ files: { cluster } }: PlanCluster, target: string): readonly string[] {
  const named = cluster.nodes.filter(({ location }) => target.includes(knownValue(location.datacenter)!))
  return (named.length > 0 ? named : cluster.nodes).map(({ name }) => name)
}
