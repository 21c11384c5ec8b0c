/** A private or container-bridge endpoint that the dialing host cannot reach. */

import { say, sentences } from '../../format/say.ts'
import { showAddress } from '../../ip/ip-network.ts'
import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { findPublicAlternative, isContainerBridge } from '../../model/mesh/private-endpoints.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { textAt } from '../../source/span.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/endpoint-out-of-reach',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'WireGuard endpoint in the private network of another datacenter',
  why: sentences(
    'A private address or a container bridge address reaches its host only from within the same network.',
    'From another datacenter, the handshake is dropped or reaches a different host with the same address.',
    'The tunnel comes up only if the other side initiates it.',
  ),
  remedy: 'Set Endpoint to the public address of the peer.',
  sources: ['RFC 1918, section 3', 'Measured with two nodes: Endpoint on one side only'],
  yieldsTo: untilPeersMeet,
  bad: `
#- cluster: 2x2
#- mesh: 4
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.14/32
Endpoint = 192.168.208.5:51820
#          ^^^^^^^^^^^^^ 💡 warning[mesh/endpoint-out-of-reach]: 192.0.2.4
PersistentKeepalive = 25
`,
  good: `
#- cluster: 2x2
#- mesh: 4
`,
  *check(mesh) {
    for (const end of mesh.ends)
      for (const peer of end.peers) {
        const alternative = findPublicAlternative(mesh, peer)
        if (!alternative) continue
        const [to, endpoint] = [peer.to!, peer.endpoint!]
        const [local, remote, other] = [nameOfEnd(end), nameOfEnd(to), nameOfEnd(alternative.end)]
        const address = showAddress(endpoint.address!)
        yield {
          at: endpoint.hostSpan,
          message: sentences(
            isContainerBridge(endpoint.address!)
              ? say`${address} is usually a container bridge, so ${local} will reach itself instead of ${remote}.`
              : say`${address} is in the private network of ${remote}, which ${local} cannot reach.`,
            say`Set Endpoint to the public address of ${remote}.`,
            say`Host ${other} uses ${textAt(alternative.endpoint!.span)}.`,
          ),
          see: [{ at: alternative.endpoint!.span, message: say`the Endpoint that ${other} uses for ${remote}` }],
          about: [tunnelOfEnds(end, to)],
          // One wrong address is one finding, however many files repeat it.
          cause: say`${remote} ${textAt(endpoint.span)}`,
          fixes: () => {
            const chosen = chooseEndpoint(mesh, end, to)
            return chosen
              ? [{ title: `Set Endpoint = ${chosen}`, safe: false, edits: [replace(endpoint.span, chosen)] }]
              : []
          },
        }
      }
  },
})
