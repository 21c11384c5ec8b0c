/**
 * A cluster whose streams can be interrupted at a known point. Node db3 exchanges ranges with db1 and db2. Streams are
 * throttled, and only the one with db1 carries ballast, so that with db2 ends, and is recorded, long before.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { truncateSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { PlanClusterState } from '../../server/src/core/plans/procedure.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, waitUntil } from './cassandra-node.ts'
import { executeCql, selectRows } from './native-protocol.ts'
import {
  executeAsOperator,
  getNode,
  listLiveNodes,
  type PlanCluster,
  type PlanNode,
  startPlanCluster,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, formatKeyspace, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import { readNodeOutput } from './restart-lab.ts'

/** In eighths of the ring. Node db3 takes the range from 0 to 1 from db2, and that from 2 to 3 from db1. */
const tokensByNode = { db1: [0n, -4n], db2: [2n, -2n], db3: [1n, 3n] }
const eighth = 1n << 61n

const factors = { single: 1, pair: 2 }
const keyspaces = Object.keys(factors)

function listSchema(version: string): readonly string[] {
  // With these options and without the dynamic snitch, a replica answers a read at LOCAL_ONE alone, and repairs nothing.
  const noRepair = version.startsWith('3.') ? 'dclocal_read_repair_chance = 0' : "read_repair = 'NONE'"
  return [
    ...['system_auth', 'system_distributed', 'system_traces'].map(name => formatKeyspace('ALTER', name, "'dc1': 2")),
    formatKeyspace('CREATE', 'shop', "'dc1': 2"),
    clientTable,
    ...Object.entries(factors).flatMap(([name, rf]) => [
      formatKeyspace('CREATE', name, `'dc1': ${rf}`),
      `CREATE TABLE ${name}.orders (id int PRIMARY KEY) WITH speculative_retry = 'NONE' AND ${noRepair};`,
    ]),
    'CREATE TABLE single.ballast (id int PRIMARY KEY, content blob);',
  ]
}

/** Creates the files of db1 and db2, and with `third` also those of db3 in that datacenter. */
export function createInterruptedWorkspace(version: string, third?: 'dc1' | 'dc2'): PlanClusterState {
  const settings = [
    'authenticator: PasswordAuthenticator',
    'authorizer: CassandraAuthorizer',
    'dynamic_snitch: false',
    'auto_snapshot: false',
    // Whole SSTables would stream too fast.
    ...(version.startsWith('3.') ? [] : ['stream_throughput_outbound: 128KiB/s', 'stream_entire_sstables: false']),
  ]

  const files = Object.entries(tokensByNode)
    .slice(0, third ? 3 : 2)
    .flatMap(([name, eighths], index) => {
      const datacenter = name === 'db3' ? third! : 'dc1'
      const tokens = eighths.map(position => position * eighth + 1n)
      const node = { name, address: getWorkspaceAddress(index + 1), datacenter, rack: 'r1', tokens }
      const own = createNodeFiles(version, node, { seeds: [1, 2].map(getWorkspaceAddress), settings })
      return Object.entries(own).map(([file, text]) => ({
        path: `${name}/${file}`,
        text: datacenter === 'dc1' ? text.replace('auto_bootstrap: false\n', '') : text,
      }))
    })

  return createClusterState([
    ...files,
    { path: schemaPath, text: `${listSchema(version).join('\n')}\n` },
    { path: 'foretell.yaml', text: `cassandra: "${version}"\n` },
  ])
}

export const startInterruptedCluster = (version: string): Promise<PlanCluster> =>
  startPlanCluster(version, createInterruptedWorkspace(version), {
    clientLogin: { name: 'cassandra', password: 'cassandra' },
    keepsSystemLog: true,
    javaOptions: [
      // The record and the schema of a killed node must reach its disk.
      '-Dcassandra.unsafesystem=false',
      '-Dcassandra.test.flush_local_schema_changes=true',
      '-Dcassandra.failed_bootstrap_timeout_ms=10000',
      '-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4',
    ],
  })

