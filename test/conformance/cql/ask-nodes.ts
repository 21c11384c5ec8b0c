/**
 * Runs the scripts of schemas.json on a real node of each version. Columns, indexes and views are validated against
 * the existing schema, so the jars alone cannot answer for them.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connectWhenReady, skipGossipWaitOption, startNode, withNodes } from '../../lab/cassandra-node.ts'
import { type Connection, executeCql } from '../../lab/native-protocol.ts'

/** A letter per version, the script, and the error of the newest version that rejects it. */
export type SchemaRecording = readonly [results: string, script: string, error?: string]

const recordingPath = 'test/conformance/cql/schemas.json'
const node = { name: 'schema', address: '127.0.77.1', datacenter: 'dc1', rack: 'r1', tokens: [0n] }
const javaOptions = [
  skipGossipWaitOption,
  '-Dcassandra.test.flush_local_schema_changes=false',
  '-Dcassandra.unsafesystem=true',
  // A string for an inet column must not cause a DNS query.
  '-Djdk.net.hosts.file=/etc/hosts',
]

/**
 * Returns whether the nodes agree with the recording. With `update`, it rewrites the recording after each version.
 * `selected` limits the run to some of the versions, and an empty list selects all.
 */
export async function askNodes(
  versions: readonly string[],
  selected: readonly string[],
  update: boolean,
): Promise<boolean> {
  let rows = JSON.parse(readFileSync(recordingPath, 'utf8')) as SchemaRecording[]
  const scripts = rows.map(([, script]) => script)
  let agrees = true
  for (const [position, version] of versions.entries()) {
    if (selected.length > 0 && !selected.includes(version)) continue
    const errors = await withNodes(() => runScripts(version, scripts))
    const recorded = rows.map((row, i) => recordResponse(row, position, errors[i]))
    const changed = recorded.filter(([results], i) => results !== rows[i]![0])
    console.log(`${version}: ${changed.length} of ${rows.length} recorded results differ from the node`)
    agrees &&= changed.length === 0
    rows = recorded
    if (update) writeFileSync(recordingPath, `[\n${rows.map(row => JSON.stringify(row)).join(',\n')}\n]\n`)
  }
  return agrees
}

function recordResponse(
  [earlier, script, earlierError]: SchemaRecording,
  position: number,
  error: string | undefined,
): SchemaRecording {
  const results = `${earlier.slice(0, position)}${error === undefined ? 'a' : 'r'}${earlier.slice(position + 1)}`
  const newestError = results.lastIndexOf('r') === position ? error : earlierError
  return newestError !== undefined && results.includes('r') ? [results, script, newestError] : [results, script]
}

/** Starts a node that allows views and SASI. Call it inside `withNodes`. */
export function connectToNewNode(version: string): Promise<Connection> {
  const hasOldNames = version.startsWith('3.') || version.startsWith('4.0')
  const settings = hasOldNames
    ? ['enable_materialized_views: true', 'enable_sasi_indexes: true']
    : ['materialized_views_enabled: true', 'sasi_indexes_enabled: true']
  // On a busy machine, 6.0 does not start if its first write to the metadata log times out.
  const timeouts = hasOldNames
    ? []
    : ['write_request_timeout: 60s', 'read_request_timeout: 60s', 'cas_contention_timeout: 60s']
  const home = join(process.cwd(), '.cache/conformance-cql', version)
  const child = startNode(version, home, node, {
    seeds: [node.address],
    jmxPort: 17977,
    settings: [...settings, ...timeouts],
    javaOptions,
  })
  return connectWhenReady(node.address, child)
}

async function runScripts(version: string, scripts: readonly string[]): Promise<(string | undefined)[]> {
  const connection = await connectToNewNode(version)
  const errors: (string | undefined)[] = []
  for (const [i, script] of scripts.entries()) errors.push(await runScript(connection, `k${i}`, script))
  connection.close()
  return errors
}

export async function useNewKeyspace(connection: Connection, keyspace: string): Promise<void> {
  const replication = "{'class': 'SimpleStrategy', 'replication_factor': 1}"
  await executeCql(connection, `CREATE KEYSPACE ${keyspace} WITH replication = ${replication}`)
  await executeCql(connection, `USE ${keyspace}`)
}

/** Runs a script in a keyspace of its own, and returns the first error. */
async function runScript(connection: Connection, keyspace: string, script: string): Promise<string | undefined> {
  await useNewKeyspace(connection, keyspace)
  for (const statement of script.split(';').filter(text => text.trim() !== '')) {
    const reply = await connection.query(statement, 'ONE')
    if (reply.kind === 'error') return reply.message.replaceAll(keyspace, 'ks').slice(0, 160)
  }
  return undefined
}
