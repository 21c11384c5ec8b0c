/**
 * Which files of a workspace are Ansible's, by their paths: looked at once, and only where a template of Cassandra's or
 * WireGuard's files lies.
 */

import { memo } from '../../../cache/memo.ts'
import { addTo } from '../../../collections/groups.ts'
import { withoutTemplateSuffix } from '../../../source/placeholder.ts'
import { baseName, commonFolder, folderOf, joinPath, type SourceFile } from '../../../source/source-file.ts'
import type { DeploymentSources } from '../../deployment.ts'
import { playsOf } from '../plays/playbooks.ts'
import { isInventory } from './inventory-sources.ts'

export interface AnsibleFiles {
  /** All of them: as long as they are the same, so is everything that is made from them. */
  readonly all: readonly SourceFile[]
  /** Of groups and hosts, by the folder above, kind and name: `inventory/group_vars/all`. */
  readonly variables: ReadonlyMap<string, readonly SourceFile[]>
  readonly variablesFiles: readonly SourceFile[]
  /** Files of roles by the role's folder. */
  readonly roles: ReadonlyMap<string, readonly SourceFile[]>
  /** Everything in a folder `templates`, or with a template's ending. */
  readonly templates: readonly SourceFile[]
  /** What may be an inventory. */
  readonly inventories: readonly SourceFile[]
  /** YAML that may be a playbook. */
  readonly playbooks: readonly SourceFile[]
}

const rolePath = /^((?:.*\/)?roles\/[^/]+)\/(?:tasks|defaults|vars|templates|files|meta|handlers)\//
const yamlName = /\.ya?ml$/
/** What no inventory folder is read from. */
const ignored =
  /(?:~|\.(?:orig|cfg|retry|bak|swp|md|txt|rst|pyc|pyo|rpm|j2|sh|py|json|toml|cql|conf|properties|options))$/

/** `hosts.ini`, `prod_inventory`, `staging`. */
function isInventoryName(name: string): boolean {
  const words = name.toLowerCase().split(/[._-]/)
  if (words.some(word => /^(?:hosts?|inventor(?:y|ies))$/.test(word))) return true
  return words.at(-1) === 'ini' || /^(?:prod|stag|dev|test|qa|uat|lab)\w*$/i.test(name)
}

/** Whose variables a file of `group_vars` or `host_vars` has, with the folder that it lies in. */
function variablesOf(path: string): string | undefined {
  const parts = path.split('/')
  const at = parts.findLastIndex((part, i) => /^(?:group|host)_vars$/.test(part) && i + 1 < parts.length)
  if (at < 0) return undefined
  const name = at + 2 === parts.length ? parts[at + 1]!.replace(/\.(?:ya?ml|json)$/, '') : parts[at + 1]!
  return `${parts.slice(0, at).join('/')}/${parts[at]}/${name}`
}

/** Whether a template's name tells that it makes a file of a node. */
export function isNodeTemplate({ path }: SourceFile): boolean {
  const name = baseName(withoutTemplateSuffix(path))
  if (/\.ya?ml$/.test(name)) return name.includes('cassandra')
  if (/\.conf$/.test(name)) return name.startsWith('wg') || name.includes('wireguard')
  if (/\.options$/.test(name)) return name.includes('jvm')
  return name.includes('rackdc') || /(?:topology\.properties|cassandra-env\.sh)$/.test(name)
}

const isTemplatePath = (path: string): boolean => path.endsWith('.j2') || /(?:^|\/)templates\//.test(path)

type Use =
  | { readonly kind: 'variables' | 'role'; readonly of: string }
  | { readonly kind: 'template' | 'inventory' | 'playbook' | 'nothing' }

const useOf = memo((file: SourceFile): Use => {
  const { path } = file
  // Trials of roles.
  if (/(?:^|\/)(?:molecule\/|roles\/[^/]+\/tests\/)/.test(path)) return { kind: 'nothing' }
  const variables = variablesOf(path)
  if (variables !== undefined) return { kind: 'variables', of: variables }
  const role = rolePath.exec(path)
  if (role) return { kind: 'role', of: role[1]! }
  if (isTemplatePath(path)) return { kind: 'template' }
  if (mayBeInventory(path) && isInventory(file)) return { kind: 'inventory' }
  return yamlName.test(path) && playsOf(file).length > 0 ? { kind: 'playbook' } : { kind: 'nothing' }
})

