/**
 * Five real nodes in two datacenters, each in a network namespace of its own behind real WireGuard tunnels and two
 * gateways, configured by the very files that are foretold from. A datacenter joins and is read from before and after
 * `nodetool rebuild`, a tunnel is lost, a gateway is lost, and hints are looked for: what the servers answer is compared
 * with the model of test/model-check and with the product.
 *
 * Started by run.mjs within the namespace that stands for the network; skipped where there are no namespaces.
 */
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { tokenOfKey } from '../../server/src/core/analysis/ring/partition-key.ts'
import { forwarderCaveat } from '../../server/src/core/survival/simulated-loss.ts'
import { readWorkspace, simulated } from '../model-check/ask-product.ts'
import { isAbout, requestText, type ToldOutcome } from '../model-check/compare-simulation.ts'
import type { DescribedCluster, DescribedKeyspace, Operation, Request } from '../model-check/described-cluster.ts'
import { goneWith, type Lost, modelOf } from '../model-check/model-failure.ts'
import { type Replica, rangesOf } from '../model-check/model-replicas.ts'
import { requestsOf } from '../model-check/model-requests.ts'
import { filesOf, outsideAddresses } from '../model-check/written-files.ts'
import { type Circumstances, killNode, nodetool, startNode } from './cassandra-node.ts'
import { type Hosts, layHosts } from './namespaces.ts'
import { type Connection, openConnection, type Reply, type WireLevel } from './native-protocol.ts'
import { type AskedAfter, possibleAnswers } from './passed-on-writes.ts'
import { drawnMesh } from './tunnel-cluster.ts'

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/tunnels-${version}`
const start = performance.now()
const seconds = () => `${((performance.now() - start) / 1000).toFixed(0)} s`
/** The whole of it; a server that hangs does not hold the lab up. */
const mostMinutes = 12

const cluster = drawnMesh
const outside = outsideAddresses(cluster.tunnelEnds)
const children = new Map<string, ChildProcess>()
const connections = new Map<string, Connection>()

function checkTime(): void {
  if (performance.now() - start > mostMinutes * 60_000) throw new Error(`not done after ${mostMinutes} minutes`)
}

function circumstancesOf(hosts: Hosts, name: string): Circumstances {
  return {
    seeds: [cluster.nodes[0]!.address],
    jmxPort: 17290,
    inside: hosts.inside(name),
    clientAddress: outside.get(name)!,
    settings: [
      'hinted_handoff_disabled_datacenters: [dc2]',
      'hints_flush_period: 1s',
      // Whom a lost tunnel hides is not noticed by gossip, which goes round by others: requests wait for their time.
      ...['read', 'write', 'counter_write', 'cas_contention', 'range']
        .map(kind => `${kind}_request_timeout: 1500ms`)
        .map(line => line.replace('cas_contention_request_timeout', 'cas_contention_timeout')),
    ],
  }
}

async function startOne(hosts: Hosts, name: string): Promise<void> {
  const node = cluster.nodes.find(each => each.name === name)!
  const child = startNode(version, home, node, circumstancesOf(hosts, name))
  children.set(name, child)
  for (;;) {
    checkTime()
    if (child.exitCode !== null) throw new Error(`${name} ended by itself: see its output.txt`)
    try {
      connections.set(name, await openConnection(outside.get(name)!, 19042, 30_000))
      return
    } catch {
      await pause(500)
    }
  }
}

async function done(cql: string, level: WireLevel = 'ONE', coordinator = 'd1n1'): Promise<void> {
  const reply = await connections.get(coordinator)!.query(cql, level)
  if (reply.kind === 'error') throw new Error(`${cql}: ${reply.message}`)
}

/** Until every node has the same schema: one that lacks a table answers for it with an error. */
async function schemaAgreed(): Promise<void> {
  for (;;) {
    checkTime()
    const versions = new Set<string>()
    for (const connection of connections.values()) {
      const reply = await connection.query('SELECT schema_version FROM system.local', 'ONE')
      // The row's only value ends the answer.
      if (reply.kind === 'ok') versions.add(reply.body.subarray(-16).toString('hex'))
    }
    if (versions.size === 1) return
    await pause(500)
  }
}

/** Rows that are written before anything is asked. */
const writtenKeys = 2000
/** Replica sets of a keyspace that are asked for. */
const mostSets = 3

/** Keys with the same replicas, by the model's own placement. */
interface Pool {
  readonly replicas: readonly Replica[]
  readonly keys: number[]
}

function poolsOf(keyspace: DescribedKeyspace): readonly Pool[] {
  const ranges = rangesOf(cluster, keyspace)
  const pools = new Map<string, Pool>()
  for (let key = 0; key < writtenKeys; key++) {
    const token = tokenOfKey([{ type: 'int', value: String(key) }])
    if (token.kind === 'refused') throw new Error(token.why)
    const { replicas } = ranges.find(({ upTo }) => upTo >= token.token) ?? ranges[0]!
    const names = replicas.map(({ node }) => node.name).sort()
    const pool = pools.get(names.join()) ?? { replicas, keys: [] }
    pools.set(names.join(), pool)
    pool.keys.push(key)
  }
  return [...pools.values()].slice(0, mostSets)
}
const pools = new Map(cluster.keyspaces.map(keyspace => [keyspace.name, poolsOf(keyspace)]))

/**
 * Each request takes another key: a read may repair what it read, and a transaction finishes what another left undone.
 */
function nextKey({ keys }: Pool): number {
  const key = keys.shift()!
  keys.push(key)
  return key
}

const statements: { readonly [O in Exclude<Operation, 'scan'>]: (keyspace: string, key: number) => string } = {
  read: (keyspace, key) => `SELECT v FROM ${keyspace}.t WHERE id = ${key}`,
  write: (keyspace, key) => `INSERT INTO ${keyspace}.t (id, v) VALUES (${key}, 'written')`,
  counter: (keyspace, key) => `UPDATE ${keyspace}.c SET n = n + 1 WHERE id = ${key}`,
  batch: (keyspace, key) =>
    `BEGIN BATCH INSERT INTO ${keyspace}.t (id, v) VALUES (${key}, 'written') INSERT INTO ${keyspace}.b (id, v) VALUES (${key}, 'written') APPLY BATCH`,
  lwt: (keyspace, key) => `UPDATE ${keyspace}.l SET v = 'x' WHERE id = ${key} IF v != 'y'`,
}

let wrong = 0
let askedAgain = 0

interface Heard {
  readonly isRight: boolean
  /** Another choice of the servers would have answered otherwise. */
  readonly isChance: boolean
}

/** One key of each replica set, asked of one coordinator. */
async function askOne(about: AskedAfter, coordinator: string): Promise<readonly Heard[]> {
  const { keyspace, request, model } = about
  const rows: Heard[] = []
  for (const set of pools.get(keyspace.name)!) {
    const operation = request.operation as Exclude<Operation, 'scan'>
    const possible = possibleAnswers(about, coordinator, set.replicas)
    const again = () => ask(coordinator, request, statements[operation](keyspace.name, nextKey(set)))
    const finds = (answer: Reply) => answer.kind === 'ok' && (operation !== 'read' || answer.body.includes('written'))
    let reply = await again()
    // A busy machine lets requests wait too long, or takes a node for dead; what is cut off stays so.
    for (let left = 4; left > 0 && reply.kind === 'error' && !possible.has(false); left--) {
      askedAgain++
      await pause(1000)
      reply = await again()
    }
    const isRight = finds(reply)
    rows.push({ isRight, isChance: possible.size > 1 })
    // Every copy was written here: where one may have missed the write, a server may find it all the same.
    if (possible.has(isRight) || (isRight && model.cluster.joiningDatacenter)) continue
    wrong++
    const answer = reply.kind === 'ok' ? (isRight ? 'ok' : 'no row') : `${reply.code.toString(16)} ${reply.message}`
    const where = `${coordinator} {${set.replicas.map(({ node }) => node.name).join(' ')}}`
    console.log(`  ${keyspace.name} ${where} ${requestText(request)}: server ${answer}, model ${[...possible]}`)
  }
  return rows
}

/** What was found on the way through one situation. */
interface Tally {
  asked: number
  /** Requests whose answer depends on a choice of the servers. */
  byChance: number
}

async function compare(
  title: string,
  described: DescribedCluster,
  losses: readonly Lost[],
  operations: readonly Exclude<Operation, 'scan'>[],
): Promise<void> {
  const model = modelOf(described)
  const gone = goneWith(model, losses)
  const snapshot = readWorkspace(filesOf(described))
  const tally: Tally = { asked: 0, byChance: 0 }
  const before = wrong
  for (const operation of operations) {
    const told = simulated(snapshot, losses, operation)
    if (typeof told === 'string') throw new Error(told)
    for (const keyspace of described.keyspaces)
      for (const datacenter of model.units.datacenter)
        for (const request of requestsOf(operation, datacenter)) {
          const outcome = told.find(each => isAbout(each, keyspace, request))
          await compareRequest({ model, keyspace, request, gone }, outcome, tally)
        }
  }
  const chance = tally.byChance > 0 ? `, ${tally.byChance} requests left to chance` : ''
  console.log(
    `tunnels ${version}: ${title}: ${tally.asked} answers, ${wrong - before} differences${chance}, after ${seconds()}`,
  )
}

/** Chance is an excuse only where the product says so, too. */
const isSaidToBeChance = ({ verdict, assuming }: ToldOutcome) =>
  verdict === 'unknown' || assuming.some(text => text.endsWith(forwarderCaveat))

/** Asked of every coordinator of the clients' datacenter: all at once, but one request after another of each. */
async function compareRequest(about: AskedAfter, foretold: ToldOutcome | undefined, tally: Tally): Promise<void> {
  checkTime()
  const { model, keyspace, request } = about
  const near = model.cluster.nodes.filter(({ datacenter }) => datacenter === request.clientDatacenter)
  const coordinators = near.map(({ name }) => name).filter(name => connections.has(name))
  const answers = await Promise.all(coordinators.map(each => askOne(about, each)))
  tally.asked += answers.flat().length
  if (answers.flat().some(({ isChance }) => isChance)) {
    tally.byChance++
    if (foretold && isSaidToBeChance(foretold)) return
    wrong++
    console.log(`  ${keyspace.name} ${requestText(request)}: left to chance, foretold ${foretold?.verdict} for sure`)
    return
  }
  const served = answers[0]!.map((_, i) => answers.some(rows => rows[i]!.isRight))
  const verdict = served.every(Boolean) ? 'survives' : served.some(Boolean) ? 'partial' : 'fails'
  // What may have missed a write is foretold to fail, and found all the same: every copy was written here.
  if (foretold?.verdict === verdict || (model.cluster.joiningDatacenter && foretold?.verdict === 'fails')) return
  wrong++
  console.log(`  ${keyspace.name} ${requestText(request)}: servers ${verdict}, foretold ${foretold?.verdict}`)
}

const ask = (coordinator: string, { level, commitLevel }: Request, cql: string) =>
  connections
    .get(coordinator)!
    .query(cql, (commitLevel ?? level) as WireLevel, commitLevel ? (level as WireLevel) : undefined)

/** Until a node no longer waits for those that are gone. */
async function noticed(from: string, keyspace: string): Promise<void> {
  for (;;) {
    checkTime()
    const reply = await connections.get(from)!.query(statements.write(keyspace, 999), 'ALL')
    if (reply.kind === 'error' && reply.code === 0x1000) return
    await pause(500)
  }
}

/** Hints that a node keeps for others; their files begin with the other's host id. */
function hintsOf(name: string): readonly string[] {
  const folder = join(home, name, 'data/hints')
  return existsSync(folder) ? readdirSync(folder).filter(file => file.endsWith('.hints')) : []
}

async function lab(): Promise<void> {
  rmSync(home, { recursive: true, force: true })
  mkdirSync(home, { recursive: true })
  const tunnels = filesOf(cluster).filter(({ path }) => path.endsWith('/wg0.conf'))
  const hosts = layHosts(home, new Map(tunnels.map(({ path, text }) => [path.split('/')[1]!, text])), outside)
  for (const name of ['d1n1', 'd1n2', 'd1n3']) await startOne(hosts, name)
  for (const { name, options } of cluster.keyspaces) {
    await done(`CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${options.dc1}}`)
    for (const table of ['t', 'b', 'l']) await done(`CREATE TABLE ${name}.${table} (id int PRIMARY KEY, v text)`)
    await done(`CREATE TABLE ${name}.c (id int PRIMARY KEY, n counter)`)
    await schemaAgreed()
    await Promise.all(
      [...connections.keys()].map(async (coordinator, i) => {
        for (let key = i; key < writtenKeys; key += connections.size)
          await done(statements.write(name, key), 'ALL', coordinator)
      }),
    )
  }
  for (const name of ['d2n1', 'd2n2']) await startOne(hosts, name)
  for (const { name, options } of cluster.keyspaces)
    await done(
      `ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${options.dc1}, 'dc2': ${options.dc2}}`,
    )
  console.log(`tunnels ${version}: five nodes after ${seconds()}`)
  await schemaAgreed()
  await compare('dc2 has joined and holds nothing', { ...cluster, joiningDatacenter: 'dc2' }, [], ['read'])
  for (const name of ['d2n1', 'd2n2']) await nodetool(version, circumstancesOf(hosts, name), ['rebuild', '--', 'dc1'])
  await compare('dc2 is rebuilt', cluster, [], ['read', 'write', 'lwt', 'batch', 'counter'])

  hosts.cutTunnel('d1n1', 'd1n2')
  await pause(1000)
  const tunnel: Lost = { unit: 'tunnel', name: 'd1n1/d1n2' }
  await compare('without the tunnel d1n1/d1n2', cluster, [tunnel], ['read', 'write', 'lwt', 'batch', 'counter'])
  hosts.mendTunnel('d1n1', 'd1n2')

  hosts.cutHost('gw-dc2')
  for (const name of ['d1n1', 'd1n2', 'd1n3', 'd2n1', 'd2n2']) await noticed(name, cluster.keyspaces[0]!.name)
  const gateway: Lost = { unit: 'gateway', name: 'gw-dc2' }
  const before = hintsOf('d1n1').length
  await compare('without the gateway gw-dc2', cluster, [gateway], ['read', 'write', 'lwt', 'batch', 'counter'])
  await compareHints(before)
}

/** None for the datacenter for which they are switched off; some for a node of the other. */
async function compareHints(before: number): Promise<void> {
  await pause(3000)
  const forOther = hintsOf('d1n1').length - before
  await killNode(children.get('d1n3')!)
  connections.get('d1n3')!.close()
  connections.delete('d1n3')
  await noticed('d1n1', cluster.keyspaces[0]!.name)
  for (let key = 0; key < 50; key++) await done(statements.write(cluster.keyspaces[0]!.name, key), 'ONE')
  await pause(3000)
  const forOwn = hintsOf('d1n1').length - before - forOther
  if (forOther > 0 || forOwn === 0) wrong++
  console.log(
    `tunnels ${version}: hints for dc2, where they are switched off: ${forOther} files; for d1n3: ${forOwn}; after ${seconds()}`,
  )
}

const end = () => Promise.all([...children.values()].map(killNode))
const stop = () => void end().then(() => process.exit(2))
process.on('SIGINT', stop).on('SIGTERM', stop)
try {
  await lab()
} finally {
  for (const connection of connections.values()) connection.close()
  await end()
}
if (wrong === 0) rmSync(home, { recursive: true, force: true })
if (askedAgain > 0) console.log(`tunnels ${version}: ${askedAgain} requests asked again, for the machine was busy`)
console.log(`tunnels ${version}: ${wrong === 0 ? 'green' : `${wrong} differences`} after ${seconds()}`)
process.exit(wrong === 0 ? 0 : 1)
