/**
 * Runs real Cassandra nodes on loopback addresses: writes their configuration, starts them, and stops them by process
 * id.
 */

import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import { type Connection, openConnection } from './native-protocol.ts'

export interface LabNode {
  readonly name: string
  readonly address: string
  readonly datacenter: string
  readonly rack: string
  readonly tokens: readonly bigint[]
}

const exportedPackages = [
  'java.base/jdk.internal.misc',
  'java.base/jdk.internal.ref',
  'java.base/sun.nio.ch',
  'java.management.rmi/com.sun.jmx.remote.internal.rmi',
  'java.rmi/sun.rmi.registry',
  'java.rmi/sun.rmi.server',
  'java.sql/java.sql',
]
const openedPackages = [
  'java.io',
  'java.lang',
  'java.lang.module',
  'java.lang.reflect',
  'java.net',
  'java.nio',
  'java.util',
  'java.util.concurrent',
  'java.util.concurrent.atomic',
  'java.util.concurrent.locks',
  'jdk.internal.loader',
  'jdk.internal.math',
  'jdk.internal.misc',
  'jdk.internal.module',
  'jdk.internal.ref',
  'jdk.internal.reflect',
  'jdk.internal.util.jar',
  'jdk.internal.vm',
  'sun.nio.ch',
  'java.math',
  'java.time',
  'java.text',
]

/** Opens the JDK internals that these Cassandra versions use and that newer Java versions encapsulate. */
const javaFlags = [
  ...exportedPackages.flatMap(name => ['--add-exports', `${name}=ALL-UNNAMED`]),
  ...openedPackages.flatMap(name => ['--add-opens', `java.base/${name}=ALL-UNNAMED`]),
  '--add-opens',
  'jdk.management/com.sun.management.internal=ALL-UNNAMED',
]

/** Downloads the jars of a version into .cache/ unless they are already there, and returns their folder. */
export function fetchJars(version: string): string {
  const folder = `${process.cwd()}/.cache/cassandra/${version}/lib`
  if (existsSync(folder)) return folder
  const result = spawnSync(
    'mvn',
    [
      '-q',
      '-B',
      '-f',
      'test/bench/java/pom.xml',
      `-Dcassandra=${version}`,
      ...(version.startsWith('3.') ? ['-Pthrift'] : []),
      'dependency:copy-dependencies',
      `-DoutputDirectory=${folder}`,
    ],
    { stdio: 'inherit', timeout: 600_000 },
  )
  if (result.status !== 0) throw new Error(`Maven did not fetch cassandra-all ${version}`)
  return folder
}

/** Options for starting a node's JVM. */
export interface LaunchOptions {
  readonly jmxPort: number
  /** A command prefix that runs the JVM in a network namespace. */
  readonly inside?: readonly string[]
  readonly javaOptions?: readonly string[]
  /** Also appends to system.log, in the format that Cassandra ships with. */
  readonly keepsSystemLog?: boolean
}

/** Options for where a node runs, and its settings in addition to the lab's defaults. */
export interface NodeOptions extends LaunchOptions {
  readonly seeds: readonly string[]
  /** The address for clients, if it differs from the address for other nodes. */
  readonly clientAddress?: string
  readonly settings?: readonly string[]
}

export const clientPort = 19042

/** JVM option for labs that wait for other nodes themselves. It shortens startup by about eight seconds. */
export const skipGossipWaitOption = '-Dcassandra.skip_wait_for_gossip_to_settle=0'

/** JVM option that loads classes faster, by not verifying their bytecode. */
export const skipVerificationOption = '-Xverify:none'

const startedProcesses: ChildProcess[] = []

/** Writes a node's configuration under `home` and starts it. Its output goes to home/NAME/output.txt. */
export function startNode(version: string, home: string, node: LabNode, options: NodeOptions): ChildProcess {
  const folder = join(home, node.name)
  rmSync(folder, { recursive: true, force: true })
  writeFiles(folder, createNodeFiles(version, node, options))
  return launchNode(version, folder, options)
}

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
}

/** Returns the configuration files of a small node, by file name. */
export function createNodeFiles(
  version: string,
  node: LabNode,
  { seeds, clientAddress = node.address, settings = [] }: Omit<NodeOptions, keyof LaunchOptions>,
): Readonly<Record<string, string>> {
  const isBefore41 = version.startsWith('4.0') || version.startsWith('3.')
  const yaml = `cluster_name: lab
num_tokens: ${node.tokens.length}
initial_token: '${node.tokens.join(',')}'
auto_bootstrap: false
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds.join(',')}"
listen_address: ${node.address}
rpc_address: ${clientAddress}
storage_port: 17000
native_transport_port: ${clientPort}
start_native_transport: true
commitlog_sync: periodic
${isBefore41 ? 'commitlog_sync_period_in_ms: 10000\ncommitlog_segment_size_in_mb: 8\ncommitlog_total_space_in_mb: 64\nmemtable_heap_space_in_mb: 48\nfile_cache_size_in_mb: 32' : 'commitlog_sync_period: 10000ms\ncommitlog_segment_size: 8MiB\ncommitlog_total_space: 64MiB\nmemtable_heap_space: 48MiB\nfile_cache_size: 32MiB'}
concurrent_reads: 8
concurrent_writes: 8
concurrent_counter_writes: 4
concurrent_compactors: 1
${settings.map(line => `${line}\n`).join('')}`
  return { 'cassandra.yaml': yaml, 'cassandra-rackdc.properties': `dc=${node.datacenter}\nrack=${node.rack}\n` }
}

const consoleAppender =
  '<appender name="O" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%date %-5level %msg%n</pattern></encoder></appender>'
