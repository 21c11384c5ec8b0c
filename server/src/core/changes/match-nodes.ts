/**
 * Which node of one model is which of another: by address, by its tokens, by name, by its file. A renamed folder or a
 * moved tree is no change, and neither is a node that gets another address under its old name.
 */

import { isLoopback } from '../ip/ip-network.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { type Pairs, pairUp } from './pair-up.ts'

export function matchNodes(before: readonly Node[], after: readonly Node[]): Pairs<Node> {
  return pairUp(before, after, [
    // Staging and production may have the same addresses.
    node => together(clusterOf(node), addressOf(node), node.name),
    node => together(clusterOf(node), addressOf(node)),
    node => together(addressOf(node), node.name),
    addressOf,
    tokensOf,
    node => together(clusterOf(node), node.name),
    node => node.name,
    node => node.yaml?.file.path,
    // A node on a loopback address that is named after it gets another name when it moves into a folder.
    node => together(clusterOf(node), knownValue(node.addresses.effectiveBroadcast)),
  ])
}

function together(...parts: readonly (string | undefined)[]): string | undefined {
  return parts.includes(undefined) ? undefined : JSON.stringify(parts)
}

const clusterOf = ({ clusterName }: Node) => knownValue(clusterName)

/** Everybody is at home on a loopback address. */
function addressOf({ addresses }: Node): string | undefined {
  const address = knownValue(addresses.effectiveBroadcast)
  return address === undefined || isLoopback(address) ? undefined : address
}

/** No two nodes of a cluster have one token. */
function tokensOf({ tokens, yamlIsShared }: Node): string | undefined {
  if (tokens.kind !== 'known' || yamlIsShared || tokens.value.length === 0) return undefined
  return [...tokens.value].sort((a, b) => (a < b ? -1 : 1)).join()
}
