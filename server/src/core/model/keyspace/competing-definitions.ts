/**
 * Handles conflicting definitions of a keyspace. If nothing says which one runs, or runs first, the replication is
 * unknown.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import { unknown } from '../../source/fact.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { getEmbedding, listOriginFiles } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlMapValue, findCqlProperty } from '../../validation/cql/replication-map.ts'
import type { Cluster, Keyspace, KeyspaceStatementExecution } from '../cluster/cluster.ts'
import { listCreatedKeyspaces } from './schema-precedence.ts'
import { isNumberedScript } from './schema-scripts.ts'
import type { ToolRun } from './tool-runs.ts'

/** Returns the files of the competing statements. The result is empty if they agree. */
export function findCompetingSchemaFiles(
  executions: readonly KeyspaceStatementExecution[],
  decidingSpan: Span,
  cluster: Cluster | undefined,
): readonly string[] {
  const all = executions.map(({ statement }) => statement)
  const isInProgram = getEmbedding(decidingSpan.file) !== undefined
  if (!isInProgram && !cluster) return []
  const statements = isInProgram
    ? all.filter(({ span }) => getEmbedding(span.file))
    : listRivalDefinitions(all, cluster!)
  if (new Set(statements.map(normalizeReplication)).size < 2) return []
  return unique(statements.map(({ span }) => listOriginFiles(span.file)[0]!.path))
}

/**
 * Lists the last word of each script that defines a keyspace by itself. The numbered scripts of a folder count as one.
 * A keyspace that nothing creates, such as system_auth, is defined by the scripts that create others.
 */
function listRivalDefinitions(
  statements: readonly CqlKeyspaceStatement[],
  { schemas }: Cluster,
): readonly CqlKeyspaceStatement[] {
  const getPath = ({ span }: CqlKeyspaceStatement) => listOriginFiles(span.file)[0]!.path
  const withReplication = statements.filter(({ properties }) => findCqlProperty(properties, 'replication'))
  const histories = [
    ...groupBy(withReplication, statement =>
      isNumberedScript(getPath(statement)) ? dirName(getPath(statement)) : getPath(statement),
    ).values(),
  ]
  const creating = histories.filter(history => history.some(({ kind }) => kind === 'create-keyspace'))
  const createsOthers = ({ span }: CqlKeyspaceStatement) =>
    schemas.some(schema => schema.file === span.file && listCreatedKeyspaces(schema).length > 0)
  const rivals = creating.length > 0 ? creating : histories.filter(history => history.some(createsOthers))
  // A later script that alters the keyspace settles it, whichever created it.
  return rivals.includes(histories.at(-1)!) ? rivals.map(history => history.at(-1)!) : []
}

/**
 * Lists the scripts that compete for a keyspace. Only that keyspace is in doubt, which its unknown replication says.
 */
export function listCompetingScripts({ name, statements, statement, cluster }: Keyspace): readonly NotAnalyzed[] {
  if (!cluster || getEmbedding(statement.file)) return []
  const reason = `Another script gives keyspace \`${name}\` a different replication. ${adviseOnSchemas(cluster)}.`
  return findCompetingSchemaFiles(statements, statement, cluster).map(file => ({ file, reason, affects: ['settings'] }))
}

const adviseOnSchemas = ({ name }: Cluster): string =>
  `List the right one under \`clusters.${name}.schemas\` in foretell.yaml`

/** Returns `replication`, or an unknown replication if statements compete for the keyspace. */
export function resolveCompetingDefinitions(
  replication: CqlReplication,
  executions: readonly KeyspaceStatementExecution[],
  decidingSpan: Span,
  cluster: Cluster | undefined,
): CqlReplication {
  const files = findCompetingSchemaFiles(executions, decidingSpan, cluster)
  if (files.length === 0) return replication
  const { span } = replication
  const help = cluster ? `. ${adviseOnSchemas(cluster)}` : ''
  const rf = unknown(`statements in ${formatList(files, 3)} set different replication${help}`, span)
  const strategies = new Set(executions.map(({ statement }) => readStrategy(statement)))
  if (strategies.size === 1 && replication.kind === 'simple') return { kind: 'simple', rf, span }
  if (strategies.size === 1 && replication.kind === 'network-topology')
    return { kind: 'network-topology', factors: [], otherDatacenters: rf, span }
  return { kind: 'unrecognised', className: [...strategies].join(' or '), span }
}

function readStrategy({ properties }: CqlKeyspaceStatement): string {
  const value = findCqlProperty(properties, 'replication')?.value
  const strategy = value?.kind === 'map' ? findCqlMapValue(value, 'class') : value
  return strategy?.text.split('.').at(-1) ?? 'unknown'
}

/** Returns a key that is equal for replication maps that differ only in order, quoting or the package of the class. */
export function normalizeReplication(statement: CqlKeyspaceStatement): string {
  const value = findCqlProperty(statement.properties, 'replication')?.value
  if (value?.kind !== 'map') return value ? getSpanText(value.span) : ''
  const options = value.entries.filter(({ key }) => key.text !== 'class')
  return [readStrategy(statement), ...options.map(({ key, value }) => `${key.text}:${value?.text}`).sort()].join()
}

/**
 * Finds the CREATE KEYSPACE that a tool gets ahead of. That does no harm if the statement has IF NOT EXISTS, and either
 * asks for the same replication or is followed by an ALTER.
 */
export function findPreemptedCreation({
  name,
  statement: deciding,
  statements,
  toolRuns,
}: Pick<Keyspace, 'name' | 'statement' | 'statements' | 'toolRuns'>):
  | { readonly run: ToolRun; readonly statement: CqlKeyspaceStatement }
  | undefined {
  const run = toolRuns?.find(({ createdKeyspaces }) => createdKeyspaces.includes(name))
  const statement = statements.find(({ statement }) => statement.kind === 'create-keyspace')?.statement
  if (!run || !statement) return undefined
  const isLost =
    statement.span === deciding && normalizeReplication(statement) !== 'SimpleStrategy,replication_factor:1'
  return isLost || !statement.conditional ? { run, statement } : undefined
}
