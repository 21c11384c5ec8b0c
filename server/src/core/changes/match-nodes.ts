/**
 * Which node of one model is which of another: by address, by its tokens, by name, by its file. A renamed folder or a
 * moved tree is no change, and neither is a node that gets another address under its old name.
 */

import { isLoopback } from '../ip/ip-network.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { type Matching, matchByKeys } from './pair-up.ts'

export function matchNodes(before: readonly Node[], after: readonly Node[]): Matching<Node> {
  return matchByKeys(before, after, [
    // Staging and production may have the same addresses.
    node => joinKey(getClusterName(node), getAddressKey(node), node.name),
    node => joinKey(getClusterName(node), getAddressKey(node)),
    node => joinKey(getAddressKey(node), node.name),
    getAddressKey,
    getTokenKey,
    node => joinKey(getClusterName(node), node.name),
    node => node.name,
    node => node.yaml?.file.path,
    // A node on a loopback address that is named after it gets another name when it moves into a folder.
    node => joinKey(getClusterName(node), knownValue(node.addresses.effectiveBroadcast)),
  ])
}

function joinKey(...parts: readonly (string | undefined)[]): string | undefined {
  return parts.includes(undefined) ? undefined : JSON.stringify(parts)
}

const getClusterName = ({ clusterName }: Node) => knownValue(clusterName)

/** Everybody is at home on a loopback address. */
function getAddressKey({ addresses }: Node): string | undefined {
  const address = knownValue(addresses.effectiveBroadcast)
  return address === undefined || isLoopback(address) ? undefined : address
}

/** No two nodes of a cluster have one token. */
function getTokenKey({ tokens, yamlIsShared }: Node): string | undefined {
  if (tokens.kind !== 'known' || yamlIsShared || tokens.value.length === 0) return undefined
  return [...tokens.value].sort((a, b) => (a < b ? -1 : 1)).join()
}
