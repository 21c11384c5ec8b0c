/** An index of everything in a workspace that defines or changes a table, from which queries get their tables. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { getSpanText } from '../../source/span.ts'
import { parseIndexDefinition } from '../../syntax/cql/definitions.ts'
import { stripCqlCommentsAndStrings } from '../../syntax/cql/detection.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { hasSchemaCandidateExtension, isNumberedSql, mentionsCqlSchema } from '../../syntax/cql/schema-candidates.ts'
import { hasCqlExtension } from '../../syntax/cql/script-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { listProgramTables, summarizeColumnList } from './program-tables.ts'
import { isNumberedScript } from './schema-scripts.ts'
import type { SelectedKeyspaces } from './scripted-operations.ts'
import { listPlacedOperations, listScriptedOperations, type ScriptedOperation } from './scripted-operations.ts'

export interface TableCatalog {
  /** The files that say something about tables, and all numbered ones. */
  readonly files: readonly ParsedFile[]
  readonly selected: SelectedKeyspaces
  /** The other files of the workspace are unknown, as with `--isolated`. */
  readonly isPartial?: boolean
}

/** This is cheap, because the tables are replayed only when a query asks for them. */
export function createTableCatalog(
  files: readonly ParsedFile[],
  selected: SelectedKeyspaces = new Map(),
): TableCatalog {
  return { files: files.filter(belongsInCatalog), selected }
}

/** Returns the catalog with an edited version of a file, which is the same one if the file has only queries. */
export function replaceCatalogFile(catalog: TableCatalog, edited: ParsedFile): TableCatalog {
  const others = catalog.files.filter(({ file }) => file.path !== edited.file.path)
  return others.length === catalog.files.length && !belongsInCatalog(edited)
    ? catalog
    : { ...catalog, files: [...others, edited].filter(belongsInCatalog) }
}

/** A migration fills its place in the history even if it changes no table, or is a program. */
function belongsInCatalog(parsed: ParsedFile): boolean {
  const { path } = parsed.file
  const isScript = parsed.kind === 'cql' || hasCqlExtension(path) || hasSchemaCandidateExtension(path)
  return (isScript && isNumberedScript(path)) || saysSomethingAboutTables(parsed)
}

const changesDefaultIndex = memoize((parsed: ParsedFile): boolean => {
  const root = parsed.kind === 'cassandra-yaml' ? parsed.root : undefined
  const value = root?.kind === 'mapping' ? findYamlEntry(root, 'default_secondary_index')?.value : undefined
  return value !== undefined && !getSpanText(value.span).includes('legacy_local_table')
})

export function saysSomethingAboutTables(parsed: ParsedFile): boolean {
  if (parsed.kind === 'cassandra-yaml') return changesDefaultIndex(parsed)
  if (parsed.kind === 'cql' && listScriptedOperations(parsed).some(({ verb }) => verb !== 'truncate')) return true
  return listUnreplayedNames(parsed).length > 0 || listProgramTables(parsed.file).length > 0
}

const changePattern =
  /\b(?:alter\s+(?:table|columnfamily|type)|(?:create|custom|search|replace)\s+(?:index|function|aggregate))\s/gi

