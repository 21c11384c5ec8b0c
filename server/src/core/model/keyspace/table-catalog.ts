/** An index of everything in a workspace that defines or changes a table, from which queries get their tables. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { prepareInSteps, type Task } from '../../control-flow/task.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { removeCommentLines } from '../../syntax/comments/comment-lines.ts'
import { getTargetName, parseIndexDefinition } from '../../syntax/cql/definitions.ts'
import { getLanguageSigns, stripCqlCommentsAndStrings } from '../../syntax/cql/detection.ts'
import { listQueryRanges } from '../../syntax/cql/query-ranges.ts'
import { hasSchemaCandidateExtension, mentionsCqlSchema } from '../../syntax/cql/schema-candidates.ts'
import { hasCqlExtension } from '../../syntax/cql/script-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { type EntityMapping, readEntityMapping } from '../client/entity-mapping.ts'
import { isApplicationFile, isForTests, type PurposeLookup } from '../joins/file-purpose.ts'
import { collectDatabaseSigns, type DatabaseSigns, isSqlScript } from '../joins/query-recipients.ts'
import { listSynchronizedTables } from './model-tables.ts'
import { hasProgramSchema, readProgramSchema } from './program-tables.ts'
import { isNumberedScript } from './schema-scripts.ts'
import type { SelectedKeyspaces } from './scripted-operations.ts'
import { listPlacedOperations, listScriptedOperations, type ScriptedOperation } from './scripted-operations.ts'

export interface TableCatalog {
  /** The files that say something about tables, and all numbered ones. */
  readonly files: readonly ParsedFile[]
  /** The names of the keyspaces that scripts create, by path. An edit of their replication changes nothing here. */
  readonly keyspaces: ReadonlyMap<string, readonly string[]>
  readonly selected: SelectedKeyspaces
  /** The paths of vendored and generated code. It may change a table, but defines none. */
  readonly foreignPrograms: readonly string[]
  readonly mapping: EntityMapping
  readonly signs: DatabaseSigns
  /** The other files of the workspace are unknown, as with `--isolated`. */
  readonly isPartial?: boolean
}

/** A test creates its tables in a cluster of its own. */
const omitTests = (files: readonly ParsedFile[], getPurpose: PurposeLookup): readonly ParsedFile[] =>
  files.filter(({ file: { path } }) => !(detectProgrammingLanguage(path) && isForTests(getPurpose(path))))

/** Reads in steps the source code that the first `createTableCatalog` would read at once. */
export const prepareTableCatalog = (files: readonly ParsedFile[], getPurpose: PurposeLookup): Task<void> =>
  prepareInSteps(omitTests(files, getPurpose), 'checking files', getOwnSigns)

const getOwnSigns = memoize((parsed: ParsedFile) => collectDatabaseSigns([parsed]))

/** This is cheap, because the tables are replayed only when a query asks for them. */
export function createTableCatalog(
  files: readonly ParsedFile[],
  {
    selectedKeyspaces: selected = new Map(),
    getPurpose = () => 'real',
  }: { readonly selectedKeyspaces?: SelectedKeyspaces; readonly getPurpose?: PurposeLookup } = {},
): TableCatalog {
  const keyspaces = new Map(files.flatMap(listKeyspaceEntries))
  const used = omitTests(files, getPurpose)
  const mapping = readEntityMapping(files.flatMap(({ file }) => (isForTests(getPurpose(file.path)) ? [] : file)))
  const members = used.filter(belongsInCatalog)
  const foreignPrograms = members.flatMap(({ file }) =>
    hasProgramSchema(file) && !isApplicationFile(file, getPurpose) ? file.path : [],
  )
  return { files: members, keyspaces, selected, foreignPrograms, mapping, signs: collectDatabaseSigns(used) }
}

/** The part of a snapshot that has its tables. */
export interface TableSources {
  readonly parsed: ReadonlyMap<string, ParsedFile>
  readonly renderedFiles: readonly ParsedFile[]
  readonly selectedKeyspaces: SelectedKeyspaces
  readonly getPurpose: PurposeLookup
  /** An earlier snapshot with the same tables, whose catalog serves this one too. */
  readonly tableSource?: TableSources
}

export const getTableCatalog = (sources: TableSources): TableCatalog =>
  buildTableCatalog(sources.tableSource ?? sources)

