/**
 * Finds the Ansible files of a workspace and classifies them by path. Each file is classified once, and only if the
 * workspace has a playbook, or a template for a Cassandra or WireGuard file.
 */

import { memoize } from '../../../cache/memoize.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { prepareInSteps, type Task } from '../../../control-flow/task.ts'
import { stripTemplateSuffix } from '../../../source/placeholder.ts'
import { baseName, dirName, getCommonFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import { hasInventoryPluginKey } from '../../../syntax/deployment-candidates.ts'
import { hasInventoryPath, isCalledInventory, mayBeInventory } from '../../../syntax/inventory-detection.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { hasFileNamePart } from '../plays/name-flow.ts'
import { parsePlaybook } from '../plays/playbooks.ts'
import type { AnsibleFiles } from '../plays/repository.ts'
import { mentionsNodeSoftware } from '../plays/target-file.ts'
import { parseAnsibleConfig } from './ansible-config.ts'
import { isInventoryFile } from './inventory-sources.ts'

const rolePathPattern = /^((?:.*\/)?roles\/[^/]+)\/(?:tasks|defaults|vars|templates|files|meta|handlers)\//
const yamlFilePattern = /\.ya?ml$/

/**
 * Returns the key of a `group_vars` or `host_vars` file: its parent folder, its kind, and the name of its group or
 * host.
 */
function getVariablesKey(path: string): string | undefined {
  const parts = path.split('/')
  const index = parts.findLastIndex((part, i) => /^(?:group|host)_vars$/.test(part) && i + 1 < parts.length)
  if (index < 0) return undefined
  const name = index + 2 === parts.length ? parts[index + 1]!.replace(/\.(?:ya?ml|json)$/, '') : parts[index + 1]!
  return `${parts.slice(0, index).join('/')}/${parts[index]}/${name}`
}

/** Checks whether a template's name shows that it renders a configuration file of a node. */
export function isNodeConfigTemplate({ path }: SourceFile): boolean {
  const name = baseName(stripTemplateSuffix(path))
  if (/\.ya?ml$/.test(name)) return name.includes('cassandra')
  if (/\.conf$/.test(name)) return name.startsWith('wg') || name.includes('wireguard')
  if (/\.options$/.test(name)) return name.includes('jvm')
  return name.includes('rackdc') || /(?:topology\.properties|cassandra-env\.sh)$/.test(name)
}

const isTemplatePath = (path: string): boolean => path.endsWith('.j2') || /(?:^|\/)templates\//.test(path)

type FileCategory =
  | { readonly kind: 'variables' | 'role'; readonly key: string }
  | { readonly kind: 'template' | 'inventory' | 'dynamic-inventory' | 'playbook' | 'config' | 'support' | 'nothing' }

const classifyFile = memoize((file: SourceFile): FileCategory => {
  const { path } = file
  // Ignore role tests.
  if (/(?:^|\/)(?:molecule\/|roles\/[^/]+\/tests\/)/.test(path)) return { kind: 'nothing' }
  const variablesKey = getVariablesKey(path)
  if (variablesKey !== undefined) return { kind: 'variables', key: variablesKey }
  const role = rolePathPattern.exec(path)
  if (role) return { kind: 'role', key: role[1]! }
  if (isTemplatePath(path)) return { kind: 'template' }
  if (baseName(path) === 'ansible.cfg') return { kind: 'config' }
  if (isDynamicInventory(file)) return { kind: 'dynamic-inventory' }
  if (hasInventoryPath(path) && isStaticInventory(file)) return { kind: 'inventory' }
  if (isPlaybook(file)) return { kind: 'playbook' }
  return /(?:^|\/)(?:vars|defaults|tasks|files)\//.test(path) ? { kind: 'support' } : { kind: 'nothing' }
})

const isStaticInventory = memoize((file: SourceFile): boolean => mayBeInventory(file) && isInventoryFile(file))

const isPlaybook = (file: SourceFile): boolean => yamlFilePattern.test(file.path) && parsePlaybook(file).length > 0

function isDynamicInventory({ path, text }: SourceFile): boolean {
  if (yamlFilePattern.test(path)) return !path.endsWith('cassandra.yaml') && hasInventoryPluginKey(text)
  return isCalledInventory(path) && text.startsWith('#!')
}

const mentionsNodes = memoize(
  ({ path, text }: SourceFile): boolean => mentionsNodeSoftware(path) || mentionsNodeSoftware(text),
)

/**
 * Drops files in hidden folders, which belong to tools: Vagrant's own state, downloaded collections. For a workspace
 * outside the working directory, hidden folders on the path that leads to the workspace do not count.
 */
function excludeHiddenFiles(files: readonly SourceFile[]): readonly SourceFile[] {
  const isOutside = (path: string) => path.startsWith('../')
  const outsidePrefix = getCommonFolder(files.map(({ path }) => path).filter(isOutside))
  return files.filter(({ path }) => !/(?:^|\/)\.[^.]/.test(isOutside(path) ? path.slice(outsidePrefix.length) : path))
}

export function* collectAnsibleFiles({ byPath }: Pick<DeploymentSources, 'byPath'>): Task<AnsibleFiles | undefined> {
  const templates = [...byPath.values()].filter(({ path }) => isTemplatePath(path))
  const hasNodeTemplate = templates.some(isNodeConfigTemplate)
  // A workspace can have thousands of cassandra.yaml files, so they are not searched for plays.
  if (
    !hasNodeTemplate &&
    ![...byPath.values()].some(file => !file.path.endsWith('/cassandra.yaml') && isPlaybook(file))
  )
    return undefined

  const visible = excludeHiddenFiles([...byPath.values()])
  yield* prepareInSteps(visible, 'reading playbooks', classifyFile)

  const [variables, roles] = [new Map<string, SourceFile[]>(), new Map<string, SourceFile[]>()]
  const all: SourceFile[] = []
  for (const file of visible) {
    const category = classifyFile(file)
    if (category.kind === 'nothing') continue
    all.push(file)
    if (category.kind === 'variables') addToGroup(variables, category.key, file)
    else if (category.kind === 'role') addToGroup(roles, category.key, file)
  }
  if (!hasNodeTemplate && !all.some(mentionsNodes)) return undefined

  const listFiles = (kind: FileCategory['kind']) => all.filter(file => classifyFile(file).kind === kind)
  const configs = listFiles('config')
  const inventories = unique([...listFiles('inventory'), ...listFilesOfConfiguredFolders(configs, byPath)])

  for (const folder of new Set(templates.map(({ path }) => getAnsibleTemplateRoot(path)))) {
    const files = listRoleMainFiles(folder, byPath)
    if (files.length > 0 && !roles.has(folder)) roles.set(folder, files)
  }

  return {
    all: unique([...all, ...inventories, ...[...roles.values()].flat()]),
    variableFiles: [...variables.values()].flat(),
    variables: new Map([...variables].map(([name, files]) => [name, selectVariableFiles(name, files)])),
    roles,
    templates,
    configs,
    inventories,
    dynamicInventories: listFiles('dynamic-inventory'),
    playbooks: listFiles('playbook'),
  }
}

/** Lists the inventories in the folders that ansible.cfg names, whatever they are called. */
function listFilesOfConfiguredFolders(
  configs: readonly SourceFile[],
  byPath: DeploymentSources['byPath'],
): readonly SourceFile[] {
  const folders = new Set(configs.flatMap(config => parseAnsibleConfig(config).inventory?.paths ?? []))
  if (folders.size === 0) return []
  return [...byPath.values()].filter(file => folders.has(dirName(file.path)) && isStaticInventory(file))
}

/** Lists the files that may define variables. A play can load any YAML file, so those about nodes count too. */
export function listVariableSources({ all }: AnsibleFiles, byPath: DeploymentSources['byPath']): readonly SourceFile[] {
  const isLoadable = (file: SourceFile) =>
    /\.(?:ya?ml|json)$/.test(file.path) && !file.path.endsWith('/cassandra.yaml') && hasFileNamePart(file)
  const sources = all.filter(({ path }) => !path.includes('/files/'))
  return unique([...sources, ...[...byPath.values()].filter(isLoadable)]).filter(({ path }) => !isTemplatePath(path))
}

/** Returns the folder that contains a template's `templates` folder, or else the template's own folder. */
export const getAnsibleTemplateRoot = (path: string): string =>
  /^(?:(.*)\/)?templates\//.exec(path)?.[1] ?? (/^templates\//.test(path) ? '' : dirName(path))

/** Lists the `main.yml` files of a role in any folder, because a repository may itself be a role. */
function listRoleMainFiles(folder: string, byPath: ReadonlyMap<string, SourceFile>): SourceFile[] {
  const names = ['defaults', 'vars', 'tasks', 'meta'].map(part => joinPath(folder, `${part}/main.yml`))
  return names.flatMap(name => byPath.get(name) ?? [])
}

/**
 * Selects the variable files that Ansible loads for a group or host, from lowest to highest precedence. A folder
 * `name/` or a file `name` takes precedence over `name.yml`, and only the first match is used.
 */
function selectVariableFiles(name: string, files: readonly SourceFile[]): readonly SourceFile[] {
  const kindAndName = name.slice(1 + name.lastIndexOf('/', name.lastIndexOf('/') - 1))
  const getSuffix = (file: SourceFile) => file.path.slice(file.path.lastIndexOf(kindAndName) + kindAndName.length)
  const inFolder = files.filter(file => getSuffix(file).startsWith('/') && !/\/\.|~$/.test(getSuffix(file)))
  if (inFolder.length > 0)
    return inFolder
      .filter(({ path }) => /^[^.]+$|\.(?:ya?ml|json)$/.test(baseName(path)))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
  for (const extension of ['', '.yml', '.yaml', '.json']) {
    const match = files.find(file => getSuffix(file) === extension)
    if (match) return [match]
  }
  return []
}
