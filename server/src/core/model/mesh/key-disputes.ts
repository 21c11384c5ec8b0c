/**
 * Finds the interfaces for which the peers list different public keys, while no file has the private key that would
 * settle it. An interface has one key, so only one side of such a dispute has working tunnels.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { formatIpPrefix } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { findEndpointKey } from './endpoint-ports.ts'
import type { Mesh, MeshInterface, MeshPeer } from './mesh.ts'
import { isLeftoverPair } from './mesh-queries.ts'

export interface KeyDispute {
  /** The sections for the interface, by their key. */
  readonly sides: ReadonlyMap<string, readonly MeshPeer[]>
  /** The key that saved output shows, or else the one that most sections have. Undefined for a tie. */
  readonly likelyKey: string | undefined
  readonly isObserved: boolean
  /** Saved output or a majority of three to one is for `likelyKey`. */
  readonly isSettled: boolean
}

/** Maps each section that takes part in a dispute to it. */
export const getKeyDisputes = memoize((mesh: Mesh): ReadonlyMap<MeshPeer, KeyDispute> => {
  const misdirected = new Set(mesh.misdirectedPeers.map(({ peer }) => peer))
  const peers = mesh.interfaces
    .flatMap(iface => iface.peers)
    .filter(peer => peer.matchedBy !== 'key' && getKey(peer) !== undefined && !misdirected.has(peer))

  const disputes = new Map<MeshPeer, KeyDispute>()
  for (const [target, sections] of groupBy(peers, identifyInterface)) {
    if (target === undefined || sections.every(peer => getKey(peer) === getKey(sections[0]!))) continue

    // A file with both keys has other findings, and takes no side.
    const voters = [...groupBy(sections, ({ iface }) => iface).values()].flatMap(own => (own.length === 1 ? own : []))
    const sides = groupBy(voters, peer => getKey(peer)!)
    if (sides.size < 2) continue

    const dispute = decide(sides, typeof target === 'string' ? undefined : mesh.observed.get(target)?.publicKey?.value)
    for (const peer of voters) disputes.set(peer, dispute)
  }
  return disputes
})

const getKey = ({ section }: MeshPeer): string | undefined => knownValue(section.publicKey)

/**
 * An address alone may belong to another VPN, so an interface with a file must list the host in return. One without a
 * file is known by its Endpoint together with its AllowedIPs.
 */
function identifyInterface(peer: MeshPeer): MeshInterface | string | undefined {
  if (peer.remote) return peer.reverse && !isLeftoverPair(peer) ? peer.remote : undefined

  const endpoint = findEndpointKey(peer)
  return endpoint && `${endpoint} ${peer.prefixes.map(({ prefix }) => formatIpPrefix(prefix)).sort()}`
}

function decide(sides: KeyDispute['sides'], observedKey: string | undefined): KeyDispute {
  if (observedKey !== undefined && sides.has(observedKey))
    return { sides, likelyKey: observedKey, isObserved: true, isSettled: true }

  const [first, second] = [...sides].sort(([, a], [, b]) => b.length - a.length)
  const [most, next] = [first![1].length, second![1].length]
  return { sides, likelyKey: most > next ? first![0] : undefined, isObserved: false, isSettled: most >= 3 * next }
}

/** Says whether the key of a section is that of its peer, as far as the other sections for that peer tell. */
export function assessDisputedKey(mesh: Mesh, peer: MeshPeer): 'right' | 'doubtful' | 'wrong' {
  const dispute = getKeyDisputes(mesh).get(peer)
  if (!dispute) return 'right'
  if (dispute.likelyKey === undefined) return 'doubtful'
  if (dispute.likelyKey !== getKey(peer)) return 'wrong'
  return dispute.isSettled ? 'right' : 'doubtful'
}
