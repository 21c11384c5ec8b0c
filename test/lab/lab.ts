/**
 * The node failure lab. It starts six real nodes in two deliberately uneven datacenters and kills nodes one after
 * another. Once the surviving nodes have detected a failure, it sends every operation at every consistency level to one
 * coordinator in each datacenter and compares the responses with Foretell's predictions.
 *
 *     node test/lab/run.mjs 5.0.9 4.1.10
 *
 * Requires Java 11 or 17, Maven, the loopback addresses 127.0.0.11 to 127.0.0.16, and about 4 GB. It stops the nodes
 * that it started, even after an error, and times out after twelve minutes per version.
 */

import type { ChildProcess } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { getTokenReplicas, placeReplicas } from '../../server/src/core/analysis/replicas/replica-placement.ts'
import {
  type ConsistencyLevel,
  listAllowedLevels,
  type RequestOperation,
} from '../../server/src/core/analysis/requests/consistency-level.ts'
import {
  getRequestRequirements,
  type RequestRequirement,
} from '../../server/src/core/analysis/requests/request-requirements.ts'
import {
  type CoordinatorView,
  evaluateRequirements,
  type RequestResult,
} from '../../server/src/core/analysis/requests/request-result.ts'
import { createTopology, type RingReplication } from '../../server/src/core/analysis/ring/cluster-topology.ts'
import { computePartitionKeyToken } from '../../server/src/core/analysis/ring/partition-key.ts'
import { createSplitMix64 } from '../../server/src/core/analysis/ring/sampled-rings.ts'
import { buildTokenRing } from '../../server/src/core/analysis/ring/token-ring.ts'
import type { VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import { connectWhenReady, killNode, type LabNode, startNode, withNodes } from './cassandra-node.ts'
import { type Connection, executeCql, type Reply, type WireLevel } from './native-protocol.ts'

const locations = [
  ['dc1', 'r1'],
  ['dc1', 'r2'],
  ['dc1', 'r3'],
  ['dc2', 'r1'],
  ['dc2', 'r1'],
  ['dc2', 'r2'],
] as const
const nextToken = createSplitMix64(20261121n)
const nodes: LabNode[] = locations.map(([datacenter, rack], i) => ({
  name: `node${i + 1}`,
  address: `127.0.0.${11 + i}`,
  datacenter,
  rack,
  tokens: [nextToken(), nextToken(), nextToken(), nextToken()],
}))
const topology = createTopology(nodes.map(node => ({ ...node, tokenCount: 4 })))
const ring = buildTokenRing(topology)
const createNtsReplication = (factors: Record<string, number>): RingReplication => ({
  kind: 'networkTopology',
  rfByDatacenter: new Map(Object.entries(factors).map(([name, rf]) => [name, { total: rf, transient: 0 }])),
})
const keyspaces: { name: string; replication: RingReplication }[] = [
  { name: 'nts33', replication: createNtsReplication({ dc1: 3, dc2: 3 }) },
  { name: 'nts22', replication: createNtsReplication({ dc1: 2, dc2: 2 }) },
  { name: 'only2', replication: createNtsReplication({ dc2: 2 }) },
  { name: 'nts35', replication: createNtsReplication({ dc1: 3, dc2: 5 }) },
  { name: 'simple3', replication: { kind: 'simple', rf: { total: 3, transient: 0 } } },
]
/** The nodes to kill in each step. Killed nodes stay down. */
const failureSteps = [[], ['node3'], ['node2'], ['node6']]
/**
 * The number of keys to choose from. Each LWT needs an unused key, because it would first complete any unfinished Paxos
 * round. A batch needs two partitions.
 */
const keyCount = 3000
/** The number of replica sets that are queried per keyspace. */
const maxReplicaSets = 6

const checkDeadline = (start: number, minutes: number) => {
  if (performance.now() - start > minutes * 60_000) throw new Error(`not done after ${minutes} minutes`)
}

function formatReplicationMap(replication: RingReplication): string {
  if (replication.kind === 'simple') return `{'class': 'SimpleStrategy', 'replication_factor': ${replication.rf.total}}`
  return `{'class': 'NetworkTopologyStrategy', ${[...replication.rfByDatacenter].map(([name, { total }]) => `'${name}': ${total}`).join(', ')}}`
}

/**
 * Waits until each surviving node sees exactly the survivors as up. When every node is a replica, a failed write at ALL
 * reports how many are alive.
 */
async function waitForFailureDetection(survivors: readonly Connection[], alive: number, start: number): Promise<void> {
  for (const connection of survivors) {
    for (;;) {
      checkDeadline(start, 12)
      const reply = await connection.query('INSERT INTO nts33.t (id, v) VALUES (999, 1)', 'ALL')
      if (alive === nodes.length ? reply.kind === 'ok' : reply.kind === 'error' && reply.alive === alive) break
      await pause(1000)
    }
  }
}

function createCoordinatorView(
  replicas: readonly number[],
  downNodes: ReadonlySet<number>,
  datacenter: string,
): CoordinatorView {
  const listReplicas = (dc: string | null) => replicas.filter(node => dc === null || nodes[node]!.datacenter === dc)
  const alive = (dc: string | null) => listReplicas(dc).filter(node => !downNodes.has(node)).length
  const localNodes = nodes.flatMap((node, i) => (node.datacenter === datacenter ? [i] : []))
  return {
    alive,
    fullAlive: alive,
    placed: dc => listReplicas(dc).length,
    localNodes: localNodes.length,
    localAlive: localNodes.filter(node => !downNodes.has(node)).length,
    reachesAllNodes: downNodes.size === 0,
  }
}

const formatPrediction = (response: RequestResult) =>
  response.kind === 'unavailable'
    ? `unavailable ${response.level} ${response.required}/${response.alive}`
    : response.kind === 'timeout'
      ? `timeout ${response.level}`
      : response.kind

function formatReply(reply: Reply): string {
  if (reply.kind === 'ok') return 'ok'
  if (reply.code === 0x1000) return `unavailable ${reply.level} ${reply.required}/${reply.alive}`
  if (reply.code === 0x1100 || reply.code === 0x1200) return `timeout ${reply.level}`
  return reply.code === 0x2200 ? 'refused' : `error ${reply.code.toString(16)} ${reply.message}`
}

/** Lists all acceptable responses. When several datacenters lack replicas, EACH_QUORUM names an arbitrary one. */
function listPossibleResponses(
  requirements: readonly RequestRequirement[],
  view: CoordinatorView,
): ReadonlySet<string> {
  const responses = new Set([formatPrediction(evaluateRequirements(requirements, view))])
  for (const requirement of requirements) {
    if (requirement.kind !== 'replicas') continue
    for (const clause of requirement.clauses) {
      const reordered = { ...requirement, clauses: [clause, ...requirement.clauses.filter(other => other !== clause)] }
      responses.add(
        formatPrediction(
          evaluateRequirements(
            requirements.map(other => (other === requirement ? reordered : other)),
            view,
          ),
        ),
      )
    }
  }
  return responses
}

const statementBuilders: {
  readonly [O in Exclude<RequestOperation, 'scan' | 'truncate'>]: (
    keyspace: string,
    key: number,
    secondKey: number,
  ) => string
} = {
  read: (keyspace, key) => `SELECT v FROM ${keyspace}.t WHERE id = ${key}`,
  write: (keyspace, key) => `INSERT INTO ${keyspace}.t (id, v) VALUES (${key}, 1)`,
  counter: (keyspace, key) => `UPDATE ${keyspace}.c SET n = n + 1 WHERE id = ${key}`,
  // A batch with only one partition is an ordinary write and needs no batchlog.
  batch: (keyspace, key, secondKey) =>
    `BEGIN BATCH INSERT INTO ${keyspace}.t (id, v) VALUES (${key}, 1) INSERT INTO ${keyspace}.t (id, v) VALUES (${secondKey}, 1) APPLY BATCH`,
  lwt: (keyspace, key) => `UPDATE ${keyspace}.l SET v = 1 WHERE id = ${key} IF v != 2`,
}

/** Groups keys by their replica set in a keyspace. */
function groupKeysByReplicaSet(
  replication: RingReplication,
): ReadonlyMap<string, { readonly replicas: readonly number[]; readonly unused: number[] }> {
  const placement = placeReplicas(ring, replication)
  const sets = new Map<string, { readonly replicas: readonly number[]; readonly unused: number[] }>()
  for (let key = 0; key < keyCount; key++) {
    const token = computePartitionKeyToken([{ type: 'int', value: String(key) }])
    if (token.kind === 'refused') throw new Error(token.reason)
    const replicas = getTokenReplicas(placement, token.token)
    const name = [...replicas].sort().join('+')
    const pool = sets.get(name)
    if (pool) pool.unused.push(key)
    else if (sets.size < maxReplicaSets) sets.set(name, { replicas, unused: [key] })
  }
  return sets
}

type KeyPools = ReadonlyMap<string, ReturnType<typeof groupKeysByReplicaSet>>

async function compareResponses(
  connection: Connection,
  datacenter: string,
  downNodes: ReadonlySet<number>,
  series: VersionSeries,
  pools: KeyPools,
): Promise<{ total: number; mismatches: string[] }> {
  const mismatches: string[] = []
  let total = 0
  for (const { name, replication } of keyspaces) {
    for (const [set, { replicas, unused }] of pools.get(name)!) {
      const [key, secondKey] = [unused.shift()!, unused.shift()!]
      for (const operation of ['read', 'write', 'counter', 'batch', 'lwt'] as const) {
        for (const level of listAllowedLevels(operation)) {
          const commitLevels: (ConsistencyLevel | undefined)[] =
            operation === 'lwt' ? ['QUORUM', 'LOCAL_QUORUM', 'EACH_QUORUM'] : [undefined]
          for (const commitLevel of commitLevels) {
            const resolved = getRequestRequirements(
              { operation, level, datacenter, ...(commitLevel ? { commitLevel } : {}) },
              replication,
              series,
            )
            const predicted =
              resolved.kind === 'refused'
                ? new Set(['refused'])
                : listPossibleResponses(resolved.requirements, createCoordinatorView(replicas, downNodes, datacenter))
            const send = async () => {
              const cql = statementBuilders[operation](name, operation === 'lwt' ? unused.shift()! : key, secondKey)
              const serial = commitLevel ? (level as WireLevel) : undefined
              return formatReply(await connection.query(cql, (commitLevel ?? level) as WireLevel, serial))
            }
            let actual = await send()
            // On a busy machine, requests time out or a live node is marked down. Retry, because a real failure
            // persists.
            for (
              let retries = 4;
              retries > 0 && !predicted.has(actual) && /^(?:timeout|unavailable)/.test(actual);
              retries--
            ) {
              await pause(1000)
              actual = await send()
            }
            total++
            if (!predicted.has(actual)) {
              mismatches.push(
                `${datacenter} ${name} {${set}} ${operation} ${level}${commitLevel ? `/${commitLevel}` : ''}: server ${actual}, we ${[...predicted].join(' or ')}`,
              )
            }
          }
        }
      }
    }
  }
  return { total, mismatches }
}

async function runLab(version: string): Promise<number> {
  const series = /^\d+\.\d+/.exec(version)![0] as VersionSeries
  const home = `${process.cwd()}/.cache/lab/${version}`
  mkdirSync(home, { recursive: true })
  const start = performance.now()
  const children = new Map<string, ChildProcess>()
  let mismatchCount = 0
  await withNodes(async () => {
    const connections = new Map<string, Connection>()
    for (const [i, node] of nodes.entries()) {
      // Start the nodes one at a time. Nodes that start together may not see each other's tokens in time.
      children.set(
        node.name,
        startNode(version, home, node, { seeds: ['127.0.0.11', '127.0.0.14'], jmxPort: 17190 + i }),
      )
      connections.set(node.name, await connectWhenReady(node.address, children.get(node.name)!))
    }
    console.log(`${version}: six nodes after ${((performance.now() - start) / 1000).toFixed(0)} s`)
    const firstConnection = connections.get('node1')!
    for (const { name, replication } of keyspaces) {
      await executeCql(
        firstConnection,
        `CREATE KEYSPACE ${name} WITH replication = ${formatReplicationMap(replication)}`,
      )
      await executeCql(firstConnection, `CREATE TABLE ${name}.t (id int PRIMARY KEY, v int)`)
      await executeCql(firstConnection, `CREATE TABLE ${name}.l (id int PRIMARY KEY, v int)`)
      await executeCql(firstConnection, `CREATE TABLE ${name}.c (id int PRIMARY KEY, n counter)`)
    }
    const downNodes = new Set<number>()
    const pools: KeyPools = new Map(
      keyspaces.map(({ name, replication }) => [name, groupKeysByReplicaSet(replication)]),
    )
    for (const names of failureSteps) {
      for (const name of names) {
        downNodes.add(nodes.findIndex(node => node.name === name))
        connections.get(name)!.close()
        connections.delete(name)
        await killNode(children.get(name)!)
        children.delete(name)
      }
      await waitForFailureDetection([...connections.values()], nodes.length - downNodes.size, start)
      for (const datacenter of topology.datacenters) {
        const coordinator = nodes.find((node, i) => node.datacenter === datacenter && !downNodes.has(i))
        if (!coordinator) continue
        const result = await compareResponses(connections.get(coordinator.name)!, datacenter, downNodes, series, pools)
        mismatchCount += result.mismatches.length
        const title =
          downNodes.size === 0 ? 'nothing lost' : `lost ${[...downNodes].map(i => nodes[i]!.name).join(', ')}`
        console.log(
          `${version}: ${title}, asked from ${datacenter}: ${result.total - result.mismatches.length} of ${result.total} answers as foretold`,
        )
        for (const line of result.mismatches.slice(0, 20)) console.log(`  ${line}`)
      }
    }
    for (const connection of connections.values()) connection.close()
  })
  if (mismatchCount === 0) rmSync(home, { recursive: true, force: true })
  console.log(
    `${version}: ${mismatchCount === 0 ? 'green' : `${mismatchCount} answers differ`} after ${((performance.now() - start) / 1000).toFixed(0)} s`,
  )
  return mismatchCount
}

let failed = 0
for (const version of process.argv.length > 2 ? process.argv.slice(2) : ['5.0.9', '4.1.10'])
  failed += await runLab(version)
process.exit(failed === 0 ? 0 : 1)
