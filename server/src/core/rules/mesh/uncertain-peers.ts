/**
 * Downgrading of findings about peers that were not matched to their hosts by key.
 *
 * Such a match is only likely, so the finding is at most a warning and its message gives the reason.
 */

import { joinTexts, text } from '../../format/text.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { arePeersMatchedByKey, formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import type { Violation } from '../rule.ts'

/**
 * Returns the violation unchanged if all peers were matched by key, and as advice if any was matched only by address.
 */
export function downgradeIfPeerUncertain(violation: Violation, ...peers: readonly (MeshPeer | undefined)[]): Violation {
  if (arePeersMatchedByKey(...peers)) return violation
  const leftover = peers.find(peer => peer?.isLeftover)
  return {
    ...violation,
    effect: 'breaks-later',
    certainty: 'advice',
    headline: text`${violation.headline} (unconfirmed)`,
    detail: joinTexts(
      violation.detail,
      "This finding may be wrong. Foretell cannot read at least one host's private key,",
      leftover
        ? 'so it paired the only peer and the only file that were left.'
        : 'so peers were matched by address, endpoint or comment.',
    ),
    ...(leftover && { helpNote: describeOtherReading(leftover) }),
  }
}

const describeOtherReading = ({ iface, remote }: MeshPeer): string =>
  `If that peer is another host, add ${formatInterfaceName(remote!)} as a new peer of ${formatInterfaceName(iface)} instead`
