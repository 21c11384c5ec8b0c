/**
 * What is known about a cluster's nodes. Each part has its own scope, so that one known fact never stands for another:
 * a stated size says nothing about racks or tunnels, and nothing about another datacenter.
 */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { lazy, memoizeWithKey } from '../../cache/memoize.ts'
import type { Node } from '../node/node.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import type { Datacenter } from './cluster.ts'
import { areAllStated, type Cluster, hasKnownNodes, isListedInTopology, isStatedNode } from './cluster.ts'
import type { RouteKnowledge } from './member-routes.ts'
import { judgeRoutes } from './member-routes.ts'
import { listUnmatchedSeeds } from './unmatched-seeds.ts'

interface DatacenterKnowledge {
  /** `stated` by foretell.yaml or an operator's resource, or `shown` by the files. If `open`, it may have more. */
  readonly members: 'shown' | 'stated' | 'open'
  /** Which of its listed nodes have a known rack. */
  readonly racks: 'all' | 'some' | 'none'
}

interface Knowledge {
  /** By datacenter. */
  readonly datacenters: ReadonlyMap<string, DatacenterKnowledge>
  /**
   * An `open` cluster may have further nodes or datacenters, even if each of its `datacenters` is exact. With
   * `unplaced-nodes`, all are listed, but the datacenter of some is unknown.
   */
  readonly extent: 'closed' | 'unplaced-nodes' | 'open'
  /** The list of members is enough for an answer, but may be stale, so no program may act on it. */
  readonly isUnconfirmed: boolean
  /** The weakest evidence for a node. Only `files` can be edited, and a `counted` node is no real host. */
  readonly hosts: 'files' | 'named' | 'counted' | 'none'
  readonly routes: RouteKnowledge
}

/** It is derived and never stored, because trials and remedies change the nodes of a copy. */
export const getKnowledge = memoizeWithKey(
  (cluster: Cluster): Knowledge => {
    const extent = judgeExtent(cluster)
    const dcs = cluster.datacenters.map(
      datacenter =>
        [
          datacenter.name,
          { members: judgeMembers(cluster, datacenter, extent), racks: judgeRacks(datacenter.nodes) },
        ] as const,
    )
    // Most callers only count nodes, and need not pay for the peers of every host.
    const getRoutes = lazy(() => judgeRoutes(cluster))
    return {
      datacenters: new Map(dcs),
      extent,
      isUnconfirmed: isUnconfirmed(cluster),
      hosts: judgeHosts(cluster),
      get routes() {
        return getRoutes()
      },
    }
  },
  ({ datacenters, nodes, nodesWithoutDatacenter, mayHaveExternalNodes, templates, observed, stated, mesh }) => [
    datacenters,
    nodes,
    nodesWithoutDatacenter,
    mayHaveExternalNodes,
    templates,
    observed,
    stated,
    mesh,
  ],
)

function judgeExtent({ mayHaveExternalNodes, templates, nodes, nodesWithoutDatacenter }: Cluster): Knowledge['extent'] {
  // A template stands for any number of hosts, until foretell.yaml says which.
  if (mayHaveExternalNodes || (templates.length > 0 && !nodes.every(isStatedNode))) return 'open'
  return nodesWithoutDatacenter.length > 0 ? 'unplaced-nodes' : 'closed'
}

function judgeMembers(
  { stated }: Cluster,
  { name, nodes }: Datacenter,
  extent: Knowledge['extent'],
): DatacenterKnowledge['members'] {
  // A free place is not listed while a host of unknown datacenter may fill it.
  const hasStatedSize = stated?.sizes.get(name) === nodes.length
  if (hasStatedSize && (extent === 'closed' || areAllStated(nodes))) return 'stated'

  // Further seeds of an operator's resource can add datacenters, but its `size` settles this one.
  if (nodes.every(({ deployed }) => deployed?.operator)) return 'stated'
  return extent === 'closed' ? 'shown' : 'open'
}

function judgeRacks(nodes: readonly Node[]): DatacenterKnowledge['racks'] {
  const { length } = nodes.filter(hasKnownRack)
  if (length === nodes.length) return 'all'
  return length === 0 ? 'none' : 'some'
}

/** A simulation may have put the node into a datacenter, and racks of the same name exist in others too. */
const hasKnownRack = ({ location }: Node): boolean =>
  location.rack.kind === 'known' && location.datacenter.kind === 'known'

/**
 * A topology file, or a count beyond the hosts' files, may have a node that is gone. And a seed may be none of the
 * hosts whose addresses are unknown.
 */
function isUnconfirmed({ nodes, observed, stated, mayHaveExternalNodes }: Cluster): boolean {
  if (mayHaveExternalNodes || observed?.hasAllMembers) return false
  if (stated?.filesShowAll && nodes.some(({ draft }) => isOnlyListed(draft))) return true
  if (areAllStated(nodes)) return false
  return (
    isListedInTopology(nodes) ||
    nodes.some(({ yaml, draft }) => draft.ownPath && !yaml) ||
    listUnmatchedSeeds(nodes).length > 0
  )
}

function judgeHosts(cluster: Cluster): Knowledge['hosts'] {
  const { nodes } = cluster
  if (!hasKnownNodes(cluster)) return 'none'
  if (nodes.some(({ draft }) => draft.listed?.isCounted)) return 'counted'
  return nodes.some(node => isStatedNode(node) && isOnlyListed(node.draft)) ? 'named' : 'files'
}

/** Checks whether every node and its datacenter are known, so that counts of nodes are exact. */
export const isClusterComplete = (cluster: Cluster): boolean => getKnowledge(cluster).extent === 'closed'

export const hasAllMembers = (cluster: Cluster, datacenter: string): boolean =>
  (getKnowledge(cluster).datacenters.get(datacenter)?.members ?? 'open') !== 'open'

/**
 * Checks that each listed node of a datacenter has a known rack. Without `datacenter`, that holds for all datacenters.
 */
export function hasAllRacks(cluster: Cluster, datacenter?: string): boolean {
  const { datacenters } = getKnowledge(cluster)
  return datacenter === undefined
    ? [...datacenters.values()].every(({ racks }) => racks === 'all')
    : datacenters.get(datacenter)?.racks === 'all'
}

/** Checks whether the known units of a kind are all that there are, as a question about "any rack" needs. */
export const hasAllUnits = (cluster: Cluster, kind: FailureKind): boolean =>
  isClusterComplete(cluster) && (kind !== 'rack' || hasAllRacks(cluster))
