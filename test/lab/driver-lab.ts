/**
 * Tests predictions for clients. Each client is an application.conf that both the real Java driver and Foretell read.
 * The sessions connect while all nodes are up, and stay open while their local datacenter fails.
 */

import { spawn } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { installClientJars } from '../conformance/clients/client-jars.ts'
import { clientPort, skipVerificationOption, trackProcess, writeFiles } from './cassandra-node.ts'
import { type FailureCluster, nodes, rangeKeys, writeClusterFiles } from './failure-cluster.ts'
import { type Comparison, measureWithRetries, simulate, toVerdict } from './predictions.ts'

interface LabClient {
  readonly keyspace: string
  readonly level: string
  readonly maxRemoteNodes: number
  readonly allowsLocalLevels: boolean
}

/** The driver chooses this client's remote node by host ID, so Foretell may report its result as unknown. */
const singleRemoteClient: LabClient = {
  keyspace: 'nts33',
  level: 'LOCAL_ONE',
  maxRemoteNodes: 1,
  allowsLocalLevels: true,
}

const clients: readonly LabClient[] = ['nts33', 'nts22'].flatMap(keyspace =>
  ['LOCAL_QUORUM', 'TWO'].flatMap(level =>
    [0, 2].flatMap(maxRemoteNodes =>
      [false, true].map(allowsLocalLevels => ({ keyspace, level, maxRemoteNodes, allowsLocalLevels })),
    ),
  ),
)

const getClientName = ({ keyspace, level, maxRemoteNodes, allowsLocalLevels }: LabClient) =>
  `${keyspace}-${level}-remote-${maxRemoteNodes}${allowsLocalLevels ? '-allow-local' : ''}`

/** The contact points are names, because Foretell ties no loopback address to a cluster. */
const formatApplicationConf = ({ keyspace, level, maxRemoteNodes, allowsLocalLevels }: LabClient) => `
datastax-java-driver {
  basic {
    contact-points = ["node1:${clientPort}", "node2:${clientPort}"]
    session-keyspace = ${keyspace}
    load-balancing-policy.local-datacenter = dc1
    request.consistency = ${level}
    request.timeout = 60 seconds
  }
  advanced {
    load-balancing-policy.dc-failover {
      max-nodes-per-remote-dc = ${maxRemoteNodes}
      allow-for-local-consistency-levels = ${allowsLocalLevels}
    }
    connection.connect-timeout = 60 seconds
    connection.init-query-timeout = 60 seconds
  }
}
`

const resourcesPath = 'app/src/main/resources'

function writeWorkspace(folder: string, version: string, client: LabClient): void {
  writeClusterFiles(folder, version)
  writeFiles(join(folder, resourcesPath), { 'application.conf': formatApplicationConf(client) })
}

interface DriverResponse {
  /** For each statement, `ok` or the class of the exception. */
  readonly results: readonly string[]
  /** The addresses of the nodes that the driver has chosen for failover. */
  readonly remoteNodes: readonly string[]
}

/** Starts DriverClients.java, and returns a function that runs statements as a client. */
function startDriver(home: string): (client: LabClient, statements: readonly string[]) => Promise<DriverResponse> {
  const hosts = [`127.0.0.1 localhost ${hostname()}`, ...nodes.map(({ address, name }) => `${address} ${name}`)]
  writeFiles(home, { hosts: `${hosts.join('\n')}\n` })
  const options = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', skipVerificationOption]
  const program = ['-cp', installClientJars(), 'test/lab/DriverClients.java']
  const child = spawn('java', [...options, `-Djdk.net.hosts.file=${join(home, 'hosts')}`, ...program])
  trackProcess(child)
  let errorOutput = ''
  child.stderr.on('data', data => {
    errorOutput += data
  })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  return async (client, statements) => {
    child.stdin.write(`${JSON.stringify({ folder: join(home, getClientName(client), resourcesPath), statements })}\n`)
    const { done, value } = await lines.next()
    if (done) throw new Error(`The driver exited: ${errorOutput}`)
    return JSON.parse(value)
  }
}

const statementsByOperation = {
  read: rangeKeys.map(({ key }) => `SELECT v FROM t WHERE id = ${key}`),
  write: rangeKeys.map(({ key }) => `INSERT INTO t (id, v) VALUES (${key}, 1)`),
}

/** Any other result, such as a timeout, does not confirm a predicted failure. */
const conclusiveResults = ['ok', 'UnavailableException', 'AllNodesFailedException', 'NoNodeAvailableException']

export interface DriverLab {
  /** Reads and writes every token range as each client, and compares the results with the simulated workloads. */
  compareWorkloads(): Promise<Comparison>
  /** Kills the only remote node of a client unless it is already down, and compares that client's workloads. */
  compareWithoutRemoteNode(): Promise<Comparison>
}

/** Writes a workspace for each client under `home`, and connects the clients. Call it inside `withNodes`. */
export async function startDriverLab(cluster: FailureCluster, home: string): Promise<DriverLab> {
  const execute = startDriver(home)
  const allClients = [...clients, singleRemoteClient]
  for (const client of allClients) {
    writeWorkspace(join(home, getClientName(client)), cluster.version, client)
    await execute(client, [])
  }
  const compare = async (selected: readonly LabClient[]): Promise<Comparison> => {
    const mismatches: string[] = []
    const args = cluster.killed.flatMap(({ name }) => ['--lose', `node:${name}`])
    for (const client of selected) {
      const { workloads } = await simulate(join(home, getClientName(client)), [...args, '--keyspace', client.keyspace])
      for (const [operation, statements] of Object.entries(statementsByOperation)) {
        const predicted = workloads.find(entry => entry.operation === operation && entry.level === client.level)?.after
        const summarize = ({ results }: DriverResponse) => toVerdict(results.map(result => result === 'ok'))
        const matches = (response: DriverResponse) =>
          response.results.every(result => conclusiveResults.includes(result)) &&
          (summarize(response) === predicted || (client === singleRemoteClient && predicted === 'unknown'))
        const response = await measureWithRetries(() => execute(client, statements), matches)
        const real = `${summarize(response)} (${[...new Set(response.results)].join(', ')})`
        const line = `${getClientName(client)} ${operation}: real ${real}, predicted ${predicted}`
        appendFileSync(join(home, 'results.txt'), `${cluster.killed.map(({ name }) => name)} down: ${line}\n`)
        if (!matches(response)) mismatches.push(line)
      }
    }
    return { total: selected.length * Object.keys(statementsByOperation).length, mismatches }
  }
  return {
    compareWorkloads: () => compare(allClients),
    async compareWithoutRemoteNode() {
      const { remoteNodes } = await execute(singleRemoteClient, [])
      for (const node of nodes)
        if (remoteNodes.includes(node.address) && !cluster.killed.includes(node)) await cluster.kill(node.name)
      return compare([singleRemoteClient])
    },
  }
}
