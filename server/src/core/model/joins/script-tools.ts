/** Joins each folder of scripts to the migration tool that runs it. */

import { lazy } from '../../cache/memoize.ts'
import type { ToolOption } from '../../catalog/migration-tools.ts'
import { type MigrationToolName, migrationToolNames, migrationTools } from '../../catalog/migration-tools.ts'
import { groupBy } from '../../collections/group-by.ts'
import { keepBest, unique } from '../../collections/lists.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { baseName, dirName, getCommonFolder, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { isDocumentation, listCqlshInputs, listKeyspaceCreations } from '../../syntax/cql/script-mentions.ts'
import { listToolSettings, type ToolOptions, type ToolSettings, unseenValue } from '../../syntax/cql/tool-settings.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import { findMigrationName } from '../keyspace/migration-name.ts'
import { listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import type { SelectedKeyspaces } from '../keyspace/scripted-operations.ts'
import { findToolValue, hasDefaults, listToolValues, readToolName, type ToolRun } from '../keyspace/tool-runs.ts'
import type { ProjectPart } from '../project-parts.ts'
import { listCommands } from './script-commands.ts'
import { listNamedScripts, listPossibleUsers, markFolderOptions } from './script-use.ts'

/** The paths of the scripts in each folder that has numbered ones. */
type Folders = ReadonlyMap<string, readonly string[]>

interface Use extends ToolSettings {
  readonly path: string
  readonly folders: readonly string[]
  /** False if the settings only may be for these folders. They then add doubts, and prove nothing. */
  readonly isCertain: boolean
}

/** Adds the run of each folder that has a known tool. `existing` are the keyspaces that saved output shows. */
export function addToolRuns(
  selected: SelectedKeyspaces,
  { sources, getPurpose }: Pick<ProjectPart, 'sources' | 'getPurpose'>,
  existing: readonly KeyspaceRecord[],
): SelectedKeyspaces {
  if (!sources.some(({ kind, file }) => kind === 'cql' && isNumberedScript(file.path))) return selected
  const files = sources.filter(({ file }) => getPurpose(file.path) !== 'fixture')
  const paths = files.flatMap(({ kind, file }) => (kind === 'cql' && !isRendered(file) ? file.path : []))
  const folders = new Map([...groupBy(paths, dirName)].filter(([, scripts]) => scripts.some(isNumberedScript)))
  const uses = listPossibleUsers(files).flatMap(file => listUses(file, folders, paths))
  const getRunByHand = lazy(() => new Set(files.flatMap(parsed => listCqlshScripts(parsed, paths))))
  const entries = [...folders].flatMap(([folder, scripts]) => {
    const run = findRun(
      scripts,
      uses.filter(use => use.folders.includes(folder)),
      getRunByHand,
    )
    if (!run) return []
    const createdKeyspaces = listDefaultKeyspaces(run).filter(
      name =>
        !existing.some(record => record.name.value === name) && !files.some(parsed => mayCreate(parsed, name, folder)),
    )
    return [[`${folder}/`, { ...selected.get(`${folder}/`), run: { ...run, createdKeyspaces } }] as const]
  })
  return new Map([...selected, ...entries])
}

type Run = Omit<ToolRun, 'createdKeyspaces'>

function findRun(
  scripts: readonly string[],
  uses: readonly Use[],
  getRunByHand: () => ReadonlySet<string>,
): Run | undefined {
  const [stated, second] = unique(uses.flatMap(use => (use.isCertain ? use.tool : [])))
  const tool = stated ?? findToolByNames(scripts)
  if (!tool || second) return undefined
  const runByHand = scripts.filter(path => getRunByHand().has(path))
  if (!stated && runByHand.some(path => readToolName({ tool }, path))) return undefined
  const own = uses.filter(use => use.tool === tool)
  const [source] = keepBest(
    own,
    use => use.isCertain,
    use => Object.keys(use.options).length,
  )
  return { tool, source: stated && source!.path, options: mergeOptions(own), runByHand }
}

/** Lists the keyspaces that the tool creates with its default replication if they are missing. */
function listDefaultKeyspaces(run: Run): readonly string[] {
  if (!run.source || findToolValue(run, 'createsKeyspace') !== 'true' || !hasDefaults(run, 'replication')) return []
  return listToolValues(run, 'keyspace').filter(name => name !== unseenValue)
}

/** Finds the tool whose own scheme at least half of the numbered scripts follow. */
function findToolByNames(scripts: readonly string[]): MigrationToolName | undefined {
  const numbered = scripts.filter(isNumberedScript)
  const [tool, second] = migrationToolNames.filter(
    name =>
      migrationTools[name].ownNamePattern &&
      2 * numbered.filter(path => findMigrationName(path)!.tool === name).length >= numbered.length,
  )
  return second ? undefined : tool
}

/** A file with several commands of golang-migrate may give each folder other options. */
function listUses(file: SourceFile, folders: Folders, paths: readonly string[]): readonly Use[] {
  return listToolSettings(file).flatMap(settings => {
    // Another service may have a folder of the same name for its SQL database.
    const mayBeOwn = (folder: string): boolean =>
      settings.isForCassandra ||
      isInFolder(`${folder}/*`, dirName(file.path)) ||
      fitsTool(settings.tool, folder, folders.get(folder)!)
    const commands = listCommands(file).flatMap(command =>
      listToolSettings(command).flatMap(own => {
        if (own.tool !== settings.tool) return []
        const named = listNamedFolders(command, own, folders, paths).filter(mayBeOwn)
        const isComplete = own.tool === 'golang-migrate' && own.isForCassandra
        return named.length > 0
          ? { ...(isComplete ? own : settings), path: file.path, folders: named, isCertain: true }
          : []
      }),
    )
    if (commands.length > 0) return commands
    const named = listNamedFolders(file, settings, folders, paths).filter(mayBeOwn)
    const fitting = [...folders].flatMap(([folder, scripts]) =>
      fitsTool(settings.tool, folder, scripts) ? folder : [],
    )
    const isCertain = named.length > 0 || (settings.isForCassandra && selectNearest(fitting, file).length === 1)
    return { ...settings, path: file.path, folders: named.length > 0 ? named : selectNearest(fitting, file), isCertain }
  })
}

function fitsTool(tool: MigrationToolName, folder: string, scripts: readonly string[]): boolean {
  const { defaultFolder } = migrationTools[tool]
  return defaultFolder === undefined ? findToolByNames(scripts) === tool : folder.endsWith(defaultFolder)
}

const selectNearest = (folders: readonly string[], { path }: SourceFile): readonly string[] =>
  keepBest(folders, folder => getCommonFolder([`${folder}/*`, path]).length)

/** A location on the class path or in a container ends like its folder. Only a command line names one by any path. */
function listNamedFolders(
  file: SourceFile,
  { tool, options: { locations = [] } }: ToolSettings,
  folders: Folders,
  paths: readonly string[],
): readonly string[] {
  const ends = locations.map(location => location.replace(/^(?:\w{1,20}:)?[./]{0,9}|\/$/g, ''))
  const located = [...folders.keys()].filter(folder => ends.some(end => `/${folder}`.endsWith(`/${end}`)))
  if (located.length > 0 || tool === 'cassandra-migration') return selectNearest(located, file)
  const named = listNamedScripts(markFolderOptions(file), paths).filter(path => !file.text.includes(baseName(path)))
  return unique(named.map(dirName)).filter(folder => folders.has(folder))
}

function mergeOptions(uses: readonly ToolSettings[]): ToolOptions {
  const names = unique(uses.flatMap(({ options }) => Object.keys(options) as ToolOption[]))
  return Object.fromEntries(names.map(name => [name, unique(uses.flatMap(({ options }) => options[name] ?? []))]))
}

/** A README, or a file that also runs a tool, may name a folder for another reason than cqlsh. */
function listCqlshScripts({ kind, file }: ParsedFile, paths: readonly string[]): readonly string[] {
  if (kind !== 'unrecognised' && kind !== 'image-script') return []
  const inputs = listCqlshInputs(file)
  if (inputs.length === 0 && !file.text.includes('initdb')) return []
  const isOnlyCqlsh = !isDocumentation(file.path) && listToolSettings(file).length === 0
  return listNamedScripts(file, paths).filter(path => isOnlyCqlsh || inputs.includes(baseName(path)))
}

/** Checks whether something other than the numbered scripts of a folder may create a keyspace. */
function mayCreate(parsed: ParsedFile, keyspace: string, folder: string): boolean {
  const { path, text } = parsed.file
  if (isDocumentation(path) || (dirName(path) === folder && isNumberedScript(path))) return false
  if (listKeyspaceCreations(parsed.file).length === 0) return false
  if (parsed.kind === 'cql')
    return listCreatedKeyspaces(parsed).some(name => name.placeholder || name.text === keyspace)
  const code = { path, text: text.replace(/^[ \t]{0,99}(?:#|\/\/).*/gm, '') }
  return listKeyspaceCreations(code).some(name => name === undefined || name === keyspace.toLowerCase())
}
