/**
 * Real nodes that run on the files of a workspace, and an operator who does to them what a plan says: writes its
 * files, runs its statements and commands, restarts its batches. On the loopback addresses 127.0.0.41 to 43.
 */

import type { ChildProcess } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { ClusterState, StepAction } from '../../server/src/core/plans/procedure.ts'
import { knownValue } from '../../server/src/core/source/fact.ts'
import { createClusterState } from '../plans/plan-of.ts'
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
  /** What a node finds at its next start. */
  files: ClusterState
  /** What clients send where they are asked. */
  login: Login | undefined
  /** Rows that were acknowledged. */
  rowCount: number
}

/** Of db1, db2 and db3, as the workspace has it: nodes on loopback would be taken for a cluster each. */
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

/** Two nodes of dc1 that serve, each with a copy of everything. */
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

/** Stops a node where it runs, and starts it on these files; whether it comes up. */
export async function tryRestartNode(
  { version, home, running }: PlanCluster,
  name: string,
  { snapshot }: ClusterState,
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
    throw new Error(`${name} refuses to start: see ${cluster.home}`)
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

/** Each of these nodes takes a write at ALL, so it reaches every replica, and finds all rows at LOCAL_QUORUM. */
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

/** What an action says in words alone is left to the caller. `meanwhile` is asked after each batch. */
export async function executeAction(
  cluster: PlanCluster,
  action: StepAction,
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

/** `each node of dc2` are those of the datacenter; where none is named, all. */
function resolveTargetNodes({ files: { cluster } }: PlanCluster, target: string): readonly string[] {
  const named = cluster.nodes.filter(({ location }) => target.includes(knownValue(location.datacenter)!))
  return (named.length > 0 ? named : cluster.nodes).map(({ name }) => name)
}
