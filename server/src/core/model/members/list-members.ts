/** Lists the members of each cluster: the nodes that have files or a deployment, and those that only a list names. */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoizeByKey } from '../../cache/memoize.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { NodeConfig } from '../../project-config/project-config.ts'
import { getSpanKey } from '../../source/span.ts'
import { groupNodesIntoClusters } from '../cluster/gather-clusters.ts'
import type { MemberFiles } from '../cluster/shared-settings.ts'
import {
  createListedDrafts,
  listMemberDatacenters,
  listServedDatacenters,
  listSettingsNodes,
  listSupersededSettings,
} from '../cluster/shared-settings.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { ListedMember, NodeDraft } from '../node/node-draft.ts'
import { getNodeDraftPath } from '../node/node-draft.ts'
import { namesPlace } from '../node/path-labels.ts'
import { isForAllNodes, isShippedRackFile } from '../node/rack-files.ts'
import { splitUnpairedMembers } from '../observed/cluster-membership.ts'
import { joinOutputs } from '../observed/join-outputs.ts'
import type { JoinedCluster } from '../observed/joined-cluster.ts'
import type { ObservedNode } from '../observed/observed.ts'
import { createObservedDrafts } from '../observed/observed-nodes.ts'
import type { StatedFacts } from './distribute-facts.ts'
import { distributeStatedFacts } from './distribute-facts.ts'
import { listMappedDatacenters } from './place-names.ts'
import type { StatedGroup } from './stated-members.ts'
import { matchStatedMembers } from './stated-members.ts'
import type { StatedOutcome } from './stated-outcome.ts'
import { listTopologyMembers } from './topology-members.ts'

interface Members extends Omit<ReturnType<typeof joinOutputs>, 'clusters'> {
  readonly groups: readonly (readonly Node[])[]
  readonly statedByGroup: ReadonlyMap<readonly Node[], StatedOutcome | undefined>
  /** Shared files that no member needs. */
  readonly bases: readonly Node[]
}

/** One cluster on its way through the stages. */
interface ClusterDraft {
  /** Its files and saved output. Undefined if only foretell.yaml describes it. */
  readonly joined?: JoinedCluster | undefined
  /** The members so far. */
  readonly nodes: readonly Node[]
  readonly stated?: StatedOutcome
}

interface MemberContext extends MemberFiles {
  readonly toNode: (draft: NodeDraft) => Node
  readonly cache: GenerationalCache
  /** Lists the shared files beside these hosts. The hosts have their own, but further members may need them. */
  readonly listBases: (hosts: readonly Node[]) => readonly Node[]
}

/** `nodes` are those that files or deployments show. Each later source adds only what the earlier ones leave open. */
export function listMembers(nodes: readonly Node[], given: Omit<MemberContext, 'listBases'>): Members {
  const { files, config, cache, toNode } = given
  const joinSavedOutput = (groups: readonly (readonly Node[])[]) => joinOutputs(files, groups, config, cache)

  // A shared file is no further node beside hosts that have their own.
  const grouped = groupNodesIntoClusters(nodes)
  const superseded = new Set(grouped.flatMap(listSupersededSettings))
  const context = { ...given, listBases: indexBases(grouped, superseded) }

  const firstJoin = joinSavedOutput(grouped.map(group => group.filter(node => !superseded.has(node))))
  const shown = firstJoin.clusters.map(joined => addShownMembers(joined, context))
  const drafts = distributeStatedFacts(shown, config).map(({ cluster = { nodes: [] }, facts }) =>
    facts ? addStatedMembers(cluster, facts, context) : cluster,
  )

  // Output that lists no members, such as `nodetool info`, may belong to one of those that were just added.
  const declared = drafts.map(listDeclaredNodes)
  const isUnchanged = drafts.every(draft => listDeclaredNodes(draft) === draft.joined?.declared)
  const { clusters, ...unjoined } = isUnchanged
    ? firstJoin
    : joinSavedOutput(declared.filter(({ length }) => length > 0))
  const groups = clusters.map(cluster => addSavedMembers(cluster, context))

  // Shared files that reach no member are still checked by themselves.
  const settings = firstJoin.clusters.flatMap(cluster => listSettingsNodes(cluster.declared))
  const used = new Set(groups.flat().map(({ yaml }) => yaml))
  const bases = [...superseded, ...settings]
    .filter(node => !used.has(node.yaml) && !(superseded.has(node) && node.yamlIsShared))
    .map(node => toNode({ ...node.draft, role: superseded.has(node) ? 'base' : 'spare' }))

  return { ...unjoined, groups, statedByGroup: findOutcomes(groups, drafts), bases }
}

/** Hosts are found by their paths, because a later stage may create them again. */
function indexBases(groups: Members['groups'], superseded: ReadonlySet<Node>): MemberContext['listBases'] {
  const byPath = new Map(
    groups.flatMap(group => {
      const bases = group.filter(node => superseded.has(node) && !node.yamlIsShared)
      return bases.length === 0 ? [] : group.map(({ draft }) => [getNodeDraftPath(draft), bases] as const)
    }),
  )
  return hosts => hosts.map(({ draft }) => byPath.get(getNodeDraftPath(draft))).find(Boolean) ?? []
}

/** Adds the members that saved output lists, or else those of a topology file. */
function addShownMembers(joined: JoinedCluster, context: MemberContext): ClusterDraft {
  const { declared, observed } = joined
  if (observed?.hasMemberList || declared.length === 0) return { joined, nodes: addSavedMembers(joined, context) }

  const others = listTopologyMembers(declared)
  return {
    joined,
    nodes: others.length === 0 ? declared : addListed(declared, { others }, context).map(context.toNode),
  }
}

