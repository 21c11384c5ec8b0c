/**
 * Tests pending replicas. A fourth node joins three and is killed before it has finished, and then a member is killed
 * too. In each state, the verdict on the saved output alone is compared with what the Java driver sees.
 */
import type { ChildProcess } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { createSplitMix64 } from '../../server/src/core/analysis/ring/sampled-rings.ts'
import {
  connectWhenReady,
  createNodeFiles,
  killNode,
  type LabNode,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  startNode,
  waitUntil,
  withNodes,
  writeFiles,
} from './cassandra-node.ts'
import { listRangeKeys } from './failure-cluster.ts'
import { startDriver, writeWorkspace } from './java-driver.ts'
import { countPeersWithTokens, executeCql } from './native-protocol.ts'
import { measureWithRetries, simulate } from './predictions.ts'

const nextToken = createSplitMix64(7n)
const nodes: readonly LabNode[] = ['r1', 'r2', 'r3', 'r1'].map((rack, index) => ({
  name: `node${index + 1}`,
  address: `127.0.0.${11 + index}`,
  datacenter: 'dc1',
  rack,
  tokens: Array.from({ length: 4 }, nextToken),
}))
const [members, joiner] = [nodes.slice(0, 3), nodes[3]!]

const factors = { rf2: 2, rf3: 3 }
const schema = Object.entries(factors).flatMap(([keyspace, rf]) => [
  `CREATE KEYSPACE ${keyspace} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}}`,
  `CREATE TABLE ${keyspace}.t (id int PRIMARY KEY, v int)`,
])

/** One key in each range of the future ring, with the range's share. */
const rangeKeys = listRangeKeys(nodes)

/** Reads use a table that is never written, so that no read repair takes part. */
const statements = {
  read: (key: number) => `SELECT v FROM unwritten WHERE id = ${key}`,
  write: (key: number) => `INSERT INTO t (id, v) VALUES (${key}, 1)`,
}

const javaOptions = [
  skipGossipWaitOption,
  skipVerificationOption,
  // Otherwise the members forget the dead node after ten times the lab's short ring delay.
  '-Dcassandra.failed_bootstrap_timeout_ms=3600000',
]
const seeds = [members[0]!.address]
const getJmxPort = (node: LabNode): number => 17190 + nodes.indexOf(node)

async function startMembers(version: string, home: string): Promise<readonly ChildProcess[]> {
  const processes = []
  const connections = []
  for (const node of members) {
    processes.push(startNode(version, home, node, { seeds, jmxPort: getJmxPort(node), javaOptions }))
    connections.push(await connectWhenReady(node.address, processes.at(-1)!))
  }
  for (const connection of connections)
    await waitUntil('the ring is whole', async () => (await countPeersWithTokens(connection)) === members.length - 1)
  const unwritten = Object.keys(factors).map(name => `CREATE TABLE ${name}.unwritten (id int PRIMARY KEY, v int)`)
  for (const statement of [...schema, ...unwritten]) await executeCql(connections[0]!, statement)
  for (const connection of connections) {
    await waitUntil('the schema is whole', () =>
      executeCql(connection, 'SELECT v FROM rf3.unwritten WHERE id = 0', 'ALL'),
    )
    connection.close()
  }
  return processes
}

/** In write survey mode, a node streams its data and then stays in the state of joining. */
async function startJoining(version: string, home: string): Promise<ChildProcess> {
  const folder = join(home, joiner.name)
  const files = createNodeFiles(version, joiner, { seeds })
  writeFiles(folder, {
    ...files,
    'cassandra.yaml': files['cassandra.yaml']!.replace('auto_bootstrap: false', 'auto_bootstrap: true'),
  })
  const child = launchNode(version, folder, {
    jmxPort: getJmxPort(joiner),
    javaOptions: [...javaOptions, '-Dcassandra.write_survey=true'],
  })
  await waitUntil('the new node has streamed', () =>
    readFileSync(join(folder, 'output.txt'), 'utf8').includes('write survey mode is active'),
  )
  return child
}

