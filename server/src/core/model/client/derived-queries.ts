/** Translates a method of a Spring Data repository, such as `findByEmail`, into the query that it sends. */

import { formatCqlIdentifier } from '../../catalog/cql-keywords.ts'
import { getSpanText } from '../../source/span.ts'
import { type EntityField, findMappedEntities, type MappedEntity } from '../../syntax/source-code/entities.ts'
import type { DerivedMethod } from '../../syntax/source-code/repositories.ts'
import type { QueryTable } from '../../validation/cql/query/query-table.ts'
import type { TableCatalog } from '../keyspace/table-catalog.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import { findColumn, toComparableName } from './checked-entities.ts'

/** If several services have a class of one name, a file means the nearest. */
export function findEntityClass({ mapping }: TableCatalog, name: string, path: string): MappedEntity | undefined {
  const [first, second] = mapping.entityFiles
    .flatMap(file =>
      findMappedEntities(file)
        .filter(({ className }) => className === name)
        .map(entity => ({ entity, nearness: countCommonFolders(file.path, path) + Number(file.path === path) })),
    )
    .sort((a, b) => b.nearness - a.nearness)
  return first?.nearness === second?.nearness ? undefined : first?.entity
}

/** Lists the fields of an entity and of its key class. The field `day` of the key in the field `key` is `keyday`. */
export function listProperties({ fields }: MappedEntity, catalog: TableCatalog, path: string): readonly EntityField[] {
  return fields.flatMap(field => {
    const key = field.column ? undefined : findEntityClass(catalog, field.type, path)
    return key && !key.table ? key.fields.map(inner => ({ ...inner, name: field.name + inner.name })) : field
  })
}

/** By the keyword after a property, in lower case. `#` stands for the column. */
const restrictions: Readonly<Record<string, string>> = {
  '': '# = ?',
  equals: '# = ?',
  true: '# = ?',
  false: '# = ?',
  after: '# > ?',
  greaterthan: '# > ?',
  greaterthanequal: '# >= ?',
  before: '# < ?',
  lessthan: '# < ?',
  lessthanequal: '# <= ?',
  between: '# > ? AND # < ?',
  in: '# IN ?',
  contains: '# CONTAINS ?',
  containing: '# CONTAINS ?',
}
const orderings: Readonly<Record<string, string>> = { '': '#', asc: '# ASC', desc: '# DESC' }

/** Returns undefined if a property or a keyword is not known. */
export function translateMethod(
  { span, allowsFiltering }: DerivedMethod,
  entity: MappedEntity,
  table: QueryTable,
  catalog: TableCatalog,
): string | undefined {
  const properties = listProperties(entity, catalog, span.file.path)

  // One part of the name, such as `AgeGreaterThan`, is the longest property that it starts with, and then a keyword.
  const translate = (part: string, templates: typeof restrictions): string | undefined => {
    const written = toComparableName(part)
    const [property] = properties
      .filter(({ name }) => written.startsWith(toComparableName(name)))
      .sort((a, b) => b.name.length - a.name.length)
    const column = property && findColumn(table, property, catalog.mapping)
    if (!column || (!property.isStated && catalog.mapping.hasOwnNaming)) return undefined

    const keyword = written.slice(toComparableName(property.name).length).replace(/^is/, '')
    // For text, Spring Data writes LIKE instead.
    if (!Object.hasOwn(templates, keyword) || (keyword.startsWith('contain') && column.type.kind !== 'collection'))
      return undefined
    return templates[keyword]!.replaceAll('#', formatCqlIdentifier(column.name))
  }

  // `findByCityAndAgeGreaterThanOrderByNameAsc` has the criteria `City` and `AgeGreaterThan`, and the order `NameAsc`.
  const name = getSpanText(span)
  const [criteria, order] = name.slice(name.search(/By[A-Z]/) + 2).split('OrderBy')
  const where = criteria ? criteria.split(/And(?=[A-Z])/).map(part => translate(part, restrictions)) : []
  const orderBy = order?.split(/(?<=Asc|Desc)(?=[A-Z])/).map(part => translate(part, orderings)) ?? []
  if ([...where, ...orderBy].includes(undefined) || name.includes('Distinct')) return undefined

  const deletes = /^(?:delete|remove)/.test(name)
  return [
    `${deletes ? 'DELETE' : 'SELECT *'} FROM ${formatCqlIdentifier(table.name)}`,
    where.length > 0 && `WHERE ${where.join(' AND ')}`,
    orderBy.length > 0 && !deletes && `ORDER BY ${orderBy.join(', ')}`,
    allowsFiltering && !deletes && 'ALLOW FILTERING',
  ]
    .filter(Boolean)
    .join(' ')
}
