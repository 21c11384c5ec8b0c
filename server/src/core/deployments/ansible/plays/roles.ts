/** Finds Ansible roles and reads their defaults, variables and dependencies. */

import { lazy, memoize } from '../../../cache/memoize.ts'
import { baseName, isInFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import { type AnsibleVariableSet, readVariablesFile } from '../inventory/variables-file.ts'
import { type RoleReference, readRoleReferences } from './playbooks.ts'
import {
  type FileReader,
  findFile,
  listPathsWithPrefix,
  type RepositoryFiles,
  readFile,
  workspaceRoot,
} from './repository.ts'

export interface AnsibleRole {
  readonly folder: string
  /** Both lists are ordered from highest to lowest precedence. */
  readonly defaults: readonly AnsibleVariableSet[]
  readonly variables: readonly AnsibleVariableSet[]
  readonly dependencies: readonly RoleReference[]
}

/** The names of the files that a role starts from, by subfolder. The default is `main`. */
type RoleEntryPoints = { readonly [subfolder in 'tasks' | 'defaults' | 'vars']?: string | undefined }

export interface RoleUse {
  readonly name: string
  readonly span: Span
  readonly entryPoints: RoleEntryPoints
  /** The `vars` beside the role in a list of roles. */
  readonly variables?: AnsibleVariableSet
}

/**
 * Finds the folder of a role by its name or path. If it is not on the search path, any role of the repository with that
 * name is used, because the environment may extend the search path.
 */
export function findRoleFolder(name: string, searchPath: readonly string[], reader: FileReader): string | undefined {
  if (name.startsWith(workspaceRoot)) return joinPath('', `.${name.slice(workspaceRoot.length)}`)
  for (const folder of searchPath)
    for (const main of ['tasks/main.yml', 'tasks/main.yaml', 'meta/main.yml', 'defaults/main.yml']) {
      const file = findFile(`${name}/${main}`, [folder], reader)
      if (file) return file.path.slice(0, Math.max(0, file.path.length - main.length - 1))
    }
  // A role from a collection has the form `namespace.collection.role`.
  const parts = baseName(name).split('.')
  const shortName = parts.length === 3 ? parts[2] : baseName(name)
  const folders = reader.ask(listRoleFolders, shortName)
  return folders.find(folder => isInFolder(folder, searchPath[0] ?? '')) ?? folders[0] ?? findOwnRole(name, reader)
}

const listRoleFolders = ({ roles }: RepositoryFiles, name: string): readonly string[] =>
  [...roles.keys()].filter(folder => baseName(folder) === name).sort()

/** A repository that is itself a role does not show the name that it is installed under. */
function findOwnRole(name: string, { ask }: FileReader): string | undefined {
  return /cassandra$/.test(name) && ask(listRoleFolders, '').includes('') ? '' : undefined
}

export function readAnsibleRole(folder: string, reader: FileReader, entryPoints: RoleEntryPoints = {}): AnsibleRole {
  const [meta] = findRoleFiles(joinPath(folder, 'meta/main'), reader)
  const readVariableSets = (subfolder: 'defaults' | 'vars') =>
    findRoleFiles(joinPath(folder, `${subfolder}/${entryPoints[subfolder] ?? 'main'}`), reader)
      .map(file => deferVariables(() => readVariablesFile(file, reader)))
      .reverse()
  return {
    folder,
    defaults: readVariableSets('defaults'),
    variables: readVariableSets('vars'),
    dependencies: meta ? readDependencies(meta) : [],
  }
}

/** Puts off the parsing until a variable is looked up, which for most roles never happens. */
function deferVariables(read: () => AnsibleVariableSet): AnsibleVariableSet {
  const getSet = lazy(read)
  return {
    get values() {
      return getSet().values
    },
    get fallback() {
      return getSet().fallback
    },
    get fallbackPrefix() {
      return getSet().fallbackPrefix ?? ''
    },
  }
}

/** Returns the file at a path that may lack its extension, or else every file in the folder at that path. */
export function findRoleFiles(path: string, reader: FileReader): readonly SourceFile[] {
  for (const extension of ['.yml', '.yaml', '.json', '']) {
    const file = readFile(path + extension, reader)
    if (file) return [file]
  }
  return listPathsWithPrefix(`${path}/`, reader).flatMap(candidate => readFile(candidate, reader) ?? [])
}

const readDependencies = memoize((meta: SourceFile): readonly RoleReference[] => {
  const { root } = parseAnsibleYaml(meta)
  return root?.kind === 'mapping' ? readRoleReferences(findYamlEntry(root, 'dependencies')?.value) : []
})
