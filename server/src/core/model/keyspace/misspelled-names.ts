/**
 * Finds the keyspaces, tables and types that no script creates, while one with almost the same name exists. Any other
 * unknown name may come from another repository.
 */

import { lazy, memoize, memoizeByKey } from '../../cache/memoize.ts'
import { getCqlKeywords } from '../../catalog/cql-keywords.ts'
import { systemKeyspaces } from '../../catalog/cql-replication.ts'
import { cqlTypeByForeignName, cqlTypeBySqlName, cqlTypeChoicesBySqlName } from '../../catalog/cql-schema-errors.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { latestSeries } from '../../catalog/versions/version-series.ts'
import { groupBy } from '../../collections/group-by.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import { flattenCqlType } from '../../syntax/cql/column-type.ts'
import { parseColumnDefinitions, parseIndexDefinition, parseViewDefinition } from '../../syntax/cql/definitions.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import { toStoredName } from '../../syntax/cql/name-parser.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { listSingleQueries } from '../../syntax/cql/query-tree.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { CqlName, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { parseCqlQuery } from '../../validation/cql/grammar/parse-query.ts'
import { isSequential } from '../../validation/cql/schema/replay-schema.ts'
import type { ScriptedOperation } from './scripted-operations.ts'
import { getOperationKeyspace, listScriptedOperations, mayBeIn } from './scripted-operations.ts'
import type { TableCatalog } from './table-catalog.ts'
import { indexTableCatalog } from './table-catalog.ts'
import { getQueryKeyspace } from './table-lookup.ts'

export interface MisspelledName {
  readonly kind: 'keyspace' | 'table' | 'type'
  readonly name: string
  readonly intended: string
  /** Set if the files do not show which of these is meant. */
  readonly choices?: readonly string[] | undefined
  /** The name is misspelled where it is created, and the other statements agree on `intended`. */
  readonly isDefinition?: boolean
  /** The name is right, but the script creates the type only here, further down. */
  readonly laterCreation?: Span
  readonly start: number
  readonly end: number
}

interface NameRange {
  readonly text: string
  readonly start: number
  readonly end: number
}

const getKey = ({ objectKind, name }: ScriptedOperation): string =>
  `${objectKind === 'view' ? 'table' : objectKind} ${name.value}`

const indexScript = memoize((script: ParsedCql) =>
  groupBy(
    listScriptedOperations(script).filter(({ verb }) => verb === 'create'),
    getKey,
  ),
)

interface Creation {
  readonly key: string
  readonly name: string
  /** Of some keyspaces, the catalog has only the name. */
  readonly operation?: ScriptedOperation
}

const indexCatalog = memoize((catalog: TableCatalog) => {
  const operations = catalog.files.flatMap(parsed => (parsed.kind === 'cql' ? listScriptedOperations(parsed) : []))
  const creations: readonly Creation[] = [
    ...[...catalog.keyspaces.values()].flat().map(name => ({ key: `keyspace ${name}`, name })),
    ...[...operations, ...indexTableCatalog(catalog).programOperations]
      .filter(({ verb }) => verb === 'create')
      .map(operation => ({ key: getKey(operation), name: operation.name.value, operation })),
  ]
  return {
    creations: groupBy(creations, ({ key }) => key),
    byKeyspace: groupBy(operations, ({ keyspace }) => keyspace),
  }
})

/** Lists the creations of the objects that an unknown name may stand for. The key is the kind and the name. */
const listSimilar = memoizeByKey((catalog: TableCatalog, key: string): readonly Creation[] => {
  const { creations } = indexCatalog(catalog)
  const prefix = key.slice(0, key.indexOf(' ') + 1)
  const name = key.slice(prefix.length)
  if (catalog.isPartial || creations.has(key) || containsPlaceholder(name)) return []

  // Without double quotes, `NewsFeed` is `newsfeed`, which is not `"NewsFeed"`.
  const isSimilar = (other: string) => other.toLowerCase() === name.toLowerCase() || isTypoOf(name, other)
  const similar = [...creations].flatMap(([other, group]) =>
    other.startsWith(prefix) && isSimilar(other.slice(prefix.length)) ? group : [],
  )
  return similar.length > 0 && indexTableCatalog(catalog).programNames.has(name.toLowerCase()) ? [] : similar
})

const countContents = (catalog: TableCatalog, keyspace: string): number =>
  indexCatalog(catalog).byKeyspace.get(keyspace)?.length ?? 0

