/**
 * Drives a rolling restart with `simulate --fail-on-outage`, while the Java driver reads and writes at LOCAL_QUORUM.
 * The cluster has a keyspace that cassandra-stress could have left behind. No request may fail, and a second round must
 * stop when another node is killed.
 */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { createSplitMix64 } from '../../server/src/core/analysis/ring/sampled-rings.ts'
import { runCli } from '../scenarios/cases/run-cli.ts'
import {
  connectWhenReady,
  createNodeFiles,
  killNode,
  type LabNode,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  stopNode,
  waitUntil,
  withNodes,
  writeFiles,
} from './cassandra-node.ts'
import { listRangeKeys } from './failure-cluster.ts'
import { startDriver, writeWorkspace } from './java-driver.ts'
import { countPeersWithTokens, executeCql } from './native-protocol.ts'

const nextToken = createSplitMix64(11n)
const nodes: readonly LabNode[] = ['r1', 'r2', 'r3'].map((rack, index) => ({
  name: `node${index + 1}`,
  address: `127.0.0.${11 + index}`,
  datacenter: 'dc1',
  rack,
  tokens: Array.from({ length: 4 }, nextToken),
}))
const [first, second, third] = nodes as [LabNode, LabNode, LabNode]

const schema = [
  "CREATE KEYSPACE keyspace1 WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
  'CREATE TABLE shop.t (id int PRIMARY KEY, v int)',
]
const statements = listRangeKeys(nodes).flatMap(({ key }) => [
  `INSERT INTO t (id, v) VALUES (${key}, 1)`,
  `SELECT v FROM t WHERE id = ${key}`,
])

/** The nodes share two cores with the driver and with nodetool. */
const settings = ['read_request_timeout: 20s', 'write_request_timeout: 20s']

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/${version}-gate`
const processes = new Map<LabNode, ChildProcess>()
const getJmxPort = (node: LabNode): number => 17190 + nodes.indexOf(node)
const run = (node: LabNode, command: string) => runNodetool(version, { jmxPort: getJmxPort(node) }, [command])

async function start(node: LabNode): Promise<void> {
  const javaOptions = [skipGossipWaitOption, skipVerificationOption]
  processes.set(node, launchNode(version, join(home, 'nodes', node.name), { jmxPort: getJmxPort(node), javaOptions }))
  ;(await connectWhenReady(node.address, processes.get(node)!)).close()
}

/** Waits until every node counts all as up. */
async function waitForReplicas(): Promise<void> {
  for (const node of nodes) {
    const connection = await connectWhenReady(node.address, processes.get(node)!)
    await waitUntil(`${node.name} reaches all`, () =>
      executeCql(connection, 'SELECT v FROM shop.t WHERE id = 0', 'ALL'),
    )
    connection.close()
  }
}

async function startCluster(): Promise<void> {
  for (const node of nodes) {
    writeFiles(join(home, 'nodes', node.name), createNodeFiles(version, node, { seeds: [first.address], settings }))
    await start(node)
  }
  const connection = await connectWhenReady(first.address, processes.get(first)!)
  await waitUntil('the ring is whole', async () => (await countPeersWithTokens(connection)) === nodes.length - 1)
  for (const statement of schema) await executeCql(connection, statement)
  connection.close()
  await waitForReplicas()
}

/** Runs the documented capture on the node that is next. */
async function capture(node: LabNode): Promise<void> {
  let text = ''
  for (const command of ['status', 'describecluster', 'ring', 'info']) text += await run(node, command)
  writeFiles(join(home, 'saved'), { 'cluster.txt': text })
}

async function askGate(node: LabNode, options: readonly string[] = ['--ignore-keyspace', 'keyspace1']) {
  const args = [
    'simulate',
    'cluster.txt',
    '--lose',
    `node:${node.address}`,
    '--fail-on-outage',
    '--no-auth',
    ...options,
  ]
  const { status, output, errorOutput } = await runCli(join(home, 'saved'), args)
  assert.ok(status < 2, errorOutput)
  return { passed: status === 0, text: output.replace(/\s+/g, ' ') }
}

/** Returns the names of the nodes that were restarted before the gate refused one. */
async function restartInOrder(order: readonly LabNode[], afterEach?: () => Promise<void>): Promise<readonly string[]> {
  const restarted: string[] = []
  for (const node of order) {
    await capture(node)
    const { passed, text } = await askGate(node)
    console.log(`${node.name}: ${text.slice(0, 200)}`)
    assert.match(text, /did\s+not\s+check\s+keyspace1,\s+because\s+of\s+`--ignore-keyspace`/)
    if (!passed) break
    assert.doesNotMatch(text, /stopped gossiping/)
    await stopNode(processes.get(node)!)
    await start(node)
    await waitForReplicas()
    restarted.push(node.name)
    await afterEach?.()
  }
  return restarted
}

/** Sends requests until the returned function is called, which gives the result of each. */
async function startLoad(): Promise<() => Promise<readonly string[]>> {
  const client = { keyspace: 'shop', level: 'LOCAL_QUORUM', maxRemoteNodes: 0, allowsLocalLevels: false }
  writeWorkspace(join(home, 'app'), version, { nodes, schema }, client, [
    'basic.request.default-idempotence = true',
    'advanced.reconnection-policy { class = ConstantReconnectionPolicy, base-delay = 1 second }',
  ])
  const execute = startDriver(home, nodes)
  const results = [...(await execute('app', statements)).results]
  let isRunning = true
  const load = (async () => {
    for (; isRunning; await pause(50)) results.push(...(await execute('app', statements)).results)
  })()
  return async () => {
    isRunning = false
    await load
    return results
  }
}

async function runLab(): Promise<void> {
  await startCluster()
  await capture(first)
  const blocked = await askGate(first, [])
  assert.ok(!blocked.passed && blocked.text.includes('keyspace1'), 'the leftover keyspace blocks the gate')
  const stopLoad = await startLoad()
  assert.deepEqual(await restartInOrder(nodes), ['node1', 'node2', 'node3'])
  const killThird = async (): Promise<void> => {
    await killNode(processes.get(third)!)
  }
  assert.deepEqual(await restartInOrder([first, second], killThird), ['node1'])
  const results = await stopLoad()
  const failures = results.filter(result => result !== 'ok')
  console.log(`${failures.length} of ${results.length} requests failed`)
  assert.deepEqual(failures, [])
}

rmSync(home, { recursive: true, force: true })
await withNodes(runLab)
console.log(`the gate on ${version}: passed`)
rmSync(home, { recursive: true, force: true })
process.exit(0)
