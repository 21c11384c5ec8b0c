/** Tells the hosts of a cluster from the files that hold the settings of any number of them. */

import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Project } from '../joins/file-purpose.ts'
import { assignWireGuardByAddress } from '../mesh/wireguard-addresses.ts'
import { agreesWithPlace, createNameLookup, listCompanions, shareFiles } from '../node/companion-owners.ts'
import { completeDrafts } from '../node/gather-nodes.ts'
import type { Node } from '../node/node.ts'
import type { CompanionFile, ListedMember, NodeDraft } from '../node/node-draft.ts'
import { addCompanionFile, createDraft, emptyNodeConfig } from '../node/node-draft.ts'
import { namesPlace } from '../node/path-labels.ts'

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
    hosts.some(host => knownValue(host.location.datacenter) === knownValue(location.datacenter))
  return hosts.length > 1 ? shared.filter(hasHosts) : []
}

export type MemberFiles = Pick<Project, 'config'> & {
  readonly files: readonly ParsedFile[]
  readonly unowned: readonly CompanionFile[]
}

/** Creates the drafts of members without Cassandra files of their own, and gives them the shared ones. */
export function createListedDrafts(
  members: readonly ListedMember[],
  settings: readonly Node[],
  part: MemberFiles,
): readonly NodeDraft[] {
  const drafts = members.map(listed => {
    const base = findSettings(listed, settings)
    const fields = base && { yaml: base.yaml, yamlIsShared: true, formerName: base.draft.formerName ?? base.name }
    const draft = createDraft({
      name: listed.name,
      listed,
      config: part.config.nodes.get(listed.name) ?? emptyNodeConfig,
      ...fields,
    })
    for (const file of base ? listCompanions(base.draft) : [])
      if (file.kind === 'rackdc' ? agreesWithPlace(file, draft) : file.kind !== 'wireguard')
        addCompanionFile(draft, file)
    return draft
  })
  const findByName = createNameLookup(drafts)
  const unnamed = [...part.unowned, ...settings.flatMap(({ wireguard }) => wireguard)].filter(file => {
    const owner = findByName(file)
    if (owner) addCompanionFile(owner, file)
    return !owner
  })
  assignWireGuardByAddress(drafts, unnamed)
  shareFiles(
    drafts.filter(({ yaml }) => yaml),
    unnamed,
  )
  completeDrafts(drafts, part)
  return drafts
}

function findSettings({ datacenter, rack }: ListedMember, settings: readonly Node[]): Node | undefined {
  const local = settings.filter(({ location, name }) =>
    location.datacenter.kind === 'known'
      ? location.datacenter.value === datacenter?.value
      : namesPlace(name, datacenter?.value),
  )
  const inRack = local.filter(({ location }) => knownValue(location.rack) === rack?.value)
  const candidates = [inRack, local, settings].find(({ length }) => length > 0) ?? []
  if (unique(candidates.map(({ yaml }) => yaml)).length !== 1) return undefined
  // Of the rack files of several racks, a member of unknown rack gets none.
  const first = candidates[0]!
  return candidates.length === 1 ? first : { ...first, draft: { ...first.draft, rackdc: undefined } }
}
