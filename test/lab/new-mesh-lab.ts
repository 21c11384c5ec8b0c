/**
 * The lab for the second day of a mesh from `foretell new`. It follows the README, adds a client with `plan add-site`,
 * reloads every tunnel, and adds a node with `plan add-node`, while both sites get requests. Each host has its own
 * network and mount namespace, so every command runs as printed. run.mjs runs it without a route out.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import { createCluster } from '../../server/src/core/new-cluster/create-cluster.ts'
import { generatePlan } from '../../server/src/core/plans/generate-plan.ts'
import type { NewHost, Procedure } from '../../server/src/core/plans/procedure.ts'
import { addNodeProcedure } from '../../server/src/core/plans/procedures/add-node.ts'
import { addSiteProcedure } from '../../server/src/core/plans/procedures/add-site.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { createClusterWriter } from '../../server/src/entry/cluster-writer.ts'
import { today } from '../../server/src/entry/today.ts'
import { readFolder } from '../support/read-corpus.ts'
import { trackProcess, withNodes } from './cassandra-node.ts'
import {
  applicationLogin,
  type GeneratedCluster,
  getNodeAddress,
  listStartOrder,
  logIn,
  prepareCluster,
  readGenerated,
  runNodetoolOn,
  startGeneratedNode,
  waitUntilNormal,
} from './generated-cluster.ts'
import { getNamespaceName, run } from './namespaces.ts'
import { countRows, executeCql } from './native-protocol.ts'

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/new-mesh-${version}`
const generated = join(home, 'generated')
const nodesByDatacenter = { east: ['db1', 'db2'], west: ['db3', 'db4'] }
const nodes = Object.values(nodesByDatacenter).flat()
/** This process is the client. */
const client: NewHost = { name: 'app1', address: '10.1.0.200', endpoint: '198.51.100.200' }
const newNode: NewHost = { name: 'db5', address: '10.1.0.13', rack: 'r1', endpoint: '198.51.100.5' }
/** A request that waits for a busy core is no failure of the mesh. */
const patientSettings = 'read_request_timeout: 20s\nwrite_request_timeout: 20s\n'

/** The process that keeps the namespaces of each host alive. */
const holders = new Map<string, number>()
const inside = (host: string): readonly string[] => [
  'nsenter',
  `--target=${holders.get(host)}`,
  '--mount',
  '--net',
  '--wd',
]
const cluster: GeneratedCluster = { version, home, inside }

/**
 * No systemd runs in a namespace. This stand-in runs the command that systemd reads from the unit and its drop-ins, in
 * which systemd would replace `$$` with `$`.
 */
const systemctl = String.raw`
run_unit() {
  line="$(SYSTEMD_LOG_LEVEL=debug systemd-analyze verify --man=no "$2.service" 2>/dev/null |
    sed -n "/-> $1:/,/-> ExecStop:/p" | sed -n 's/^\s*Command Line: //p' | head -n 1 | sed 's/\\\$\\\$/\\$/g')"
  [ -n "$line" ] && eval "$line"
}
systemctl() {
  case "$1 $2" in
    'daemon-reload ') ;;
    'enable --now') command systemctl --root=/ enable "$3" && run_unit ExecStart "$3" >/dev/null 2>&1 ;;
    reload\ *) run_unit ExecReload "$2" ;;
    *) return 1 ;;
  esac
}
`

async function runOn(host: string, command: string): Promise<string> {
  const [program, ...words] = [...inside(host), 'bash', '-c', `${systemctl}${command}`]
  return (await promisify(execFile)(program!, words)).stdout.trim()
}

async function addHost(name: string, endpoint: string): Promise<void> {
  const namespace = getNamespaceName(name === client.name ? 0 : Number(name.slice(2)))
  const mounts = ['wireguard', 'systemd/system'].map(path => {
    mkdirSync(join(home, 'etc', name, path), { recursive: true })
    return `mount --bind '${join(home, 'etc', name, path)}' /etc/${path}`
  })
  const script = [...mounts, 'mount -t tmpfs tmpfs /run', 'echo ready', 'exec sleep infinity'].join(' && ')
  // `ip netns exec` also creates a mount namespace.
  const holder = spawn('ip', ['netns', 'exec', namespace, 'sh', '-c', script], { stdio: ['ignore', 'pipe', 'inherit'] })
  await once(trackProcess(holder).stdout!, 'readable')
  holders.set(name, holder.pid!)
  if (name !== client.name)
    run(`ip link add ${name} up master wan type veth peer name wan netns ${namespace}`.split(' '))
  await runOn(name, `ip address add ${endpoint}/24 dev wan && ip link set wan up && ip link set lo up`)
}

function deployTunnelFile(host: string, file: string): void {
  const target = join(home, 'etc', host, 'wireguard', file)
  cpSync(join(generated, 'hosts', host, file), target)
  chmodSync(target, 0o600)
}

const deployDropIns = (host: string): void =>
  cpSync(join(generated, 'systemd'), join(home, 'etc', host, 'systemd/system'), { recursive: true })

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
  const workspace = createWorkspace({ today: today() })
  workspace.apply({ set: readFolder(generated) })
  const snapshot = workspace.snapshot()
  const plan = generatePlan(
    procedure,
    { datacenter: 'east', hosts: [host] },
    { snapshot, cluster: snapshot.clusters[0]! },
  )
  if (!plan.ok) throw new Error(JSON.stringify(plan.error))
  await addHost(host.name, host.endpoint!)
  let publicKey = ''
  for (const { files, actions } of plan.value.steps) {
    const writeFiles = () => {
      for (const { path, text } of files) {
        mkdirSync(dirname(join(generated, path)), { recursive: true })
        writeFileSync(join(generated, path), text!.replace(/\$\{\w+_PUBLIC_KEY\}/, publicKey))
      }
    }
    for (const action of actions)
      if (action.kind === 'run')
        for (const name of selectHosts(action.on, host.name)) {
          console.log(`  ${name}: ${action.command}`)
          const [, nodetool] = action.command.split(/^nodetool /)
          const output = await (nodetool ? runNodetoolOn(cluster, name, nodetool) : runOn(name, action.command))
          publicKey ||= output
        }
      else if (action.data?.kind === 'bootstrap') {
        writeFiles()
        await startGeneratedNode(cluster, host.name, patientSettings)
      } else if (files.length > 0) {
        writeFiles()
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
  const request = { datacenters: 'east:2,west:2', network: 'mesh', cassandra: version } as const
  const created = createCluster(request, generated, createClusterWriter(home), today())
  if (!created.ok) throw new Error(created.error)
  run('ip link add wan up type bridge'.split(' '))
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

rmSync(home, { recursive: true, force: true })
process.exit((await withNodes(runExperiment)) === 0 ? 0 : 1)
