/**
 * Finds the files that a Compose file, kustomization or Ansible file names: overrides, patches, variable files and
 * templates. Such a file is read whatever its name and content.
 *
 * This is a line scan, not a parse, because it runs on every candidate before the workspace is complete. It may list
 * paths that do not exist, and hosts ignore those.
 */

import { memoize } from '../cache/memoize.ts'
import { unique } from '../collections/lists.ts'
import { hasText } from '../source/file-interner.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../source/source-file.ts'
import { isSpringConfigName, listSpringImports } from './client-config.ts'
import { hasCqlExtension, isDocumentation, listCqlshInputs, listPathWords } from './cql/script-mentions.ts'
import { hasComposeStructure } from './deployment-candidates.ts'
import { isDockerfileName } from './image-script.ts'

/** Lists the workspace paths that a file may refer to. */
export const listNamedPaths: (file: SourceFile) => readonly string[] = memoize(file => {
  const relativePaths = [...listNames(file), ...listRunScripts(file)].filter(name =>
    /^[\w.@][^{}$*|<>:\\]*$/.test(name),
  )
  return unique(relativePaths.map(name => joinPath(dirName(file.path), name))).filter(path => path !== '')
})

/**
 * Returns the files that `files` name, directly or through other named files, and that are not among `files`. `read`
 * returns undefined for a path that is not a readable file of the workspace.
 */
export function collectNamedFiles(
  files: readonly SourceFile[],
  read: (path: string) => SourceFile | undefined,
): readonly SourceFile[] {
  const visitedPaths = new Set(files.map(({ path }) => path))
  const queue = [...files]
  for (const file of queue)
    for (const path of listNamedPaths(file)) {
      if (visitedPaths.has(path)) continue
      visitedPaths.add(path)
      const named = read(path)
      if (named) queue.push(named)
    }
  return queue.slice(files.length)
}

function listNames(file: SourceFile): readonly string[] {
  const name = baseName(file.path)
  if (name === '.env') return readListOption(file.text, /^(?:export )?COMPOSE_(?:FILE|ENV_FILES)=(.*)/m)
  if (isSpringConfigName(name) && file.text.includes('spring')) return listSpringImports(file)
  if (name === 'ansible.cfg') return readListOption(file.text, /^inventory[ \t]*[=:](.*)/m)
  if (/^kustomization(?:\.ya?ml)?$/i.test(name))
    return listValues(removeSection(file.text, 'secretGenerator'), kustomizeKeyPattern)
  if (isDockerfileName(name)) return listCopiedNames(file.text)
  // A workspace can have thousands of cassandra.yaml files, and they name no others.
  if (!/\.ya?ml$/i.test(name) || name === 'cassandra.yaml') return []
  if (/^kind: (?:Application|HelmRelease)\b/m.test(file.text)) return listHelmValuesNames(file)
  return hasComposeStructure(file.text) ? listComposeNames(file.text) : listAnsibleNames(file)
}

/** Lists the scripts that a file gives to cqlsh. A command may run in any folder above that file. */
function listRunScripts(file: SourceFile): readonly string[] {
  const inputs = isDocumentation(file.path) || !hasText(file, 'cqlsh') ? [] : listCqlshInputs(file)
  if (inputs.length === 0) return []
  const names = listPathWords(file)
    .filter(word => hasCqlExtension(word) && inputs.includes(baseName(word)))
    .map(word => (word.startsWith('*/') ? word.slice(2) : word))
  return file.path.split('/').flatMap((_, depth) => names.map(name => '../'.repeat(depth) + name))
}

const kustomizeKeyPattern =
  /\b(?:resources|bases|patchesStrategicMerge|path|files|envs?|transformers|generators|configurations):/
const composeKeyPattern = /\b(?:env_file|include|file|dockerfile):/
const ansibleVariablesKeyPattern = /\b(?:vars_files|include_vars):/
const ansibleIncludeKeyPattern = /\b(?:import_playbook|import_tasks|include_tasks|include):/

const readListOption = (text: string, pattern: RegExp): readonly string[] =>
  (pattern.exec(text)?.[1] ?? '').split(/[,:;]/).map(unquote)

