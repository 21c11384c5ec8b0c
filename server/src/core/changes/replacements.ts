/** The replace options that an edit adds, and the new addresses that look like a replacement without one. */

import { memoize } from '../cache/memoize.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import type { Node } from '../model/node/node.ts'
import { findReplacement, hasAddress, type Replacement } from '../model/node/replacement.ts'
import { knownValue } from '../source/fact.ts'
import type { ChangedCluster } from './comparison.ts'
import type { BeforeAfter } from './match-by-keys.ts'

export interface EditedReplacement extends Replacement {
  readonly node: Node
  /** The node of the base that it names, if there is one. */
  readonly dead: Node | undefined
}

/** Lists the nodes whose replace option is new in the edit. */
export const listEditedReplacements = memoize(
  ({ before, nodes, added }: ChangedCluster): readonly EditedReplacement[] => {
    const edited = [
      ...nodes.filter(pair => pair.before !== pair.after),
      ...added.map(after => ({ before: undefined, after })),
    ]

    return edited.flatMap(({ before: old, after: node }) => {
      const [own, earlier] = [findReplacement(node), old && findReplacement(old)]
      if (!own || (earlier?.property === own.property && earlier.target === own.target)) return []

      const isWhole = isClusterComplete(before) && before.nodes.every(({ knownAddresses }) => knownAddresses.length > 0)
      const addresses = isWhole ? new Set(before.nodes.flatMap(({ knownAddresses }) => knownAddresses)) : undefined
      const others = nodes.flatMap(pair => (pair.after === node ? [] : pair.before))
      const dead = before.nodes.find(other => hasAddress(other, own.target))
      return { ...findReplacement(node, { node: old, others, addresses })!, node, dead }
    })
  },
)

/** Finds what makes a node of the edit an empty one in the place of a dead one. */
export const findPendingReplacement = (change: ChangedCluster, node: Node): EditedReplacement | undefined =>
  listEditedReplacements(change).find(other => other.node === node && other.stage === 'pending')

/**
 * Says why a node with a new address, and without a replace option, is probably another machine. A node that keeps its
 * disk keeps its WireGuard key too.
 */
export function findMissingOption(
  change: ChangedCluster,
  { before, after }: BeforeAfter<Node>,
): 'new-key' | 'down' | undefined {
  const [from, to] = [before, after].map(node => knownValue(node.addresses.effectiveBroadcast))
  if (from === undefined || to === undefined || from === to || findPendingReplacement(change, after)) return undefined
  if (before.observed?.state === 'down') return 'down'

  const [oldKeys, newKeys] = [listKeys(change.before, before), listKeys(change.after, after)]
  return oldKeys.length > 0 && newKeys.length > 0 && !newKeys.some(key => oldKeys.includes(key)) ? 'new-key' : undefined
}

/** Lists the public keys by which the other hosts know a node. */
function listKeys({ mesh }: Cluster, node: Node): readonly string[] {
  const peers = mesh?.interfaces.flatMap(iface => iface.peers) ?? []
  return peers.flatMap(({ remote, section }) => (remote?.node === node ? (knownValue(section.publicKey) ?? []) : []))
}