/** Waits until each live member shows the nodes in these states, and returns the output of the first. */
async function saveOutput(version: string, states: string): Promise<string> {
  const run = (node: LabNode, command: string) => runNodetool(version, { jmxPort: getJmxPort(node) }, [command])
  const rows = states.split(' ').map((state, index) => `${state}  ${nodes[index]!.address} `)
  for (const node of members.filter((_, index) => rows[index]!.startsWith('U')))
    await waitUntil(`${node.name} shows ${states}`, async () => {
      const status = await run(node, 'status')
      return rows.every(row => status.includes(row)) || pause(3000, false)
    })
  return (await Promise.all(['status', 'describecluster', 'ring'].map(command => run(members[0]!, command)))).join('')
}

/** Allows for rounding in the JSON. */
const shareTolerance = 1e-5

/** Returns the number of verdicts that differ from the results of the driver. */
async function compare(home: string, states: string, execute: ReturnType<typeof startDriver>): Promise<number> {
  let mismatchCount = 0
  for (const keyspace of Object.keys(factors))
    for (const operation of ['read', 'write'] as const) {
      const selection = ['--keyspace', keyspace, '--operation', operation, '--level', 'LOCAL_QUORUM']
      const { result, outcomes } = await simulate(join(home, 'saved'), ['cluster.txt', '--no-auth', ...selection])
      const predicted = 1 - outcomes[0]!.ring.fraction!
      const { share, errors } = await measureWithRetries(
        async () => {
          const { results } = await execute(
            keyspace,
            rangeKeys.map(({ key }) => statements[operation](key)),
          )
          const failed = rangeKeys.filter((_, index) => results[index] !== 'ok')
          return {
            share: failed.reduce((sum, range) => sum + range.share, 0),
            errors: new Set(results.filter(text => text !== 'ok')),
          }
        },
        measured => Math.abs(measured.share - predicted) < shareTolerance,
      )
      // Writes are never OK while a joining node is down, even if they have just enough replicas.
      const withoutErrors = operation === 'write' && states.endsWith('DJ') ? 'unknown' : 'ok'
      const matches =
        Math.abs(share - predicted) < shareTolerance && result === (errors.size > 0 ? 'fails' : withoutErrors)
      if (!matches) mismatchCount++
      const real = [`${operation}s fail for ${(100 * share).toFixed(1)} %`, ...errors].join(', ')
      console.log(
        `${matches ? 'same   ' : 'DIFFERS'} ${states}, ${keyspace}: ${real}; verdict ${result}, ${(100 * predicted).toFixed(1)} %`,
      )
    }
  return mismatchCount
}

async function runLab(version: string, home: string): Promise<number> {
  const processes = await startMembers(version, join(home, 'nodes'))
  const execute = startDriver(home, nodes)
  for (const keyspace of Object.keys(factors))
    writeWorkspace(
      join(home, keyspace),
      version,
      { nodes, schema },
      { keyspace, level: 'LOCAL_QUORUM', maxRemoteNodes: 0, allowsLocalLevels: false },
    )
  const check = async (states: string): Promise<number> => {
    writeFiles(join(home, 'saved'), { 'cluster.txt': await saveOutput(version, states) })
    return compare(home, states, execute)
  }
  const joining = await startJoining(version, join(home, 'nodes'))
  let mismatchCount = await check('UN UN UN UJ')
  await killNode(joining)
  mismatchCount += await check('UN UN UN DJ')
  await killNode(processes[2]!)
  return mismatchCount + (await check('UN UN DN DJ'))
}

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/${version}-joining`
rmSync(home, { recursive: true, force: true })
const failed = await withNodes(() => runLab(version, home))
console.log(`joining on ${version}: ${failed === 0 ? 'passed' : `${failed} results differ`}`)
if (failed === 0) rmSync(home, { recursive: true, force: true })
process.exit(failed === 0 ? 0 : 1)
