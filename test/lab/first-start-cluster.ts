/** Starts a draft on real nodes and tunnels, and does only what `check --not-deployed` says. */

import type { ChildProcess } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { FirstStart } from '../../server/src/core/new-cluster/first-start.ts'
import {
  hasExited,
  killNode,
  type LaunchOptions,
  launchNode,
  runNodetool,
  skipVerificationOption,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import { client, type Files, nodes, storePassword } from './first-start-files.ts'
import { logIn } from './generated-cluster.ts'
import { type LabHosts, run, setUpHosts } from './namespaces.ts'
import { countRows, executeCql, openConnection } from './native-protocol.ts'

export interface Site {
  readonly home: string
  readonly hosts: LabHosts
}

/** Creates the hosts, and in `home` a keystore and a truststore as keytool writes them by default. */
export function createSite(home: string, files: Files): Site {
  const hosts = setUpHosts(
    home,
    new Map(nodes.map(({ name }) => [name, files[`${name}/wg0.conf`]!])),
    new Map(nodes.map(({ name, endpoint }) => [name, endpoint])),
  )
  writeFileSync(join(home, 'lab0.conf'), files[`${client.name}/wg0.conf`]!, { mode: 0o600 })
  run(['wg-quick', 'up', join(home, 'lab0.conf')])

  const keytool = (store: string, words: string) =>
    run(['keytool', ...words.split(' '), '-alias', 'node', '-storepass', storePassword, '-keystore', join(home, store)])
  keytool('keystore.p12', '-genkeypair -keyalg RSA -dname CN=node')
  keytool('keystore.p12', `-exportcert -file ${join(home, 'node.crt')}`)
  keytool('truststore.p12', `-importcert -noprompt -file ${join(home, 'node.crt')}`)
  return { home, hosts }
}

function deployTunnels({ home, hosts }: Site, files: Files): void {
  for (const [index, { name }] of [client, ...nodes].entries()) {
    const [path, text] = [join(home, `lab${index}.conf`), files[`${name}/wg0.conf`]]
    if (text === undefined || text === readFileSync(path, 'utf8')) continue
    const inside = name === client.name ? [] : hosts.getCommandPrefix(name)
    run([...inside, 'wg-quick', 'down', path])
    writeFileSync(path, text)
    run([...inside, 'wg-quick', 'up', path])
  }
}

/** Several nodes share one busy machine. */
const shrink = (yaml: string): string =>
  `${yaml.replace(/^(\w*request_timeout:).*/gm, '$1 30s').replace(/^(commitlog_segment_size:).*/m, '$1 8MiB')}
commitlog_total_space: 64MiB
memtable_heap_space: 48MiB
file_cache_size: 32MiB
`

/** Throws unless the nodes form one ring, and the client reads the row that it has written to all replicas. */
export async function startDraft(
  site: Site,
  version: string,
  files: Files,
  { order, steps }: FirstStart,
): Promise<void> {
  const getOptions = (name: string): LaunchOptions => ({
    jmxPort: 7199,
    inside: site.hosts.getCommandPrefix(name),
    javaOptions: [skipVerificationOption],
  })
  const getAddress = (name: string) => /^listen_address: (.+)$/m.exec(files[`${name}/cassandra.yaml`]!)![1]!
  const readLog = (name: string) => readFileSync(join(site.home, name, 'output.txt'), 'utf8')
  const started: ChildProcess[] = []

  deployTunnels(site, files)
  try {
    for (const [index, name] of order.entries()) {
      const folder = join(site.home, name)
      rmSync(folder, { recursive: true, force: true })
      writeFiles(folder, {
        'cassandra.yaml': shrink(files[`${name}/cassandra.yaml`]!),
        'cassandra-rackdc.properties': files[`${name}/cassandra-rackdc.properties`]!,
      })
      const child = launchNode(version, folder, getOptions(name))
      started.push(child)
      await waitUntil(`${name} has started`, () => hasExited(child) || readLog(name).includes('Startup complete'))
      if (hasExited(child)) throw new Error(`${name} ended by itself: see its output.txt`)

      // A node completes its start only after it has joined, and gossip has settled.
      const joined = `/${getAddress(name)}:7000 is now UP`
      await waitUntil(`the others see ${name}`, () =>
        order.slice(0, index).every(other => readLog(other).includes(joined)),
      )
    }

    const config = files['app/application.conf']!
    const admin = await logIn(findContactPoint(config), { name: 'cassandra', password: 'cassandra' })
    const statements = files['schema.cql']!.split(';\n').filter(text => text.trim() !== '')
    const ofRoles = statements.filter(text => text.includes('ALTER KEYSPACE system_auth'))
    for (const statement of ofRoles) await executeCql(admin, statement)
    for (const [, command] of steps.join(' ').matchAll(/`nodetool (repair[^`]+)` on every node/g))
      for (const name of order) await runNodetool(version, getOptions(name), command!.split(' '))
    for (const statement of statements) if (!ofRoles.includes(statement)) await executeCql(admin, statement)
    await executeCql(admin, 'CREATE TABLE docks.berths (id int PRIMARY KEY)')
    admin.close()

    await useClient(config)
  } finally {
    await Promise.all(started.map(killNode))
  }
}

const findContactPoint = (config: string): string => /contact-points = \["([^:]+)/.exec(config)![1]!

/** The lab's own client takes its contact point and its login from the driver's file. */
async function useClient(config: string): Promise<void> {
  const [, name, password] = /username = (\w+), password = (\S+)/.exec(config) ?? []
  const connection = await openConnection(
    findContactPoint(config),
    9042,
    60_000,
    name && password ? { name, password } : undefined,
  )
  // The new table has yet to reach the other nodes.
  await waitUntil('the client writes', () => executeCql(connection, 'INSERT INTO docks.berths (id) VALUES (1)', 'ALL'))
  if ((await countRows(connection, 'docks.berths', 'LOCAL_QUORUM')) !== 1) throw new Error('the row is missing')
  connection.close()
}