const fileAppender =
  '<appender name="F" class="ch.qos.logback.core.FileAppender"><file>system.log</file><encoder><pattern>%-5level [%thread] %date{ISO8601} %F:%L - %msg%n</pattern></encoder></appender>'

/** Starts a node with the configuration and data in a folder. Its output goes to output.txt in that folder. */
export function launchNode(
  version: string,
  folder: string,
  { jmxPort, inside = [], javaOptions = [], keepsSystemLog }: LaunchOptions,
): ChildProcess {
  writeFileSync(
    join(folder, 'logback.xml'),
    `<configuration>${consoleAppender}${keepsSystemLog ? fileAppender : ''}<root level="INFO"><appender-ref ref="O"/>${keepsSystemLog ? '<appender-ref ref="F"/>' : ''}</root></configuration>\n`,
  )
  const jars = fetchJars(version)
  const jamm = readdirSync(jars).find(name => /^jamm-.*\.jar$/.test(name))
  const output = openSync(join(folder, 'output.txt'), 'w')
  const argv = [
    ...inside,
    'java',
    ...(jamm ? [`-javaagent:${join(jars, jamm)}`] : []),
    ...javaFlags,
    '-Xms400m',
    '-Xmx400m',
    '-XX:+UseSerialGC',
    '-XX:TieredStopAtLevel=1',
    '-Dcassandra-foreground=yes',
    `-Dcassandra.config=file:${folder}/cassandra.yaml`,
    `-Dcassandra-rackdc.properties=file:${folder}/cassandra-rackdc.properties`,
    `-Dcassandra.storagedir=${folder}/data`,
    '-Dcassandra.ring_delay_ms=5000',
    '-Dcassandra.superuser_setup_delay_ms=500',
    `-Dcassandra.jmx.local.port=${jmxPort}`,
    ...javaOptions,
    '-cp',
    `${folder}:${jars}/*`,
    'org.apache.cassandra.service.CassandraDaemon',
  ]
  const child = spawn(argv[0]!, argv.slice(1), { cwd: folder, stdio: ['ignore', output, output] })
  closeSync(output)
  return trackProcess(child)
}

/** Registers a process for `withNodes` to kill at the end. */
export function trackProcess(child: ChildProcess): ChildProcess {
  startedProcesses.push(child)
  return child
}

export const hasExited = (child: ChildProcess) => child.exitCode !== null || child.signalCode !== null

/**
 * Polls until the result is neither false nor undefined, and returns it. Throws after five minutes, with the last error
 * as the cause.
 */
export async function waitUntil<T>(
  description: string,
  poll: () => T | false | undefined | Promise<T | false | undefined>,
): Promise<T> {
  let cause: unknown
  for (const deadline = performance.now() + 300_000; performance.now() < deadline; await pause(250))
    try {
      const result = await poll()
      if (result !== false && result !== undefined) return result
    } catch (error) {
      cause = error
    }
  throw new Error(`waited in vain until ${description}`, { cause })
}

/** Waits until a node accepts clients and returns a connection. Throws if the node exits first. */
export async function connectWhenReady(address: string, child: ChildProcess): Promise<Connection> {
  const result = await waitUntil<Connection | 'ended'>(`${address} answers`, () =>
    hasExited(child) ? 'ended' : openConnection(address, clientPort, 60_000),
  )
  if (result === 'ended') throw new Error(`${address} ended by itself: see its output.txt`)
  return result
}

/** Runs a nodetool command over JMX, as an operator would. Returns its output, or throws with its error message. */
export async function runNodetool(
  version: string,
  { jmxPort, inside = [] }: LaunchOptions,
  command: readonly string[],
): Promise<string> {
  const argv = [
    ...inside,
    'java',
    ...javaFlags,
    '-Xmx96m',
    skipVerificationOption,
    '-XX:+UseSerialGC',
    '-XX:TieredStopAtLevel=1',
    '-Dcom.sun.jndi.rmiURLParsing=legacy',
    '-cp',
    `${fetchJars(version)}/*`,
    version.startsWith('3.') ? 'test/lab/OldNodeTool.java' : 'org.apache.cassandra.tools.NodeTool',
    '-h',
    '127.0.0.1',
    '-p',
    String(jmxPort),
    ...command,
  ]
  return (await promisify(execFile)(argv[0]!, argv.slice(1), { timeout: 300_000 })).stdout
}

/** Kills a node immediately, like a crash. Resolves when the process has exited. */
export const killNode = (child: ChildProcess) => terminate(child, 'SIGKILL')

/**
 * Shuts a node down cleanly, as a service manager would, so that it flushes and announces its shutdown. Resolves when
 * the process has exited.
 */
export async function stopNode(child: ChildProcess): Promise<void> {
  const killTimer = setTimeout(() => child.kill('SIGKILL'), 90_000)
  await terminate(child, 'SIGTERM')
  clearTimeout(killTimer)
}

function terminate(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  return new Promise(resolve => {
    if (hasExited(child)) return resolve()
    child.once('exit', () => resolve())
    child.kill(signal)
  })
}

/**
 * Runs `work` and then kills all nodes that were started, even if `work` fails or this process receives SIGINT or
 * SIGTERM.
 */
export async function withNodes<T>(work: () => Promise<T>): Promise<T> {
  const killAll = () => Promise.all(startedProcesses.splice(0).map(killNode))
  const stop = () => void killAll().then(() => process.exit(2))
  process.on('SIGINT', stop).on('SIGTERM', stop)
  try {
    return await work()
  } finally {
    await killAll()
    process.off('SIGINT', stop).off('SIGTERM', stop)
  }
}
