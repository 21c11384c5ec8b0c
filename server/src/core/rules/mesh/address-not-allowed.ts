/** A tunnel that comes up and carries nothing for an address. */

import { say, sentences } from '../../format/say.ts'
import { showAddress, widthOf } from '../../ip/ip-network.ts'
import type { Mesh, MeshPeer, OwnAddress } from '../../model/mesh/mesh.ts'
import { nameOfEnd, uncoveredAddresses } from '../../model/mesh/mesh-facts.ts'
import { hostOf, peerOf, tunnelOfEnds } from '../../model/thing.ts'
import { insertBelow } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { untilPeersMeet, untilPrefixesHaveOnePeer } from '../yields.ts'
import { unlessLikely } from './likely-words.ts'

export default rule({
  id: 'mesh/address-not-allowed',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard address that the other side does not allow',
  why: sentences(
    'AllowedIPs decide in both directions: packets for an address that no block lists are not sent,',
    'and packets from it are dropped. The handshake works and `wg show` looks healthy.',
  ),
  remedy: 'List the address of the other host in its block.',
  sources: [
    'wireguard-go: device/receive.go',
    'Measured with three nodes: a block with another AllowedIPs, handshake fine, all data dropped both ways',
  ],
  yieldsTo: [
    ...untilPrefixesHaveOnePeer,
    ...untilPeersMeet,
    { rule: 'mesh/duplicate-address', sharing: 'node' },
    { rule: 'mesh/duplicate-address', sharing: 'tunnel' },
  ],
  bad: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.22/32
#            ^^^^^^^^^^^^^ 💡 error[mesh/address-not-allowed]: 10.20.1.12
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  alsoBad: [
    `
#- cluster: 1x2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
#            ^^^^^^^^^^^^^ 💡 warning[mesh/address-not-allowed]: addresses say
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24, 10.20.1.22/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  ],
  good: '#- mesh: 2',
  *check(mesh) {
    for (const peer of bothWays(mesh)) {
      if (peer.prefixes.length === 0 || peer.prefixes.some(({ lost }) => lost)) continue
      for (const own of uncoveredAddresses(peer)) yield unlessLikely(notAllowed(peer, own), peer, peer.back)
    }
  },
})

function* bothWays({ tunnels }: Mesh): Generator<MeshPeer> {
  for (const { a, b } of tunnels) {
    yield a
    yield b
  }
}

function notAllowed({ end, peer, to }: MeshPeer, { address, span }: OwnAddress): Report {
  const [here, there, shown] = [nameOfEnd(end), nameOfEnd(to!), showAddress(address)]
  const single = `${shown}/${widthOf(address.family)}`
  const setting = peer.settings.findLast(({ key }) => key === 'AllowedIPs')!
  return {
    at: setting.valueSpan,
    message: sentences(
      say`${here} does not allow ${there}’s address ${shown}:`,
      say`the tunnel comes up, but no traffic of ${shown} passes. Add ${single}.`,
    ),
    see: [{ at: span, message: say`the address of ${there}` }],
    about: [tunnelOfEnds(end, to!)],
    concerns: [hostOf(to!), peerOf(end.file, peer)],
    fixes: () => [
      { title: say`Add ${single}`, safe: false, edits: [insertBelow(setting.lineSpan, `AllowedIPs = ${single}`)] },
    ],
  }
}
