/** Roles of a repository: defaults, variables, tasks and templates, with the roles that they depend on. */

import { memo } from '../../../cache/memo.ts'
import { baseName, isInFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import { entryOf } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import type { AnsibleFiles } from '../inventory/ansible-files.ts'
import { readVariables, type Variables } from '../inventory/variables-file.ts'
import { roleNames } from './playbooks.ts'

export interface Role {
  readonly name: string
  readonly folder: string
  readonly defaults: readonly Variables[]
  readonly variables: readonly Variables[]
  readonly dependencies: readonly string[]
}

export type Repository = AnsibleFiles & Pick<DeploymentSources, 'byPath' | 'cache'>

/** The role of a name, the nearest to a folder; undefined where the repository has none. */
export function roleNamed(name: string, near: string, repository: Repository): Role | undefined {
  // Roles of collections carry the collection's name before theirs.
  const last = name.slice(name.lastIndexOf('.') + 1)
  const folders = [...repository.roles.keys()].filter(folder => baseName(folder) === last).sort()
  const folder = folders.find(one => isInFolder(one, joinPath(near, 'roles'))) ?? folders[0]
  return folder === undefined ? undefined : readRole(folder, repository)
}

export function readRole(folder: string, repository: Repository): Role {
  const meta = mainFiles(folder, 'meta', repository)[0]
  const variablesOf = (part: string) =>
    mainFiles(folder, part, repository).map(file => readVariables(file, repository.cache))
  return {
    name: baseName(folder),
    folder,
    defaults: variablesOf('defaults'),
    variables: variablesOf('vars'),
    dependencies: meta ? dependenciesOf(meta) : [],
  }
}

/** `main.yml` of a part, or every file of a folder `main`. */
export function mainFiles(folder: string, part: string, { roles }: Repository): readonly SourceFile[] {
  const files = roles.get(folder) ?? []
  for (const ending of ['.yml', '.yaml', '.json', '']) {
    const path = `${folder}/${part}/main${ending}`
    const file = files.find(one => one.path === path)
    if (file) return [file]
  }
  const below = `${folder}/${part}/main`
  return files.filter(({ path }) => isInFolder(path, below)).sort((a, b) => (a.path < b.path ? -1 : 1))
}

const dependenciesOf = memo((meta: SourceFile): readonly string[] => {
  const { root } = parseYamlDocument(meta)
  return root?.kind === 'mapping' ? roleNames(entryOf(root, 'dependencies')?.value) : []
})
