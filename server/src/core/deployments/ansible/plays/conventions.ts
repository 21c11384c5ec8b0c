/**
 * Repositories without a playbook that can be read: templates by their names, hosts by the names of their groups.
 */

import { addTo } from '../../../collections/groups.ts'
import { withoutTemplateSuffix } from '../../../source/placeholder.ts'
import { baseName, folderOf, type SourceFile } from '../../../source/source-file.ts'
import { homeOf } from '../inventory/ansible-files.ts'
import type { Inventory, InventoryHost } from '../inventory/inventory.ts'
import { type Repository, readRole } from './roles.ts'
import { targetNamed } from './target-file.ts'
import { filesByConvention, type WrittenFile } from './written-files.ts'

interface Convention {
  readonly templates: readonly SourceFile[]
  readonly written: readonly WrittenFile[]
  /** Where a playbook would stand. */
  readonly projectFolder: string
}

const kindOf = ({ path }: SourceFile) => targetNamed(baseName(withoutTemplateSuffix(path)))?.kind

/** The templates beside the cassandra.yaml that is nearest, and WireGuard's; none where several are as near. */
export function conventionalFiles(
  repository: Repository,
  nearness: (folder: string) => number,
): Convention | undefined {
  const homes = new Map<string, SourceFile[]>()
  for (const file of repository.templates) if (kindOf(file)) addTo(homes, homeOf(file.path), file)
  const ofCassandra = [...homes].filter(([, files]) => files.some(file => kindOf(file) === 'yaml'))
  const nearest = Math.max(...ofCassandra.map(([home]) => nearness(home)))
  const [first, ...others] = ofCassandra.filter(([home]) => nearness(home) === nearest)
  if (!first || others.length > 0) return undefined
  const withWireGuard = [...homes].filter(
    ([home, files]) =>
      home !== first[0] && nearness(home) === nearest && files.some(file => kindOf(file) === 'wireguard'),
  )
  return {
    templates: first[1],
    projectFolder: folderOf(first[0]).replace(/(?:^|\/)roles$/, '') || (first[0].includes('roles/') ? '' : first[0]),
    written: [first, ...withWireGuard].flatMap(([home, files]) => filesOfHome(home, files, repository)),
  }
}

function filesOfHome(home: string, files: readonly SourceFile[], repository: Repository): readonly WrittenFile[] {
  const role = repository.roles.has(home) ? readRole(home, repository) : undefined
  const names = files.map(({ path }) => baseName(path))
  // One name in folders of several releases: nothing tells which is taken.
  const single = files.filter(({ path }) => names.filter(name => name === baseName(path)).length === 1)
  return filesByConvention(single, role, repository)
}

const nodeGroup = /^(?:cassandra|cass|dse)(?:[_-]?(?:nodes?|servers?|cluster|hosts?|db|ring))?$|^(?:db|nodes)$/i
const relatedGroup = /cassandra|(?:^|_)cass(?:_|$)|(?:^|_)dse(?:_|$)/i
const others = /export|client|reaper|backup|monitor|opscenter|stress|seed|agent|web|app|tool/i

/** Hosts in groups that are called as nodes are, or that the template itself speaks of. */
export function likelyNodes({ groups }: Inventory, templates: readonly SourceFile[]): readonly InventoryHost[] {
  const named = [...groups.values()].filter(({ hosts }) => hosts.length > 0)
  const mentioned = new Set(
    templates
      .flatMap(({ text }) => [...text.matchAll(/groups(?:\[\s*["']([\w-]+)["']\s*\]|\.([a-z]\w*))/g)])
      .map(found => found[1] ?? found[2]),
  )
  const choices = [
    named.filter(({ name }) => nodeGroup.test(name)),
    named.filter(({ name }) => relatedGroup.test(name) && !others.test(name)),
    named.filter(({ name }) => mentioned.has(name) && name !== 'all'),
    named.filter(({ name }) => relatedGroup.test(name)),
  ]
  const chosen = choices.find(choice => choice.length > 0) ?? []
  return [...new Set(chosen.flatMap(({ hosts }) => hosts))]
}
