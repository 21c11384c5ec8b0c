/**
 * Finds Compose projects. A project consists of the files that `COMPOSE_FILE` in a `.env` file lists, of a file that
 * Compose loads by default and its override file, or of a file with another name that defines complete services and
 * that no other file extends or includes.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { findMappedSpan } from '../../source/mapped-text.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { hasComposeStructure } from '../../syntax/deployment-candidates.ts'
import { splitYamlDocuments } from '../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { DeploymentSources } from '../deployment.ts'
import { isInertKey, type SkippedInput, skipNodes, skipUnknownKeys } from '../skipped-input.ts'
import {
  type ComposeFile,
  emptyComposeEnvironment,
  findChildMapping,
  getYamlSequenceItems,
  loadComposeFile,
  loadDotEnv,
  parseComposeRoot,
  resolveComposePath,
} from './compose-files.ts'
import { parseComposeInclude, resolveComposeIncludes } from './compose-includes.ts'
import { composeFileKeys } from './compose-keys.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { explainUnreadEnvFile } from './env-file.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ComposeProject {
  /** The folder of the first file, which the paths in all files are relative to. */
  readonly folder: string
  /** The base file, then the files that override it. */
  readonly paths: readonly string[]
  /** The `.env` files, from highest to lowest precedence. The first is in the folder that Compose is run in. */
  readonly envPaths: readonly string[]
}

const defaultFileNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']
const overrideFileNames = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
]

/**
 * Recognizes a Compose file by its name or by its top-level keys. It is a text scan, because hosts read every YAML file
 * in a folder and few of them are Compose files.
 */
