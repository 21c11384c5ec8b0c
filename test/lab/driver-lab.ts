/**
 * Tests predictions for clients. Each client is an application.conf that both the real Java driver and Foretell read.
 * The sessions connect while all nodes are up, and stay open while their local datacenter fails.
 */

import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { findWrongDiagnosis } from './driver-errors.ts'
import { type FailureCluster, nodes, rangeKeys, schemaStatements } from './failure-cluster.ts'
import { type DriverResponse, type LabClient, startDriver, writeWorkspace } from './java-driver.ts'
import { type Comparison, measureWithRetries, simulate, toVerdict } from './predictions.ts'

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

const statementsByOperation = {
  read: rangeKeys.map(({ key }) => `SELECT v FROM t WHERE id = ${key}`),
  write: rangeKeys.map(({ key }) => `INSERT INTO t (id, v) VALUES (${key}, 1)`),
}

/** Any other result, such as a timeout, does not confirm a predicted failure. */
const conclusiveResults = ['ok', 'UnavailableException', 'AllNodesFailedException', 'NoNodeAvailableException']

/** Every error in this lab comes from the nodes that were killed. */
const trueCause = /nodes (?:are|were) down/i

export interface DriverLab {
  /**
   * Reads and writes every token range as each client. Compares the results with the simulated workloads, and the
   * diagnosis of each error with its true cause.
   */
  compareWorkloads(): Promise<Comparison>
  /** Kills the only remote node of a client unless it is already down, and compares that client's workloads. */
  compareWithoutRemoteNode(): Promise<Comparison>
}

/** Writes a workspace for each client under `home`, and connects the clients. Call it inside `withNodes`. */
export async function startDriverLab(cluster: FailureCluster, home: string): Promise<DriverLab> {
  const driver = startDriver(home, nodes)
  const execute = (client: LabClient, statements: readonly string[]) => driver(getClientName(client), statements)
  const allClients = [...clients, singleRemoteClient]
  for (const client of allClients) {
    writeWorkspace(join(home, getClientName(client)), cluster.version, { nodes, schema: schemaStatements }, client)
    await execute(client, [])
  }
  const compare = async (selected: readonly LabClient[]): Promise<Comparison> => {
    const mismatches: string[] = []
    let diagnosisCount = 0
    const status = await cluster.runNodetool('status')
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
        for (const error of matches(response) && operation === 'write' ? Object.values(response.errors) : []) {
          const wrong = await findWrongDiagnosis(join(home, getClientName(client)), status, error, trueCause)
          diagnosisCount++
          if (wrong) mismatches.push(`${getClientName(client)}: wrong first cause for ${wrong}`)
        }
      }
    }
    return { total: selected.length * Object.keys(statementsByOperation).length + diagnosisCount, mismatches }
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
