/** Finds the inventories, variable files, playbooks and roles of a cluster or mesh that Ansible cannot parse. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { detectFileEncryption } from '../../syntax/encrypted-file.ts'
import { findMergeConflict } from '../../syntax/merge-conflict.ts'
import { listNamedPaths } from '../../syntax/named-files.ts'
import { parseAnsibleYaml } from '../../syntax/yaml/tool-yaml.ts'
import { getAnsibleTemplateRoot, isNodeConfigTemplate } from '../ansible/inventory/ansible-files.ts'
import { listInventorySources } from '../ansible/inventory/inventory-sources.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { hasHosts } from '../deployment-paths.ts'
import { type AnsibleFileRole, guessAnsibleFileRole } from './ansible-file-role.ts'
import { findIniInventoryProblem } from './ini-inventory-syntax.ts'
import { getTextWithoutComments, listWords, type UnreadableFileImpact } from './unreadable-file.ts'

interface AnsibleIndex {
  readonly deployments: readonly Deployment[]
  /** The templates of Cassandra and WireGuard files. */
  readonly templates: readonly SourceFile[]
  /** The folders of the roles that have those templates. */
  readonly roleFolders: ReadonlySet<string>
  readonly inventories: readonly SourceFile[]
  /** The inventory files that each ansible.cfg names. */
  readonly configured: readonly (readonly SourceFile[])[]
  /** The playbooks that set up Cassandra or WireGuard. */
  readonly playbooks: readonly SourceFile[]
}

const keywordPattern = /cassandra|wireguard/i
const mentionsKeyword = memoize((file: SourceFile) => keywordPattern.test(getTextWithoutComments(file)))
const getWords = memoize((file: SourceFile): ReadonlySet<string> => new Set(listWords(getTextWithoutComments(file))))

export function findUnreadableAnsibleFiles(
  { byPath }: DeploymentSources,
  provisional: readonly Deployment[],
): readonly UnreadableFileImpact[] {
  const deployments = provisional.filter(hasHosts)
  const files = listDeclarationCandidates(byPath)
  const listByKind = (kind: AnsibleFileRole['kind']) => files.filter(file => guessAnsibleFileRole(file)?.kind === kind)

  const templates = listByKind('template').filter(isNodeConfigTemplate)
  const roleFolders = new Set(templates.map(({ path }) => getAnsibleTemplateRoot(path)))
  const playbooks = listByKind('playbook').filter(
    file =>
      mentionsKeyword(file) ||
      [...roleFolders].some(folder => folder !== '' && getWords(file).has(baseName(folder))) ||
      templates.some(({ path }) => file.text.includes(baseName(path))),
  )

  const inventories = listByKind('inventory')
  const configured = files
    .filter(({ path }) => baseName(path) === 'ansible.cfg')
    .map(config =>
      inventories.filter(({ path }) => listNamedPaths(config).some(named => named === path || named === dirName(path))),
    )
  const index = { deployments, templates, roleFolders, playbooks, inventories, configured }

  const includedPaths = new Set(playbooks.flatMap(listNamedPaths))
  // A variable file may be named cassandra.yaml and hold the settings under their own names.
  const variableFiles = [...byPath.values()].filter(
    ({ path }) => includedPaths.has(path) || /(?:vars|defaults)\//.test(path),
  )

  return unique([...files, ...variableFiles]).flatMap(file => {
    const role = guessAnsibleFileRole(file)
    if (!role || role.kind === 'template') return []
    const isIncluded = role.kind === 'other' && includedPaths.has(file.path) && !isCopiedByTask(file, playbooks)
    if (!isIncluded && !concernsNodes(file, role, index)) return []

    const problem = findProblem(file, role, index)
    if (!problem) return []
    const withheld = [file, ...listAffectedInventories(file, role, index)]
    const configurationPaths = templates.map(({ path }) => path)
    return { tool: 'ansible', problem, isTemplate: false, withheld, configurationPaths } as const
  })
}

