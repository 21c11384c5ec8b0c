/** Compares the columns that entities name with their tables. */

import type { Located } from '../../source/span.ts'
import type { ColumnDefinition } from '../../syntax/cql/definitions.ts'
import { type EntityField, findMappedEntities, type MappedEntity } from '../../syntax/source-code/entities.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { FileSubject } from '../file-subject.ts'
import { indexTableCatalog, type TableCatalog } from '../keyspace/table-catalog.ts'
import { resolveNamedTable } from '../keyspace/table-lookup.ts'
import type { EntityMapping } from './entity-mapping.ts'

export interface MissingColumn {
  readonly entity: MappedEntity
  readonly column: Located<string>
  /** The name is in an annotation, and is not that of the field. */
  readonly isStated: boolean
  readonly table: QueryTable
}

export const toComparableName = (name: string): string => name.toLowerCase().replaceAll('_', '')

/** Case is ignored, because mappers differ in which names they quote. Naming strategies also add underscores. */
export function findColumn(
  { columns }: QueryTable,
  { column, isStated }: EntityField,
  { hasNamingStrategy }: EntityMapping,
): ColumnDefinition | undefined {
  if (!column) return undefined
  const find = (normalize: (name: string) => string) =>
    [...columns.values()].find(({ name }) => normalize(name) === normalize(column.value))
  return find(name => name.toLowerCase()) ?? (isStated || !hasNamingStrategy ? undefined : find(toComparableName))
}

/** Lists the definitions of an entity's table, or none if that is not fully known. */
export function listEntityTables(
  { table, keyspace, mayBeType, path }: MappedEntity,
  catalog: TableCatalog,
): readonly QueryTable[] {
  const { sharedOperations, operationsByTable } = indexTableCatalog(catalog)
  if (!table || (!table.isStated && (catalog.mapping.hasOwnNaming || catalog.mapping.createsTables))) return []
  const similar = table.isStated
    ? []
    : [...operationsByTable.keys()].filter(other => toComparableName(other) === toComparableName(table.name))
  const name = [table.name, table.name.toLowerCase(), ...similar].find(other => operationsByTable.has(other))
  if (!name || (mayBeType && sharedOperations.some(other => other.objectKind === 'type' && other.name.value === name)))
    return []
  const { variants } = resolveNamedTable(catalog, name, { keyspace: keyspace?.toLowerCase(), codePath: path })
  return variants[0]?.droppedAt ? [] : variants
}

/** Lists the columns that no definition of a fully known table has. */
export function listMissingColumns({
  parsed: { file },
  tables,
}: Pick<FileSubject, 'parsed' | 'tables'>): readonly MissingColumn[] {
  if (!tables) return []
  const { hasOwnNaming, createsTables } = tables.mapping
  return findMappedEntities(file).flatMap(entity => {
    const variants = listEntityTables(entity, tables)
    const loose = [...indexTableCatalog(tables).looseColumns].map(toComparableName)
    return entity.fields
      .filter(
        field =>
          (field.isStated || !(hasOwnNaming || createsTables)) &&
          !variants.some(table => findColumn(table, field, tables.mapping)),
      )
      .flatMap(({ column, isStated }) =>
        column && variants[0] && !loose.includes(toComparableName(column.value))
          ? { entity, column, isStated, table: variants[0] }
          : [],
      )
  })
}
