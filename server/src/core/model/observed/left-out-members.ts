/** Tells the members that the files leave out on purpose from those whose files are merely elsewhere. */

import { groupBy } from '../../collections/group-by.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { listUncoveredSeeds } from '../cluster/uncovered-seeds.ts'
import { listUnmatchedSeeds } from '../cluster/unmatched-seeds.ts'
import { listMapFactors } from '../keyspace/map-replicas.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import { findReplacement } from '../node/replacement.ts'
import { isOnlyObserved } from './cluster-membership.ts'

interface LeftOutMember {
  readonly node: Node
  /** A node of the files takes its place. */
  readonly isReplaced: boolean
}

/** Where the files show only some hosts, the other members are no difference. */
export function listLeftOutMembers(cluster: Cluster): readonly LeftOutMember[] {
  const members = cluster.nodes.filter(node => isOnlyObserved(node) && node.observed!.isMember)
  const hosts = cluster.nodes.filter(node => !isOnlyObserved(node))
  if (members.length === 0 || hosts.length === 0) return []

  const targets = new Set(hosts.flatMap(listPossibleTargets))
  const isReplaced = ({ observed }: Node): boolean => observed!.aliases.some(alias => targets.has(alias))
  const others = members.filter(node => !isReplaced(node))

  const byDatacenter = mayShowAllHosts(cluster, hosts) ? [...groupBy(others, getNodeDatacenter)] : []
  const leftOut = new Set(
    byDatacenter.flatMap(([name, nodes]) => (lacksFiles(cluster, hosts, name, nodes) ? [] : nodes)),
  )
  return members.flatMap(node => (isReplaced(node) || leftOut.has(node) ? { node, isReplaced: isReplaced(node) } : []))
}

function listPossibleTargets(node: Node): readonly string[] {
  const { target, stage, obstacle } = findReplacement(node) ?? {}
  return target === undefined || stage === 'done' || obstacle === 'target-up' ? [] : [target]
}

const withoutFilesRule = 'live/drift-node-without-files'

function mayShowAllHosts({ name, templates, config }: Cluster, hosts: readonly Node[]): boolean {
  // Whoever silences this rule says that some hosts have no files, and would not hear of a member that is left out.
  const isSilenced =
    config.rules.get(withoutFilesRule)?.value === 'off' ||
    config.suppress.some(({ rule, entity }) => rule === withoutFilesRule && (entity?.endsWith(name) ?? true))
  return !isSilenced && hosts.length > 1 && templates.length === 0 && !hosts.some(({ draft }) => isOnlyListed(draft))
}

/** Checks whether the files need the members of a datacenter that they do not have, or may stand for them. */
function lacksFiles(
  cluster: Cluster,
  hosts: readonly Node[],
  datacenter: string | undefined,
  members: readonly Node[],
): boolean {
  const local = hosts.filter(node => datacenter === undefined || (getNodeDatacenter(node) ?? datacenter) === datacenter)
  if (local.some(({ observed, knownAddresses }) => !observed && knownAddresses.length === 0)) return true

  const seeds = new Set(listUnmatchedSeeds(hosts))
  if (members.some(({ observed }) => observed!.aliases.some(alias => seeds.has(alias)))) return true

  const exceedsHosts = ([name, size = 0]: readonly [string, number | undefined]): boolean =>
    name === datacenter && size > local.length
  const declared = cluster.keyspaces.filter(({ isObserved }) => !isObserved)
  if ([...declared.flatMap(listMapFactors), ...(cluster.stated?.sizes ?? [])].some(exceedsHosts)) return true

  // A host with its tunnels has a peer for each member, and a deployment declares all its nodes.
  const cutOff = listCutOffAddresses(cluster)
  if (members.every(({ observed }) => cutOff.has(observed!.address))) return false
  const userKeyspaces = cluster.keyspaces.filter(({ isSystem }) => !isSystem)
  if (userKeyspaces.flatMap(listMapFactors).some(exceedsHosts)) return true
  if (local.length === 0) return userKeyspaces.length === 0
  if (local.every(({ deployment }) => deployment && deployment === local[0]!.deployment) && local.length > 1)
    return false

  // To keep the files of half the hosts is more common than to retire the other half.
  return 2 * local.length <= members.length + local.filter(({ observed }) => observed?.isMember).length
}

const listCutOffAddresses = (cluster: Cluster): ReadonlySet<string | undefined> =>
  new Set(
    listUncoveredSeeds(cluster).flatMap(({ address, noun, isCertain }) =>
      noun === 'ring member' && isCertain ? address : [],
    ),
  )