export const isComposeFile: (file: SourceFile) => boolean = memoize(({ path, text }) => {
  if (!hasComposeStructure(text)) return false
  if (!/^["']?services["']?[ \t]*:/m.test(text)) return /compose/i.test(baseName(path))
  if (/compose|stack|swarm|docker/i.test(baseName(path))) return true
  if (/^version:[ \t]*["']?[23](?:\.\d)?["']?[ \t]*$/m.test(text)) return true
  const isComposeKey = (key: string) => composeFileKeys.modeled.has(key) || isInertKey(composeFileKeys, key)
  const keys = [...text.matchAll(/^([\w-]+):/gm)].map(match => match[1]!)
  // Under `services`, CI pipelines have lists, and Helm values have no images.
  return keys.every(isComposeKey) && !/^services:\s{1,99}-/m.test(text) && /[ {](?:image|build|extends):/.test(text)
})

export function listComposeFiles({ byPath }: DeploymentSources): readonly SourceFile[] {
  return listDeclarationCandidates(byPath).filter(file => /\.ya?ml$/i.test(file.path) && isComposeFile(file))
}

export function findComposeProjects(sources: DeploymentSources): readonly ComposeProject[] {
  const files = listComposeFiles(sources)
  const selected = [...sources.byPath.values()].flatMap(
    file => (file.path.endsWith('.env') && readSelectedProject(file)) || [],
  )
  const referenced = new Set([...files.flatMap(listReferencedPaths), ...selected.flatMap(({ paths }) => paths)])
  const found = [...groupBy(files, file => dirName(file.path))].flatMap(([folder, folderFiles]) => {
    const envPaths = [joinPath(folder, '.env')]
    const findByName = (names: readonly string[]) =>
      names.flatMap(name => folderFiles.find(file => baseName(file.path) === name) ?? [])[0]
    const main = findByName(defaultFileNames)
    const override = main && findByName(overrideFileNames)
    const isStandalone = (file: SourceFile) =>
      ![...defaultFileNames, ...overrideFileNames].includes(baseName(file.path)) && !isPartial(file)
    const fileLists = [
      ...(main ? [override ? [main, override] : [main]] : []),
      ...folderFiles.filter(isStandalone).map(file => [file]),
    ]
    return fileLists.map(list => ({ folder, envPaths, paths: list.map(({ path }) => path) }))
  })
  return [...selected, ...found.filter(({ paths }) => !referenced.has(paths[0]!))]
}

/** Reads the project that `COMPOSE_FILE` selects. */
const readSelectedProject = memoize((dotEnv: SourceFile): ComposeProject | undefined => {
  if (baseName(dotEnv.path) !== '.env' || !dotEnv.text.includes('COMPOSE_FILE')) return undefined
  const environment = loadDotEnv(dotEnv, emptyComposeEnvironment)
  const names = environment.get('COMPOSE_FILE')?.text.split(environment.get('COMPOSE_PATH_SEPARATOR')?.text || /[:;]/)
  const paths = (names ?? []).filter(name => name !== '').map(name => joinPath(dirName(dotEnv.path), name))
  if (paths.length === 0) return undefined
  const folder = dirName(paths[0]!)
  return { folder, paths, envPaths: unique([dotEnv.path, joinPath(folder, '.env')]) }
})

/** Lists the paths of the Compose files that a file extends or includes. */
const listReferencedPaths: (file: SourceFile) => readonly string[] = memoize(file => {
  const root = parseComposeRoot(file)
  const folder = dirName(file.path)
  const context = { folder, workingFolder: folder, environment: emptyComposeEnvironment }
  const extended = (findChildMapping(root, 'services')?.entries ?? []).flatMap(({ value }) => {
    const base = value?.kind === 'mapping' ? findChildMapping(value, 'extends') : undefined
    const path = readComposeScalar(base && findYamlEntry(base, 'file')?.value, context.environment)?.text
    return path === undefined ? [] : [resolveComposePath(context, path)]
  })
  const included = getYamlSequenceItems(findYamlEntry(root, 'include')?.value)
  return [...extended, ...included.flatMap(item => parseComposeInclude(context, item).paths)].filter(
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

/** Loads the files from lowest to highest precedence, and adds what cannot be loaded to `skipped`. */
export function loadComposeProjectFiles(
  sources: ComposeWorkspaceFiles,
  { folder, paths, envPaths }: ComposeProject,
  skipped: SkippedInput[] = [],
): readonly ComposeFile[] {
  const dotEnvFiles = envPaths.flatMap(path => sources.byPath.get(path) ?? [])
  for (const file of dotEnvFiles) {
    const problem = explainUnreadEnvFile(file)
    if (problem) skipped.push(skipNodes(createSpan(file, 0, 0), `This file ${problem}`))
  }

  const variables = dotEnvFiles.reduce((outer, file) => loadDotEnv(file, outer), emptyComposeEnvironment)
  const context = { folder, workingFolder: dirName(envPaths[0]!), environment: variables }
  const loaded = paths.flatMap(path => {
    const file = loadComposeFile(sources, path, context)
    const selection = variables.get('COMPOSE_FILE')
    if (!file && selection && !sources.byPath.get(path))
      skipped.push(
        skipNodes(findMappedSpan(selection)!, `\`COMPOSE_FILE\` lists ${path}, which was not found in the workspace`),
      )
    return file ?? []
  })

  const name = loaded.flatMap(({ root }) => findYamlEntry(root, 'name')?.value ?? []).at(-1)
  const environment = name ? getProjectNamer(variables)(name) : variables
  const files = resolveComposeIncludes(
    sources,
    loaded.map(file => ({ ...file, environment })),
    skipped,
  )
  skipped.push(...files.flatMap(listSkippedFileInput))
  return files
}

/** The top-level `name` is the default of `COMPOSE_PROJECT_NAME`. */
const getProjectNamer = memoize((environment: ComposeInterpolationVariables) =>
  memoize((node: YamlNode): ComposeInterpolationVariables => {
    const name = readComposeScalar(node, environment)
    return name ? new Map([['COMPOSE_PROJECT_NAME', name], ...environment]) : environment
  }),
)

function listSkippedFileInput({ root, file }: ComposeFile): readonly SkippedInput[] {
  const hasKeys = ({ start, end }: { start: number; end: number }) => /^["'\w]/m.test(file.text.slice(start, end))
  const [, second] = splitYamlDocuments(file.text).filter(hasKeys)
  const problem = 'Foretell does not merge the YAML documents of a Compose file'
  return [
    ...skipUnknownKeys(root, composeFileKeys, 'a Compose file'),
    ...(second ? [skipNodes(createSpan(file, second.start, second.start), problem)] : []),
  ]
}
