/** Tells which [Peer] sections of a file are for one peer. */

import { knownValue } from '../../source/fact.ts'
import type { WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'

/**
 * Is equal for sections with one key, or with unknown keys and one endpoint. Otherwise, a placeholder stands for a key
 * of its own, even if all read `REDACTED`.
 */
export function identifyPeer(peer: WireGuardPeer): string | WireGuardPeer {
  const endpoint = peer.publicKey.kind === 'unknown' ? knownValue(peer.endpoint) : undefined
  return knownValue(peer.publicKey) ?? (endpoint ? `${endpoint.host} ${endpoint.port}` : peer)
}
