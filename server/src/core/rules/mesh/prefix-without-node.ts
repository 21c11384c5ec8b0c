/** Prefixes that open the mesh to more than Cassandra. */

import { say, sentences } from '../../format/say.ts'
import { holds, prefixKey, readAddress, showPrefix, widthOf } from '../../ip/ip-network.ts'
import { addressKeysOf, nameOfEnd, uncoveredAddresses } from '../../model/mesh/mesh-facts.ts'
import { hostOf, prefixIn } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'mesh/prefix-without-node',
  scope: 'mesh',
  effects: ['informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'WireGuard prefix in which no node lives',
  why: sentences(
    'What AllowedIPs list is routed into the tunnel and accepted from the peer.',
    'A prefix without a node of this mesh opens it to other machines, or is left over from one that is gone.',
  ),
  remedy: 'Take the prefix away, or declare what lives there.',
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'digitalis.io: Meshing with Cassandra, advertise only the Cassandra subnets',
  ],
  bad: `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.99.0.0/24
#                           ^^^^^^^^^^^^ info[mesh/prefix-without-node]: 10.99.0.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  good: `
#- cluster: 1x3
#- mesh: 3
`,
  *check(mesh) {
    const nodes = mesh.ends.filter(end => end.node)
    if (
      nodes.length < 2 ||
      nodes.some(
        end =>
          end.file.linesMayBeElsewhere ||
          end.file.interface.addressesUnknown ||
          end.peers.some(peer => !peer.to || peer.peer.allowedIpsUnknown),
      )
    )
      return
    const cassandra = nodes.flatMap(({ node }) => node!.knownAs.flatMap(text => readAddress(text) ?? []))
    const addresses = [...mesh.ends.flatMap(end => end.addresses.map(({ address }) => address)), ...cassandra]
    const keys = addressKeysOf(mesh)
    for (const end of nodes)
      for (const peer of end.peers) {
        // A block with the wrong address is another rule's matter.
        if (uncoveredAddresses(peer).length > 0) continue
        for (const { prefix, written } of peer.prefixes) {
          if (prefix.length === widthOf(prefix.family) && keys.has(prefixKey(prefix))) continue
          if (addresses.some(address => holds(prefix, address))) continue
          yield {
            at: written.span,
            message: sentences(
              say`No node of this mesh is in ${showPrefix(prefix)}: through it other machines reach ${nameOfEnd(end)}.`,
              'Delete it if nothing needs it.',
            ),
            about: [prefixIn(end.file, showPrefix(prefix))],
            concerns: [hostOf(end)],
          }
        }
      }
  },
})
