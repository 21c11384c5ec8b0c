/** Joins the scripts that leave out their keyspace to the one that is selected when they run. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { certain, undecided } from '../../source/basis.ts'
import { knownValue } from '../../source/fact.ts'
import { getEmbedding, isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { dirName, isInFolder, joinPath, listAncestorFolders } from '../../source/source-file.ts'
import { getTargetName } from '../../syntax/cql/definitions.ts'
import { listKeyspaceOptions, listToolKeyspaceOptions } from '../../syntax/cql/keyspace-options.ts'
import { mayHaveQueries } from '../../syntax/cql/query-ranges.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { findGatedFeatureUse } from '../../validation/cql/gated-features.ts'
import type { Client } from '../client/client.ts'
import { compareScriptPaths, findMigrationName, getSequence } from '../keyspace/migration-name.ts'
import { getCqlSchemaPath, listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { getScriptServiceFolder, isNumberedScript } from '../keyspace/schema-scripts.ts'
import type { ScriptedOperation, SelectedKeyspaces } from '../keyspace/scripted-operations.ts'
import { getKeyspaceText, listScriptedOperations } from '../keyspace/scripted-operations.ts'
import type { ObservedCluster } from '../observed/observed.ts'
import { listCommands } from './script-commands.ts'
import { listNamedScripts, markFolderOptions } from './script-use.ts'

export interface KeyspaceSurroundings {
  /** The files that can run a script. */
  readonly users: readonly SourceFile[]
  readonly clients: readonly Client[]
  /** The scripts and the saved output of each cluster, and those of no cluster. */
  readonly groups: readonly {
    readonly schemas: readonly ParsedCql[] | undefined
    readonly saved: Pick<ObservedCluster, 'keyspaces'> | undefined
  }[]
}

/** The scripts of one numbered folder, or a single script. */
interface Sequence {
  readonly key: string
  readonly scripts: readonly ParsedCql[]
  /** The path in the workspace of its first script. */
  readonly path: string
  /** The groups that get it, and their keyspaces. If those have none, all groups count. */
  readonly homes: readonly object[]
  readonly keyspaces: ReadonlySet<string>
}

interface Context extends KeyspaceSurroundings {
  readonly getCommandKeyspaces: () => ReadonlyMap<string, readonly string[]>
  readonly creatorsByFolder: ReadonlyMap<string, readonly ParsedCql[]>
  readonly getSettingsByFolder: () => ReadonlyMap<string, readonly SourceFile[]>
}

/** The first that names any keyspace decides. If it names several, the keyspace is undecided. */
const evidence: readonly ((sequence: Sequence, context: Context) => readonly string[])[] = [
  listCommandKeyspaces,
  listOwnKeyspaces,
  ({ path, keyspaces }) => findKeyspaceInPath(path.slice(getScriptServiceFolder(path).length), keyspaces),
  listToolKeyspaces,
  listClientKeyspaces,
  ({ path, keyspaces }) => findKeyspaceInPath(`${getScriptServiceFolder(path)}/`, keyspaces),
  listNeighborKeyspaces,
]