/** Adds the members that foretell.yaml states. If saved output has the members, the two are only compared. */
function addStatedMembers(cluster: ClusterDraft, facts: StatedFacts, context: MemberContext): ClusterDraft {
  const { nodes, joined } = cluster
  const match = matchStatedMembers(splitUnpairedMembers(nodes).nodes, listSettingsNodes(nodes), facts, context)
  if (!match) return cluster
  if (hasSavedMembers(cluster)) return { ...cluster, stated: match.outcome }

  const drafts = addListed(nodes, match, context, joined ? undefined : facts.clusterName)
  return { joined, nodes: drafts.map(context.toNode), stated: match.outcome }
}

const hasSavedMembers = ({ nodes }: ClusterDraft): boolean => nodes[0]?.draft.observedCluster !== undefined

/** Lists the members as they are without saved output. */
const listDeclaredNodes = (cluster: ClusterDraft): readonly Node[] =>
  hasSavedMembers(cluster) ? cluster.joined!.declared : cluster.nodes

function findOutcomes(groups: Members['groups'], drafts: readonly ClusterDraft[]): Members['statedByGroup'] {
  const byFirstNode = new Map(drafts.flatMap(({ nodes, stated }) => (stated ? [[identify(nodes[0]), stated]] : [])))
  if (byFirstNode.size === 0) return new Map()

  return new Map(groups.map(group => [group, group.map(node => byFirstNode.get(identify(node))).find(Boolean)]))
}

/** A node is created again when saved output joins it. */
const identify = (node: Node | undefined): string | undefined =>
  node && `${node.name} ${node.config.cluster} ${getSpanKey(node.span)}`

const inCluster = memoizeByKey((config: NodeConfig, cluster: string): NodeConfig => ({ ...config, cluster }))

/** `name` is for a cluster that has no files. */
function addListed(
  nodes: readonly Node[],
  { placed, others }: Pick<StatedGroup, 'others'> & Partial<StatedGroup>,
  part: MemberContext,
  name?: string,
): readonly NodeDraft[] {
  const candidates = listSettingsNodes(nodes).filter(node => !placed?.has(node))
  const settings = candidates.filter(node => hasMembers(node, others, nodes.length === 1, part))
  const hosts = nodes.filter(node => !settings.includes(node))
  settings.push(...part.listBases(hosts))

  // Without such files, the others get a cassandra.yaml that is not one host's alone.
  const lenders = hosts.filter(node =>
    candidates.includes(node) ? nodes.length === 1 : node.yamlIsShared && !node.draft.fragment,
  )
  const shared =
    settings.length > 0
      ? settings
      : lenders.map(node => ({ ...node, wireguard: [], draft: { ...node.draft, rackdc: undefined } }))

  const hostDrafts = hosts.map(node => {
    const listed = node.draft.listed ?? placed?.get(node)
    return listed
      ? { ...node.draft, listed, name: listed.name, formerName: node.draft.formerName ?? node.name }
      : node.draft
  })
  const otherDrafts = createListedDrafts(others, shared, part).map(draft =>
    name === undefined ? draft : { ...draft, config: inCluster(draft.config, name) },
  )
  return [...hostDrafts, ...otherDrafts]
}

/** Checks whether shared files are those of some members. The files of a datacenter without any stay a node. */
function hasMembers(
  node: Node,
  members: readonly Pick<ListedMember, 'datacenter'>[],
  isAlone: boolean,
  { files, config }: MemberFiles,
): boolean {
  const own = getNodeDatacenter(node)
  const datacenters = listMemberDatacenters(members)
  if (members.length === 0) return false
  if (own === undefined || listServedDatacenters(node, datacenters).length > 0) return true

  // The only files are those of all members, unless their folder or a map shows a further datacenter.
  const isFurther = (names: readonly string[]): boolean =>
    names.includes(own) && names.some(name => datacenters.includes(name))
  const isShipped = node.rackdc !== undefined && isShippedRackFile(node.rackdc)
  return isAlone && (isShipped || !(namesPlace(node.name, own) || listMappedDatacenters(files, config).some(isFurther)))
}

const toListed = memoizeByKey(
  ({ address, datacenter, rack, span, hasDefaultLocation }: ObservedNode, name: string): ListedMember => ({
    source: 'saved-output',
    name,
    address: address && normalizeIpAddress(address),
    datacenter: hasDefaultLocation ? undefined : datacenter,
    rack: hasDefaultLocation ? undefined : rack,
    span,
  }),
)

function addSavedMembers(cluster: JoinedCluster, part: MemberContext): readonly Node[] {
  const { declared, observed: observedCluster, matches, withoutFiles } = cluster
  if (!observedCluster) return declared

  // The files of a datacenter that is not in the ring stay a node, so that the difference is reported.
  const isForAll = ({ rackdc }: Node): boolean => declared.length === 1 && !!rackdc && isForAllNodes(rackdc, [])
  const settings = listSettingsNodes(declared).filter(
    node => !matches.has(node) && hasMembers(node, withoutFiles, isForAll(node), part),
  )
  const hosts = declared.filter(node => !settings.includes(node))
  settings.push(...part.listBases(hosts))

  const saved = createObservedDrafts(cluster, part.config)
  const drafts =
    settings.length === 0
      ? saved
      : createListedDrafts(
          saved.map(({ observed, name }) => toListed(observed!, name)),
          settings,
          part,
        )

  return [
    ...hosts.map(node => ({ ...node.draft, observed: matches.get(node), observedCluster })),
    ...drafts.map((draft, i) => ({ ...draft, observed: withoutFiles[i], observedCluster })),
  ].map(part.toNode)
}
