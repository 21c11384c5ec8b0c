/** Tells applications from probes, migrations and seeding scripts, whose levels say nothing about the real requests. */

import { splitWords } from '../../source/environments.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { type CodeStatement, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Client } from './client.ts'
import { type ClientStatement, isSystemName, listClientStatements } from './client-statements.ts'
import { parseStatement } from './statement-text.ts'

const helperNamePattern =
  /^(?:health(?:check|z)?|probes?|ping|wait|readiness|liveness|smoke|migrat[a-z]{1,5}|seed(?:er|s)?)$/

const isInHelper = ({ file }: Span): boolean =>
  splitWords(baseName(file.path)).some(word => helperNamePattern.test(word)) || /(?:^|\/)migrations\//.test(file.path)

function listQueries(code: CodeStatement): ReturnType<typeof listSingleQueries> {
  const query = parseStatement(code)?.query
  return query ? listSingleQueries(query) : []
}

const isOnSystemTable = (code: CodeStatement): boolean =>
  listQueries(code).some(({ table }) => isSystemName(table?.keyspace?.text))

/** Checks for code that reads only tables such as `system.local`. */
export const isProbe = ({ codeFile, statements = [], showsEveryRequest }: Client): boolean =>
  codeFile !== undefined && showsEveryRequest === true && statements.length > 0 && statements.every(isOnSystemTable)

/**
 * Checks whether a client reads or changes the rows of a keyspace, beyond inserting some. With `countsInserts`, it is
 * enough to insert rows that are not written out in the code.
 */
export function usesTables(cluster: Cluster, client: Client, keyspace: string, countsInserts = false): boolean {
  const { codeFile, isSetupJob } = client
  if (!codeFile) return !isSetupJob
  if (findDriverUse(codeFile)!.baseClass) return true
  const statements = listClientStatements(cluster, client)
  if (statements.length === 0) return isSessionModule(client)
  return statements.some(
    statement =>
      (statement.keyspace ?? keyspace) === keyspace &&
      !isInHelper(statement.code.span) &&
      !/migration|schema_?version|changelog/.test(statement.table ?? '') &&
      (!isInsert(statement) || (countsInserts && hasBoundValues(statement))),
  )
}

/**
 * Checks whether code without statements opens a session for a mapper or for other modules. A script that waits for
 * the cluster looks the same, but sleeps, ends or only reports that it has connected.
 */
function isSessionModule({ codeFile, statements = [], showsEveryRequest }: Client): boolean {
  const { schemaStatements = [], namedFiles = [], span } = findDriverUse(codeFile!)!
  const isScript =
    /(?:^|\/)(?:scripts?|tools|bin|ops)\//.test(span.file.path) ||
    (showsEveryRequest && /\b(?:sleep|exit|shutdown|print|setTimeout)\(/i.test(span.file.text))
  return (
    !isScript &&
    !isInHelper(span) &&
    !statements.some(isOnSystemTable) &&
    schemaStatements.length + namedFiles.length === 0
  )
}

const hasBoundValues = ({ code }: ClientStatement): boolean =>
  listQueries(code).some(({ values }) => values.some(({ kind }) => kind === 'marker' || kind === 'placeholder'))

function isInsert({ code }: ClientStatement): boolean {
  const queries = listQueries(code)
  return queries.length > 0 && queries.every(({ kind }) => kind === 'insert')
}
