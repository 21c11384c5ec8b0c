/**
 * Tests what a request needs beside its replicas: its role, and the partners of a materialized view. Sessions of the
 * Java driver connect while all nodes are up. After each node is killed, their results are compared with the verdict.
 */

import type { ChildProcess } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { createSplitMix64 } from '../../server/src/core/analysis/ring/sampled-rings.ts'
import {
  clientPort,
  killNode,
  type LabNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  startNode,
  waitUntil,
  withNodes,
} from './cassandra-node.ts'
import { findWrongDiagnosis } from './driver-errors.ts'
import type { ClusterDescription } from './failure-cluster.ts'
import { type DriverResponse, type LabClient, startDriver, writeWorkspace } from './java-driver.ts'
import { type Connection, countPeersWithTokens, executeCql, type Login, openConnection } from './native-protocol.ts'
import { measureWithRetries, simulate } from './predictions.ts'

interface Experiment extends ClusterDescription {
  readonly clients: Readonly<Record<string, LabClient>>
  /** The nodes to kill, in order. */
  readonly failures: readonly string[]
  /** Any other exception does not confirm a predicted failure. */
  readonly exceptions: readonly string[]
  /** What the first cause of `explain` must say about the first of the `exceptions`. */
  readonly trueCause: RegExp
  /** With this many nodes down, it depends on the statements whether requests fail, so the verdict is unknown. */
  readonly undecidedAt?: number
  /** With a node down, the reads of this client fail only for rows whose replicas differ, so the verdict is unknown. */
  readonly repairingClient?: string
  /** Runs once the schema exists. */
  readonly prepare?: (connection: Connection) => Promise<void>
}

/** The token of the role `cassandra`. The first node creates that role, and must keep it while the others join. */
const superuserToken = 356242581507269238n

function createNodes(...locations: string[]): readonly LabNode[] {
  const nextToken = createSplitMix64(1n)
  return locations.map((location, index) => {
    const [datacenter, rack] = location.split('/') as [string, string]
    const tokens = Array.from({ length: 16 }, (_, position) => (index + position === 0 ? superuserToken : nextToken()))
    return { name: `node${index + 1}`, address: `127.0.0.${11 + index}`, datacenter, rack, tokens }
  })
}

const formatReplication = (factors: string): string => `replication = {'class': 'NetworkTopologyStrategy', ${factors}}`
const createSchema = (keyspace: string, factors: string): readonly string[] => [
  `CREATE KEYSPACE ${keyspace} WITH ${formatReplication(factors)}`,
  `CREATE TABLE ${keyspace}.t (id int PRIMARY KEY, v int)`,
]

const superuser: Login = { name: 'cassandra', password: 'cassandra' }
const ordinary: Login = { name: 'app', password: 'lab' }
const pinned: LabClient = { keyspace: 'shop', level: 'LOCAL_ONE', maxRemoteNodes: 0, allowsLocalLevels: false }

