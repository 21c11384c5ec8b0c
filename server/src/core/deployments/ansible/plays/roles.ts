/**
 * Reads the Ansible roles of a repository: their defaults, variables, tasks and templates, and the roles that they
 * depend on.
 */

import { memoize } from '../../../cache/memoize.ts'
import { baseName, isInFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry } from '../../../syntax/yaml/yaml-tree.ts'
import type { DeploymentSources } from '../../deployment.ts'
import type { AnsibleFiles } from '../inventory/ansible-files.ts'
import { type AnsibleVariableSet, readVariablesFile } from '../inventory/variables-file.ts'
import { readAnsibleRoleNames } from './playbooks.ts'

export interface AnsibleRole {
  readonly name: string
  readonly folder: string
  readonly defaults: readonly AnsibleVariableSet[]
  readonly variables: readonly AnsibleVariableSet[]
  readonly dependencies: readonly string[]
}

export type AnsibleRepository = AnsibleFiles & Pick<DeploymentSources, 'byPath' | 'cache'>

/**
 * Finds a role by name, preferring one in the `roles` folder of `playbookFolder`. Returns undefined if the repository
 * has no such role.
 */
export function findAnsibleRole(
  name: string,
  playbookFolder: string,
  repository: AnsibleRepository,
): AnsibleRole | undefined {
  // A role from a collection is prefixed with the collection's name.
  const shortName = name.slice(name.lastIndexOf('.') + 1)
  const folders = [...repository.roles.keys()].filter(folder => baseName(folder) === shortName).sort()
  const folder = folders.find(candidate => isInFolder(candidate, joinPath(playbookFolder, 'roles'))) ?? folders[0]
  return folder === undefined ? undefined : readAnsibleRole(folder, repository)
}

export function readAnsibleRole(folder: string, repository: AnsibleRepository): AnsibleRole {
  const meta = findRoleMainFiles(folder, 'meta', repository)[0]
  const readVariableSets = (subfolder: string) =>
    findRoleMainFiles(folder, subfolder, repository).map(file => readVariablesFile(file, repository.cache))
  return {
    name: baseName(folder),
    folder,
    defaults: readVariableSets('defaults'),
    variables: readVariableSets('vars'),
    dependencies: meta ? readDependencies(meta) : [],
  }
}

/** Returns `main.yml` in a subfolder of a role, or else every file in its `main` folder. */
export function findRoleMainFiles(
  folder: string,
  subfolder: string,
  { roles }: AnsibleRepository,
): readonly SourceFile[] {
  const files = roles.get(folder) ?? []
  for (const extension of ['.yml', '.yaml', '.json', '']) {
    const path = `${folder}/${subfolder}/main${extension}`
    const file = files.find(candidate => candidate.path === path)
    if (file) return [file]
  }
  const mainFolder = `${folder}/${subfolder}/main`
  return files.filter(({ path }) => isInFolder(path, mainFolder)).sort((a, b) => (a.path < b.path ? -1 : 1))
}

const readDependencies = memoize((meta: SourceFile): readonly string[] => {
  const { root } = parseAnsibleYaml(meta)
  return root?.kind === 'mapping' ? readAnsibleRoleNames(findYamlEntry(root, 'dependencies')?.value) : []
})
