/** Where a table or a view is named: in the statements of all schemas that create, change or drop it. */

import { memo } from '../../cache/memo.ts'
import type { Span } from '../../source/span.ts'
import { type CqlStatement, isTableStatement, type ParsedCql } from '../../syntax/cql/file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { bareSpan, keyspaceNameOf } from './places.ts'

interface TablePlace {
  /** Keyspace and name; of a keyspace that no statement names, the file's own. */
  readonly table: string
  readonly span: Span
  readonly defines: boolean
}

const tablePlacesOf = memo((parsed: ParsedCql): readonly TablePlace[] =>
  parsed.statements.flatMap(statement => placeIn(parsed, statement) ?? []),
)

function placeIn(parsed: ParsedCql, statement: CqlStatement): TablePlace | undefined {
  if (!isTableStatement(statement)) return undefined
  const { name, kind } = statement
  if (!name || name.placeholder) return undefined
  const keyspace = keyspaceNameOf(parsed, statement) ?? `in ${parsed.file.path}`
  return { table: `${keyspace}\n${name.text}`, span: bareSpan(name), defines: kind.startsWith('create') }
}

/** The place under an offset and all of the same table; undefined where no table is named. */
export function samePlacesAt(
  { parsed }: Snapshot,
  path: string,
  offset: number,
): { readonly here: TablePlace; readonly all: readonly TablePlace[] } | undefined {
  const file = parsed.get(path)
  if (file?.kind !== 'cql') return undefined
  const here = tablePlacesOf(file).find(({ span }) => span.start <= offset && offset <= span.end)
  if (!here) return undefined
  const places = [...parsed.values()].flatMap(each => (each.kind === 'cql' ? tablePlacesOf(each) : []))
  return { here, all: places.filter(({ table }) => table === here.table) }
}
