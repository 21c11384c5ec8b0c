/** Decides which of the hosts that share an address or a key had it first. */

import { memoize } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { keepBest } from '../../../collections/lists.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../../model/node/node.ts'
import { findNodeSubnet } from '../../../model/node/node-subnet.ts'
import { knownValue } from '../../../source/fact.ts'
import { resolveOrigin } from '../../../source/rendered-file.ts'
import { compareNaturally } from '../../../strings/compare-strings.ts'
import { readHostLines } from './host-lines.ts'
import { getPeerRoster, listPeerAddresses, listsItself } from './peer-roster.ts'
import { findPathDatacenter, getShortName, getWantedDatacenters, isNumbered } from './place-names.ts'

export interface Original {
  readonly node: Node
  /** Only the alphabet sets it apart from its copies. */
  readonly isGuess: boolean
}

/** `copies` are the hosts that another shared line has already shown to be copies. */
export function chooseOriginal(
  cluster: Cluster,
  sharing: readonly Node[],
  value: string,
  copies: ReadonlyMap<Node, unknown>,
): Original {
  const datacenters = [...getWantedDatacenters(cluster).keys()]
  const findSite = (node: Node) => findPathDatacenter(cluster, node) ?? getNodeDatacenter(node) ?? ''
  const isSharing = new Set(sharing)
  const neighbors = (groupBySubnet(cluster).get(findNodeSubnet(sharing[0]!)) ?? []).filter(node => !isSharing.has(node))
  const neighborSites = new Set(neighbors.map(findSite))

  const likely = keepBest(
    sharing,
    node => !copies.has(node),
    node => node.observed?.isMember === true,
    // A line that was edited shows that the user means another address.
    node => readHostLines(node).filter(line => line.value === value).length,
    node => !isContradictedByPeers(cluster, node),
    node => !node.wireguard.some(listsItself),
    node => getPeerRoster(cluster).listNamed(node).length > 0,
    node => findSite(node) === getNodeDatacenter(node),
    node => `${value}.`.startsWith(`${getShortName(node)}.`),
    node => node.deployed?.hostNames?.includes(value) ?? mentionsItself(node),
    node => neighborSites.has(findSite(node)),
    // People begin with the first datacenter of the keyspace.
    node => -datacenters.indexOf(findSite(node)),
  )

  const isOrdered = likely.every(node => isNumbered(node) || node.deployed)
  const [first, second] = likely.toSorted((a, b) =>
    isOrdered ? compareAge(a, b) : compareRacks(a, b) || compareAge(a, b),
  )
  return { node: first!, isGuess: second !== undefined && !isOrdered }
}

const groupBySubnet = memoize(({ nodes }: Cluster) => groupBy(nodes, findNodeSubnet))

/** The sections with the name of the host have another address, or those with its address have another key. */
function isContradictedByPeers(cluster: Cluster, node: Node): boolean {
  const roster = getPeerRoster(cluster)
  const listValues = (key: string) => readHostLines(node).flatMap(line => (line.key === key ? line.value : []))
  const [addresses, keys] = [listValues('Address'), listValues('PrivateKey')]

  const named = roster.listNamed(node).flatMap(listPeerAddresses)
  const listedKeys = addresses.flatMap(roster.listAt).flatMap(({ publicKey }) => knownValue(publicKey) ?? [])
  const lacksAll = (listed: readonly string[], own: readonly string[]) =>
    listed.length > 0 && own.length > 0 && !own.some(value => listed.includes(value))
  return lacksAll(named, addresses) || lacksAll(listedKeys, keys)
}

/** A comment or the path of a keystore may have the name of the host. Seeds do not count, because they name others. */
function mentionsItself(node: Node): boolean {
  const { yaml, deployed } = node
  if (!yaml || deployed) return false
  const label = getShortName(node).toLowerCase()
  const words = (line: string): readonly string[] => line.toLowerCase().split(/[^\w-]/)
  // The shipped file has ordinary words in its comments, and a host may be named like one.
  const isPlain = !/\d/.test(label) && yaml.file.text.length > 10_000
  return !isPlain && yaml.file.text.split('\n').some(line => !line.includes('seeds:') && words(line).includes(label))
}

/** In one file, a copy is pasted below its original. */
function compareAge(a: Node, b: Node): number {
  const [first, second] = [a, b].map(({ deployed }) => deployed && resolveOrigin(deployed.span))
  return (first && first.file === second?.file && first.start - second.start) || compareNaturally(a.name, b.name)
}

const compareRacks = (a: Node, b: Node): number =>
  compareNaturally(knownValue(a.location.rack) ?? '', knownValue(b.location.rack) ?? '')
