/**
 * Real nodes that run on the files of a workspace, and an operator who does to them what a plan says: writes its
 * files, runs its statements and commands, restarts its batches. On the loopback addresses 127.0.0.41 to 43.
 */

import type { ChildProcess } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Action, Situation } from '../../server/src/core/plans/procedure.ts'
import { knownValue } from '../../server/src/core/source/fact.ts'
import { situationOf } from '../plans/plan-of.ts'
import {
  clientPort,
  configurationOf,
  eventually,
  launch,
  nodetool,
  stopNode,
  withoutSettling,
  writeFiles,
} from './cassandra-node.ts'
import { type Connection, countOf, done, type Login, openConnection } from './native-protocol.ts'
import { keystore, starts, storePassword } from './restart-lab.ts'

export interface PlannedCluster {
  readonly release: string
  readonly home: string
  readonly running: Map<string, ChildProcess>
  /** What a node finds at its next start. */
  files: Situation
  /** What clients send where they are asked. */
  login: Login | undefined
  /** Rows that were acknowledged. */
  rows: number
}

/** Of db1, db2 and db3, as the workspace has it: nodes on loopback would be taken for a cluster each. */
export const addressOf = (name: string) => `10.20.0.4${name.at(-1)}`
const onLoopback = (text: string) => text.replaceAll('10.20.0.', '127.0.0.')
const launchOf = (name: string) => ({ jmxPort: 17310 + Number(name.at(-1)), javaOptions: [withoutSettling] })

const schema = [
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};",
  'CREATE TABLE shop.t (bucket int, id int, PRIMARY KEY (bucket, id));',
  ...['system_auth', 'system_distributed', 'system_traces'].map(
    name => `ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};`,
  ),
]

/** Two nodes of dc1 that serve, each with a copy of everything. */
export async function startPlannedCluster(release: string): Promise<PlannedCluster> {
  const names = ['db1', 'db2']
  const ofNodes = names.flatMap((name, at) => {
    const node = { name, address: addressOf(name), datacenter: 'dc1', rack: `r${at + 1}`, tokens: [BigInt(at) << 62n] }
    const texts = configurationOf(release, node, { seeds: [addressOf('db1')] })
    return Object.entries(texts).map(([file, text]) => ({ path: `${name}/${file}`, text }))
  })
  const files = situationOf([
    ...ofNodes,
    { path: 'schema.cql', text: `${schema.join('\n')}\n` },
    { path: 'foretell.yaml', text: `cassandra: "${release}"\n` },
  ])
  const home = `${process.cwd()}/.cache/lab/plans-${release}`
  rmSync(home, { recursive: true, force: true })
  const cluster: PlannedCluster = { release, home, running: new Map(), files, login: undefined, rows: 0 }
  for (const name of names) await restart(cluster, name)
  for (const cql of schema) await asClient('db1', undefined, connection => done(connection, cql))
  await serves(cluster)
  return cluster
}

/** Stops a node where it runs, and starts it on these files; whether it comes up. */
export async function startsWith(
  { release, home, running }: PlannedCluster,
  name: string,
  { snapshot }: Situation,
): Promise<boolean> {
  const before = running.get(name)
  if (before) await stopNode(before)
  const folder = join(home, name)
  for (const [path, { file }] of snapshot.parsed)
    if (path.startsWith(`${name}/`))
      writeFiles(folder, { [basename(path)]: onLoopback(file.text).replace(/\$\{\w+_PASSWORD\}/g, storePassword) })
  const stores = snapshot.parsed.get(`${name}/cassandra.yaml`)!.file.text.matchAll(/store: (.*)/g)
  for (const [, store] of stores) cpSync(keystore(), join(folder, store!))
  const child = launch(release, folder, launchOf(name))
  running.set(name, child)
  return starts(child, folder)
}

export async function restart(cluster: PlannedCluster, name: string): Promise<void> {
  if (!(await startsWith(cluster, name, cluster.files)))
    throw new Error(`${name} refuses to start: see ${cluster.home}`)
}

export async function asClient<T>(
  name: string,
  login: Login | undefined,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const connection = await openConnection(onLoopback(addressOf(name)), clientPort, 60_000, login)
  try {
    return await work(connection)
  } finally {
    connection.close()
  }
}

export const allRows = 'shop.t WHERE bucket = 0'

/** Each of these nodes takes a write at ALL, so it reaches every replica, and finds all rows at LOCAL_QUORUM. */
export async function serves(cluster: PlannedCluster, names: Iterable<string> = cluster.running.keys()): Promise<void> {
  for (const name of names) {
    const write = `INSERT INTO shop.t (bucket, id) VALUES (0, ${cluster.rows})`
    const found = await eventually(`${name} serves`, () =>
      asClient(name, cluster.login, async connection => {
        await done(connection, write, 'ALL')
        return countOf(connection, allRows, 'LOCAL_QUORUM')
      }),
    )
    if (found !== ++cluster.rows) throw new Error(`${name} finds ${found} of ${cluster.rows} rows`)
  }
}

/** What an action says in words alone is left to the caller. `meanwhile` is asked after each batch. */
export async function carryOut(cluster: PlannedCluster, action: Action, meanwhile: () => Promise<void>): Promise<void> {
  if (action.kind === 'cql')
    await eventually(action.statement, () =>
      asClient('db1', cluster.login, connection => done(connection, action.statement)),
    )
  if (action.kind === 'run')
    for (const name of nodesMeant(cluster, action.on))
      await nodetool(cluster.release, launchOf(name), action.command.split(' ').slice(1))
  if (action.kind === 'restart')
    for (const batch of action.batches) {
      for (const name of batch) await restart(cluster, name)
      await meanwhile()
    }
}

/** `each node of dc2` are those of the datacenter; where none is named, all. */
function nodesMeant({ files: { cluster } }: PlannedCluster, on: string): readonly string[] {
  const named = cluster.nodes.filter(({ location }) => on.includes(knownValue(location.datacenter)!))
  return (named.length > 0 ? named : cluster.nodes).map(({ name }) => name)
}