const buildTableCatalog = memoize(
  (sources: TableSources): TableCatalog =>
    createTableCatalog([...sources.parsed.values(), ...sources.renderedFiles], sources),
)

/** Catalogs for which this returns equal lists give the same answers. */
export const listCatalogInputs = ({
  files,
  keyspaces,
  selected,
  foreignPrograms,
  mapping,
  signs,
}: TableCatalog): readonly unknown[] => [
  ...files,
  ...mapping.entityFiles,
  JSON.stringify([
    [...keyspaces],
    [...selected],
    foreignPrograms,
    mapping.hasOwnNaming,
    mapping.hasNamingStrategy,
    mapping.createsTables,
    signs,
  ]),
]

/** Returns the catalog with an edited version of a file, which is the same one if no table or name has changed. */
export function replaceCatalogFile(catalog: TableCatalog, edited: ParsedFile): TableCatalog {
  const { path } = edited.file
  const others = catalog.files.filter(({ file }) => file.path !== path)
  const created = listKeyspaceEntries(edited)
  const hasSameKeyspaces = catalog.keyspaces.get(path)?.join() === created[0]?.[1].join()
  if (hasSameKeyspaces && others.length === catalog.files.length && !belongsInCatalog(edited)) return catalog
  const keyspaces = new Map([...[...catalog.keyspaces].filter(([other]) => other !== path), ...created])
  return { ...catalog, keyspaces, files: [...others, edited].filter(belongsInCatalog) }
}

const listKeyspaceEntries = memoize((parsed: ParsedFile): readonly (readonly [string, readonly string[]])[] => {
  const operations = parsed.kind === 'cql' ? listScriptedOperations(parsed) : []
  const names = operations.filter(isKeyspaceCreation).map(({ name }) => name.value)
  return names.length > 0 ? [[parsed.file.path, names]] : []
})

const isKeyspaceCreation = ({ verb, objectKind }: ScriptedOperation): boolean =>
  verb === 'create' && objectKind === 'keyspace'

/** A migration fills its place in the history even if it changes no table, or is a program. */
const belongsInCatalog = memoize((parsed: ParsedFile): boolean => {
  const { path } = parsed.file
  const isScript = parsed.kind === 'cql' || hasCqlExtension(path) || hasSchemaCandidateExtension(path)
  return (isScript && isNumberedScript(path)) || saysSomethingAboutTables(parsed)
})

const affectsTables = ({ verb, objectKind }: ScriptedOperation): boolean =>
  objectKind === 'keyspace' ? verb === 'drop' : verb !== 'truncate'

const changesDefaultIndex = memoize((parsed: ParsedFile): boolean => {
  const root = parsed.kind === 'cassandra-yaml' ? parsed.root : undefined
  const value = root?.kind === 'mapping' ? findYamlEntry(root, 'default_secondary_index')?.value : undefined
  return value !== undefined && !getSpanText(value.span).includes('legacy_local_table')
})

export function saysSomethingAboutTables(parsed: ParsedFile): boolean {
  if (parsed.kind === 'cassandra-yaml') return changesDefaultIndex(parsed)
  if (parsed.kind === 'cql' && listScriptedOperations(parsed).some(affectsTables)) return true
  return listUnreplayedNames(parsed).length > 0 || hasProgramSchema(parsed.file)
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
const listChangedNames = (text: string): readonly string[] => listNamesAfter(text, changePattern)

const listNamesAfter = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].flatMap(({ index, 0: keywords }) => listLeadingNames(text.slice(index + keywords.length)))

/** A program that repeats the columns and the key of a script's table adds nothing to it. */
const summarizeDefinition = ({ objectKind, name, attributes }: ScriptedOperation): string =>
  JSON.stringify([
    objectKind,
    name.value,
    attributes.flatMap(({ kind, name, normalized }) => (kind === 'option' ? [] : [name, normalized])),
  ])

const sqlFolderPattern = /(?:^|\/)(?:mysql|mariadb|postgres(?:ql)?|sqlite|mssql|oracle)\d{0,2}\//i

/** A plain `ALTER TABLE a ADD b text` is the same in both languages, so there only the folder tells. */
function isForSql(file: SourceFile): boolean {
  const { sqlSigns, isOnlyCql } = getLanguageSigns(file)
  return (sqlSigns > 0 && !isOnlyCql) || sqlFolderPattern.test(file.path)
}

