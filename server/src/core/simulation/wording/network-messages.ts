/** Messages for the assumptions in the network model of a mesh, and for hosts that are known to be unreachable. */

import type { NetworkModel, RouteDoubt } from '../../analysis/network/reachability.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { NetworkNote } from '../../model/mesh/network-notes.ts'

export function describeNetworkNote({ kind, names }: NetworkNote): string {
  switch (kind) {
    case 'foreign-peers':
      return msg`${names} [has|have] a peer that is not in these files. The peer is assumed to route its AllowedIPs.`
    case 'unread-peers':
      return msg`Some peers or routes of ${names} cannot be read. Addresses behind them are assumed to be reachable.`
    case 'no-files':
      return msg`${names} [has|have] no WireGuard files and [is|are] assumed to be reachable.`
    case 'several-gateways':
      return msg`Several gateways lead to ${names}, so [it is|they are] assumed to be reachable.`
    case 'likely-gateways':
      return msg`No AllowedIPs line says which nodes are behind ${names}, so Foretell had to guess.`
    case 'standby-gateways':
      return msg`${names} [has|have] a standby. The files do not show whether it takes over.`
    case 'beside-tunnels':
      return msg`Hosts without a WireGuard route to ${names} are assumed to reach [it|them] outside WireGuard.`
    case 'likely-peers':
      return joinSentences(
        'Foretell could not read the private keys of some WireGuard peers,',
        'so it assumes that their public keys are correct.',
        'It matched these peers by address, endpoint or comment instead.',
        msg`They appear in the files of [host|hosts] ${names}.`,
      )
    case 'refused-files':
      return msg`${names} [has|have] no tunnel, because the WireGuard file is rejected.`
    case 'blocked-ports':
      return msg`${names} [is|are] unreachable, because a WireGuard hook blocks the storage port.`
    case 'shared-addresses':
      return msg`${names} [is|are] down, because another node has the same address.`
    case 'unbound-addresses':
      return msg`${names} [is|are] down, because the listen address is not on the host.`
    case 'unheard-addresses':
      return msg`${names} [is|are] unreachable, because Cassandra does not listen on the broadcast address.`
  }
}

export const oversizedMtuEffect =
  'If the network drops oversized packets, replication will stall, although every node still shows as up.'

/** What is said of the requests that a doubt makes unknown. */
export const routeDoubtCauses: { readonly [K in RouteDoubt['kind']]: string } = {
  unconfirmed: 'need a WireGuard route that may not work',
  oversized: 'must cross a tunnel whose MTU is too large',
}

/** Warns of the oversized tunnels between nodes, whether or not a request waits for them. */
export function describeOversizedTunnels(network: NetworkModel | undefined): string | undefined {
  const doubt = network?.doubts?.find(doubt => doubt.kind === 'oversized')
  return (
    doubt &&
    joinSentences(
      msg`[Host|Hosts] ${doubt.hosts} [has|have] a WireGuard MTU of ${String(doubt.mtu)}, but at most ${String(doubt.maxMtu)} fits.`,
      oversizedMtuEffect,
    )
  )
}

export const fixRouteDoubt: { readonly [K in RouteDoubt['kind']]: string } = {
  unconfirmed: 'Correct what Foretell reports in the WireGuard files',
  oversized: 'Lower the MTU in the WireGuard files',
}
