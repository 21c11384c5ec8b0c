/**
 * The lab for the second day of a mesh from `foretell new`. It follows the README, adds a client with `plan add-site`,
 * reloads every tunnel, and adds a node with `plan add-node`, while both sites get requests.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { NewHost, Procedure } from '../../server/src/core/plans/procedure.ts'
import { addNodeProcedure } from '../../server/src/core/plans/procedures/add-node.ts'
import { addSiteProcedure } from '../../server/src/core/plans/procedures/add-site.ts'
import { withNodes } from './cassandra-node.ts'
import {
  applicationLogin,
  getNodeAddress,
  listStartOrder,
  logIn,
  prepareCluster,
  readGenerated,
  runNodetoolOn,
  startGeneratedNode,
  waitUntilNormal,
} from './generated-cluster.ts'
import {
  addHost,
  cluster,
  createMesh,
  deployDropIns,
  deployTunnelFile,
  holders,
  home,
  planFromFiles,
  runOn,
  writeStepFiles,
} from './mesh-hosts.ts'
import { countRows, executeCql } from './native-protocol.ts'

const nodesByDatacenter = { east: ['db1', 'db2'], west: ['db3', 'db4'] }
const nodes = Object.values(nodesByDatacenter).flat()
/** This process is the client. */
const client: NewHost = { name: 'app1', address: '10.1.0.200', endpoint: '198.51.100.200' }
const newNode: NewHost = { name: 'db5', address: '10.1.0.13', rack: 'r1', endpoint: '198.51.100.5' }
/** A request that waits for a busy core is no failure of the mesh. */
const patientSettings = 'read_request_timeout: 20s\nwrite_request_timeout: 20s\n'

const listReadmeCommands = (pattern: RegExp): readonly string[] => readGenerated(cluster, 'README.md').match(pattern)!
const showPublicKey = (host: string): Promise<string> => runOn(host, 'wg show wg0 public-key')

/** Without the drop-in, the reload must lose the key, or the lab would prove nothing. */
async function startTunnels(): Promise<void> {
  const [reloadUnits, enable] = listReadmeCommands(/(?<=`)systemctl (?:daemon-reload|enable)[^`]*/g)
  for (const [index, name] of nodes.entries()) {
    await addHost(name, `198.51.100.${index + 1}`)
    for (const file of ['wg0.conf', 'wg0.key']) deployTunnelFile(name, file)
    if (name !== 'db1') deployDropIns(name)
    await runOn(name, `${reloadUnits} && ${enable}`)
  }
  await runOn('db1', 'systemctl reload wg-quick@wg0')
  if ((await showPublicKey('db1')) !== '(none)') throw new Error('the reload of the package kept the key')
  await runOn('db1', listReadmeCommands(/^wg syncconf .+/m)[0]!)
  deployDropIns('db1')
}

async function reloadTunnels(): Promise<void> {
  for (const host of holders.keys()) {
    await runOn(host, listReadmeCommands(/(?<=`)systemctl reload[^`]+/)[0]!)
    if ((await showPublicKey(host)) !== (await runOn(host, 'wg pubkey < /etc/wireguard/wg0.key')))
      throw new Error(`${host} lost its key`)
  }
  console.log(`${holders.size} hosts kept their keys on a reload`)
}

/** Reads the `on` of an action as an operator does. */
function selectHosts(on: string, newHost: string): readonly string[] {
  if (on === 'each existing host') return [...holders.keys()].filter(name => name !== newHost)
  if (on.startsWith(`each node of datacenter east except ${newHost}`)) return nodesByDatacenter.east
  if (!/^hosts? /.test(on)) throw new Error(`cannot tell the hosts of "${on}"`)
  return on.match(/\b(?:db|app)\d/g)!
}

async function followPlan(procedure: Procedure, host: NewHost): Promise<void> {
  const { steps } = planFromFiles(procedure, { datacenter: 'east', hosts: [host] })
  await addHost(host.name, host.endpoint!, host === client)
  let publicKey = ''
  for (const { files, actions } of steps) {
    for (const action of actions)
      if (action.kind === 'run')
        for (const name of selectHosts(action.on, host.name)) {
          console.log(`  ${name}: ${action.command}`)
          const [, nodetool] = action.command.split(/^nodetool /)
          const output = await (nodetool ? runNodetoolOn(cluster, name, nodetool) : runOn(name, action.command))
          publicKey ||= output
        }
      else if (action.data?.kind === 'bootstrap') {
        writeStepFiles(files, publicKey)
        await startGeneratedNode(cluster, host.name, patientSettings)
      } else if (files.length > 0) {
        writeStepFiles(files, publicKey)
        for (const name of holders.keys()) deployTunnelFile(name, 'wg0.conf')
        deployDropIns(host.name)
      }
  }
  if (!existsSync(join(home, 'etc', host.name, 'systemd/system/multi-user.target.wants/wg-quick@wg0.service')))
    throw new Error(`the tunnel of ${host.name} is not enabled at boot`)
}

/** Writes rows through each site and reads them back, until `work` ends. Returns the number of failed requests. */
async function sendRequestsDuring(work: () => Promise<void>): Promise<number> {
  const coordinators = Object.values(nodesByDatacenter).map(([name]) => getNodeAddress(cluster, name!))
  const connections = await Promise.all(coordinators.map(address => logIn(address, applicationLogin)))
  let [rows, failures, isDone] = [0, 0, false]
  const loops = connections.map(async connection => {
    for (; !isDone; await pause(200))
      try {
        const key = rows++
        await executeCql(connection, `INSERT INTO app.rows (key) VALUES (${key})`, 'EACH_QUORUM')
        if ((await countRows(connection, `app.rows WHERE key = ${key}`, 'LOCAL_QUORUM')) !== 1)
          throw new Error(`row ${key} is missing`)
      } catch (error) {
        failures++
        console.log(`  ${error}`)
      }
  })
  try {
    await work()
  } finally {
    isDone = true
    await Promise.all(loops)
  }
  const throughNewNode = await countRows(await logIn(newNode.address, applicationLogin), 'app.rows', 'ALL')
  console.log(`${rows} writes and as many reads, ${failures} failed. ${newNode.name} counts ${throughNewNode} rows`)
  return failures + Math.abs(rows - throughNewNode)
}

async function runExperiment(): Promise<number> {
  createMesh('east:2,west:2')
  await startTunnels()
  await followPlan(addSiteProcedure, client)
  for (const name of listStartOrder(cluster)) await startGeneratedNode(cluster, name, patientSettings)
  await prepareCluster(cluster, 'db1')
  return sendRequestsDuring(async () => {
    await reloadTunnels()
    await followPlan(addNodeProcedure, newNode)
    for (const host of [...nodes, client.name]) await runOn(host, `ping -c 1 -W 10 ${newNode.address}`)
    await waitUntilNormal(cluster, nodesByDatacenter.west[0]!, newNode.address)
    console.log(`both sites and the client reach ${newNode.name}`)
  })
}

process.exit((await withNodes(runExperiment)) === 0 ? 0 : 1)