const unquote = (text: string): string => text.trim().replace(/^["']|["']$/g, '')

/** Removes a top-level section. Files that only hold secrets are never read. */
function removeSection(text: string, key: string): string {
  let isInSection = false
  const isKept = (line: string): boolean => {
    if (/^\w/.test(line)) isInSection = line.startsWith(`${key}:`)
    return !isInSection
  }
  return text.split('\n').filter(isKept).join('\n')
}

/** Lists the scalars at any depth below the keys that match a pattern. */
function listValues(text: string, keyPattern: RegExp): readonly string[] {
  if (!keyPattern.test(text)) return []
  const values: string[] = []
  let keyColumn = Number.POSITIVE_INFINITY
  for (const line of text.split('\n')) {
    const column = line.search(/\S/)
    if (column < 0 || line[column] === '#') continue
    const isBelowKey = column > keyColumn || (column === keyColumn && line[column] === '-')
    if (!isBelowKey) keyColumn = keyPattern.test(line) ? line.search(/[^\s-]/) : Number.POSITIVE_INFINITY
    if (keyColumn !== Number.POSITIVE_INFINITY) values.push(...splitValues(line))
  }
  return values
}

/** Splits a line into its scalars, without keys, list markers and the `name=` before a path. */
function splitValues(line: string): readonly string[] {
  const content = expandDefaults(line.split(' #', 1)[0]!)
  if (content.includes('{{')) return []
  return content.split(/[,[\]{}]/).map(part => {
    const value = `${part.trim()} `.split(/[:-][ \t]|=/).at(-1)!
    return unquote(value)
  })
}

/** Replaces `${NAME:-default}` with its default, and the variables for the project's folder with `.`. */
const expandDefaults = (text: string): string =>
  text.replace(/\$\{PWD\}|\$PWD\b|\{\{ ?playbook_dir ?\}\}/g, '.').replace(/\$\{\w+:?-([^${}]*)\}/g, '$1')

const mountTargetPattern =
  /\/(?:cassandra[\w-]{0,30}\.(?:ya?ml|properties)|[\w-]+\.sh|jvm[\w-]{0,30}\.options|wg\d+\.conf)\b/

function listComposeNames(text: string): readonly string[] {
  const lines = text.split('\n')
  // Only files that are mounted as configuration or scripts are read, because any other mount may be large.
  const mountSources = lines.flatMap((line, i) => {
    if (!mountTargetPattern.test(line)) return []
    if (!line.includes('target:')) return splitValues(line).map(mount => mount.split(':', 1)[0]!)
    return lines.slice(Math.max(0, i - 2), i + 3).flatMap(near => (near.includes('source:') ? splitValues(near) : []))
  })
  return [...mountSources, ...listValues(removeSection(text, 'secrets'), composeKeyPattern)]
}

/** Argo CD and Flux name values files from the root of a repository, which may be any folder above, or from a chart. */
function listHelmValuesNames({ path, text }: SourceFile): readonly string[] {
  const names = listValues(text, /\bvalues?Files:/).filter(name => /\.\w{1,5}$/.test(name))
  const chartFolders = names.length === 0 ? [] : listValues(text, /\bpath:/).slice(0, 10)
  const fromRoot = names.flatMap(name =>
    /^[$/]/.test(name) ? name.slice(name.indexOf('/') + 1) : [name, ...chartFolders.map(folder => `${folder}/${name}`)],
  )
  return path.split('/').flatMap((_, depth) => fromRoot.map(name => '../'.repeat(depth) + name))
}

/** Lists the configuration files and scripts that a Dockerfile of Cassandra copies from its folder. */
function listCopiedNames(text: string): readonly string[] {
  const copies = /cassandra/i.test(text) ? (text.match(/^(?:COPY|ADD) .*/gm) ?? []) : []
  return copies
    .filter(line => mountTargetPattern.test(line.replaceAll(' ', '/')))
    .flatMap(line => line.split(/[\s,"[\]]/).slice(1))
}

const templateNamePattern = /\.(?:j2|jinja2?|ya?ml|properties|options|conf|netdev|network|sh|tmpl|tpl|template)$/

/** Ansible searches several folders for a name, both next to a playbook and in the role of a task file. */
function listAnsibleNames({ path, text }: SourceFile): readonly string[] {
  const root = baseName(dirName(path)) === 'tasks' ? '../' : ''
  const writesNodeFiles = /cassandra|wireguard/i.test(path) || /cassandra|wireguard/i.test(text)
  const sources = writesNodeFiles ? [...text.matchAll(/\bsrc(?:=|:[ \t])["']?([\w./-]+)/g)].map(match => match[1]!) : []
  return [
    ...listValues(text, ansibleIncludeKeyPattern),
    ...listValues(text, ansibleVariablesKeyPattern).flatMap(name => (name ? [name, `${root}vars/${name}`] : [])),
    ...sources
      .filter(name => templateNamePattern.test(name) && !name.startsWith('/'))
      .flatMap(name => [name, `${root}templates/${name}`, `${root}files/${name}`]),
  ]
}
