/**
 * Matches the nodes of two revisions by address, replace option, tokens, name and file, in that order. Renaming a
 * folder or moving a directory tree therefore does not count as replacing nodes, and neither does giving a node a new
 * address under its old name.
 */

import { isLoopback } from '../ip/ip-network.ts'
import type { Node } from '../model/node/node.ts'
import { findReplacement } from '../model/node/replacement.ts'
import { isOnlyObserved } from '../model/observed/cluster-membership.ts'
import { knownValue } from '../source/fact.ts'
import { isPersistent, listStorageLocations } from './deployment/storage-changes.ts'
import { type MatchResult, matchByKeys } from './match-by-keys.ts'

export function matchNodesAcrossRevisions(before: readonly Node[], after: readonly Node[]): MatchResult<Node> {
  // The entry of saved output for a node's old address must not take the place of its files.
  const hasFiles = (node: Node): boolean => !isOnlyObserved(node)
  if (before.every(hasFiles) && after.every(hasFiles)) return matchNodes(before, after)

  const first = matchNodes(before.filter(hasFiles), after.filter(hasFiles)).pairs
  const paired = new Set(first.flatMap(pair => [pair.before, pair.after]))
  const isFree = (node: Node): boolean => !paired.has(node)
  const rest = matchNodes(before.filter(isFree), after.filter(isFree))
  const byNode = new Map([...first, ...rest.pairs].map(pair => [pair.after, pair]))
  return { ...rest, pairs: after.flatMap(node => byNode.get(node) ?? []) }
}

function matchNodes(before: readonly Node[], after: readonly Node[]): MatchResult<Node> {
  const edited = new Set(after)
  return matchByKeys(before, after, [
    // Staging and production may have the same addresses.
    node => joinKey(getClusterName(node), getAddressKey(node), node.name),
    node => joinKey(getClusterName(node), getAddressKey(node)),
    node => joinKey(getAddressKey(node), node.name),
    getAddressKey,
    // A replacement takes the place of the node that it names, under any name.
    node => (edited.has(node) ? findReplacement(node)?.target : getAddressKey(node)),
    getTokenKey,
    node => joinKey(getClusterName(node), node.name),
    node => node.name,
    node => node.yaml?.file.path,
    // A node that is named after its loopback address gets a different name when its files move into a folder.
    node => joinKey(getClusterName(node), knownValue(node.addresses.effectiveBroadcast)),
    getDataVolumeKey,
    getPodPositionKey,
  ])
}

/** A renamed service or pod that mounts the same data is the same node. */
function getDataVolumeKey(node: Node): string | undefined {
  const [location] = listStorageLocations(node, 'data_file_directories')
  return location && isPersistent(location) ? joinKey(node.deployment?.scope, location.volume!.name) : undefined
}

/** Identifies a pod by its place in its manifest, which survives a new StatefulSet, cluster or rack name. */
function getPodPositionKey(node: Node): string | undefined {
  const { name, span, operator, container } = node.deployed ?? {}
  if (!name || !span || !(operator || container?.statefulSet)) return undefined
  const [datacenter, rack] = [knownValue(node.location.datacenter), knownValue(node.location.rack)]
  const position = operator
    ? [
        operator.objectName.value,
        Math.max(
          0,
          operator.racks.findIndex(({ value }) => value === rack),
        ),
      ]
    : [getClusterName(node), datacenter, rack]
  return JSON.stringify([span.file.path, ...position, name.slice(name.lastIndexOf('-'))])
}

function joinKey(...parts: readonly (string | undefined)[]): string | undefined {
  return parts.includes(undefined) ? undefined : JSON.stringify(parts)
}

const getClusterName = ({ clusterName }: Node) => knownValue(clusterName)

/** Returns the broadcast address, unless it is a loopback address, which every host has. */
function getAddressKey({ addresses }: Node): string | undefined {
  const address = knownValue(addresses.effectiveBroadcast)
  return address === undefined || isLoopback(address) ? undefined : address
}

/** Returns the tokens as a key. They identify a node, because no two nodes of a cluster share a token. */
function getTokenKey({ tokens, yamlIsShared }: Node): string | undefined {
  if (tokens.kind !== 'known' || yamlIsShared || tokens.value.length === 0) return undefined
  return [...tokens.value].sort((a, b) => (a < b ? -1 : 1)).join()
}
