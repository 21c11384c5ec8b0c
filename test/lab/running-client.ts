/**
 * An application with the real Java driver that writes and reads without a pause, also while it is deployed again. It
 * reaches each node through a relay, which stands in for a firewall.
 */

import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { clientPort } from './cassandra-node.ts'
import { type DelayedLink, startDelayedLink } from './delayed-link.ts'
import { resourcesPath, startDriver } from './java-driver.ts'
import { getNode, listLiveNodes, mapToLoopback } from './plan-cluster.ts'
import { readFiles, saveFiles, type TypedCluster } from './typed-repository.ts'

/** The address of a node's relay, which is its `broadcast_rpc_address`. */
export const getRelayAddress = (node: string): string => `10.20.0.5${node.at(-1)}`

/** A driver repeats a statement whose coordinator stops only if it is marked as idempotent. */
export const driverFile: SourceFile = {
  path: `${resourcesPath}/application.conf`,
  text: `datastax-java-driver {
  basic {
    contact-points = ["${getRelayAddress('db1')}:${clientPort}", "${getRelayAddress('db2')}:${clientPort}"]
    session-keyspace = shop
    load-balancing-policy.local-datacenter = dc1
    request { consistency = LOCAL_QUORUM, timeout = 60 seconds, default-idempotence = true }
  }
  advanced {
    connection { connect-timeout = 60 seconds, init-query-timeout = 60 seconds }
    reconnection-policy { class = ConstantReconnectionPolicy, base-delay = 1 second }
  }
}
`,
}

export interface RunningClient {
  /** Starts an instance with the driver file of the repository, and then ends the old one. */
  deploy(): Promise<void>
  setFirewall(node: string, isOpen: boolean): Promise<void>
  /** Returns the result of each request since the last call: `ok`, or the class of an exception. */
  takeResults(): readonly string[]
  /** Returns the number of rows that it has written. */
  stop(): Promise<number>
}

export async function startClient({ cluster, folder }: TypedCluster): Promise<RunningClient> {
  const links = new Map<string, DelayedLink>()
  const setFirewall = async (node: string, isOpen: boolean) => {
    if (!isOpen) return links.get(node)!.refuseNewConnections()
    const relay = mapToLoopback(getRelayAddress(node))
    links.set(node, await startDelayedLink(relay, getNode(cluster, node).address, clientPort, 0))
  }
  for (const { name } of listLiveNodes(cluster)) await setFirewall(name, true)

  const hosts = listLiveNodes(cluster).map(({ name }) => ({ name, address: mapToLoopback(getRelayAddress(name)) }))
  const execute = startDriver(cluster.home, hosts)
  const results: string[] = []
  let [release, running, rows, isStopped] = [0, 0, 0, false]

  const sendRequests = async () => {
    const instance = release
    const statements = [`INSERT INTO orders (id) VALUES (${rows})`, `SELECT id FROM orders WHERE id = ${rows}`]
    results.push(...(await execute(`release${instance}`, statements)).results)
    rows++

    if (running !== instance) await execute(`release${running}`, null)
    running = instance
  }
  const install = (number: number) => {
    const { path, text } = readFiles(folder).find(file => file.path === driverFile.path)!
    saveFiles(join(cluster.home, `release${number}`), [{ path, text: mapToLoopback(text) }])
  }

  install(release)
  await sendRequests()
  let crash: unknown
  const load = (async () => {
    for (; !isStopped; await pause(50)) await sendRequests()
  })().catch(error => {
    crash = error
  })
  const assertRuns = () => {
    if (crash !== undefined) throw crash
  }

  return {
    setFirewall,
    async deploy() {
      install(++release)
      for (; running !== release; await pause(50)) assertRuns()
    },
    takeResults() {
      assertRuns()
      return results.splice(0)
    },
    async stop() {
      isStopped = true
      await load
      for (const link of links.values()) link.close()
      return rows
    },
  }
}
