/**
 * Heuristics for repositories without a readable playbook. Templates are identified by their file names, and nodes by
 * the names of their groups.
 */

import { memoize } from '../../../cache/memoize.ts'
import { addToGroup } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { stripTemplateSuffix } from '../../../source/placeholder.ts'
import { baseName, dirName, type SourceFile } from '../../../source/source-file.ts'
import { createSpan } from '../../../source/span.ts'
import { getAnsibleTemplateRoot } from '../inventory/ansible-files.ts'
import type { Inventory, InventoryHost } from '../inventory/inventory.ts'
import { noVariables } from '../inventory/variables-file.ts'
import { createJinjaString } from '../jinja/value.ts'
import { type AnsibleRepository, workspaceRoot } from './repository.ts'
import { type AnsibleRole, readAnsibleRole } from './roles.ts'
import { matchAnsibleTargetFile } from './target-file.ts'
import type { AnsibleTask } from './tasks.ts'

interface InferredRole {
  readonly role: AnsibleRole
  readonly tasks: readonly AnsibleTask[]
}

interface InferredTasks {
  readonly templates: readonly SourceFile[]
  readonly roles: readonly InferredRole[]
  /** The folder where a playbook would be. */
  readonly projectFolder: string
}

const getTargetKind = ({ path }: SourceFile) => matchAnsibleTargetFile(baseName(stripTemplateSuffix(path)))?.kind

/**
 * Infers file tasks from the templates next to the closest cassandra.yaml template, and from WireGuard templates.
 * Returns undefined if several cassandra.yaml templates are equally close.
 */
export function inferAnsibleFileTasks(
  repository: AnsibleRepository,
  getProximity: (folder: string) => number,
  unusedRoles: ReadonlySet<string>,
): InferredTasks | undefined {
  const templatesByRoot = new Map<string, SourceFile[]>()
  for (const file of repository.templates)
    if (getTargetKind(file)) addToGroup(templatesByRoot, getAnsibleTemplateRoot(file.path), file)
  for (const folder of unusedRoles) templatesByRoot.delete(folder)
  const cassandraRoots = [...templatesByRoot].filter(([, files]) => files.some(file => getTargetKind(file) === 'yaml'))
  const maxProximity = Math.max(...cassandraRoots.map(([root]) => getProximity(root)))
  const [first, ...ties] = cassandraRoots.filter(([root]) => getProximity(root) === maxProximity)
  if (!first || ties.length > 0) return undefined
  const wireGuardRoots = [...templatesByRoot].filter(
    ([root, files]) =>
      root !== first[0] &&
      getProximity(root) === maxProximity &&
      files.some(file => getTargetKind(file) === 'wireguard'),
  )
  return {
    templates: first[1],
    projectFolder: dirName(first[0]).replace(/(?:^|\/)roles$/, '') || (first[0].includes('roles/') ? '' : first[0]),
    roles: [first, ...wireGuardRoots].map(([root, files]) => inferRole(root, files, repository)),
  }
}

function inferRole(root: string, files: readonly SourceFile[], repository: AnsibleRepository): InferredRole {
  const names = files.map(({ path }) => baseName(path))
  // Skip a name that occurs in the folders of several versions, because nothing shows which file is used.
  const unambiguous = files.filter(({ path }) => names.filter(name => name === baseName(path)).length === 1)
  return { role: readAnsibleRole(root, repository), tasks: unambiguous.map(createTemplateTask) }
}

/** Memoized, because the cached result of a task is recognized by the task's identity. */
const createTemplateTask = memoize(
  (template: SourceFile): AnsibleTask => ({
    span: createSpan(template, 0, 0),
    module: 'template',
    args: new Map([
      ['src', createJinjaString(`${workspaceRoot}/${template.path}`)],
      ['dest', createJinjaString(baseName(stripTemplateSuffix(template.path)))],
    ]),
    conditions: [],
    variables: noVariables,
    unsupported: [],
    children: [],
  }),
)

const nodeGroupPattern = /^(?:cassandra|cass|dse)(?:[_-]?(?:nodes?|servers?|cluster|hosts?|db|ring))?$|^(?:db|nodes)$/i
const relatedGroupPattern = /cassandra|(?:^|_)cass(?:_|$)|(?:^|_)dse(?:_|$)/i
const nonNodeGroupPattern = /export|client|reaper|backup|monitor|opscenter|stress|seed|agent|web|app|tool/i

/** Returns the hosts of groups that are named like Cassandra nodes, or that the templates refer to. */
export function guessCassandraInventoryHosts(
  { groups }: Inventory,
  templates: readonly SourceFile[],
): readonly InventoryHost[] {
  const nonEmptyGroups = [...groups.values()].filter(({ hosts }) => hosts.length > 0)
  const mentioned = new Set(
    templates
      .flatMap(({ text }) => [...text.matchAll(/groups(?:\[\s*["']([\w-]+)["']\s*\]|\.([a-z]\w*))/g)])
      .map(match => match[1] ?? match[2]),
  )
  const candidates = [
    nonEmptyGroups.filter(({ name }) => nodeGroupPattern.test(name)),
    nonEmptyGroups.filter(({ name }) => relatedGroupPattern.test(name) && !nonNodeGroupPattern.test(name)),
    nonEmptyGroups.filter(({ name }) => mentioned.has(name) && name !== 'all'),
    nonEmptyGroups.filter(({ name }) => relatedGroupPattern.test(name)),
  ]
  const nodeGroups = candidates.find(candidate => candidate.length > 0) ?? []
  return unique(nodeGroups.flatMap(({ hosts }) => hosts))
}
