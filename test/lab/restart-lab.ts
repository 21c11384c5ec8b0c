/**
 * Replays the recorded edits in test/conformance/changes/restarts.json. For each edit, a node with data is stopped,
 * edited and restarted. Whether it starts is compared with `foretell diff`, and its error with the recorded message.
 */
import type { ChildProcess } from 'node:child_process'
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { predictStartupErrors, type RecordedRestart, restarts, textsById } from '../unit/changes/recorded-edits.ts'
import {
  hasExited,
  killNode,
  launchNode,
  skipGossipWaitOption,
  stopNode,
  waitUntil,
  writeFiles,
} from './cassandra-node.ts'
import { executeCql, openConnection } from './native-protocol.ts'

/** Reports an experiment: what it was meant to show and, if it failed, what happened instead. */
export type ExperimentReporter = (description: string, mismatch?: string) => void

export const storePassword = 'cassandra'

/**
 * Returns the path of a store with one self-signed key pair, and creates it if needed. Every node uses it as keystore
 * and truststore.
 */
export function ensureKeystore(): string {
  const path = `${process.cwd()}/.cache/lab/keystore.jks`
  if (existsSync(path)) return path
  mkdirSync(dirname(path), { recursive: true })
  const args = '-genkeypair -alias node -keyalg RSA -validity 36500 -dname CN=node -storetype JKS'.split(' ')
  execFileSync('keytool', [...args, '-storepass', storePassword, '-keypass', storePassword, '-keystore', path], {
    stdio: 'ignore',
  })
  return path
}

export const readNodeOutput = (folder: string) => readFileSync(join(folder, 'output.txt'), 'utf8')

/** Waits until a node either serves clients (true) or exits (false). */
export async function waitForStartup(child: ChildProcess, folder: string): Promise<boolean> {
  await waitUntil(
    `the node in ${folder} starts or exits`,
    () => hasExited(child) || readNodeOutput(folder).includes('Startup complete'),
  )
  return !hasExited(child)
}

/**
 * Starts a node with recorded files. Their paths refer to a package installation, and are redirected to the node's
 * folder.
 */
function launchWithRecordedFiles(version: string, folder: string, textIds: RecordedRestart['after']): ChildProcess {
  const files = Object.entries(textIds).map(([name, id]) => {
    const text = textsById[id]!.replaceAll('/var/lib/cassandra', folder).replace(
      /\/etc\/cassandra\/\w+\.jks/g,
      ensureKeystore,
    )
    return [name, text] as const
  })
  writeFiles(folder, Object.fromEntries(files))
  const options = files.filter(([name]) => name.endsWith('.options')).flatMap(([, text]) => text.split('\n'))
  return launchNode(version, folder, {
    jmxPort: 17300,
    javaOptions: [skipGossipWaitOption, ...options.filter(line => line.startsWith('-'))],
  })
}

/**
 * Starts a new node with the files from before an edit, writes a row, and stops or kills the node as the edit
 * specifies.
 */
async function createNodeData({ release: version, before, name }: RecordedRestart, folder: string): Promise<void> {
  const child = launchWithRecordedFiles(version, folder, before)
  if (!(await waitForStartup(child, folder))) throw new Error(`the node does not start before the edit: see ${folder}`)
  const address = /^rpc_address: (.*)$/m.exec(textsById[before['cassandra.yaml']!]!)![1]!
  const connection = await waitUntil(`${address} answers`, () => openConnection(address, 9042, 60_000))
  await executeCql(connection, "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}")
  await executeCql(connection, 'CREATE TABLE shop.t (id int PRIMARY KEY)')
  await executeCql(connection, 'INSERT INTO shop.t (id) VALUES (1)')
  connection.close()
  await (isUnclean(name) ? killNode : stopNode)(child)
}

const isUnclean = (name: string) => name.includes('unclean stop')

function describeMismatch(edit: RecordedRestart, hasStarted: boolean, output: string): string | undefined {
  const [predictedError] = predictStartupErrors(edit)
  if (hasStarted) return predictedError && `the node started, but the prediction was: ${predictedError}`
  if (!predictedError) return `the node unexpectedly failed to start: ${output.slice(-600)}`
  // SSTable paths differ from run to run.
  const expectedText = edit.message?.split(/[/…]/)[0] ?? ''
  return output.includes(expectedText)
    ? undefined
    : `the node failed to start, but not with "${expectedText}": ${output.slice(-600)}`
}

/** Replays the recorded edits of a version. `stride` is 1 for all edits, or 8 for every eighth. */
export async function runRestartLab(version: string, stride: number, observe: ExperimentReporter): Promise<void> {
  const home = `${process.cwd()}/.cache/lab/restarts-${version}`
  const folder = join(home, 'node')
  rmSync(home, { recursive: true, force: true })
  for (const edit of restarts
    .filter(restart => restart.release === version)
    .filter((_, index) => index % stride === 0)) {
    const seedFolder = join(home, [...Object.values(edit.before), isUnclean(edit.name)].join('-'))
    if (!existsSync(seedFolder)) await createNodeData(edit, seedFolder)
    rmSync(folder, { recursive: true, force: true })
    cpSync(join(seedFolder, 'data'), join(folder, 'data'), { recursive: true })
    const child = launchWithRecordedFiles(version, folder, edit.after)
    const hasStarted = await waitForStartup(child, folder)
    await killNode(child)
    observe(
      `${edit.name}: ${hasStarted ? 'starts' : 'does not start'}`,
      describeMismatch(edit, hasStarted, readNodeOutput(folder)),
    )
  }
  rmSync(home, { recursive: true, force: true })
}