/** A sequence that names the keyspace of each statement has no entry. */
export function joinScriptsToKeyspaces(surroundings: KeyspaceSurroundings): SelectedKeyspaces {
  const { groups, users } = surroundings
  const scripts = unique(groups.flatMap(({ schemas = [] }) => schemas)).sort((a, b) =>
    compareScriptPaths(a.file.path, b.file.path),
  )
  const all = groups.map(({ schemas = [], saved }) => {
    const observed = (saved?.keyspaces ?? []).map(({ name }) => name.value).filter(name => !isInternalKeyspace(name))
    return { members: new Set(schemas), names: [...listCreatedNames(schemas), ...observed] }
  })

  const sequences = [...groupBy(scripts, ({ file }) => getSequence(file.path))]
    .filter(([, members]) => members.some(needsKeyspace))
    .map(([key, members]): Sequence => {
      const own = all.filter(group => group.names.length > 0 && members.some(script => group.members.has(script)))
      const homes = own.length > 0 ? own : all
      return {
        key,
        scripts: members,
        path: getCqlSchemaPath(members[0]!),
        homes,
        keyspaces: new Set(homes.flatMap(({ names }) => names)),
      }
    })
  if (sequences.length === 0) return new Map()

  const context: Context = {
    ...surroundings,
    getCommandKeyspaces: lazy(() => indexCommandKeyspaces(scripts, users)),
    creatorsByFolder: groupBy(
      scripts.filter(script => listCreatedKeyspaces(script).length > 0),
      script => dirName(getCqlSchemaPath(script)),
    ),
    getSettingsByFolder: lazy(() =>
      groupBy(
        users.filter(file => listToolKeyspaceOptions(file).length > 0),
        ({ path }) => dirName(path),
      ),
    ),
  }

  const named = sequences.map(sequence => findNamedKeyspaces(sequence, context))
  // If one history is for the only keyspace, another is probably for one that the files do not create.
  const claimed = new Set(
    sequences.flatMap(({ path, homes, keyspaces }, i) =>
      isNumberedScript(path) && named[i]!.some(name => keyspaces.has(name)) ? homes : [],
    ),
  )

  return new Map(
    sequences.map(({ key, path, homes, keyspaces }, i) => {
      const isClaimed = isNumberedScript(path) && homes.some(home => claimed.has(home))
      const [only, second] = named[i]!.length > 0 || isClaimed ? named[i]! : keyspaces
      return [
        key,
        only === undefined || second !== undefined ? { basis: undecided('keyspace') } : { basis: certain, name: only },
      ]
    }),
  )
}

const needsKeyspace = memoize(
  (script: ParsedCql): boolean =>
    !getEmbedding(script.file) &&
    (listScriptedOperations(script).some(operation => getKeyspaceText(operation) === undefined) ||
      (isNumberedScript(script.file.path) && mayHaveQueries(script)) ||
      script.statements.some(statement => findGatedFeatureUse(statement) && !findGatedFeatureUse(statement)?.keyspace)),
)

const listCreatedNames = (scripts: readonly ParsedCql[]): readonly string[] =>
  scripts.flatMap(listCreatedKeyspaces).map(({ text }) => text)

/** A keyspace that the files know counts before one that only a test or a developer's machine has. */
function findNamedKeyspaces(sequence: Sequence, context: Context): readonly string[] {
  for (const list of evidence) {
    const names = unique(list(sequence, context))
    const known = names.filter(name => sequence.keyspaces.has(name))
    if (names.length > 0) return known.length > 0 ? known : names
  }
  return []
}

function listCommandKeyspaces(
  { key, scripts: [script] }: Sequence,
  { getCommandKeyspaces }: Context,
): readonly string[] {
  const { file } = script!
  if (!isRendered(file)) return getCommandKeyspaces().get(key) ?? []
  const origin = resolveOrigin(file.declaration)
  return listKeyspaceOptions(listCommands(origin.file).findLast(({ start }) => start <= origin.start)?.text ?? '')
}

/** A command that names scripts but no keyspace, such as a loop, uses the one that the rest of its file names. */
function indexCommandKeyspaces(
  scripts: readonly ParsedCql[],
  users: readonly SourceFile[],
): ReadonlyMap<string, readonly string[]> {
  const sequences = new Map<string, string>()
  for (const { file } of scripts.filter(script => !isRendered(script.file))) {
    const folder = findMigrationName(file.path)?.folder
    // The scripts of a history may be in subfolders of the one that a command names.
    for (const path of folder === undefined ? [file.path] : [file.path, joinPath(folder, '*')])
      sequences.set(path, getSequence(file.path))
  }
  const paths = [...sequences.keys()]
  const listSequences = (file: SourceFile) =>
    unique(listNamedScripts(markFolderOptions(file), paths).map(path => sequences.get(path)!))
  const byCommand = new Map<string, string[]>()
  for (const file of users.filter(user => listFileKeyspaces(user).length > 0 && listSequences(user).length > 0)) {
    const commands = listCommands(file).filter(
      command => listFileKeyspaces(command).length > 0 && listSequences(command).length > 0,
    )
    for (const source of commands.length === 0 && listFileKeyspaces(file).length === 1 ? [file] : commands)
      for (const key of listSequences(source))
        byCommand.set(key, [...(byCommand.get(key) ?? []), ...listFileKeyspaces(source)])
  }
  return byCommand
}

