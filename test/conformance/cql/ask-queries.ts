/** Prepares and executes generated queries on a real node of each version, and compares Foretell with the results. */
import { withNodes } from '../../lab/cassandra-node.ts'
import { type Connection, executeCql } from '../../lab/native-protocol.ts'
import { connectToNewNode } from './ask-nodes.ts'
import { listSchemaStatements } from './query-schema.ts'

interface Response {
  /** See README.md. */
  readonly letter: string
  readonly message?: string
}

async function askQuery(connection: Connection, query: string): Promise<Response> {
  const prepared = await connection.prepare(query)
  if (prepared.kind === 'error')
    return {
      letter: /unconfigured table|(?:table|keyspace) \S+ does not exist/i.test(prepared.message) ? 'n' : 'r',
      message: prepared.message,
    }
  // The reply has its kind, the statement's id, flags, and then the number of bind markers.
  if (prepared.body.readInt32BE(10 + prepared.body.readUInt16BE(4)) > 0) return { letter: 'p' }
  const executed = await connection.query(query, 'ONE')
  return executed.kind === 'error' ? { letter: 'x', message: executed.message } : { letter: 'a' }
}

export function askNode(version: string, queries: readonly string[]): Promise<readonly Response[]> {
  return withNodes(async () => {
    const connection = await connectToNewNode(version)
    for (const statement of listSchemaStatements(Number.parseInt(version, 10) >= 5))
      await executeCql(connection, statement)
    const responses: Response[] = []
    for (const query of queries) responses.push(await askQuery(connection, query))
    connection.close()
    return responses
  })
}