/** Also removes the titles of tasks, and messages that go to no other command. */
const removeRemarks = (text: string): string =>
  removeCommentLines(text)
    .split('\n')
    .filter(line => !/^[ \t-]{0,99}(?:name:|description:|echo )/.test(line) || /[|>;(\\]/.test(line))
    .join('\n')

/** Lists the tables, types and functions that a script changes with statements that are not replayed. */
const listUnreplayedNames = memoize((parsed: ParsedFile): readonly string[] => {
  const { path, text } = parsed.file
  // The migrations of an SQL database often have the same table names.
  if (isSqlScript(parsed) && (!mentionsCqlSchema(path, text) || isForSql(parsed.file))) return []
  if (detectProgrammingLanguage(path)) return []
  if (parsed.kind === 'unrecognised' || parsed.kind === 'image-script')
    return text.search(changePattern) < 0 ? [] : listChangedNames(removeRemarks(text))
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

const normalizeStatement = (text: string): string => text.split(';', 1)[0]!.toLowerCase().split(/\s+/).join('')

/** Checks for a file such as a ConfigMap, all of whose changes a script has too. */
const repeatsScripts = ({ kind, file }: ParsedFile, getStatements: () => ReadonlySet<string>): boolean => {
  if (kind === 'cql') return false
  const text = removeRemarks(file.text)
  return [...text.matchAll(changePattern)].every(({ index }) =>
    getStatements().has(normalizeStatement(text.slice(index, text.indexOf(';', index)))),
  )
}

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
  readonly programOperations: readonly ScriptedOperation[]
  /** The names that programs change, or define otherwise than every script does. */
  readonly namesChangedByPrograms: ReadonlySet<string>
  /** The columns that a program may add to any table. */
  readonly looseColumns: ReadonlySet<string>
}

export const indexTableCatalog = memoize(({ files, selected, foreignPrograms, signs }: TableCatalog): CatalogIndex => {
  const programs = files.flatMap(({ file }) =>
    hasProgramSchema(file) ? readProgramSchema(file, signs, !foreignPrograms.includes(file.path)) : [],
  )
  const programOperations = programs.flatMap(({ operations }) => operations)
  const scripted = files.flatMap(parsed => (parsed.kind === 'cql' ? listPlacedOperations(parsed, selected) : []))

  // A program that creates a keyspace, or repeats a definition of the scripts, changes no table.
  const getDefinitions = lazy(() => new Set(scripted.filter(({ verb }) => verb === 'create').map(summarizeDefinition)))
  const changes = programOperations.filter(
    operation =>
      operation.verb !== 'create' ||
      !(isKeyspaceCreation(operation) || getDefinitions().has(summarizeDefinition(operation))),
  )

  const getStatements = lazy(() => new Set(scripted.map(({ span }) => normalizeStatement(getSpanText(span)))))
  const unreadCreations = programs.flatMap(({ unreadText }) => listNamesAfter(unreadText, /\bcreate\s{1,99}table\s/gi))

  // Each operation is filed under its table. One that can affect any table, such as a change of a type, is shared.
  const operationsByTable = new Map<string, ScriptedOperation[]>()
  const sharedOperations: ScriptedOperation[] = []
  for (const operation of [...scripted, ...changes]) {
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
    programOperations,
    programNames: new Set([
      ...unreadCreations,
      ...programOperations.flatMap(({ verb, name }) => (verb === 'create' ? name.value.toLowerCase() : [])),
    ]),
    namesChangedByPrograms: new Set(
      changes.flatMap(operation => [operation.name.value, getTargetName(operation).value]),
    ),
    looseColumns: new Set(programs.flatMap(({ looseColumns }) => looseColumns)),
    hasOtherDefaultIndex: files.some(changesDefaultIndex),
    unreplayedNames: new Set([
      ...files.flatMap(parsed => (repeatsScripts(parsed, getStatements) ? [] : listUnreplayedNames(parsed))),
      ...programs.flatMap(({ unreadText }) => listChangedNames(unreadText)),
      ...unreadCreations,
      ...listSynchronizedTables(files.map(({ file }) => file)),
    ]),
  }
})