const rowsPerWrite = 200
let nextId = 0

/** Writes new rows to both keyspaces at ALL, and returns their ids. */
export function writeRows(cluster: PlanCluster): Promise<readonly number[]> {
  const ids = Array.from({ length: rowsPerWrite }, () => nextId++)
  return withConnection(getNode(cluster, 'db2'), cluster.clientLogin, async connection => {
    for (const keyspace of keyspaces)
      for (const id of ids) await executeCql(connection, `INSERT INTO ${keyspace}.orders (id) VALUES (${id})`, 'ALL')
    return ids
  })
}

/** Reads each row through every node, so that each of its replicas answers once. */
export async function countMissingRows(cluster: PlanCluster, ids: readonly number[]) {
  let [reads, misses] = [0, 0]
  for (const node of listLiveNodes(cluster))
    await withConnection(node, cluster.clientLogin, async connection => {
      for (const keyspace of keyspaces)
        for (let start = 0; start < ids.length; start += 50) {
          const batch = ids.slice(start, start + 50)
          const rows = await selectRows(connection, `id FROM ${keyspace}.orders WHERE id IN (${batch})`, 'LOCAL_ONE')
          reads += batch.length
          misses += batch.length - rows.length
        }
    })
  return { reads, misses }
}

/** Writes 5 MB that only db1 and db3 exchange, which takes them 40 s. */
export function addBallast(cluster: PlanCluster): Promise<void> {
  return withConnection(getNode(cluster, 'db2'), cluster.clientLogin, async connection => {
    const range = `token(id) > ${2n * eighth + 1n} AND token(id) <= ${3n * eighth}`
    const rows = await selectRows(connection, `id FROM pair.orders WHERE ${range} LIMIT 10`)
    for (const { id } of rows) {
      const content = randomBytes(5_000_000 / rows.length).toString('hex')
      await executeCql(connection, `INSERT INTO single.ballast (id, content) VALUES (${id}, 0x${content})`, 'ALL')
    }
  })
}

export const dropBallast = (cluster: PlanCluster): Promise<void> =>
  executeAsOperator(cluster, 'TRUNCATE single.ballast')

/** Returns a function that reads what a running node has logged since this call. */
export function followOutput({ folder }: PlanNode): () => string {
  const { length } = readNodeOutput(folder)
  return () => readNodeOutput(folder).slice(length)
}

/** Waits until db3 has recorded its stream with db2, while that with db1 still runs. */
export async function waitForHalfway(cluster: PlanCluster, readOutput: () => string): Promise<void> {
  const hasEnded = (peer: string) =>
    new RegExp(`Session with \\S*/${getNode(cluster, peer).address}\\S* is complete`).test(readOutput())

  await waitUntil('the stream with db2 ends', () => hasEnded('db2'))
  await pause(2000)
  if (hasEnded('db1')) throw new Error('both streams ended before they could be interrupted')
}

/** Moves the log of each node into a zip file, as the shipped logback.xml does at midnight. */
export function zipLogs(cluster: PlanCluster): void {
  for (const { folder } of listLiveNodes(cluster)) {
    execFileSync('jar', ['cfM', `system.log.${Math.round(performance.now())}.zip`, 'system.log'], { cwd: folder })
    truncateSync(join(folder, 'system.log'))
  }
}

/** Runs a command that searches the logs on every node, and returns the lines that were logged after `since`. */
export function searchLogs(cluster: PlanCluster, command: string, since: Date): readonly string[] {
  return listLiveNodes(cluster)
    .flatMap(({ folder }) => spawnSync('sh', ['-c', command], { cwd: folder, encoding: 'utf8' }).stdout.split('\n'))
    .filter(line => {
      const [, day, time] = /(\d{4}-\d\d-\d\d)[ T]([\d:]{8})/.exec(line) ?? []
      return day !== undefined && new Date(`${day}T${time}`) >= since
    })
}