/** Source code has too many things that are called `keyspace`. Its sessions count as clients. */
const listFileKeyspaces = memoize(({ path, text }: SourceFile): readonly string[] =>
  detectProgrammingLanguage(path) ? [] : listKeyspaceOptions(text),
)

/** The scripts name one keyspace, and they create it, start by selecting it, or spell one table both ways. */
function listOwnKeyspaces({ scripts }: Sequence): readonly string[] {
  const operations = scripts.flatMap(listScriptedOperations).filter(({ role }) => role === 'forward')
  const used = scripts[0]!.statements.flatMap(statement => (statement.kind === 'use' && statement.name?.text) || [])
  const names = unique([...used, ...operations.flatMap(operation => getKeyspaceText(operation) ?? [])])
  const creations = operations.filter(({ verb }) => verb === 'create')
  const created = new Set(creations.flatMap(({ name, keyspace }) => [name.value, `${keyspace}.${name.value}`]))
  const isRespelled = (operation: ScriptedOperation) => {
    const { value } = getTargetName(operation)
    return created.has(value) && !created.has(`${operation.keyspace}.${value}`)
  }
  const isCertain =
    (used.length > 0 && scripts.length > 1) || listCreatedNames(scripts).length > 0 || operations.some(isRespelled)
  return names.length === 1 && isCertain ? names : []
}

/** Finds the innermost folder, or unnumbered script, that is named after a keyspace. */
function findKeyspaceInPath(path: string, keyspaces: ReadonlySet<string>): readonly string[] {
  const normalize = (name: string) => name.toLowerCase().replaceAll('-', '_')
  const names = (isNumberedScript(path) ? dirName(path) : path.replace(/\.\w{1,9}$/, '')).split('/').map(normalize)
  const innermost = names.findLast(name => [...keyspaces].some(keyspace => normalize(keyspace) === name))
  return [...keyspaces].filter(keyspace => normalize(keyspace) === innermost)
}

function listToolKeyspaces({ path }: Sequence, { getSettingsByFolder }: Context): readonly string[] {
  if (!isNumberedScript(path)) return []
  const listFiles = (folder: string) =>
    ['', 'conf', 'config'].flatMap(name => getSettingsByFolder().get(joinPath(folder, name)) ?? [])
  const folders = listAncestorFolders(path).filter(folder => isInFolder(folder, getScriptServiceFolder(path)))
  return (
    folders
      .map(listFiles)
      .find(files => files.length > 0)
      ?.flatMap(listToolKeyspaceOptions) ?? []
  )
}

function listClientKeyspaces({ path }: Sequence, { clients }: Context): readonly string[] {
  const folder = getScriptServiceFolder(path)
  return clients.flatMap(({ application, codeFile, span, keyspace, format }) => {
    const isInService = isInFolder(application ?? (codeFile ?? resolveOrigin(span).file).path, folder)
    return (isInService && format !== 'packaged' && knownValue(keyspace)) || []
  })
}

/** A script beside the sequence or its folder creates the keyspace. */
function listNeighborKeyspaces({ path }: Sequence, { creatorsByFolder }: Context): readonly string[] {
  const folder = findMigrationName(path)?.folder ?? dirName(path)
  const creators = creatorsByFolder.get(folder) ?? (dirName(folder) === '' ? [] : creatorsByFolder.get(dirName(folder)))
  return listCreatedNames(creators ?? [])
}
