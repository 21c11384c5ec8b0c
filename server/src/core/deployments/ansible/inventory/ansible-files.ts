/**
 * Which files of a workspace are Ansible's, by their paths: looked at once, and only where a template of Cassandra's or
 * WireGuard's files lies.
 */

import { memoize } from '../../../cache/memo.ts'
import { addToGroup } from '../../../collections/groups.ts'
import { stripTemplateSuffix } from '../../../source/placeholder.ts'
import { baseName, dirName, getCommonFolder, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { parsePlaybook } from '../plays/playbooks.ts'
import { isInventoryFile } from './inventory-sources.ts'

export interface AnsibleFiles {
  /** All of them: as long as they are the same, so is everything that is made from them. */
  readonly all: readonly SourceFile[]
  /** Of groups and hosts, by the folder above, kind and name: `inventory/group_vars/all`. */
  readonly variables: ReadonlyMap<string, readonly SourceFile[]>
  readonly variableFiles: readonly SourceFile[]
  /** Files of roles by the role's folder. */
  readonly roles: ReadonlyMap<string, readonly SourceFile[]>
  /** Everything in a folder `templates`, or with a template's ending. */
  readonly templates: readonly SourceFile[]
  /** What may be an inventory. */
  readonly inventories: readonly SourceFile[]
  /** YAML that may be a playbook. */
  readonly playbooks: readonly SourceFile[]
}

const rolePathPattern = /^((?:.*\/)?roles\/[^/]+)\/(?:tasks|defaults|vars|templates|files|meta|handlers)\//
const yamlFilePattern = /\.ya?ml$/
/** What no inventory folder is read from. */
const ignoredSuffixPattern =
  /(?:~|\.(?:orig|cfg|retry|bak|swp|md|txt|rst|pyc|pyo|rpm|j2|sh|py|json|toml|cql|conf|properties|options))$/

/** `hosts.ini`, `prod_inventory`, `staging`. */
function isInventoryName(name: string): boolean {
  const words = name.toLowerCase().split(/[._-]/)
  if (words.some(word => /^(?:hosts?|inventor(?:y|ies))$/.test(word))) return true
  return words.at(-1) === 'ini' || /^(?:prod|stag|dev|test|qa|uat|lab)\w*$/i.test(name)
}

/** Whose variables a file of `group_vars` or `host_vars` has, with the folder that it lies in. */
function getVariablesKey(path: string): string | undefined {
  const parts = path.split('/')
  const index = parts.findLastIndex((part, i) => /^(?:group|host)_vars$/.test(part) && i + 1 < parts.length)
  if (index < 0) return undefined
  const name = index + 2 === parts.length ? parts[index + 1]!.replace(/\.(?:ya?ml|json)$/, '') : parts[index + 1]!
  return `${parts.slice(0, index).join('/')}/${parts[index]}/${name}`
}

/** Whether a template's name tells that it makes a file of a node. */
export function isNodeTemplate({ path }: SourceFile): boolean {
  const name = baseName(stripTemplateSuffix(path))
  if (/\.ya?ml$/.test(name)) return name.includes('cassandra')
  if (/\.conf$/.test(name)) return name.startsWith('wg') || name.includes('wireguard')
  if (/\.options$/.test(name)) return name.includes('jvm')
  return name.includes('rackdc') || /(?:topology\.properties|cassandra-env\.sh)$/.test(name)
}

const isTemplatePath = (path: string): boolean => path.endsWith('.j2') || /(?:^|\/)templates\//.test(path)

type FileCategory =
  | { readonly kind: 'variables' | 'role'; readonly key: string }
  | { readonly kind: 'template' | 'inventory' | 'playbook' | 'nothing' }

const classifyFile = memoize((file: SourceFile): FileCategory => {
  const { path } = file
  // Trials of roles.
  if (/(?:^|\/)(?:molecule\/|roles\/[^/]+\/tests\/)/.test(path)) return { kind: 'nothing' }
  const variablesKey = getVariablesKey(path)
  if (variablesKey !== undefined) return { kind: 'variables', key: variablesKey }
  const role = rolePathPattern.exec(path)
  if (role) return { kind: 'role', key: role[1]! }
  if (isTemplatePath(path)) return { kind: 'template' }
  if (mayBeInventory(path) && isInventoryFile(file)) return { kind: 'inventory' }
  return yamlFilePattern.test(path) && parsePlaybook(file).length > 0 ? { kind: 'playbook' } : { kind: 'nothing' }
})

/**
 * Hidden folders are those of tools: what Vagrant writes down for itself, downloaded collections. The way to a
 * workspace outside of the working directory is none, whatever it leads through.
 */
function excludeHiddenFiles(files: readonly SourceFile[]): readonly SourceFile[] {
  const isOutside = (path: string) => path.startsWith('../')
  const outsidePrefix = getCommonFolder(files.map(({ path }) => path).filter(isOutside))
  return files.filter(({ path }) => !/(?:^|\/)\.[^.]/.test(isOutside(path) ? path.slice(outsidePrefix.length) : path))
}

export function collectAnsibleFiles({ byPath }: Pick<DeploymentSources, 'byPath'>): AnsibleFiles | undefined {
  const templates = [...byPath.values()].filter(({ path }) => isTemplatePath(path))
  if (!templates.some(isNodeTemplate)) return undefined
  const [variables, roles] = [new Map<string, SourceFile[]>(), new Map<string, SourceFile[]>()]
  const [inventories, playbooks, all]: SourceFile[][] = [[], [], []]
  for (const file of excludeHiddenFiles([...byPath.values()])) {
    const category = classifyFile(file)
    if (category.kind === 'nothing') continue
    all!.push(file)
    if (category.kind === 'variables') addToGroup(variables, category.key, file)
    else if (category.kind === 'role') addToGroup(roles, category.key, file)
    else if (category.kind === 'inventory') inventories!.push(file)
    else if (category.kind === 'playbook') playbooks!.push(file)
  }
  for (const folder of new Set(templates.map(({ path }) => getTemplateRoot(path)))) {
    const files = listRoleMainFiles(folder, byPath)
    if (files.length > 0 && !roles.has(folder)) roles.set(folder, files)
  }
  return {
    all: [...new Set([...all!, ...[...roles.values()].flat()])],
    variableFiles: [...variables.values()].flat(),
    variables: new Map([...variables].map(([name, files]) => [name, selectVariableFiles(name, files)])),
    roles,
    templates,
    inventories: inventories!,
    playbooks: playbooks!,
  }
}

/** The folder that holds `templates`, or the template's own. */
export const getTemplateRoot = (path: string): string =>
  /^(?:(.*)\/)?templates\//.exec(path)?.[1] ?? (/^templates\//.test(path) ? '' : dirName(path))

/** A repository may be a role itself. */
function listRoleMainFiles(folder: string, byPath: ReadonlyMap<string, SourceFile>): SourceFile[] {
  const names = ['defaults', 'vars', 'tasks', 'meta'].map(part => joinPath(folder, `${part}/main.yml`))
  return names.flatMap(name => byPath.get(name) ?? [])
}

/** A folder `name/` or a file `name` is taken before `name.yml`; only the first of these counts. */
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

function mayBeInventory(path: string): boolean {
  const name = baseName(path)
  if (name.startsWith('.') || ignoredSuffixPattern.test(name)) return false
  return isInventoryName(name) || /(?:^|\/)(?:inventor(?:y|ies)|environments)\//.test(`${dirName(path)}/`)
}
