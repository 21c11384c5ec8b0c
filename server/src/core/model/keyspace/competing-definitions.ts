/** A keyspace for which several replication maps compete: its readings, and what to tell the user about them. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import { unknown } from '../../source/fact.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { getEmbedding, listOriginFiles } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlMapValue, findCqlProperty } from '../../validation/cql/replication-map.ts'
import type { Cluster, Keyspace, PossibleReplication } from '../cluster/cluster.ts'
import type { ToolRun } from './tool-runs.ts'

/** Lists the keyspace once for each map that may be in effect. That is usually just the keyspace itself. */
export const listPossibleKeyspaces = memoize((keyspace: Keyspace): readonly Keyspace[] => {
  const { rivals = [] } = keyspace
  if (!rivals.some(isInScript)) return [keyspace]
  return rivals.map(rival => ({ ...keyspace, ...toDefinition(rival), rivals: undefined }))
})

/** A program may also compute a map, so its statements alone are no full list of the possibilities. */
const isInScript = ({ statement }: PossibleReplication): boolean => !getEmbedding(statement.span.file)

type Definition = Pick<Keyspace, 'replication' | 'statement' | 'nameSpan' | 'rivals'>

const toDefinition = ({ statement, replication }: PossibleReplication): Definition => ({
  replication,
  statement: statement.span,
  nameSpan: statement.name!.span,
})

export const listRivalFiles = (rivals: readonly PossibleReplication[] = []): readonly string[] =>
  unique(rivals.map(({ statement }) => listOriginFiles(statement.span.file)[0]!.path)).toSorted()

/**
 * Lists the scripts that compete for a keyspace. Only that keyspace is in doubt, which its unknown replication says.
 */
export function listCompetingScripts({ name, rivals, cluster }: Keyspace): readonly NotAnalyzed[] {
  if (!cluster || !rivals?.some(isInScript)) return []
  const reason = `Another script gives keyspace \`${name}\` a different replication. ${adviseOnRivals(rivals, cluster)}.`
  return listRivalFiles(rivals).map(file => ({ file, reason, affects: ['settings'] }))
}

/** Returns a clause, followed by advice. */
export function describeRivals(rivals: readonly PossibleReplication[], cluster: Cluster | undefined): string {
  const help = cluster ? `. ${adviseOnRivals(rivals, cluster)}` : ''
  return `statements in ${formatList(listRivalFiles(rivals), 3)} set different replication${help}`
}

export function adviseOnRivals(rivals: readonly PossibleReplication[], { name }: Cluster): string {
  if (!rivals.some(rival => isInScript(rival) && rival.statement.kind === 'alter-keyspace'))
    return `List the right one under \`clusters.${name}.schemas\` in foretell.yaml`
  const optional = listRivalFiles(rivals.filter(({ isOptional }) => isOptional))
  return optional.length > 0
    ? `To show whether ${formatList(optional, 3)} took effect, add the output of \`nodetool describecluster\``
    : 'Number the scripts in one folder in the order in which they ran, or add the output of `nodetool describecluster`'
}

/** Returns the only possible definition, or one with an unknown replication if several compete. */
export function resolveCompetingDefinitions(
  rivals: readonly PossibleReplication[],
  cluster: Cluster | undefined,
): Definition | undefined {
  const first = rivals[0] && toDefinition(rivals.find(({ isOptional }) => !isOptional) ?? rivals[0])
  return first && rivals.length > 1 ? { ...first, rivals, replication: toUnknown(first, rivals, cluster) } : first
}

function toUnknown(
  { replication }: Definition,
  rivals: readonly PossibleReplication[],
  cluster: Cluster | undefined,
): CqlReplication {
  const { span } = replication
  const rf = unknown(describeRivals(rivals, cluster), span)
  const strategies = new Set(rivals.map(({ statement }) => readStrategy(statement)))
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