/** A program may assemble a name from several strings, so every word up to the next clause counts. */
const listLeadingNames = (text: string): readonly string[] =>
  text
    .slice(0, 200)
    .toLowerCase()
    .split(/[(;]|\b(?:add|drop|rename|with)\b/, 1)[0]!
    .match(/\w+/g) ?? []

/** Finds the names after ALTER TABLE, ALTER TYPE, CREATE INDEX and CREATE FUNCTION in any text. */
const listChangedNames = (text: string): readonly string[] =>
  [...text.matchAll(changePattern)].flatMap(({ index, 0: keywords }) =>
    listLeadingNames(text.slice(index + keywords.length)),
  )

/** Lists the tables that a program creates with other columns than a script. */
function listRedefinedNames(
  { file }: ParsedFile,
  operationsByTable: CatalogIndex['operationsByTable'],
): readonly string[] {
  return listProgramTables(file).flatMap(({ text, columns }) => {
    const isRepeated = ({ verb, span }: ScriptedOperation) =>
      verb === 'create' && columns !== undefined && summarizeColumnList(getSpanText(span)) === columns
    return listLeadingNames(text).filter(name => !operationsByTable.get(name)?.some(isRepeated))
  })
}

/** Lists the tables, types and functions that a file changes with statements that are not replayed. */
const listUnreplayedNames = memoize((parsed: ParsedFile): readonly string[] => {
  const { path, text } = parsed.file
  // The migrations of an SQL database often have the same table names.
  if (parsed.kind === 'unrecognised' && isNumberedSql(path) && !mentionsCqlSchema(path, text)) return []
  if (parsed.kind === 'unrecognised' || parsed.kind === 'image-script') return listChangedNames(text)
  if (parsed.kind !== 'cql') return []
  const replayed = new Set(
    listScriptedOperations(parsed)
      .filter(operation => operation.objectKind !== 'index' || parseIndexDefinition(operation))
      .map(({ span }) => span.start),
  )
  const { file, statements } = parsed
  if (listChangedNames(file.text).length === 0) return []
  return [...statements.map(({ span }) => span), ...listQueryRanges(parsed)].flatMap(({ start, end }) => {
    // A statement without its `;` includes the next one.
    const own = file.text.slice(replayed.has(start) ? start + 'CREATE CUSTOM'.length : start, end)
    return listChangedNames(own).length > 0 ? listChangedNames(stripCqlCommentsAndStrings(own)) : []
  })
})

interface CatalogIndex {
  /** The operations on each table or view and on its indexes, by the table's name, in any keyspace. */
  readonly operationsByTable: ReadonlyMap<string, readonly ScriptedOperation[]>
  /** The operations that can affect any table: those on types, and the removal of indexes and keyspaces. */
  readonly sharedOperations: readonly ScriptedOperation[]
  /** A template chooses the table of some change, so it may apply to any table. */
  readonly hasTemplatedChange: boolean
  /** Some node gives an index without a class another class than the legacy one. */
  readonly hasOtherDefaultIndex: boolean
  /** In lowercase. */
  readonly unreplayedNames: ReadonlySet<string>
  /** The names near a CREATE TABLE of a program, in lowercase. */
  readonly programNames: ReadonlySet<string>
}

export const indexTableCatalog = memoize(({ files, selected }: TableCatalog): CatalogIndex => {
  const operationsByTable = new Map<string, ScriptedOperation[]>()
  const sharedOperations: ScriptedOperation[] = []
  for (const operation of files.flatMap(parsed =>
    parsed.kind === 'cql' ? listPlacedOperations(parsed, selected) : [],
  )) {
    const { verb, objectKind, name, role } = operation
    if (role !== 'forward' || verb === 'truncate') continue
    if (objectKind === 'table' || objectKind === 'view') addToGroup(operationsByTable, name.value, operation)
    else if (objectKind === 'type' || verb === 'drop') sharedOperations.push(operation)
    else if (objectKind === 'index')
      addToGroup(operationsByTable, parseIndexDefinition(operation)?.table.text ?? '', operation)
  }
  const hasTemplatedChange = [...operationsByTable].some(
    ([name, operations]) =>
      containsPlaceholder(name) &&
      operations.every(({ verb, objectKind }) => verb === 'alter' || objectKind === 'index'),
  )
  return {
    operationsByTable,
    sharedOperations,
    hasTemplatedChange,
    programNames: new Set(
      files.flatMap(({ file }) => listProgramTables(file).flatMap(({ text }) => listLeadingNames(text))),
    ),
    hasOtherDefaultIndex: files.some(changesDefaultIndex),
    unreplayedNames: new Set(
      files.flatMap(parsed => [...listUnreplayedNames(parsed), ...listRedefinedNames(parsed, operationsByTable)]),
    ),
  }
})
