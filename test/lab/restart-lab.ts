/**
 * The committed edits (test/conformance/changes/restarts.json) done again: a node with data is stopped, edited and
 * started, and whether it refuses is compared with `foretell diff` and with the words that were recorded.
 */
import type { ChildProcess } from 'node:child_process'
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type Restart, refusalsOf, restarts, textOf } from '../changes/recorded.ts'
import { eventually, hasEnded, killNode, launch, stopNode, withoutSettling, writeFiles } from './cassandra-node.ts'
import { done, openConnection } from './native-protocol.ts'

/** What one experiment was to show, and what went otherwise. */
export type Observe = (what: string, fault?: string) => void

export const storePassword = 'cassandra'

/** A store with one key pair, which is its own authority: keystore and truststore of every node. */
export function keystore(): string {
  const path = `${process.cwd()}/.cache/lab/keystore.jks`
  if (existsSync(path)) return path
  mkdirSync(dirname(path), { recursive: true })
  const words = '-genkeypair -alias node -keyalg RSA -validity 36500 -dname CN=node -storetype JKS'.split(' ')
  execFileSync('keytool', [...words, '-storepass', storePassword, '-keypass', storePassword, '-keystore', path], {
    stdio: 'ignore',
  })
  return path
}

export const outputOf = (folder: string) => readFileSync(join(folder, 'output.txt'), 'utf8')

/** Whether a node comes to serve clients, or ends first. */
export async function starts(child: ChildProcess, folder: string): Promise<boolean> {
  await eventually(
    `the node in ${folder} starts or ends`,
    () => hasEnded(child) || outputOf(folder).includes('Startup complete'),
  )
  return !hasEnded(child)
}

/** The recorded files name the folders of a package: here they lie in the node's own. */
function launchWith(release: string, folder: string, ids: Restart['after']): ChildProcess {
  const files = Object.entries(ids).map(([name, id]) => {
    const text = textOf[id]!.replaceAll('/var/lib/cassandra', folder).replace(/\/etc\/cassandra\/\w+\.jks/g, keystore)
    return [name, text] as const
  })
  writeFiles(folder, Object.fromEntries(files))
  const options = files.filter(([name]) => name.endsWith('.options')).flatMap(([, text]) => text.split('\n'))
  return launch(release, folder, {
    jmxPort: 17300,
    javaOptions: [withoutSettling, ...options.filter(line => line.startsWith('-'))],
  })
}

/** Runs a new node on the files before an edit, gives it a row, and stops it as the edit asks. */
async function makeData({ release, before, name }: Restart, folder: string): Promise<void> {
  const child = launchWith(release, folder, before)
  if (!(await starts(child, folder))) throw new Error(`the node does not start before the edit: see ${folder}`)
  const address = /^rpc_address: (.*)$/m.exec(textOf[before['cassandra.yaml']!]!)![1]!
  const connection = await eventually(`${address} answers`, () => openConnection(address, 9042, 60_000))
  await done(connection, "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
  await done(connection, 'CREATE TABLE shop.t (id int PRIMARY KEY)')
  await done(connection, 'INSERT INTO shop.t (id) VALUES (1)')
  connection.close()
  await (isUnclean(name) ? killNode : stopNode)(child)
}

const isUnclean = (name: string) => name.includes('unclean stop')

function faultOf(edit: Restart, hasStarted: boolean, output: string): string | undefined {
  const [foretold] = refusalsOf(edit)
  if (hasStarted) return foretold && `it starts, and foretold was: ${foretold}`
  if (!foretold) return `it refuses, and that was not foretold: ${output.slice(-600)}`
  // Paths of sstables differ from run to run.
  const words = edit.message?.split(/[/…]/)[0] ?? ''
  return output.includes(words) ? undefined : `it refuses, but not with "${words}": ${output.slice(-600)}`
}

/** `every`: 1 for all edits of the release, 8 for every eighth. */
export async function restartLab(release: string, every: number, observe: Observe): Promise<void> {
  const home = `${process.cwd()}/.cache/lab/restarts-${release}`
  const folder = join(home, 'node')
  rmSync(home, { recursive: true, force: true })
  for (const edit of restarts.filter(one => one.release === release).filter((_, at) => at % every === 0)) {
    const stopped = join(home, [...Object.values(edit.before), isUnclean(edit.name)].join('-'))
    if (!existsSync(stopped)) await makeData(edit, stopped)
    rmSync(folder, { recursive: true, force: true })
    cpSync(join(stopped, 'data'), join(folder, 'data'), { recursive: true })
    const child = launchWith(release, folder, edit.after)
    const hasStarted = await starts(child, folder)
    await killNode(child)
    observe(`${edit.name}: ${hasStarted ? 'starts' : 'refuses'}`, faultOf(edit, hasStarted, outputOf(folder)))
  }
  rmSync(home, { recursive: true, force: true })
}
