/** Compares the columns that entities name with their tables. */

import type { Located } from '../../source/span.ts'
import { findMappedEntities, type MappedEntity } from '../../syntax/source-code/entities.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { FileSubject } from '../file-subject.ts'
import { indexTableCatalog } from '../keyspace/table-catalog.ts'
import { resolveNamedTable } from '../keyspace/table-lookup.ts'

export interface MissingColumn {
  readonly entity: MappedEntity
  readonly column: Located<string>
  readonly table: QueryTable
}

/** Case is ignored, because the mappers and their versions differ in which names they quote. */
const hasColumn = ({ columns }: QueryTable, name: string): boolean =>
  [...columns.keys()].some(other => other.toLowerCase() === name.toLowerCase())

/** Lists the columns that no definition of a fully known table has. */
export function listMissingColumns({ parsed: { file }, tables }: FileSubject): readonly MissingColumn[] {
  return (tables ? findMappedEntities(file) : []).flatMap(entity => {
    const { sharedOperations, operationsByTable, looseColumns } = indexTableCatalog(tables!)
    const name = operationsByTable.has(entity.table.value) ? entity.table.value : entity.table.value.toLowerCase()
    if (entity.mayBeType && sharedOperations.some(other => other.objectKind === 'type' && other.name.value === name))
      return []
    const { variants } = resolveNamedTable(tables!, name, {
      keyspace: entity.keyspace?.toLowerCase(),
      codePath: file.path,
    })
    const [table] = variants
    if (!table || table.droppedAt) return []
    return entity.columns
      .filter(
        ({ value }) => !looseColumns.has(value.toLowerCase()) && !variants.some(variant => hasColumn(variant, value)),
      )
      .map(column => ({ entity, column, table }))
  })
}
