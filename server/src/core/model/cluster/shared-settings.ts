/** Tells the hosts of a cluster from the files that hold the settings of any number of them. */

import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Project } from '../joins/file-purpose.ts'
import type { BaseMembers } from '../members/base-members.ts'
import { assignWireGuardByAddress } from '../mesh/wireguard-addresses.ts'
import { createNameLookup, listCompanions, noteRival, shareFiles } from '../node/companion-owners.ts'
import { completeDrafts } from '../node/gather-nodes.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { CompanionFile, ListedMember, NodeDraft } from '../node/node-draft.ts'
import { addCompanionFile, createDraft, emptyNodeConfig } from '../node/node-draft.ts'
import { namesPlace } from '../node/path-labels.ts'
import { agreesWithPlace, isMeantFor } from '../node/rack-files.ts'

const lacksAddress = ({ addresses, broadcastHostName, deployed, config, yaml }: Node): boolean =>
  !deployed &&
  !config.span &&
  yaml?.root !== undefined &&
  addresses.effectiveBroadcast.kind !== 'known' &&
  !broadcastHostName

/**
 * Checks for the files of a whole datacenter or rack. Until a source lists the members, the rules check such files as
 * those of one node, and the cluster is partly known. A lone cassandra.yaml is an ordinary node.
 */
export const standsForSeveral = (node: Node, nodes: readonly Node[]): boolean =>
  nodes.length > 1 && node.draft.hasNoHostName === true && lacksAddress(node)

/** Lists the nodes that turn into the settings of the members, once those are listed. */
export const listSettingsNodes = (nodes: readonly Node[]): readonly Node[] =>
  nodes.filter(node => (nodes.length === 1 ? lacksAddress(node) : standsForSeveral(node, nodes)))

/** Lists the shared files whose hosts all have their own. */
export function listSupersededSettings(nodes: readonly Node[]): readonly Node[] {
  const shared = nodes.filter(node => standsForSeveral(node, nodes))
  const hosts = nodes.filter(node => !shared.includes(node))
  const hasHosts = ({ location }: Node): boolean =>
    location.datacenter.kind !== 'known' ||
    hosts.some(host => getNodeDatacenter(host) === knownValue(location.datacenter))
  return hosts.length > 1 ? shared.filter(hasHosts) : []
}

export type MemberFiles = Pick<Project, 'config'> & {
  readonly files: readonly ParsedFile[]
  readonly unowned: readonly CompanionFile[]
  readonly baseMembers?: BaseMembers | undefined
}

export const listMemberDatacenters = (members: readonly Pick<ListedMember, 'datacenter'>[]): readonly string[] =>
  unique(members.flatMap(({ datacenter }) => datacenter?.value ?? []))

/**
 * Lists which of the datacenters a node's shared files are for. The folder comes before `dc=`, so that `west/` with a
 * copied `dc=east` is reported, and does not leave west without settings.
 */
export function listServedDatacenters(node: Node, datacenters: readonly string[]): readonly string[] {
  const own = datacenters.filter(name => name === getNodeDatacenter(node))
  const named = datacenters.filter(name => namesPlace(node.name, name))
  return named.length === 0 || named.includes(own[0]!) ? own : named
}

/** Creates the drafts of members without Cassandra files of their own, and gives them the shared ones. */
export function createListedDrafts(
  members: readonly ListedMember[],
  settings: readonly Node[],
  part: MemberFiles,
): readonly NodeDraft[] {
  const datacenters = listMemberDatacenters(members)
  const byDatacenter = new Map(
    datacenters.map(name => [name, settings.filter(node => listServedDatacenters(node, datacenters).includes(name))]),
  )
  const drafts = members.map(listed => {
    const local = byDatacenter.get(listed.datacenter?.value ?? '') ?? []
    return createMemberDraft(listed, findSettings(listed, local, settings), datacenters, part)
  })

  // A file that is named after a member is its own, even if it contradicts foretell.yaml.
  const findByName = createNameLookup(drafts)
  const unnamed = [...part.unowned, ...settings.flatMap(({ wireguard }) => wireguard)].filter(file => {
    const owner = findByName(file)
    if (owner) addOwnFile(owner, file)
    return !owner
  })
  assignWireGuardByAddress(drafts, unnamed)

  shareFiles(
    drafts.filter(({ yaml }) => yaml),
    unnamed,
  )
  // Without a cassandra.yaml, nothing shows that a member reads a rack file. The two can still disagree.
  const rackFiles = unnamed.filter(({ kind }) => kind === 'rackdc')
  for (const draft of rackFiles.length > 0 ? drafts.filter(({ yaml }) => !yaml) : []) {
    const probe = { ...draft }
    shareFiles([probe], rackFiles)
    noteRival(draft, probe.rivalRackdc)
  }

  // In a `diff`, the members keep the rack file that they started with.
  for (const draft of drafts)
    if (draft.rivalRackdc && part.baseMembers?.rackFiles.has(draft.rivalRackdc.file.path))
      draft.rackdc = draft.rivalRackdc

  completeDrafts(drafts, part)
  return drafts
}

function createMemberDraft(
  listed: ListedMember,
  base: Node | undefined,
  datacenters: readonly string[],
  { config }: MemberFiles,
): NodeDraft {
  const draft = createDraft({
    name: listed.name,
    listed,
    config: config.nodes.get(listed.name) ?? emptyNodeConfig,
    ...(base && { yaml: base.yaml, yamlIsShared: true, formerName: base.draft.formerName ?? base.name }),
  })

  for (const file of base ? listCompanions(base.draft) : []) {
    if (file.kind === 'wireguard') continue
    if (file.kind !== 'rackdc' || agreesWithPlace(file, draft)) addCompanionFile(draft, file)
    else if (isMeantFor(file, draft, datacenters)) noteRival(draft, file)
  }
  return draft
}

function addOwnFile(draft: NodeDraft, file: CompanionFile): void {
  addCompanionFile(draft, file)
  // The rules for running clusters compare a node's own file with saved output, and a counted rack has no name.
  if (draft.listed!.source === 'foretell' && !draft.listed!.hasCountedRack) noteRival(draft, file)
}

/** `local` are the settings of the member's datacenter. */
function findSettings({ rack }: ListedMember, local: readonly Node[], all: readonly Node[]): Node | undefined {
  const inRack = local.filter(({ location }) => knownValue(location.rack) === rack?.value)
  const namedAfterRack = local.filter(({ name }) => rack && namesPlace(name, '', rack.value))
  const candidates = [inRack, namedAfterRack, local, all].find(({ length }) => length > 0) ?? []
  if (unique(candidates.map(({ yaml }) => yaml)).length !== 1) return undefined

  // Of the rack files of several racks, a member of unknown rack gets none.
  const first = candidates[0]!
  return candidates.length === 1 ? first : { ...first, draft: { ...first.draft, rackdc: undefined } }
}
