/** Lists the members of each cluster: the nodes that have files or a deployment, and those that only a list names. */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoizeByKey } from '../../cache/memoize.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { groupNodesIntoClusters } from '../cluster/gather-clusters.ts'
import type { Node } from '../node/node.ts'
import type { ListedMember, NodeDraft } from '../node/node-draft.ts'
import { joinOutputs } from '../observed/join-outputs.ts'
import type { JoinedCluster } from '../observed/joined-cluster.ts'
import type { ObservedNode } from '../observed/observed.ts'
import { createSnapshotDrafts } from '../observed/observed-nodes.ts'
import type { MemberFiles } from './shared-settings.ts'
import { createListedDrafts, listSettingsNodes, listSupersededSettings } from './shared-settings.ts'
import { listTopologyMembers } from './topology-members.ts'

interface Members extends Omit<ReturnType<typeof joinOutputs>, 'clusters'> {
  readonly groups: readonly (readonly Node[])[]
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
  const listed = first.clusters.map(({ declared, observed }) => {
    const members = observed?.hasMemberList ? [] : listTopologyMembers(declared)
    if (members.length === 0) return declared
    const settings = listSettingsNodes(declared)
    return [
      ...declared.filter(node => !settings.includes(node)),
      ...createListedDrafts(members, settings, part).map(toNode),
    ]
  })
  const isSame = listed.every((group, i) => group === first.clusters[i]?.declared)
  const { clusters, ...rest } = isSame ? first : join(listed.filter(({ length }) => length > 0))
  const groups = clusters.map(cluster =>
    cluster.observed ? addSavedMembers(cluster, part).map(toNode) : cluster.declared,
  )
  const bases = [...superseded]
    .filter(({ yamlIsShared }) => !yamlIsShared)
    .map(({ draft }) => toNode({ ...draft, role: 'base' }))
  return { ...rest, groups, bases }
}

const toListed = memoizeByKey(
  ({ address, datacenter, rack, span, hasDefaultLocation }: ObservedNode, name: string): ListedMember => ({
    source: 'snapshot',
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
  const saved = createSnapshotDrafts(cluster, part.config)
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
