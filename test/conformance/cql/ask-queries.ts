/** Prepares and executes generated queries on a real node of each version, and compares Foretell with the results. */
import { writeFileSync } from 'node:fs'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { withNodes } from '../../lab/cassandra-node.ts'
import { type Connection, executeCql } from '../../lab/native-protocol.ts'
import { connectToNewNode } from './ask-nodes.ts'
import { compareQueryResults } from './predictions.ts'
import { listSchemaStatements } from './query-schema.ts'
import { generateQueries } from './random-queries.ts'

/** Returns one of the letters in README.md. */
async function askQuery(connection: Connection, query: string): Promise<string> {
  const prepared = await connection.prepare(query)
  if (prepared.kind === 'error')
    return /unconfigured table|(?:table|keyspace) \S+ does not exist/i.test(prepared.message) ? 'n' : 'r'
  // The reply has its kind, the statement's id, flags, and then the number of bind markers.
  if (prepared.body.readInt32BE(10 + prepared.body.readUInt16BE(4)) > 0) return 'p'
  return (await connection.query(query, 'ONE')).kind === 'error' ? 'x' : 'a'
}

function askNode(version: string, queries: readonly string[]): Promise<readonly string[]> {
  return withNodes(async () => {
    const connection = await connectToNewNode(version)
    for (const statement of listSchemaStatements(Number.parseInt(version, 10) >= 5))
      await executeCql(connection, statement)
    const letters: string[] = []
    for (const query of queries) letters.push(await askQuery(connection, query))
    connection.close()
    return letters
  })
}

const recordedCount = 2000

/** Returns whether there was no false error. With `update`, it records the first queries in queries.json. */
export async function askQueries(
  releases: readonly { readonly line: VersionSeries; readonly version: string }[],
  { seed, count, update }: { readonly seed: number; readonly count: number; readonly update: boolean },
): Promise<boolean> {
  const queries = generateQueries(seed, count)
  const results: (readonly string[])[] = []
  let agrees = true
  for (const { line, version } of releases) {
    const letters = await askNode(version, queries)
    const { falseErrors, rejected, reported } = compareQueryResults(queries, letters, line)
    for (const query of falseErrors.slice(0, 20)) console.log(`${version} accepts ${query}`)
    console.log(
      `${version}: ${falseErrors.length} false errors in ${count} queries; ${reported} of ${rejected} rejections reported`,
    )
    agrees &&= falseErrors.length === 0
    results.push(letters)
  }
  const rows = queries
    .slice(0, recordedCount)
    .map((query, i) => JSON.stringify([results.map(letters => letters[i]).join(''), query]))
  if (update) writeFileSync('test/conformance/cql/queries.json', `[\n${rows.join(',\n')}\n]\n`)
  return agrees
}