/**
 * Hidden folders are those of tools: what Vagrant writes down for itself, downloaded collections. The way to a
 * workspace outside of the working directory is none, whatever it leads through.
 */
function withoutHidden(files: readonly SourceFile[]): readonly SourceFile[] {
  const isOutside = (path: string) => path.startsWith('../')
  const way = commonFolder(files.map(({ path }) => path).filter(isOutside))
  return files.filter(({ path }) => !/(?:^|\/)\.[^.]/.test(isOutside(path) ? path.slice(way.length) : path))
}

export function gatherAnsibleFiles({ byPath }: Pick<DeploymentSources, 'byPath'>): AnsibleFiles | undefined {
  const templates = [...byPath.values()].filter(({ path }) => isTemplatePath(path))
  if (!templates.some(isNodeTemplate)) return undefined
  const [variables, roles] = [new Map<string, SourceFile[]>(), new Map<string, SourceFile[]>()]
  const [inventories, playbooks, all]: SourceFile[][] = [[], [], []]
  for (const file of withoutHidden([...byPath.values()])) {
    const use = useOf(file)
    if (use.kind === 'nothing') continue
    all!.push(file)
    if (use.kind === 'variables') addTo(variables, use.of, file)
    else if (use.kind === 'role') addTo(roles, use.of, file)
    else if (use.kind === 'inventory') inventories!.push(file)
    else if (use.kind === 'playbook') playbooks!.push(file)
  }
  for (const folder of new Set(templates.map(({ path }) => homeOf(path)))) {
    const files = rolePartsIn(folder, byPath)
    if (files.length > 0 && !roles.has(folder)) roles.set(folder, files)
  }
  return {
    all: [...new Set([...all!, ...[...roles.values()].flat()])],
    variablesFiles: [...variables.values()].flat(),
    variables: new Map([...variables].map(([name, files]) => [name, filesThatCount(name, files)])),
    roles,
    templates,
    inventories: inventories!,
    playbooks: playbooks!,
  }
}

/** The folder that holds `templates`, or the template's own. */
export const homeOf = (path: string): string =>
  /^(?:(.*)\/)?templates\//.exec(path)?.[1] ?? (/^templates\//.test(path) ? '' : folderOf(path))

/** A repository may be a role itself. */
function rolePartsIn(folder: string, byPath: ReadonlyMap<string, SourceFile>): SourceFile[] {
  const names = ['defaults', 'vars', 'tasks', 'meta'].map(part => joinPath(folder, `${part}/main.yml`))
  return names.flatMap(name => byPath.get(name) ?? [])
}

/** A folder `name/` or a file `name` is taken before `name.yml`; only the first of these counts. */
function filesThatCount(name: string, files: readonly SourceFile[]): readonly SourceFile[] {
  const bare = name.slice(1 + name.lastIndexOf('/', name.lastIndexOf('/') - 1))
  const rest = (file: SourceFile) => file.path.slice(file.path.lastIndexOf(bare) + bare.length)
  const inFolder = files.filter(file => rest(file).startsWith('/') && !/\/\.|~$/.test(rest(file)))
  if (inFolder.length > 0)
    return inFolder
      .filter(({ path }) => /^[^.]+$|\.(?:ya?ml|json)$/.test(baseName(path)))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
  for (const ending of ['', '.yml', '.yaml', '.json']) {
    const found = files.find(file => rest(file) === ending)
    if (found) return [found]
  }
  return []
}

function mayBeInventory(path: string): boolean {
  const name = baseName(path)
  if (name.startsWith('.') || ignored.test(name)) return false
  return isInventoryName(name) || /(?:^|\/)(?:inventor(?:y|ies)|environments)\//.test(`${folderOf(path)}/`)
}
