/** The WireGuard file of a host in a new cluster. It holds no private key, so it can be committed. */

import { buildPeerSection, defaultListenPort } from '../plans/tunnels/new-tunnels.ts'
import type { TunnelHost } from './design.ts'

export function formatWireGuardFile(host: TunnelHost, publicKeys: ReadonlyMap<TunnelHost, string>): string {
  const peers = [...publicKeys].filter(([peer]) => peer !== host)
  return [
    '[Interface]',
    '# The address of this host inside the tunnels.',
    `Address = ${host.address}/${host.network.length}`,
    '# Peers connect to this UDP port, so it must be open in the firewall.',
    `ListenPort = ${defaultListenPort}`,
    '# The 1500 bytes of the network below, less 80 bytes for the headers of WireGuard.',
    'MTU = 1420',
    '# The private key is in a separate file, which is not committed.',
    '# A plain `wg syncconf` removes the key and stops every tunnel. README.md says how to reload this file.',
    'PostUp = wg set %i private-key /etc/wireguard/%i.key',
    ...(host.routes.length > 0
      ? ['# This gateway forwards the traffic of its datacenter.', 'PostUp = sysctl -w net.ipv4.ip_forward=1']
      : []),
    '',
    "# A peer may use only the cluster's own addresses. Keepalives restore its tunnel after a restart.",
    ...peers.flatMap(([peer, key]) => buildPeerSection(peer, { key, routes: peer.routes })),
    '',
  ].join('\n')
}
