/** The statements in a client's code: what each asks of which keyspace, and the profiles that give it its levels. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import { type CqlTableName, listSingleQueries } from '../../syntax/cql/query-tree.ts'
import type { StatementForm } from '../../syntax/source-code/code-statements.ts'
import type { CodeStatement } from '../../syntax/source-code/driver-use.ts'
import { mayBeSql } from '../../syntax/source-code/query-recipient.ts'
import { classifyQuery, type QueryClass } from '../../validation/cql/query/classify-query.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { getClientSource, getPreparation } from '../cluster/prepared-cluster.ts'
import { createTableLookup } from '../keyspace/table-lookup.ts'
import { type Client, type ExecutionProfile, isStated } from './client.ts'
import {
  findTruncatedTable,
  getStatementText,
  isInStatement,
  locateInStatement,
  parseStatement,
} from './statement-text.ts'

export interface ClientStatement {
  readonly code: CodeStatement
  readonly client: Client
  /** The condition of a transaction, or else the first word. */
  readonly span: Span
  readonly queryClass: QueryClass
  readonly table: string | undefined
  /** Undefined if neither the statement nor its session shows it. */
  readonly keyspace: string | undefined
  /** The profile of each of its consistency levels. Empty if they are unknown. */
  readonly profiles: readonly ExecutionProfile[]
  /** The same for its serial levels. */
  readonly serialProfiles: readonly ExecutionProfile[]
}

export const isTransaction = ({ queryClass }: ClientStatement): boolean => queryClass.writeKind === 'transaction'

/** Lists the profiles whose level is set on statements that were not found. */
export const listLooseProfiles = memoize(({ profiles, statements = [] }: Client): readonly ExecutionProfile[] => {
  const bound = new Set(statements.flatMap(({ levels }) => levels))
  return profiles.filter(({ origin }) => origin && !bound.has(origin.span))
})

const indexProfiles = memoize(({ profiles }: Client) => groupBy(profiles, ({ origin }) => origin?.span))

function listProfiles(
  client: Client,
  { levels }: CodeStatement,
  setting: 'consistency' | 'serialConsistency',
): readonly ExecutionProfile[] {
  const [main] = client.profiles
  if (!levels.every(span => indexProfiles(client).has(span))) return []
  const own = levels
    .flatMap(span => indexProfiles(client).get(span)!)
    .filter(({ origin }) => origin!.setting === setting)
  if (own.length > 0) return own
  return setting === 'serialConsistency' && mayChooseLocalSerial(client) ? [] : [main]
}

/** Checks for a serial level elsewhere in the code, or in an execution profile, that may be for any transaction. */
const mayChooseLocalSerial = memoize((client: Client): boolean => {
  const mayBeLocal = ({ serialConsistency: level }: ExecutionProfile) =>
    level.kind === 'unknown' || knownValue(level) === 'LOCAL_SERIAL'
  const others = [...listLooseProfiles(client), ...client.profiles.filter(({ name }) => name !== undefined)]
  return !mayBeLocal(client.profiles[0]) && others.some(mayBeLocal)
})

const hasTable = ({ tables }: Keyspace, table: CqlTableName | undefined): boolean =>
  tables.some(({ name }) => name.value === table?.name.text)

export const isSystemName = (name = ''): boolean => /^system(?:_|$)/.test(name)

const findUsedKeyspace = memoize(({ statements = [] }: Client): string | undefined => {
  const used = statements.flatMap(
    code => /^\s{0,99}use (\w{1,48});?\s{0,99}$/i.exec(getStatementText(code)?.text ?? '')?.[1] ?? [],
  )
  return unique(used).length === 1 ? used[0]!.toLowerCase() : undefined
})

function findKeyspaceName({ keyspaces }: Cluster, client: Client, table: CqlTableName | undefined): string | undefined {
  // A name that no keyspace has may be that of one whose CREATE has a placeholder.
  const isSettled = (name: string | undefined) =>
    isSystemName(name) ||
    keyspaces.some(keyspace => keyspace.name === name) ||
    !keyspaces.some(keyspace => containsPlaceholder(keyspace.name))
  if (table?.keyspace && table.keyspace.kind !== 'placeholder' && isSettled(table.keyspace.text))
    return table.keyspace.text
  const session = knownValue(client.keyspace) ?? [findUsedKeyspace(client)].find(isSettled)
  const [only, second] = keyspaces.filter(keyspace => hasTable(keyspace, table))
  const owner = second ? undefined : only?.name
  return table?.keyspace ? (owner ?? session) : (session ?? owner)
}

const classesByForm: { readonly [F in StatementForm]?: QueryClass } = {
  transaction: { operation: 'write', reach: 'partition', writeKind: 'transaction' },
  batch: { operation: 'write', reach: undefined, writeKind: 'logged-batch' },
  truncate: { operation: 'write', reach: undefined, writeKind: 'plain' },
}

/** No dialect of SQL has the conditions of CQL. Any other query needs the driver's import or a known table. */
function isForCassandra(code: CodeStatement, hasKnownTable: boolean): boolean {
  if (code.form === 'truncate') return isTruncateForCassandra(code, hasKnownTable)
  const { query, error, isErrorUncertain } = parseStatement(code) ?? {}
  const parts = query ? listSingleQueries(query) : []
  if (query && !error ? parts.some(({ clauses }) => clauses.IF) : code.form) return true
  const isValid = parts.some(({ table }) => table) && (!error || isErrorUncertain === true)
  return isValid && !mayBeSql(code.recipient) && (hasKnownTable || code.isBesideDriver)
}

