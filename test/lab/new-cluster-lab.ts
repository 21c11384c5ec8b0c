/**
 * The lab for `foretell new`: starts the generated files on real nodes behind real WireGuard gateways, follows the
 * generated README, stops a gateway, and compares the results with `simulate`. Only folders, memory settings and the
 * path of the private key are changed. run.mjs runs it in a network namespace without a route out.
 */
import { rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatIpPrefix } from '../../server/src/core/ip/ip-network.ts'
import { getHostAddress } from '../../server/src/core/new-cluster/addresses.ts'
import { createCluster } from '../../server/src/core/new-cluster/create-cluster.ts'
import { type ClusterDesign, getGatewayName, resolveDesign } from '../../server/src/core/new-cluster/design.ts'
import { createClusterWriter } from '../../server/src/entry/cluster-writer.ts'
import { today } from '../../server/src/entry/today.ts'
import { waitUntil, withNodes } from './cassandra-node.ts'
import {
  applicationLogin,
  type GeneratedCluster,
  listStartOrder,
  logIn,
  prepareCluster,
  readGenerated,
  startGeneratedNode,
} from './generated-cluster.ts'
import { getNamespaceName, run } from './namespaces.ts'
import { type Connection, countRows, executeCql } from './native-protocol.ts'
import { measureWithRetries, simulate } from './predictions.ts'

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/new-cluster-${version}`
const generated = join(home, 'generated')
/** The smallest design in which a node bootstraps, and in which QUORUM works on only one side of the gateways. */
const request = { datacenters: 'east:3,west:1', network: 'gateways', cassandra: version } as const
const levels = ['ONE', 'TWO', 'LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL'] as const

const resolved = resolveDesign(request)
if (!resolved.ok) throw new Error(resolved.error)
const design: ClusterDesign = resolved.value
const nodes = design.datacenters.flatMap(site => site.nodes)
const hostNames = [...nodes, ...design.tunnelHosts].map(({ name }) => name)

const getHostNumber = (host: string): number => 1 + hostNames.indexOf(host)
const inside = (host: string): string[] => ['ip', 'netns', 'exec', getNamespaceName(getHostNumber(host))]
const runIp = (prefix: readonly string[], command: string): void => run([...prefix, 'ip', ...command.split(' ')])
const cluster: GeneratedCluster = { version, home, inside }
/** All wireguard-go processes on a machine share one socket folder, so each interface needs a unique name. */
const getTunnelFile = (host: string): string => join(home, `lab${getHostNumber(host)}.conf`)

/** Each site is a bridge, on which this process is a client. A third bridge joins the gateways. */
function connectHosts(): void {
  const plug = (host: string, bridge: string, address: string) => {
    const [link, namespace] = [`${bridge}${getHostNumber(host)}`, getNamespaceName(getHostNumber(host))]
    runIp([], `link add ${link} up master ${bridge} type veth peer name ${bridge} netns ${namespace}`)
    runIp(inside(host), `address add ${address}/24 dev ${bridge}`)
    for (const device of [bridge, 'lo']) runIp(inside(host), `link set ${device} up`)
  }
  for (const prefix of [[], ...hostNames.map(inside)]) run([...prefix, 'sysctl', '-w', 'net.ipv4.ip_forward=0'])
  for (const bridge of ['wan', ...design.datacenters.map(({ name }) => name)])
    runIp([], `link add ${bridge} up type bridge`)
  for (const site of design.datacenters) {
    const router = getHostAddress(site.subnet, 1)
    runIp([], `address add ${getHostAddress(site.subnet, 250)}/24 dev ${site.name}`)
    plug(getGatewayName(site.name), site.name, router)
    for (const node of site.nodes) {
      plug(node.name, site.name, node.address)
      for (const other of design.datacenters.filter(other => other !== site))
        runIp(inside(node.name), `route add ${formatIpPrefix(other.subnet)} via ${router}`)
    }
  }
  for (const { name, endpoint } of design.tunnelHosts) {
    plug(name, 'wan', endpoint)
    const keyFile = join(generated, 'hosts', name, 'wg0.key')
    if ((statSync(keyFile).mode & 0o777) !== 0o600) throw new Error(`${keyFile} is not private`)
    const text = readGenerated(cluster, `hosts/${name}/wg0.conf`).replace('/etc/wireguard/%i.key', keyFile)
    writeFileSync(getTunnelFile(name), text, { mode: 0o600 })
    run([...inside(name), 'wg-quick', 'up', getTunnelFile(name)])
  }
}

/** Every node is a replica of every row, so one row decides each outcome. Returns the number of mismatches. */
async function compareWithSimulation(
  clients: ReadonlyMap<string, Connection>,
  lose: readonly string[],
): Promise<number> {
  const { outcomes } = await simulate(generated, [
    ...lose.flatMap(target => ['--lose', target]),
    ...levels.flatMap(level => ['--level', level]),
    ...['--operation', 'read', '--operation', 'write'],
  ])
  const statements = { read: 'SELECT * FROM app.rows WHERE key = 1', write: 'INSERT INTO app.rows (key) VALUES (2)' }
  const results: string[] = []
  let mismatches = 0
  for (const [datacenter, connection] of clients)
    for (const [operation, statement] of Object.entries(statements))
      for (const level of levels) {
        const { verdict } = outcomes.find(
          outcome =>
            outcome.clientDatacenter === datacenter && outcome.operation === operation && outcome.level === level,
        )!
        const measured = await measureWithRetries(
          async () => ((await connection.query(statement, level)).kind === 'ok' ? 'survives' : 'fails'),
          result => result === verdict,
        )
        results.push(measured)
        if (measured === verdict) continue
        mismatches++
        console.log(`  ${operation} at ${level} in ${datacenter}: predicted ${verdict}, measured ${measured}`)
      }
  const failures = results.filter(result => result === 'fails').length
  console.log(`${lose.join() || 'all up'}: ${results.length} requests, ${failures} fail, ${mismatches} mismatches`)
  return mismatches
}

async function runExperiment(): Promise<number> {
  const created = createCluster(request, generated, createClusterWriter(home), today())
  if (!created.ok) throw new Error(created.error)
  connectHosts()
  for (const name of listStartOrder(cluster)) await startGeneratedNode(cluster, name)
  // The other lab prepares its cluster through east.
  await prepareCluster(cluster, nodes.at(-1)!.name)
  const clients = new Map<string, Connection>()
  for (const site of design.datacenters) clients.set(site.name, await logIn(site.nodes[0]!.address, applicationLogin))
  const [east, west] = [clients.get('east')!, clients.get('west')!]
  await waitUntil('east takes a row', () => executeCql(east, 'INSERT INTO app.rows (key) VALUES (1)', 'LOCAL_QUORUM'))
  await waitUntil(
    'west has the row',
    async () => (await countRows(west, 'app.rows WHERE key = 1', 'LOCAL_QUORUM')) === 1,
  )
  console.log('a row written in east is read in west')
  const healthyMismatches = await compareWithSimulation(clients, [])
  run([...inside('gw-west'), 'wg-quick', 'down', getTunnelFile('gw-west')])
  for (const [datacenter, connection] of clients)
    await waitUntil(`${datacenter} marks the other site down`, async () => {
      const reply = await connection.query('SELECT * FROM app.rows WHERE key = 1', 'ALL')
      const { length } = nodes.filter(node => node.datacenter === datacenter)
      return reply.kind === 'error' && reply.alive === length
    })
  return healthyMismatches + (await compareWithSimulation(clients, ['gateway:gw-west']))
}

rmSync(home, { recursive: true, force: true })
process.exit((await withNodes(runExperiment)) === 0 ? 0 : 1)
