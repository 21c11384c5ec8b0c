/**
 * Which compose files make projects: those that Compose takes unasked, with their overrides, and files of other names
 * that nobody extends or includes and that hold whole services.
 */

import { memo } from '../../cache/memo.ts'
import { baseName, folderOf, joinPath, type SourceFile } from '../../source/source-file.ts'
import { entryOf } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../deployment.ts'
import {
  blockAt,
  type ComposeFile,
  composeFile,
  composeRoot,
  itemsOf,
  noVariables,
  variablesOfFile,
} from './compose-files.ts'
import { readInclude, withIncluded } from './compose-includes.ts'
import { textOf } from './compose-value.ts'
import type { FilesAround } from './files-around.ts'

export interface ComposeProject {
  readonly folder: string
  /** The file that begins it. */
  readonly main: SourceFile
  readonly files: readonly SourceFile[]
}

const defaults = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']
const overrides = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
]

/** By its name and its first key: hosts read every YAML file of a folder, and few are Compose's. */
export const isCompose: (file: SourceFile) => boolean = memo(({ path, text }) => {
  if (!/^(?:services|["']services["']):/m.test(text)) return false
  return (
    /compose|stack|swarm|docker/i.test(baseName(path)) || /^version:[ \t]*["']?[23](?:\.\d)?["']?[ \t]*$/m.test(text)
  )
})

export function composeProjects({ byPath }: DeploymentSources): readonly ComposeProject[] {
  const files = [...byPath.values()].filter(file => /\.ya?ml$/i.test(file.path) && isCompose(file))
  const folders = new Map<string, SourceFile[]>()
  for (const file of files) {
    const folder = folderOf(file.path)
    if (!folders.get(folder)?.push(file)) folders.set(folder, [file])
  }
  const served = new Set(files.flatMap(namedByIt))
  return [...folders].flatMap(([folder, inFolder]) => {
    const named = (names: readonly string[]) =>
      names.flatMap(name => inFolder.find(file => baseName(file.path) === name) ?? [])[0]
    const main = named(defaults)
    const override = main && named(overrides)
    const whole = main ? [{ folder, main, files: override ? [main, override] : [main] }] : []
    const others = inFolder.filter(file => {
      const name = baseName(file.path)
      return !defaults.includes(name) && !overrides.includes(name) && !served.has(file.path) && !isPartial(file)
    })
    const projects = [...whole, ...others.map(file => ({ folder, main: file, files: [file] }))]
    return projects.filter(project => !served.has(project.main.path))
  })
}

/** Paths of compose files that a file extends or includes. */
const namedByIt: (file: SourceFile) => readonly string[] = memo(file => {
  const root = composeRoot(file)
  const folder = folderOf(file.path)
  const environment = new Map()
  const extended = (blockAt(root, 'services')?.entries ?? []).flatMap(({ value }) => {
    const base = value?.kind === 'mapping' ? blockAt(value, 'extends') : undefined
    const path = textOf(base && entryOf(base, 'file')?.value, environment)?.text
    return path === undefined ? [] : [joinPath(folder, path)]
  })
  const included = itemsOf(entryOf(root, 'include')?.value)
  return [...extended, ...included.flatMap(item => readInclude({ folder, environment }, item).paths)].filter(
    path => path !== file.path,
  )
})

/** Some service has neither an image nor anything to build or extend: the file lies over another one. */
const isPartial: (file: SourceFile) => boolean = memo(file =>
  (blockAt(composeRoot(file), 'services')?.entries ?? []).some(
    ({ value }) =>
      value?.kind !== 'mapping' || !['image', 'build', 'extends'].some(key => entryOf(value, key) !== undefined),
  ),
)

export function filesOfProject(sources: FilesAround, project: ComposeProject): readonly ComposeFile[] {
  const { folder } = project
  const environment = variablesOfFile(sources.byPath.get(joinPath(folder, '.env')), noVariables)
  const files = project.files.flatMap(({ path }) => composeFile(sources, path, { folder, environment }) ?? [])
  return withIncluded(sources, files)
}
