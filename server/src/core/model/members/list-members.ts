/** Lists the members of each cluster: the nodes that have files or a deployment, and those that only a list names. */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoizeByKey } from '../../cache/memoize.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { getSpanKey } from '../../source/span.ts'
import { groupNodesIntoClusters } from '../cluster/gather-clusters.ts'
import type { Node } from '../node/node.ts'
import type { ListedMember, NodeDraft } from '../node/node-draft.ts'
import { splitUnpairedMembers } from '../observed/cluster-membership.ts'
import { joinOutputs } from '../observed/join-outputs.ts'
import type { JoinedCluster } from '../observed/joined-cluster.ts'
import type { ObservedNode } from '../observed/observed.ts'
import { createObservedDrafts } from '../observed/observed-nodes.ts'
import type { NodeConfig } from '../project-config/project-config.ts'
import { getNodeDatacenter } from './match-statement.ts'
import type { MemberFiles } from './shared-settings.ts'
import { createListedDrafts, listSettingsNodes, listSupersededSettings } from './shared-settings.ts'
import type { StatedGroup } from './stated-members.ts'
import { applyStatements, distributeStatements, statesMembers } from './stated-members.ts'
import type { StatedOutcome } from './stated-outcome.ts'
import { listTopologyMembers } from './topology-members.ts'

interface Members extends Omit<ReturnType<typeof joinOutputs>, 'clusters'> {
  readonly groups: readonly (readonly Node[])[]
  /** By the index of the group. */
  readonly stated: readonly (StatedOutcome | undefined)[]
  /** Shared files that no member needs. */
  readonly bases: readonly Node[]
}

export function listMembers(
  nodes: readonly Node[],
  part: MemberFiles,
  toNode: (draft: NodeDraft) => Node,
  cache: GenerationalCache,
): Members {
  const grouped = groupNodesIntoClusters(nodes)
  const superseded = new Set(grouped.flatMap(listSupersededSettings))
  const join = (groups: readonly (readonly Node[])[]) => joinOutputs(part.files, groups, part.config, cache)
  const first = join(grouped.map(group => group.filter(node => !superseded.has(node))))
  const withSaved = (cluster: JoinedCluster): readonly Node[] =>
    cluster.observed ? addSavedMembers(cluster, part).map(toNode) : cluster.declared
  const shown = first.clusters.map(cluster => {
    const { declared, observed } = cluster
    if (observed?.hasMemberList || declared.length === 0) return withSaved(cluster)
    const others = listTopologyMembers(declared)
    return others.length === 0 ? declared : addListed(declared, { others }, part).map(toNode)
  })
  const outcomes = new Map<unknown, StatedOutcome>()
  const statements = statesMembers(part.config) ? distributeStatements(shown, part.config) : shown.map(() => undefined)
  const listed = statements.map((statement, i) => {
    const [cluster, group = []] = [first.clusters[i], shown[i]]
    const stated =
      statement &&
      applyStatements(splitUnpairedMembers(group).nodes, listSettingsNodes(group), statement.config, part.files)
    // Saved output has the members, so a statement is only compared with it.
    const isSaved = group[0]?.draft.observedCluster !== undefined
    const drafts = stated && !isSaved && addListed(group, stated, part, cluster ? undefined : statement.name)
    const members = drafts ? drafts.map(toNode) : group
    if (stated) outcomes.set(identify(members[0]), stated.outcome)
    return isSaved ? cluster!.declared : members
  })
  const isSame = listed.every((group, i) => group === first.clusters[i]?.declared)
  const { clusters, ...rest } = isSame ? first : join(listed.filter(({ length }) => length > 0))
  const groups = clusters.map(withSaved)
  const stated = groups.map(group =>
    outcomes.size === 0 ? undefined : group.map(node => outcomes.get(identify(node))).find(Boolean),
  )
  const bases = [...superseded]
    .filter(({ yamlIsShared }) => !yamlIsShared)
    .map(({ draft }) => toNode({ ...draft, role: 'base' }))
  return { ...rest, groups, stated, bases }
}

/** A node is created again when saved output joins it. */
const identify = (node: Node | undefined): string | undefined =>
  node && `${node.name} ${node.config.cluster} ${getSpanKey(node.span)}`

const inCluster = memoizeByKey((config: NodeConfig, cluster: string): NodeConfig => ({ ...config, cluster }))

/** `name` is for a cluster that has no files. The files of a datacenter stay a node until it has members. */
function addListed(
  nodes: readonly Node[],
  { placed, others }: Pick<StatedGroup, 'others'> & Partial<StatedGroup>,
  part: MemberFiles,
  name?: string,
): readonly NodeDraft[] {
  const hasMembers = (node: Node): boolean =>
    others.some(
      ({ datacenter }) => nodes.length === 1 || datacenter!.value === (getNodeDatacenter(node) ?? datacenter!.value),
    )
  const settings = listSettingsNodes(nodes).filter(hasMembers)
  const hosts = nodes.filter(node => !settings.includes(node))
  const shared =
    settings.length > 0
      ? settings
      : hosts
          .filter(({ yamlIsShared, draft }) => yamlIsShared && !draft.fragment)
          .map(node => ({ ...node, wireguard: [], draft: { ...node.draft, rackdc: undefined } }))
  return [
    ...hosts.map(node => {
      const listed = node.draft.listed ?? placed?.get(node)
      return listed
        ? { ...node.draft, listed, name: listed.name, formerName: node.draft.formerName ?? node.name }
        : node.draft
    }),
    ...createListedDrafts(others, shared, part).map(draft =>
      name === undefined ? draft : { ...draft, config: inCluster(draft.config, name) },
    ),
  ]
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

function addSavedMembers(cluster: JoinedCluster, part: MemberFiles): readonly NodeDraft[] {
  const { declared, observed: observedCluster, matches, withoutFiles } = cluster
  // The files of a datacenter that is not in the ring stay a node, so that the difference is reported.
  const hasMembers = ({ location: { datacenter: own } }: Node): boolean =>
    withoutFiles.some(({ datacenter }) => own.kind !== 'known' || own.value === datacenter?.value)
  const settings = listSettingsNodes(declared).filter(node => !matches.has(node) && hasMembers(node))
  const hosts = declared.filter(node => !settings.includes(node))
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
  ]
}
