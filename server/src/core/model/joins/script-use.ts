/**
 * Finds the CQL scripts that nothing runs, such as notes and superseded schemas. That is only known in a project whose
 * deployment runs other scripts. Elsewhere, someone may run any of them by hand.
 */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { prepareInSteps, type Task } from '../../control-flow/task.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import {
  baseName,
  dirName,
  isInFolder,
  joinPath,
  listAncestorFolders,
  type SourceFile,
} from '../../source/source-file.ts'
import { hasCqlExtension, isDocumentation, listCqlshInputs, listPathWords } from '../../syntax/cql/script-mentions.ts'
import { listToolSettings } from '../../syntax/cql/tool-settings.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { getSequence } from '../keyspace/migration-name.ts'

export interface ScriptUse {
  /** The paths of the scripts that a deployment, script or program names, or that a README gives to `cqlsh -f`. */
  readonly run: ReadonlySet<string>
  /** The other scripts of a project whose deployment runs some. A tool runs a history without naming it. */
  readonly unrun: ReadonlySet<string>
}

/** Lists the files that can run a script or install a template. */
export const listPossibleUsers = (files: readonly ParsedFile[]): readonly SourceFile[] =>
  files.flatMap(({ kind, file }) =>
    /^(?:unrecognised|image-script|client-config)$/.test(kind) && !isDocumentation(file.path) ? file : [],
  )

/** Does in steps what the first search for the users of a script would do at once. */
export function* readScriptUsers(files: readonly ParsedFile[]): Task<void> {
  if (!files.some(({ kind }) => kind === 'cql')) return
  yield* prepareInSteps(listPossibleUsers(files), 'reading the schema', file => [
    listPathWords(file),
    listToolSettings(file),
  ])
}

/** `files` are those of one project, without its test resources. */
export function findScriptUse(files: readonly ParsedFile[]): ScriptUse {
  const scripts = files.flatMap(({ kind, file }) => (kind === 'cql' ? file : []))
  const paths = scripts.map(({ path }) => path)
  const documented = files.flatMap(({ file }) => (isDocumentation(file.path) ? listDocumentedScripts(file, paths) : []))
  const run = new Set([...listPossibleUsers(files).flatMap(file => listNamedScripts(file, paths)), ...documented])
  const byPath = new Map(scripts.map(file => [file.path, file]))
  // The loop also visits the scripts that it adds.
  for (const path of run)
    if (/\bsource '/i.test(byPath.get(path)!.text))
      for (const included of listNamedScripts(byPath.get(path)!, paths)) run.add(included)
  const runsScripts = (file: SourceFile) =>
    listPathWords(file).some(hasCqlExtension) || listNamedScripts(file, paths).length > 0
  const isKnown = listDeploymentFiles(files).some(runsScripts)
  const sequences = groupBy(paths, getSequence)
  const isInHistory = (path: string) => sequences.get(getSequence(path))!.length > 1
  return { run, unrun: new Set(isKnown ? paths.filter(path => !run.has(path) && !isInHistory(path)) : []) }
}

function listDocumentedScripts(file: SourceFile, scripts: readonly string[]): readonly string[] {
  const names = listCqlshInputs(file)
  return names.length === 0 ? [] : listNamedScripts(file, scripts).filter(path => names.includes(baseName(path)))
}

/** Lists the Compose files, manifests, Ansible files and Dockerfiles, and the shell scripts that they name. */
function listDeploymentFiles(files: readonly ParsedFile[]): readonly SourceFile[] {
  const candidates = files.flatMap(({ kind, file }) => (kind === 'unrecognised' || kind === 'image-script' ? file : []))
  // Hidden files configure pipelines and tools.
  const declarations = candidates.filter(({ path }) => /\.ya?ml$|dockerfile/i.test(path) && !/(?:^|\/)\.\w/.test(path))
  const names = new Set(declarations.flatMap(listPathWords).map(baseName))
  return [...declarations, ...candidates.filter(({ path }) => path.endsWith('.sh') && names.has(baseName(path)))]
}

const indexScripts = (scripts: readonly string[]) => ({
  scripts,
  byName: groupBy(scripts, path => baseName(stripTemplateSuffix(path))),
  byFolder: groupBy(scripts, dirName),
  /** What the path of a script, or of a folder around one, can end with. */
  components: new Set(['', '.', '..', ...scripts.flatMap(path => path.split('/'))]),
})

type ScriptIndex = ReturnType<typeof indexScripts>

/** The paths rarely change, so what each file names among them stays known from one edit to the next. */
const createFinder = memoizeByText(2_000_000, joined => {
  const index = indexScripts(joined === '' ? [] : joined.split('\0'))
  return memoize((file: SourceFile) => findNamedScripts(file, index))
})

const getFinder = memoize((scripts: readonly string[]) => createFinder(scripts.join('\0')))

/** Lists the scripts that a file names, and those in a folder that it names without picking any of them. */
export const listNamedScripts = (file: SourceFile, scripts: readonly string[]): readonly string[] =>
  getFinder(scripts)(file)

function findNamedScripts(file: SourceFile, { scripts, byName, byFolder, components }: ScriptIndex): readonly string[] {
  const words = listPathWords(file)
  const bases = listAncestorFolders(file.path).flatMap(folder => [folder, joinPath(folder, 'files')])
  const resolve = (word: string, folders = bases) => folders.map(base => joinPath(base, word.replace(/^\*\//, '')))
  const mayNameScripts = (word: string) => !/^[./]+$/.test(word) && components.has(baseName(word))
  const folders = new Set(words.filter(mayNameScripts).flatMap(word => resolve(word)))
  const named = words.flatMap(word => {
    const name = baseName(word)
    const isGlob = name.includes('*') && hasCqlExtension(name)
    const matches = isGlob ? scripts.filter(path => matchesGlob(path, name)) : (byName.get(name) ?? [])
    if (matches.length === 0) return []
    // A path in a container or on a host ends like that of its script, which usually comes from a named folder.
    const end = word.slice(word.lastIndexOf('/', word.lastIndexOf('/') - 1) + 1)
    const ownFolders = word.includes('/') ? resolve(dirName(word) || '/') : []
    const preferences = [
      (path: string) => ownFolders.includes(dirName(path)),
      (path: string) => folders.has(path),
      (path: string) => word.includes('/') && `/${path}`.endsWith(`/${end}`),
      (path: string) => listAncestorFolders(path).some(folder => folder !== '' && folders.has(folder)),
      (path: string) => isInFolder(path, dirName(file.path)),
    ]
    const best = preferences.find(test => matches.some(test))
    return best ? matches.filter(best) : matches
  })
  const pickedFrom = new Set(named.map(dirName))
  return [...named, ...[...folders].flatMap(folder => (pickedFrom.has(folder) ? [] : (byFolder.get(folder) ?? [])))]
}

function matchesGlob(path: string, glob: string): boolean {
  const name = baseName(stripTemplateSuffix(path))
  return name.startsWith(glob.split('*', 1)[0]!) && name.endsWith(glob.split('*').at(-1)!)
}

/** Makes the values of `-path migrations` and `file://db/migrations` look like the paths that they are. */
export const markFolderOptions = memoize(
  ({ path, text }: SourceFile): SourceFile => ({
    path,
    text: text.replace(
      /(?:\s--?(?:path|dir|d|schema-dir)[ =]|\bfile:\/\/|\b(?:filesystem|classpath):)["']?(?=\w)/g,
      ' ./',
    ),
  }),
)
