/** The words for what the map of a mesh takes for granted, or knows to be cut off. */

import { say } from '../format/say.ts'
import type { NetworkNote } from '../model/mesh/network-notes.ts'

export function sayNetworkNote({ kind, names }: NetworkNote): string {
  switch (kind) {
    case 'foreign-peers':
      return say`${names} [has|have] a peer that is not in these files. It is assumed to route its AllowedIPs.`
    case 'unread-peers':
      return say`Some peers or routes of ${names} cannot be read. Addresses behind them count as reachable.`
    case 'no-files':
      return say`${names} [has|have] no WireGuard files and [counts|count] as reachable.`
    case 'several-gateways':
      return say`Several gateways lead to ${names}, so [it counts|they count] as reachable.`
    case 'beside-tunnels':
      return say`${names} [is|are] reached outside WireGuard where no tunnel leads there.`
    case 'likely-peers':
      return say`Without private keys, the WireGuard peers of ${names} were matched by address, endpoint or comment.`
    case 'refused-files':
      return say`${names} [has|have] no tunnel, because the WireGuard file is rejected.`
    case 'blocked-ports':
      return say`${names} [is|are] unreachable, because a WireGuard hook blocks the storage port.`
    case 'shared-addresses':
      return say`${names} [is|are] down, because another node has the same address.`
    case 'unbound-addresses':
      return say`${names} [is|are] down, because the listen address is not on the host.`
    case 'unheard-addresses':
      return say`${names} [is|are] unreachable, because Cassandra does not listen on the broadcast address.`
  }
}
