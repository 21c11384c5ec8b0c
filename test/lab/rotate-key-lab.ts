/**
 * Follows `plan rotate-key` on three nodes, while the Python driver writes and reads at LOCAL_QUORUM. The peers reload
 * seconds apart, as by hand. The last rotation leaves the node's clients on it, and must make requests fail.
 */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'
import { rotateKeyProcedure } from '../../server/src/core/plans/procedures/rotate-key.ts'
import { trackProcess, waitUntil, withNodes } from './cassandra-node.ts'
import {
  applicationLogin,
  getNodeAddress,
  listStartOrder,
  prepareCluster,
  runNodetoolOn,
  startGeneratedNode,
  waitUntilNormal,
} from './generated-cluster.ts'
import { addHost, cluster, createMesh, deployTunnelFile, planFromFiles, runOn, writeStepFiles } from './mesh-hosts.ts'
import { installPythonDriver } from './python-driver.ts'

const nodes = ['db1', 'db2', 'db3']
const rotated = 'db3'
const peers = nodes.filter(name => name !== rotated)

/** Prints one line for each request: the address of its coordinator, or its error. All policies are the defaults. */
const writeClient = (contactPoint: string): string => `
import itertools, threading, time
from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile

profile = ExecutionProfile(consistency_level=ConsistencyLevel.LOCAL_QUORUM)
login = PlainTextAuthProvider("${applicationLogin.name}", "${applicationLogin.password}")
cluster = Cluster(["${contactPoint}"], auth_provider=login, execution_profiles={EXEC_PROFILE_DEFAULT: profile})
session = cluster.connect("app", wait_for_all_pools=True)
output = threading.Lock()

def send(key):
    for query in ["INSERT INTO rows (key) VALUES (%s)", "SELECT key FROM rows WHERE key = %s"]:
        try:
            result = session.execute(query, [key])
            is_missing = query.startswith("SELECT") and not result.one()
            line = "failed: missing row" if is_missing else result.response_future.coordinator_host.address
        except Exception as error:
            line = "failed: " + type(error).__name__
        with output:
            print(line, flush=True)
        if line.startswith("failed"):
            return

for key in itertools.count():
    threading.Thread(target=send, args=[key]).start()
    time.sleep(0.1)
`

/** Starts the client, and returns the list to which its results are added. */
function startClient(): readonly string[] {
  const words = ['-c', writeClient(getNodeAddress(cluster, 'db1'))]
  const env = { ...process.env, PYTHONPATH: installPythonDriver() }
  const client = trackProcess(spawn('python3', words, { env, stdio: ['ignore', 'pipe', 'inherit'] }))

  const results: string[] = []
  createInterface({ input: client.stdout! }).on('line', line => results.push(line))
  return results
}

/** Waits for what the `on` of an action says after "once". */
async function meetCondition(on: string, since: number): Promise<void> {
  if (on.includes('lists a new handshake for every peer'))
    await waitUntil('every tunnel is up', async () => {
      const times = (await runOn(rotated, 'wg show wg0 latest-handshakes')).match(/\d+$/gm)!
      return times.every(time => Number(time) > since)
    })
  else if (on.includes('shows every node as UN'))
    for (const peer of peers) await waitUntilNormal(cluster, rotated, getNodeAddress(cluster, peer))
  else if (on.includes(', once ')) throw new Error(`cannot tell when to run a command on "${on}"`)
}

async function rotateKey(secondsApart: number, skipped?: RegExp): Promise<void> {
  let [publicKey, switchedAt] = ['', 0]

  for (const { files, actions } of planFromFiles(rotateKeyProcedure, { node: rotated, hosts: [] }).steps) {
    writeStepFiles(files, publicKey)
    if (files.length > 0) for (const peer of peers) deployTunnelFile(peer, 'wg0.conf')

    for (const action of actions) {
      if (action.kind !== 'run' || skipped?.test(action.command)) continue
      await meetCondition(action.on, switchedAt)
      if (action.command.startsWith('wg set ')) switchedAt = Date.now() / 1000

      for (const host of action.on.match(/\bdb\d/g)!) {
        if (action.purpose === 'reload-tunnels') await pause(secondsApart * 1000)
        console.log(`  ${host}: ${action.command}`)
        const [, nodetool] = action.command.split(/^nodetool /)
        const output = await (nodetool ? runNodetoolOn(cluster, host, nodetool) : runOn(host, action.command))
        publicKey ||= output
      }
    }
  }
  if ((await runOn(rotated, 'wg show wg0 public-key')) !== publicKey) throw new Error(`${rotated} has the old key`)
}

/** Counts the requests that fail during `work`. The node coordinates requests before it and after it. */
async function countFailures(results: readonly string[], title: string, work: () => Promise<void>): Promise<number> {
  const waitForCoordinator = () => {
    const { length } = results
    const count = () => results.slice(length).filter(line => line === getNodeAddress(cluster, rotated)).length
    // That takes longer than the driver waits for a request.
    return waitUntil(`${rotated} serves the client`, () => count() >= 80)
  }

  await waitForCoordinator()
  const start = results.length
  await work()
  await waitForCoordinator()

  const failures = results.slice(start).filter(line => line.startsWith('failed'))
  console.log(`${title}: ${failures.length} of ${results.length - start} requests failed`, ...new Set(failures))
  return failures.length
}

async function runExperiment(): Promise<boolean> {
  createMesh('east:3')
  await addHost('app1', '198.51.100.200', true)
  for (const [index, name] of nodes.entries()) {
    const endpoint = `198.51.100.${index + 1}`
    await addHost(name, endpoint)
    for (const file of ['wg0.conf', 'wg0.key']) deployTunnelFile(name, file)
    await runOn(name, 'wg-quick up wg0 >/dev/null 2>&1')
    // The client uses no tunnel, so it still reaches a node that has lost its peers.
    await runOn('app1', `ip route add ${getNodeAddress(cluster, name)} via ${endpoint}`)
  }
  for (const name of listStartOrder(cluster)) await startGeneratedNode(cluster, name)
  await prepareCluster(cluster, 'db1')

  const results = startClient()
  const asPrinted = await countFailures(results, 'as printed, 2 s apart', () => rotateKey(2))
  // A write times out after 2 s, so only a longer gap is sure to show the difference.
  const slowly = await countFailures(results, 'as printed, 4 s apart', () => rotateKey(4))
  const withClients = await countFailures(results, 'without disablebinary, 4 s apart', () => rotateKey(4, /binary$/))
  return asPrinted === 0 && slowly === 0 && withClients > 0
}

process.exit((await withNodes(runExperiment)) ? 0 : 1)