/** An empty keyspace beside a missing one that has several tables is the one with the typo. */
const isMisspelledAtCreation = (catalog: TableCatalog, created: string, used: string): boolean =>
  countContents(catalog, created) === 0 && countContents(catalog, used) > 1

function findIntended(
  catalog: TableCatalog,
  kind: MisspelledName['kind'],
  name: string,
  keyspace?: string,
): string | undefined {
  if (isInternalKeyspace(kind === 'keyspace' ? name : (keyspace ?? ''))) return undefined
  const intended = listSimilar(catalog, `${kind} ${name}`).find(
    ({ operation }) => !operation || mayBeIn(operation, keyspace),
  )?.name
  if (kind !== 'keyspace') return intended
  if (intended !== undefined) return isMisspelledAtCreation(catalog, intended, name) ? undefined : intended
  const system = Object.keys(systemKeyspaces).find(other => other.includes('_') && isTypoOf(name, other))
  return system && !indexCatalog(catalog).creations.has(`keyspace ${name}`) ? system : undefined
}

function check(
  catalog: TableCatalog,
  kind: MisspelledName['kind'],
  token: NameRange | undefined,
  keyspace?: string,
): readonly MisspelledName[] {
  const intended = token && findIntended(catalog, kind, token.text, keyspace)
  return intended ? [{ kind, name: token.text, intended, start: token.start, end: token.end }] : []
}

const tablePattern = /\b(?:from|into|update)\s{1,99}("?\w{1,99}"?)(?:\.("?\w{1,99}"?))?/gi

/** The offsets are relative to `text`. Only a query that seems to have such a name is parsed. */
export function findMisspelledQueryNames(
  text: string,
  catalog: TableCatalog,
  series: VersionSeries,
  selected?: string,
): readonly MisspelledName[] {
  const isSuspect = ([, first = '', second]: RegExpMatchArray) =>
    findIntended(catalog, 'table', toStoredName(second ?? first)) ??
    (second && findIntended(catalog, 'keyspace', toStoredName(first)))
  const parsed = [...text.matchAll(tablePattern)].some(isSuspect) ? parseCqlQuery(text, series) : undefined
  return (parsed ? listSingleQueries(parsed.query) : []).flatMap(({ table }) =>
    table
      ? [
          ...check(catalog, 'keyspace', table.keyspace),
          ...check(catalog, 'table', table.name, getQueryKeyspace(table, { keyspace: selected })),
        ]
      : [],
  )
}

export function findMisspelledNames(
  script: ParsedCql,
  catalog: TableCatalog,
  series: VersionSeries,
): readonly MisspelledName[] {
  const inQueries = listQueryRanges(script).flatMap(({ start, end, session }) =>
    findMisspelledQueryNames(script.file.text.slice(start, end), catalog, series, session.keyspace).map(found => ({
      ...found,
      start: start + found.start,
      end: start + found.end,
    })),
  )

  // What the script creates itself needs no index of the catalog, which is rebuilt after each keystroke.
  const checkName = (
    kind: MisspelledName['kind'],
    name: Pick<CqlName, 'text' | 'span'> | undefined,
    keyspace?: string,
  ) =>
    name && !indexScript(script).has(`${kind} ${name.text}`)
      ? check(catalog, kind, { ...name.span, text: name.text }, keyspace)
      : []

  // It is common to drop a table that had a typo in its name.
  const operations = listScriptedOperations(script).filter(({ verb, conditional }) => verb !== 'drop' || !conditional)
  const inOperations = operations.flatMap(operation => {
    const { verb, objectKind, name } = operation
    const keyspace = getOperationKeyspace(operation)
    if (objectKind === 'keyspace' && verb === 'create') return checkCreatedKeyspace(operation, catalog)
    const kind = objectKind === 'keyspace' || objectKind === 'type' ? objectKind : 'table'
    const target =
      verb === 'create' || objectKind === 'index' ? findBaseTable(operation) : { text: name.value, span: name.span }
    return [
      ...checkName('keyspace', findQualifier(operation)),
      ...checkName(kind, target, keyspace),
      ...checkTypes(operation, catalog),
    ]
  })

  const inUses = script.statements.flatMap(each => (each.kind === 'use' ? checkName('keyspace', each.name) : []))
  return [...inUses, ...inOperations, ...inQueries]
}

