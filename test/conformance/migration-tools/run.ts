/**
 * `npm run conformance -- migration-tools`: runs the projects of folders.ts with the real tools on a real node, and compares
 * the outcomes with answers.json. `UPDATE=1` records them. Needs Go, Maven and Java 17.
 */

import { execFile, execFileSync, spawn } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import * as lab from '../../lab/cassandra-node.ts'
import { type Connection, countPeersWithTokens, countRows, executeCql } from '../../lab/native-protocol.ts'
import { connectToNewNode } from '../cql/ask-nodes.ts'
import { address, type Files, keyspaceProjects, outageProjects, type Project, projects } from './folders.ts'

const version = '5.0.9'
const here = resolve('test/conformance/migration-tools')
const cache = resolve('.cache/migration-tools')
const home = join(cache, 'projects')
const [host, port] = address.split(':') as [string, string]

function installTools(): void {
  const tool = 'github.com/golang-migrate/migrate/v4/cmd/migrate@v4.18.3'
  execFileSync('go', ['install', '-tags', 'cassandra', tool], {
    env: { ...process.env, GOBIN: cache },
    stdio: 'inherit',
  })
  const goal = ['dependency:copy-dependencies', `-DoutputDirectory=${cache}/lib`]
  execFileSync('mvn', ['-q', '-B', '-f', join(here, 'pom.xml'), ...goal], { stdio: 'inherit' })
}

/** Migrates one revision of a project, and returns the tool's error if it fails. */
type Migrate = (keyspace: string, files: Files) => Promise<string | undefined>

/** The driver's pauses would take most of the time, and its timeouts are too short for a busy machine. */
const driverSettings = [
  'advanced.netty.io-group.shutdown.quiet-period=0',
  'advanced.netty.admin-group.shutdown.quiet-period=0',
  'advanced.metadata.schema.debouncer.window=10ms',
  'advanced.connection.init-query-timeout=60s',
  'basic.request.timeout=60s',
]

function startTools(): Migrate {
  const options = ['-Xmx400m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', lab.skipVerificationOption]
  const properties = driverSettings.map(setting => `-Ddatastax-java-driver.${setting}`)
  const program = ['-cp', `${cache}/lib/*:.`, join(here, 'RunTools.java'), host, port]
  const java = spawn('java', [...options, ...properties, ...program], { cwd: home })
  lab.trackProcess(java)
  let errorOutput = ''
  java.stderr.on('data', data => {
    errorOutput = `${errorOutput}${data}`.slice(-2000)
  })
  const lines = createInterface({ input: java.stdout })[Symbol.asyncIterator]()
  return async (keyspace, files) => {
    const folder = join(home, keyspace)
    rmSync(folder, { recursive: true, force: true })
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text)
    }
    if (files.Makefile) return runCommand(files.Makefile.split('\t')[1]!, folder)
    java.stdin.write(`${keyspace}\n`)
    for (let line = await lines.next(); !line.done; line = await lines.next())
      if (line.value.startsWith('> ')) return line.value === '> ok' ? undefined : line.value.slice(2)
    throw new Error(`The tools exited: ${errorOutput}`)
  }
}

const runCommand = (command: string, cwd: string): Promise<string | undefined> =>
  promisify(execFile)('sh', ['-c', `${cache}/${command}`], { cwd }).then(
    () => undefined,
    ({ stderr }) => String(stderr),
  )

const createKeyspace = (node: Connection, name: string, factor: number) =>
  executeCql(
    node,
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${factor}}`,
  )

async function askOutcome(
  node: Connection,
  migrate: Migrate,
  { name, keyspace, base, files }: Project,
): Promise<string> {
  await createKeyspace(node, keyspace, 1)
  const baseError = base && (await migrate(keyspace, base))
  if (baseError) throw new Error(`The base of "${name}" fails: ${baseError}`)
  const error = await migrate(keyspace, files)
  const column = `keyspace_name = '${keyspace}' AND table_name = 'orders' AND column_name = 'total'`
  const isApplied = (await countRows(node, `system_schema.columns WHERE ${column}`, 'ONE')) > 0
  await executeCql(node, `DROP KEYSPACE ${keyspace}`)
  if (error) console.log(`${name}: ${error.replace(/\s+/g, ' ').slice(0, 400)}`)
  if (error) return 'fails'
  return isApplied ? 'works' : 'skips'
}

async function askReplication(node: Connection, migrate: Migrate, { keyspace, files }: Project): Promise<string> {
  const error = await migrate(keyspace, files)
  if (error) return error
  const query = `SELECT JSON replication FROM system_schema.keyspaces WHERE keyspace_name = '${keyspace}'`
  const reply = (await executeCql(node, query)).toString('latin1')
  const { replication } = JSON.parse(reply.slice(reply.indexOf('{"replication"')))
  return `${replication.class.split('.').at(-1)} ${replication.replication_factor ?? replication.dc1}`
}

/** Applies each project on two nodes, stops one, and runs the tool again with nothing left to migrate. */
async function askDuringOutage(node: Connection, migrate: Migrate): Promise<Record<string, string>> {
  const second = { name: 'second', address: '127.0.77.2', datacenter: 'dc1', rack: 'r1', tokens: [1000n] }
  const child = lab.startNode(version, cache, second, { seeds: [host], jmxPort: 17978 })
  ;(await lab.connectWhenReady(second.address, child)).close()
  await lab.waitUntil('the second node has joined', async () => (await countPeersWithTokens(node)) === 1)
  for (const { keyspace, files } of outageProjects) {
    await createKeyspace(node, keyspace, 2)
    await lab.waitUntil(`${keyspace} is migrated`, async () => (await migrate(keyspace, files)) === undefined)
  }
  await lab.stopNode(child)
  const outcomes: Record<string, string> = {}
  for (const { name, keyspace, files } of outageProjects) {
    const error = await migrate(keyspace, files)
    outcomes[name] = error === undefined ? 'works' : (/Cannot achieve consistency level \w+/.exec(error)?.[0] ?? error)
  }
  return outcomes
}

installTools()
mkdirSync(home, { recursive: true })
const answers = await lab.withNodes(async () => {
  const node = await connectToNewNode(version)
  const migrate = startTools()
  const outcomes: Record<string, string> = {}
  for (const project of keyspaceProjects) outcomes[project.name] = await askReplication(node, migrate, project)
  for (const project of projects) outcomes[project.name] = await askOutcome(node, migrate, project)
  Object.assign(outcomes, await askDuringOutage(node, migrate))
  node.close()
  return outcomes
})
const path = join(here, 'answers.json')
if (process.env.UPDATE) writeFileSync(path, `${JSON.stringify(answers, null, 2)}\n`)
const recorded: Record<string, string> = JSON.parse(readFileSync(path, 'utf8'))
const changed = Object.keys(answers).filter(name => answers[name] !== recorded[name])
for (const name of changed) console.log(`DIFFERS ${name}: ${answers[name]} instead of ${recorded[name]}`)
console.log(`${changed.length} of ${Object.keys(answers).length} recorded answers differ from the tools`)
process.exit(changed.length === 0 ? 0 : 1)
