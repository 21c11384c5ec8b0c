/** Occurrences of table and view names in the statements that create, alter or drop them, across all schemas. */

import { memoize } from '../../cache/memoize.ts'
import type { Span } from '../../source/span.ts'
import { type CqlStatement, isTableStatement, type ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { getUnquotedCqlSpan, resolveKeyspaceName } from './cursor-context.ts'

interface TableOccurrence {
  /**
   * A key made of the keyspace and the table name. If no statement names the keyspace, the file's path stands in for
   * it.
   */
  readonly tableKey: string
  readonly span: Span
  readonly isDefinition: boolean
}

const getTableOccurrences = memoize((parsed: ParsedCql): readonly TableOccurrence[] =>
  parsed.statements.flatMap(statement => findOccurrenceInStatement(parsed, statement) ?? []),
)

function findOccurrenceInStatement(parsed: ParsedCql, statement: CqlStatement): TableOccurrence | undefined {
  if (!isTableStatement(statement)) return undefined
  const { name, kind } = statement
  if (!name || name.placeholder) return undefined
  const keyspace = resolveKeyspaceName(parsed, statement) ?? `in ${parsed.file.path}`
  return {
    tableKey: `${keyspace}\n${name.text}`,
    span: getUnquotedCqlSpan(name),
    isDefinition: kind.startsWith('create'),
  }
}

/**
 * Finds the occurrence at an offset and all occurrences of the same table. Returns undefined if no table is named at
 * the offset.
 */
export function findTableOccurrences(
  { parsed }: Snapshot,
  path: string,
  offset: number,
): { readonly current: TableOccurrence; readonly all: readonly TableOccurrence[] } | undefined {
  const file = parsed.get(path)
  if (file?.kind !== 'cql') return undefined
  const current = getTableOccurrences(file).find(({ span }) => span.start <= offset && offset <= span.end)
  if (!current) return undefined
  const occurrences = [...parsed.values()].flatMap(candidate =>
    candidate.kind === 'cql' ? getTableOccurrences(candidate) : [],
  )
  return { current, all: occurrences.filter(({ tableKey }) => tableKey === current.tableKey) }
}