/** SQL has the same statement, and a message can be "Truncate failed". */
function isTruncateForCassandra(code: CodeStatement, hasKnownTable: boolean): boolean {
  const { recipient, isWhole, isBesideDriver, string } = code
  if (mayBeSql(recipient)) return false
  const isStatement = !string || isWhole || getStatementText(code)!.text.includes('TRUNCATE')
  return hasKnownTable || (isStatement && (isBesideDriver || recipient.kind === 'cassandra'))
}

/** A batch has one entry for each of its keyspaces. */
function readStatement(cluster: Cluster, client: Client, code: CodeStatement): readonly ClientStatement[] {
  const { query, error } = parseStatement(code) ?? {}
  const parts = query ? listSingleQueries(query) : []
  const tables = parts.length > 0 ? parts.map(({ table }) => table) : [findTruncatedTable(code)]

  return [...groupBy(tables, table => findKeyspaceName(cluster, client, table))].flatMap(([name, [table]]) => {
    const keyspace = cluster.keyspaces.find(candidate => candidate.name === name)
    const findTable = keyspace && createTableLookup(cluster.tables, { keyspace: name })
    // The code's own form, such as a transaction, decides if the text cannot be parsed or lacks its condition.
    const queryClass =
      code.form && (!query || error || code.hasImportedCondition)
        ? classesByForm[code.form]
        : query && classifyQuery(query, findTable)

    const isKnown = keyspace && table && (hasTable(keyspace, table) || findTable!(table))
    if (!queryClass || !isForCassandra(code, !!isKnown) || isSystemName(name)) return []

    // A transaction is shown at its IF clause, and any other statement at its verb.
    const span = locateInStatement(code, parts.find(({ clauses }) => clauses.IF)?.clauses.IF ?? query?.verb)
    return {
      code,
      client,
      // Several statements may share a constant.
      span: isInStatement(code, span) ? span : code.span,
      queryClass,
      table: (parts.length <= 1 && table?.name.kind !== 'placeholder' && table?.name.text) || undefined,
      keyspace: name,
      profiles: listProfiles(client, code, 'consistency'),
      serialProfiles: listProfiles(client, code, 'serialConsistency'),
    }
  })
}

const indexStatements = memoize((cluster: Cluster) =>
  memoize((client: Client) => (client.statements ?? []).flatMap(code => readStatement(cluster, client, code))),
)

export const listClientStatements = (cluster: Cluster, client: Client): readonly ClientStatement[] =>
  indexStatements(getClientSource(cluster))(client)

/**
 * Checks whether the code shows that no request is sent at the driver's default of LOCAL_ONE. Any other default level
 * was chosen for some requests, so it counts even if they are not found. A strict result counts both, because code
 * that was not read may use the session.
 */
export function leavesDefaultUnused(cluster: Cluster, client: Client): boolean {
  const { setsEveryLevel, format, profiles, statements = [] } = client
  if (getPreparation(cluster).purpose === 'strict' || !setsEveryLevel || (format !== 'hocon' && format !== 'code'))
    return false
  const found = listClientStatements(cluster, client)
  const hasOwnLevel = (statement: ClientStatement): boolean =>
    !statement.code.form &&
    !isTransaction(statement) &&
    statement.keyspace !== undefined &&
    statement.profiles.some(({ origin, consistency }) => origin && isStated(consistency))
  const isDefault = knownValue(profiles[0].consistency) === 'LOCAL_ONE' && !isStated(profiles[0].serialConsistency)
  return isDefault && found.length > 0 && found.length >= statements.length && found.every(hasOwnLevel)
}

/** Checks whether an answer leaves out the serial level of a session, because no statement has a condition. */
export function leavesSerialUnused(cluster: Cluster, client: Client): boolean {
  const { showsEveryRequest, format, profiles, statements = [] } = client
  if (getPreparation(cluster).purpose !== 'answer' || !showsEveryRequest || (format !== 'hocon' && format !== 'code'))
    return false
  const { serialConsistency } = profiles[0]
  if (serialConsistency.kind !== 'known' || !serialConsistency.span) return false
  const found = listClientStatements(cluster, client)
  // In `f"UPDATE … {condition}"`, a condition may be what is filled in.
  const isPlain = (statement: ClientStatement): boolean => {
    const { error, query } = parseStatement(statement.code) ?? {}
    return query !== undefined && !error && !isTransaction(statement) && !statement.code.extension?.isExtended
  }
  return found.length > 0 && found.length >= statements.length && found.every(isPlain)
}

const indexKeyspaces = memoize((statements: readonly ClientStatement[]) => {
  const byLevel = new Map<Span | 'all', Set<string | undefined>>()
  for (const { code, keyspace } of statements)
    for (const level of ['all' as const, ...code.levels])
      byLevel.set(level, (byLevel.get(level) ?? new Set<string | undefined>()).add(keyspace))
  return byLevel
})

/** Lists the cluster's keyspaces that the statements of a client use, or only those on which a profile is set. */
export function listStatementKeyspaces(
  cluster: Cluster,
  client: Client,
  profile?: ExecutionProfile,
): readonly string[] {
  const level = profile ? profile.origin?.span : 'all'
  const names = level && indexKeyspaces(listClientStatements(cluster, client)).get(level)
  return names ? cluster.keyspaces.flatMap(({ name }) => (names.has(name) ? name : [])) : []
}
