/**
 * Weighs the evidence that saved output and files describe the same cluster. Private addresses and default names repeat
 * between clusters, so one agreement is not enough. One disagreement is drift, which must still be found.
 */

import { unique } from '../../collections/lists.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { isInFolder } from '../../source/source-file.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { getDeclaringPath } from '../node/node-layout.ts'
import { findUnpairedDatacenters, hasNotStarted, lacksAddress } from './cluster-membership.ts'
import { listNodeKeys, toHostKey } from './identity-keys.ts'
import type { MergedOutputs } from './merge-outputs.ts'
import type { ObservedCluster, ObservedNode } from './observed.ts'

export interface JoinEvidence {
  /** The members that the files describe. */
  readonly members: readonly ObservedNode[]
  readonly hasSameName: boolean
  /** How many of these differ: the cluster name, the datacenters, and most addresses. */
  readonly disagreements: number
  /** The files and the output have exactly the same nodes. */
  readonly hasSameNodes: boolean
  /** The output is in the folder of a node that it lists. */
  readonly isInNodeFolder: boolean
}

/** Returns undefined if nothing connects the two. */
export function weighJoinEvidence(
  declared: readonly Node[],
  { cluster, nodes, unmatchedAddresses }: MergedOutputs,
  matches: ReadonlyMap<Node, ObservedNode>,
): JoinEvidence | undefined {
  const members = [...nodes.keys()].filter(({ isMember }) => isMember)
  const name = cluster.clusterName?.value
  const names = (matches.size > 0 ? [...matches.keys()] : declared).flatMap(node => knownValue(node.clusterName) ?? [])
  const hasSameName = name !== undefined && names.includes(name)
  const hasOtherName = name !== undefined && names.length > 0 && !hasSameName

  // No node matches by its address or name, so only the datacenters can tie the members to the files.
  if (matches.size === 0) {
    // Beside `status -r`, the addresses of describecluster identify the cluster, though not its nodes.
    const addressed = unmatchedAddresses.size > 0 ? declared.filter(node => node.knownAddresses.length > 0) : []
    const listed = addressed.filter(node => node.knownAddresses.some(address => unmatchedAddresses.has(address)))
    const hasSameAddresses = listed.length * 2 > addressed.length
    const isDistinctive =
      hasSameAddresses || (hasSameName && name !== defaultClusterName) || isPrintedOnDeployed(cluster, declared)
    const isOther = hasOtherName || (addressed.length > 0 && !hasSameAddresses)
    const described = isOther ? [] : findDescribedMembers(declared, members, isDistinctive)
    if (described.length === 0) return undefined

    // Files that have only the datacenters of the output fit better.
    const disagreements = Number(declared.some(node => hasNotStarted(node, members)))
    return { members: described, hasSameName, disagreements, hasSameNodes: false, isInNodeFolder: false }
  }

  // A down node may be shown in a default datacenter.
  const datacenterMatches = [...matches].flatMap(([{ location }, { datacenter, state }]) =>
    location.datacenter.kind === 'known' && datacenter && state !== 'down'
      ? location.datacenter.value === datacenter.value
      : [],
  )

  const comparable = declared.filter(node => matches.has(node) || node.knownAddresses.length > 0)
  const disagreements = [
    hasOtherName,
    datacenterMatches.length > 0 && !datacenterMatches.includes(true),
    matches.size * 2 <= Math.min(comparable.length, members.length),
  ]

  const folders = [...matches.keys()].map(({ draft }) => draft.hostFolder).filter(folder => folder !== '')
  return {
    members: [...matches.values()],
    hasSameName,
    disagreements: disagreements.filter(Boolean).length,
    hasSameNodes: matches.size === declared.length && matches.size === members.length,
    isInNodeFolder: cluster.outputs.some(({ span }) => folders.some(folder => isInFolder(span.file.path, folder))),
  }
}

/**
 * Weighs hosts that the output does not list, such as one that cannot join. They belong to the ring with at least
 * half of their seeds, unless the paths show two environments, which may use the same addresses.
 */
export function weighSeedEvidence(
  declared: readonly Node[],
  { cluster, nodes }: MergedOutputs,
): JoinEvidence | undefined {
  const own = new Set(declared.flatMap(listNodeKeys))
  const entries = declared.flatMap(({ seeds }) => knownValue(seeds) ?? []).map(({ value }) => value)
  const remote = entries.filter(
    ({ host, address }) => host !== '' && host !== 'localhost' && !isLoopback(address ?? ''),
  )
  const seeds = unique(remote.map(({ host }) => toHostKey(host))).filter(key => !own.has(key))
  const members = new Set([...nodes].flatMap(([{ isMember }, keys]) => (isMember ? keys : [])))
  if (seeds.length === 0 || 2 * seeds.filter(key => members.has(key)).length < seeds.length) return undefined
  const paths = [getDeclaringPath(declared[0]!), cluster.outputs[0]!.span.file.path]
  if (new Set(paths.flatMap(path => detectEnvironment(path) ?? [])).size > 1) return undefined
  const hasSameName = declared.some(({ clusterName }) => knownValue(clusterName) === cluster.clusterName?.value)
  return { members: [], hasSameName, disagreements: 1, hasSameNodes: false, isInNodeFolder: false }
}

/**
 * Pods, containers and the output of `nodetool -r` have no addresses to match, but their datacenters can. Without
 * distinctive evidence, the files must have every datacenter, with the same number of nodes. An operator starts its
 * datacenters in order, so the last ones may be missing from the output.
 */
function findDescribedMembers(
  declared: readonly Node[],
  members: readonly ObservedNode[],
  isDistinctive: boolean,
): readonly ObservedNode[] {
  const datacenters = findUnpairedDatacenters(declared, members)
  const started = declared.filter(node => !hasNotStarted(node, members))
  const external = new Set<string | undefined>(declared.flatMap(node => node.deployment?.otherDatacenters ?? []))
  const own = members.filter(({ datacenter }) => !external.has(datacenter?.value))
  const areComparable = declared.some(node => node.knownAddresses.length > 0) && !members.every(lacksAddress)
  if (areComparable || started.some(node => !datacenters.has(getNodeDatacenter(node)))) return []
  const described = own.length === 0 ? members : members.filter(({ datacenter }) => datacenters.has(datacenter?.value))
  const sortNames = (names: readonly (string | undefined)[]) => names.toSorted().join('\n')
  const hasSameLayout =
    sortNames(declared.slice(0, started.length).map(getNodeDatacenter)) ===
    sortNames(own.map(node => node.datacenter?.value))
  return isDistinctive || hasSameLayout ? described : []
}

/** Checks whether the prompt or command line of some output names one of these pods or containers. */
export function isPrintedOnDeployed({ outputs }: ObservedCluster, declared: readonly Node[]): boolean {
  const hosts = new Set(outputs.flatMap(({ host }) => (host === undefined ? [] : toHostKey(host))))
  return hosts.size > 0 && declared.some(node => node.deployed && listNodeKeys(node).some(key => hosts.has(key)))
}

/** `hasRivals` means that the output also matches the files of another cluster. */
export function isPlausibleJoin(evidence: JoinEvidence, hasRivals: boolean): boolean {
  return evidence.disagreements < 2 || evidence.isInNodeFolder || (evidence.hasSameNodes && !hasRivals)
}
