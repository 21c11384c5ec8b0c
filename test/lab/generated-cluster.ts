/** Follows the README of `foretell new` on real nodes, from the first start to the role of the application. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dataFolder } from '../../server/src/core/new-cluster/cassandra-files.ts'
import {
  hasExited,
  type LaunchOptions,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import { type Connection, executeCql, type Login, openConnection } from './native-protocol.ts'

export interface GeneratedCluster {
  readonly version: string
  /** The folder of the lab. The generated files are in its subfolder `generated`. */
  readonly home: string
  /** Returns the prefix that runs a command on a host. */
  inside(host: string): readonly string[]
}

/** Several nodes share one machine. */
const labSettings = `commitlog_segment_size: 8MiB
commitlog_total_space: 64MiB
memtable_heap_space: 48MiB
file_cache_size: 32MiB
`
const password = 'only-in-the-lab'
export const applicationLogin: Login = { name: 'app', password }

export const readGenerated = ({ home }: GeneratedCluster, path: string): string =>
  readFileSync(join(home, 'generated', path), 'utf8')

export const getNodeAddress = (cluster: GeneratedCluster, node: string): string =>
  /^listen_address: (.+)$/m.exec(readGenerated(cluster, `hosts/${node}/cassandra.yaml`))![1]!

const getLaunchOptions = ({ inside }: GeneratedCluster, host: string): LaunchOptions => ({
  jmxPort: 7199,
  inside: inside(host),
  javaOptions: [skipGossipWaitOption, skipVerificationOption],
})

export const runNodetoolOn = (cluster: GeneratedCluster, node: string, command: string): Promise<string> =>
  runNodetool(cluster.version, getLaunchOptions(cluster, node), command.split(' '))

export const listStartOrder = (cluster: GeneratedCluster): readonly string[] =>
  /in this order: ([^.]+)/.exec(readGenerated(cluster, 'README.md'))![1]!.split(', ')

/** Resolves when the first node shows this one as UN. `settings` are appended to its cassandra.yaml. */
export async function startGeneratedNode(cluster: GeneratedCluster, name: string, settings = ''): Promise<void> {
  const folder = join(cluster.home, name)
  const yaml = readGenerated(cluster, `hosts/${name}/cassandra.yaml`).replaceAll(dataFolder, join(folder, 'data'))
  writeFiles(folder, {
    'cassandra.yaml': `${yaml}${labSettings}${settings}`,
    'cassandra-rackdc.properties': readGenerated(cluster, `hosts/${name}/cassandra-rackdc.properties`),
  })
  const child = launchNode(cluster.version, folder, getLaunchOptions(cluster, name))
  const address = getNodeAddress(cluster, name)
  await waitUntil(`${name} accepts clients`, async () => {
    if (!hasExited(child)) (await openConnection(address, 9042, 60_000)).close()
    return true
  })
  if (hasExited(child)) throw new Error(`${name} ended by itself: see its output.txt`)
  // A node accepts clients before the others learn that it has joined, and until then they refuse to change an RF.
  await waitUntilNormal(cluster, listStartOrder(cluster)[0]!, address)
  console.log(`${name} has joined`)
}

export const waitUntilNormal = (cluster: GeneratedCluster, observer: string, address: string): Promise<boolean> =>
  waitUntil(`${observer} shows ${address} as UN`, async () =>
    (await runNodetoolOn(cluster, observer, 'status')).includes(`UN  ${address} `),
  )

export const logIn = (address: string, login: Login): Promise<Connection> =>
  waitUntil(`${login.name} logs in on ${address}`, () => openConnection(address, 9042, 60_000, login))

/**
 * Runs the scripts, the repairs and the statements of the README in its order, with `node` as the coordinator. No
 * statement is tried twice. Then creates the table `app.rows`.
 */
export async function prepareCluster(cluster: GeneratedCluster, node: string): Promise<void> {
  const readme = readGenerated(cluster, 'README.md')
  const execute = async (user: string, statements: readonly string[]) => {
    const connection = await logIn(getNodeAddress(cluster, node), {
      name: user,
      password: user === 'cassandra' ? user : password,
    })
    for (const statement of statements) await executeCql(connection, statement.replace('…', password))
    connection.close()
  }
  for (const [, command] of readme.matchAll(/`((?:cqlsh|nodetool repair -full system|CREATE|ALTER|GRANT)[^`]+)`/g)) {
    const [, user, script] = /^cqlsh \S+ -u (\S+) -f (\S+)$/.exec(command!) ?? []
    if (user) await execute(user, readGenerated(cluster, script!).match(/^[A-Z].+/gm)!)
    else if (command!.startsWith('nodetool'))
      for (const name of listStartOrder(cluster))
        await waitUntil(`${name} is repaired`, () => runNodetoolOn(cluster, name, command!.replace('nodetool ', '')))
    else await execute(command!.startsWith('CREATE ROLE admin') ? 'cassandra' : 'admin', [command!])
  }
  await execute('admin', ['CREATE TABLE app.rows (key int PRIMARY KEY)'])
}
