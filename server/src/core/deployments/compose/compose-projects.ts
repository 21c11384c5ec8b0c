/**
 * Finds Compose projects. A project is either a file that Compose loads by default, with its override file, or a file
 * with another name that defines complete services and that no other file extends or includes.
 */

import { memoize } from '../../cache/memoize.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../deployment.ts'
import {
  type ComposeFile,
  emptyComposeEnvironment,
  findChildMapping,
  getYamlSequenceItems,
  loadComposeFile,
  loadDotEnv,
  parseComposeRoot,
} from './compose-files.ts'
import { parseComposeInclude, resolveComposeIncludes } from './compose-includes.ts'
import { readComposeScalar } from './compose-scalar.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeProject {
  readonly folder: string
  /** The project's base file. */
  readonly main: SourceFile
  readonly files: readonly SourceFile[]
}

const defaultFileNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']
const overrideFileNames = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
]

/**
 * Recognizes a Compose file by its name and top-level keys, because hosts read every YAML file in a folder and few of
 * them are Compose files.
 */
export const isComposeFile: (file: SourceFile) => boolean = memoize(({ path, text }) => {
  if (!/^(?:services|["']services["']):/m.test(text)) return false
  return (
    /compose|stack|swarm|docker/i.test(baseName(path)) || /^version:[ \t]*["']?[23](?:\.\d)?["']?[ \t]*$/m.test(text)
  )
})

export function findComposeProjects({ byPath }: DeploymentSources): readonly ComposeProject[] {
  const files = [...byPath.values()].filter(file => /\.ya?ml$/i.test(file.path) && isComposeFile(file))
  const folders = new Map<string, SourceFile[]>()
  for (const file of files) {
    const folder = dirName(file.path)
    if (!folders.get(folder)?.push(file)) folders.set(folder, [file])
  }
  const referenced = new Set(files.flatMap(listReferencedPaths))
  return [...folders].flatMap(([folder, folderFiles]) => {
    const findByName = (names: readonly string[]) =>
      names.flatMap(name => folderFiles.find(file => baseName(file.path) === name) ?? [])[0]
    const main = findByName(defaultFileNames)
    const override = main && findByName(overrideFileNames)
    const defaultProjects = main ? [{ folder, main, files: override ? [main, override] : [main] }] : []
    const standaloneFiles = folderFiles.filter(file => {
      const name = baseName(file.path)
      return (
        !defaultFileNames.includes(name) &&
        !overrideFileNames.includes(name) &&
        !referenced.has(file.path) &&
        !isPartial(file)
      )
    })
    const projects = [...defaultProjects, ...standaloneFiles.map(file => ({ folder, main: file, files: [file] }))]
    return projects.filter(project => !referenced.has(project.main.path))
  })
}

/** Lists the paths of the Compose files that a file extends or includes. */
const listReferencedPaths: (file: SourceFile) => readonly string[] = memoize(file => {
  const root = parseComposeRoot(file)
  const folder = dirName(file.path)
  const environment = new Map()
  const extended = (findChildMapping(root, 'services')?.entries ?? []).flatMap(({ value }) => {
    const base = value?.kind === 'mapping' ? findChildMapping(value, 'extends') : undefined
    const path = readComposeScalar(base && findYamlEntry(base, 'file')?.value, environment)?.text
    return path === undefined ? [] : [joinPath(folder, path)]
  })
  const included = getYamlSequenceItems(findYamlEntry(root, 'include')?.value)
  return [...extended, ...included.flatMap(item => parseComposeInclude({ folder, environment }, item).paths)].filter(
    path => path !== file.path,
  )
})

/** Checks whether a file is an override: one of its services has no `image`, `build` or `extends`. */
const isPartial: (file: SourceFile) => boolean = memoize(file =>
  (findChildMapping(parseComposeRoot(file), 'services')?.entries ?? []).some(
    ({ value }) =>
      value?.kind !== 'mapping' || !['image', 'build', 'extends'].some(key => findYamlEntry(value, key) !== undefined),
  ),
)

export function loadComposeProjectFiles(
  sources: ComposeWorkspaceFiles,
  project: ComposeProject,
): readonly ComposeFile[] {
  const { folder } = project
  const environment = loadDotEnv(sources.byPath.get(joinPath(folder, '.env')), emptyComposeEnvironment)
  const files = project.files.flatMap(({ path }) => loadComposeFile(sources, path, { folder, environment }) ?? [])
  return resolveComposeIncludes(sources, files)
}
