/** Sessions of the real Java driver, each configured by a workspace that Foretell reads too. */

import { spawn } from 'node:child_process'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { installClientJars } from '../conformance/clients/client-jars.ts'
import { clientPort, type LabNode, skipVerificationOption, trackProcess, writeFiles } from './cassandra-node.ts'
import { type ClusterDescription, writeClusterFiles } from './failure-cluster.ts'
import type { Login } from './native-protocol.ts'

export interface LabClient {
  readonly keyspace: string
  readonly level: string
  readonly maxRemoteNodes: number
  readonly allowsLocalLevels: boolean
  /** Defaults to dc1. */
  readonly datacenter?: string
  readonly login?: Login
}

/** The contact points are names, because Foretell ties no loopback address to a cluster. */
const formatApplicationConf = ({
  keyspace,
  level,
  maxRemoteNodes,
  allowsLocalLevels,
  datacenter,
  login,
}: LabClient) => `
datastax-java-driver {
  basic {
    contact-points = ["node1:${clientPort}", "node2:${clientPort}"]
    session-keyspace = ${keyspace}
    load-balancing-policy.local-datacenter = ${datacenter ?? 'dc1'}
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
    ${login ? `auth-provider { class = PlainTextAuthProvider, username = ${login.name}, password = ${login.password} }` : ''}
  }
}
`

export const resourcesPath = 'app/src/main/resources'

/** Writes the files of the cluster and one client. `options` are further lines of the driver's configuration. */
export function writeWorkspace(
  folder: string,
  version: string,
  cluster: ClusterDescription,
  client: LabClient,
  options: readonly string[] = [],
): void {
  writeClusterFiles(folder, version, cluster)
  const further = options.map(line => `datastax-java-driver.${line}\n`).join('')
  writeFiles(join(folder, resourcesPath), { 'application.conf': formatApplicationConf(client) + further })
}

export interface DriverResponse {
  /** For each statement, `ok` or the class of the exception. */
  readonly results: readonly string[]
  /** The first stack trace of each class of exception. */
  readonly errors: Readonly<Record<string, string>>
  /** The addresses of the nodes that the driver has chosen for failover. */
  readonly remoteNodes: readonly string[]
}

/**
 * Starts DriverClients.java, and returns a function that runs statements as the client of a workspace in `home`. With
 * null for the statements, it closes that client's session.
 */
export function startDriver(
  home: string,
  nodes: readonly Pick<LabNode, 'name' | 'address'>[],
): (workspace: string, statements: readonly string[] | null) => Promise<DriverResponse> {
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
  return async (workspace, statements) => {
    child.stdin.write(`${JSON.stringify({ folder: join(home, workspace, resourcesPath), statements })}\n`)
    const { done, value } = await lines.next()
    if (done) throw new Error(`The driver exited: ${errorOutput}`)
    return JSON.parse(value)
  }
}