/** Keyspace shop always has enough replicas, so only the role can fail. */
const authentication: Experiment = {
  nodes: createNodes('dc1/r1', 'dc1/r2', 'dc1/r3', 'dc2/r1'),
  settings: ['authenticator: PasswordAuthenticator', 'authorizer: CassandraAuthorizer'],
  schema: [
    ...createSchema('shop', "'dc1': 3, 'dc2': 1"),
    `ALTER KEYSPACE system_auth WITH ${formatReplication("'dc1': 3, 'dc2': 1")}`,
  ],
  clients: {
    ordinary: { ...pinned, login: ordinary },
    'ordinary-with-failover': { ...pinned, login: ordinary, maxRemoteNodes: 1, allowsLocalLevels: true },
    'ordinary-in-dc2': { ...pinned, login: ordinary, datacenter: 'dc2' },
    'superuser-in-dc2': { ...pinned, login: superuser, datacenter: 'dc2' },
  },
  failures: ['node3', 'node2'],
  exceptions: ['UnauthorizedException'],
  trueCause: /system_auth` has too few live replicas|`cassandra` is read at QUORUM/,
  async prepare(connection) {
    for (const statement of [
      `CREATE ROLE IF NOT EXISTS ${ordinary.name} WITH PASSWORD = '${ordinary.password}' AND LOGIN = true`,
      `GRANT ALL ON KEYSPACE shop TO ${ordinary.name}`,
      // A read at ALL repairs the new replicas.
      'SELECT * FROM system_auth.roles',
    ])
      await waitUntil(statement, () => executeCql(connection, statement, 'ALL'))
  },
}

const views: Experiment = {
  nodes: createNodes('dc1/r1', 'dc1/r1', 'dc1/r2', 'dc1/r2', 'dc1/r3', 'dc1/r3'),
  settings: ['materialized_views_enabled: true'],
  schema: [
    ...createSchema('plain', "'dc1': 3"),
    ...createSchema('shop', "'dc1': 3"),
    'CREATE MATERIALIZED VIEW shop.by_v AS SELECT * FROM shop.t WHERE v IS NOT NULL AND id IS NOT NULL PRIMARY KEY (v, id)',
  ],
  clients: {
    'with-view': { ...pinned, level: 'LOCAL_QUORUM' },
    'without-view': { ...pinned, level: 'LOCAL_QUORUM', keyspace: 'plain' },
  },
  failures: ['node6', 'node5'],
  undecidedAt: 1,
  repairingClient: 'with-view',
  exceptions: ['WriteFailureException', 'WriteTimeoutException', 'ReadTimeoutException'],
  trueCause: /materialized view/,
}

const experiments: Readonly<Record<string, Experiment>> = { authentication, views }

const getJmxPort = (index: number): number => 17190 + index

/** Starts the nodes and creates the schema. Returns the process of each node by name. */
async function startCluster(version: string, home: string, experiment: Experiment): Promise<Map<string, ChildProcess>> {
  const { nodes, schema, settings = [] } = experiment
  const processes = new Map<string, ChildProcess>()
  const connections: Connection[] = []
  for (const [index, node] of nodes.entries()) {
    const javaOptions = [skipGossipWaitOption, skipVerificationOption]
    const options = { seeds: [nodes[0]!.address], settings, jmxPort: getJmxPort(index), javaOptions }
    processes.set(node.name, startNode(version, home, node, options))
    connections.push(
      await waitUntil(`${node.name} answers`, () => openConnection(node.address, clientPort, 60_000, superuser)),
    )
  }
  for (const connection of connections)
    await waitUntil('the ring is whole', async () => (await countPeersWithTokens(connection)) === nodes.length - 1)
  for (const statement of schema) await executeCql(connections[0]!, statement)
  await experiment.prepare?.(connections[0]!)
  await waitUntil('the nodes agree on the schema', async () => {
    const versions = connections.map(connection => executeCql(connection, 'SELECT schema_version FROM system.local'))
    return new Set((await Promise.all(versions)).map(body => body.toString('hex'))).size === 1
  })
  for (const connection of connections) connection.close()
  return processes
}

/** Asks nodetool, because CQL needs the role that may have become unreadable. Returns its last output. */
async function waitForFailureDetection(
  version: string,
  nodes: readonly LabNode[],
  down: readonly string[],
): Promise<string> {
  let status = ''
  for (const [index, { name }] of nodes.entries()) {
    if (down.includes(name)) continue
    await waitUntil(`${name} sees ${down.length} nodes as down`, async () => {
      status = await runNodetool(version, { jmxPort: getJmxPort(index) }, ['status'])
      if (status.match(/^UN /gm)?.length === nodes.length - down.length) return true
      return pause(3000, false)
    })
  }
  return status
}

/**
 * Each round writes new values, so that the rows move to other partitions of the view. Reads use the same keys, so
 * a read repair can fail like a write.
 */
function listStatements(operation: 'read' | 'write', round: number): readonly string[] {
  return Array.from({ length: 100 }, (_, key) =>
    operation === 'read'
      ? `SELECT v FROM t WHERE id = ${key}`
      : `INSERT INTO t (id, v) VALUES (${key}, ${1000 * (round + 1) + key})`,
  )
}

/** Returns the number of verdicts that differ from the results of the driver. */
async function runExperiment(version: string, home: string, experiment: Experiment): Promise<number> {
  const { nodes, clients, failures, exceptions } = experiment
  const processes = await startCluster(version, join(home, 'nodes'), experiment)
  const execute = startDriver(home, nodes)
  for (const [name, client] of Object.entries(clients)) writeWorkspace(join(home, name), version, experiment, client)
  let mismatchCount = 0
  for (let round = 0; round <= failures.length; round++) {
    const down = failures.slice(0, round)
    const failingVerdict = down.length === experiment.undecidedAt ? 'unknown' : 'fails'
    for (const name of down) await killNode(processes.get(name)!)
    const status = await waitForFailureDetection(version, nodes, down)
    for (const [name, { keyspace, datacenter = 'dc1' }] of Object.entries(clients))
      for (const operation of ['read', 'write'] as const) {
        const selection = ['--keyspace', keyspace, '--client-dc', datacenter, '--operation', operation]
        const { result } = await simulate(join(home, name), [...down.flatMap(node => ['--lose', node]), ...selection])
        const expected =
          operation === 'read' && round > 0 && name === experiment.repairingClient ? 'unknown' : undefined
        const statements = listStatements(operation, round)
        const matches = (errors: readonly string[]): boolean =>
          errors.every(error => exceptions.includes(error)) &&
          result === (expected ?? (errors.length > 0 ? failingVerdict : 'ok'))
        const listErrors = ({ results }: DriverResponse) => results.filter(text => text !== 'ok')
        const response = await measureWithRetries(
          () => execute(name, statements),
          measured => matches(listErrors(measured)),
        )
        const errors = listErrors(response)
        const trace = response.errors[exceptions[0]!]
        const wrong = trace && (await findWrongDiagnosis(join(home, name), status, trace, experiment.trueCause))
        if (trace) console.log(wrong ? `WRONG first cause for ${wrong}` : `explain names the cause of ${exceptions[0]}`)
        if (!matches(errors) || wrong) mismatchCount++
        const real = [`${errors.length} of ${statements.length} ${operation}s failed`, ...new Set(errors)].join(', ')
        console.log(
          `${matches(errors) ? 'same   ' : 'DIFFERS'} ${down.join(', ') || 'no node'} down, ${name}: ${real}; verdict ${result}`,
        )
      }
  }
  return mismatchCount
}

const args = process.argv.slice(2)
const version = args.find(arg => !arg.startsWith('--')) ?? '5.0.9'
let failed = 0
for (const [name, experiment] of Object.entries(experiments)) {
  if (!args.includes(`--${name}`)) continue
  const home = `${process.cwd()}/.cache/lab/${version}-${name}`
  rmSync(home, { recursive: true, force: true })
  const mismatchCount = await withNodes(() => runExperiment(version, home, experiment))
  console.log(`${name} on ${version}: ${mismatchCount === 0 ? 'passed' : `${mismatchCount} results differ`}`)
  if (mismatchCount === 0) rmSync(home, { recursive: true, force: true })
  failed += mismatchCount
}
process.exit(failed === 0 ? 0 : 1)