const isCopiedByTask = ({ path }: SourceFile, playbooks: readonly SourceFile[]) =>
  playbooks.some(({ text }) => text.split('\n').some(line => /\bsrc\b/.test(line) && line.includes(baseName(path))))

function findProblem(file: SourceFile, role: AnsibleFileRole, { inventories }: AnsibleIndex) {
  if (detectFileEncryption(file.text)) return undefined
  const conflict = findMergeConflict(file)
  if (conflict) return conflict
  if (role.kind !== 'inventory' || role.isYaml) return parseAnsibleYaml(file).problem
  const siblings = inventories.filter(other => other !== file && dirName(other.path) === dirName(file.path))
  const isInInventoryFolder = /(?:^|\/)(?:inventor(?:y|ies)|hosts)\//.test(file.path) && baseName(file.path) !== 'hosts'
  // An inventory folder may also hold scripts and plugins, which can define any group.
  return findIniInventoryProblem(
    file,
    group => isInInventoryFolder || siblings.some(other => getWords(other).has(group)),
  )
}

function concernsNodes(file: SourceFile, role: AnsibleFileRole, index: AnsibleIndex): boolean {
  switch (role.kind) {
    case 'playbook':
      return index.playbooks.includes(file)
    case 'role':
      return (
        index.roleFolders.has(role.folder) ||
        (role.folder.includes('roles/') && (keywordPattern.test(baseName(role.folder)) || mentionsKeyword(file)))
      )
    case 'inventory':
      return (
        mentionsKeyword(file) ||
        index.deployments.some(({ scope }) => isInFolder(file.path, scope)) ||
        isTargetedByPlay(file, index)
      )
    case 'variables':
      return (
        index.deployments.some(deployment => appliesTo(role, deployment)) ||
        (index.deployments.length === 0 && (mentionsKeyword(file) || keywordPattern.test(role.owner)))
      )
    default:
      return false
  }
}

function isTargetedByPlay(inventory: SourceFile, { playbooks, templates }: AnsibleIndex): boolean {
  if (playbooks.length === 0)
    return templates.length > 0 && ['db', 'nodes', 'cass'].some(name => getWords(inventory).has(name))
  const patterns = playbooks.flatMap(({ text }) =>
    [...text.matchAll(/\bhosts:(.*)/g)].flatMap(match => listWords(match[1]!)),
  )
  return patterns.some(name => name === 'all' || (name !== '' && getWords(inventory).has(name)))
}

/** Checks whether the variables of a group or host apply to a node of a deployment. */
function appliesTo({ owner }: { readonly owner: string }, { nodes, meshHosts = [] }: Deployment): boolean {
  return [...nodes, ...meshHosts].some(
    ({ name, groups = [] }) => owner === 'all' || name === owner || groups.some(({ value }) => value === owner),
  )
}

/** Lists the inventory files whose hosts depend on a file. Without them, the reader creates no nodes. */
function listAffectedInventories(
  file: SourceFile,
  role: AnsibleFileRole,
  { inventories, configured, deployments }: AnsibleIndex,
): readonly SourceFile[] {
  if (role.kind === 'inventory')
    return listInventorySources(inventories, configured).find(({ files }) => files.includes(file))?.files ?? []
  const scopes = [...deployments.map(({ scope }) => scope), ...inventories.map(({ path }) => path)]
  let folder = role.kind === 'variables' ? role.folder : dirName(file.path)
  while (folder !== '' && !scopes.some(scope => isInFolder(scope, folder))) folder = dirName(folder)
  const unaffected = role.kind === 'variables' ? deployments.filter(deployment => !appliesTo(role, deployment)) : []
  const declaring = deployments.flatMap(({ nodes, meshHosts = [] }) =>
    [...nodes, ...meshHosts].map(({ span }) => resolveOrigin(span).file),
  )
  return unique([...inventories, ...declaring]).filter(
    ({ path }) => isInFolder(path, folder) && !unaffected.some(({ scope }) => isInFolder(path, scope)),
  )
}