function findBaseTable(operation: ScriptedOperation): CqlName | undefined {
  if (operation.verb !== 'create') return undefined
  if (operation.objectKind === 'view') return parseViewDefinition(operation)?.baseTable
  return operation.objectKind === 'index' ? parseIndexDefinition(operation)?.table : undefined
}

/** Finds `shop` in `CREATE TABLE shop.orders`. */
function findQualifier({
  keyspace,
  span: { file, start, end },
}: ScriptedOperation): Pick<CqlName, 'text' | 'span'> | undefined {
  const qualifier = [...file.text.slice(start, Math.min(end, start + 200)).matchAll(/ ("?\w{1,99}"?)\./g)].find(
    ([, name]) => toStoredName(name!) === keyspace,
  )
  if (!qualifier) return undefined
  const nameStart = start + qualifier.index + 1
  return { text: keyspace!, span: createSpan(file, nameStart, nameStart + qualifier[1]!.length) }
}

const nativeTypes = lazy(() =>
  [...getCqlKeywords(latestSeries)].flatMap(([word, kind]) => (kind === 'native-type' ? word : [])),
)

function checkTypes(operation: ScriptedOperation, catalog: TableCatalog): readonly MisspelledName[] {
  const { script, span } = operation
  const isKnown = (key: string) => indexScript(script).has(key) || indexCatalog(catalog).creations.has(key)
  return (parseColumnDefinitions(operation) ?? []).flatMap((column, position, columns) => {
    const end = columns[position + 1]?.span.start ?? span.end
    const getTokens = lazy(() => tokenizeCql(span.file.text, column.span.end, end))
    return flattenCqlType(column.type).flatMap(({ kind, name }): readonly MisspelledName[] => {
      if (kind !== 'user' || cqlTypeByForeignName.has(name)) return []
      const laterCreation = findLaterCreation(name, operation, catalog)
      if (!laterCreation && isKnown(`type ${name}`)) return []

      const tokens = getTokens()
      const index = tokens.findIndex(({ text }) => text === name)
      if (index < 0) return []
      const place = { kind: 'type', name, start: tokens[index]!.start, end: tokens[index]!.end } as const
      if (laterCreation) return [{ ...place, intended: name, laterCreation }]

      const similar = findIntended(catalog, 'type', name, getOperationKeyspace(operation))
      const meaning = similar ? { intended: similar } : findNativeType(tokens, index, catalog)
      return meaning ? [{ ...place, ...meaning }] : []
    })
  })
}

function findNativeType(
  tokens: readonly CqlToken[],
  index: number,
  { isPartial }: TableCatalog,
): Pick<MisspelledName, 'intended' | 'choices'> | undefined {
  // `frozen<blog>` cannot mean `blob`.
  if (tokens[index - 2]?.text === 'frozen' || tokens[index - 1]?.text === '.') return undefined
  const name = tokens[index]!.text

  // A script that was not read may create a type with a name from SQL.
  const choices = isPartial ? undefined : cqlTypeChoicesBySqlName.get(name)
  const equivalent = isPartial ? undefined : cqlTypeBySqlName.get(name)
  const intended = choices?.[0] ?? equivalent ?? nativeTypes().find(other => isTypoOf(name, other, 3))
  return intended ? { intended, choices } : undefined
}

/** Finds the CREATE TYPE below a statement that needs it, if nothing else creates the type. */
function findLaterCreation(type: string, operation: ScriptedOperation, catalog: TableCatalog): Span | undefined {
  const { script, span } = operation
  const [first] = indexScript(script).get(`type ${type}`) ?? []
  if (!first || first.span.start <= span.start || first.keyspace !== operation.keyspace) return undefined
  if (catalog.isPartial || operation.role !== 'forward' || !isSequential(script)) return undefined

  const creations = indexCatalog(catalog).creations.get(`type ${type}`) ?? []
  return creations.every(other => other.operation?.script.file.path === script.file.path) ? first.name.span : undefined
}

function checkCreatedKeyspace({ name, script }: ScriptedOperation, catalog: TableCatalog): readonly MisspelledName[] {
  if (listScriptedOperations(script).some(({ keyspace }) => keyspace === name.value)) return []
  const intended = [...indexCatalog(catalog).byKeyspace.keys()].find(
    used =>
      used !== undefined &&
      isMisspelledAtCreation(catalog, name.value, used) &&
      listSimilar(catalog, `keyspace ${used}`).some(other => other.name === name.value),
  )
  const { start, end } = name.span
  return intended ? [{ kind: 'keyspace', name: name.value, intended, isDefinition: true, start, end }] : []
}
