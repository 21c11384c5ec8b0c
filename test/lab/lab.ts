/**
 * The node failure lab. It starts six real nodes in two deliberately uneven datacenters and kills nodes one after
 * another. Once the surviving nodes have detected a failure, it sends every operation at every consistency level to one
 * coordinator in each datacenter and compares the responses with Foretell's predictions.
 *
 *     node test/lab/run.mjs 5.0.9 4.1.10
 *
 * That part is `--failures`. On the first version, the same failures also test predictions from nodetool output
 * (`--snapshot`, saved-output-lab.ts) and for the Java driver (`--driver`, driver-lab.ts). These options select parts.
 *
 * Requires Java 11 or 17, Maven, the loopback addresses 127.0.0.11 to 127.0.0.16, and about 4 GB. It stops the nodes
 * that it started, even after an error.
 */

import { rmSync } from 'node:fs'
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
import type { RingReplication } from '../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../server/src/core/analysis/ring/token-ring.ts'
import type { VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import { withNodes } from './cassandra-node.ts'
import { startDriverLab } from './driver-lab.ts'
import { computeToken, keyspaces, nodes, startFailureCluster, topology } from './failure-cluster.ts'
import type { Connection, Reply, WireLevel } from './native-protocol.ts'
import type { Comparison } from './predictions.ts'
import { checkSnapshotPrediction, predictFromSnapshot } from './saved-output-lab.ts'

const ring = buildTokenRing(topology)
/** The node to kill in each step. Killed nodes stay down. */
const failureSteps = [undefined, 'node3', 'node2', 'node6']
/**
 * The number of keys to choose from. Each LWT needs an unused key, because it would first complete any unfinished Paxos
 * round. A batch needs two partitions.
 */
const keyCount = 3000
/** The number of replica sets that are queried per keyspace. */
const maxReplicaSets = 6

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
    const replicas = getTokenReplicas(placement, computeToken(key))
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
): Promise<Comparison> {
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

const allParts = ['--failures', '--snapshot', '--driver']

async function runLab(version: string, parts: readonly string[]): Promise<number> {
  const series = /^\d+\.\d+/.exec(version)![0] as VersionSeries
  const home = `${process.cwd()}/.cache/lab/${version}`
  const workspaces = `${home}-workspaces`
  rmSync(workspaces, { recursive: true, force: true })
  const start = performance.now()
  const log = (text: string) => console.log(`${((performance.now() - start) / 1000).toFixed(0)} s ${version}: ${text}`)
  let mismatchCount = 0
  await withNodes(async () => {
    const cluster = await startFailureCluster(version, home)
    log('six nodes are up')
    const report = (subject: string, { total, mismatches }: Comparison) => {
      mismatchCount += mismatches.length
      const down = cluster.killed.map(({ name }) => name).join(', ') || 'no node'
      log(`${down} down, ${subject}: ${total - mismatches.length} of ${total} as predicted`)
      for (const line of mismatches.slice(0, 20)) console.log(`  ${line}`)
    }
    const pools: KeyPools = new Map(
      keyspaces.map(({ name, replication }) => [name, groupKeysByReplicaSet(replication)]),
    )
    const driver = parts.includes('--driver') ? await startDriverLab(cluster, workspaces) : undefined
    for (const name of failureSteps) {
      const prediction =
        name === failureSteps[2] && parts.includes('--snapshot')
          ? await predictFromSnapshot(cluster, `${workspaces}/snapshot`, name!)
          : undefined
      if (name) await cluster.kill(name)
      await cluster.waitForFailureDetection()
      const downNodes = new Set(cluster.killed.map(node => nodes.indexOf(node)))
      for (const datacenter of parts.includes('--failures') ? topology.datacenters : []) {
        const connection = cluster.getCoordinator(datacenter)
        report(`requests in ${datacenter}`, await compareResponses(connection, datacenter, downNodes, series, pools))
      }
      if (prediction) {
        const { outcomes, gates } = await checkSnapshotPrediction(cluster, prediction)
        report('outcomes from the snapshot', outcomes)
        report('--fail-on-outage on the snapshot', gates)
        if (parts.length === 1) return
      }
      if (driver) report('workloads of the Java driver', await driver.compareWorkloads())
    }
    if (!driver) return
    await cluster.kill('node1')
    await cluster.waitForFailureDetection()
    report('workloads of the Java driver', await driver.compareWorkloads())
    report('workloads with one remote node', await driver.compareWithoutRemoteNode())
  })
  if (mismatchCount === 0) rmSync(home, { recursive: true, force: true })
  log(mismatchCount === 0 ? 'passed' : `${mismatchCount} results differ`)
  return mismatchCount
}

const args = process.argv.slice(2)
const versions = args.filter(arg => !arg.startsWith('--'))
const selectedParts = allParts.filter(part => args.includes(part))
let failed = 0
for (const [index, version] of (versions.length > 0 ? versions : ['5.0.9', '4.1.10']).entries()) {
  // Before Cassandra 4.0, `nodetool describecluster` lists no keyspaces.
  const defaultParts = index === 0 && !version.startsWith('3.') ? allParts : ['--failures']
  failed += await runLab(version, selectedParts.length > 0 ? selectedParts : defaultParts)
}
process.exit(failed === 0 ? 0 : 1)
