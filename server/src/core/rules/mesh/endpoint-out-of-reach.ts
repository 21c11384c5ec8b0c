import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { findPeerWithPublicEndpoint, isContainerBridge } from '../../model/mesh/private-endpoints.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/endpoint-out-of-reach',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'advice',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'WireGuard endpoint in the private network of another datacenter',
  description: joinParagraphs(
    joinSentences(
      'Reports a peer whose Endpoint is probably unreachable:',
      'a private address in another datacenter, or the address of a container bridge.',
    ),
    'The rule applies only if another host uses a public Endpoint for the same peer.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Handshakes from another datacenter are dropped, or reach a different host with the same address.',
      'A private or container bridge address usually works only inside its own network.',
    ),
    'The tunnel may still come up if the host with the private address starts the handshake.',
  ),
  remedy: 'Set Endpoint to the public address of the peer.',
  sources: ['RFC 1918, section 3', 'Measured with two nodes: Endpoint on one side only'],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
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
  valid: `
#- cluster: 2x2
#- mesh: 4
`,
  *check(mesh) {
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        const alternative = findPeerWithPublicEndpoint(mesh, peer)
        if (!alternative) continue

        const [remoteIface, endpoint] = [peer.remote!, peer.endpoint!]
        const [local, remote, otherHost] = [
          formatInterfaceName(iface),
          formatInterfaceName(remoteIface),
          formatInterfaceName(alternative.iface),
        ]
        const terms = getWireGuardTerms(iface.file)
        const address = formatIpAddress(endpoint.address!)

        yield {
          span: endpoint.hostSpan,
          headline: isContainerBridge(endpoint.address!)
            ? text`${address} is usually a container bridge, so host ${local} will reach itself, not ${remote}`
            : joinTexts(
                text`Host ${local} probably cannot reach ${remote} at ${address},`,
                'a private address in another datacenter',
              ),
          detail: text`Host ${otherHost} already uses ${code(getSpanText(alternative.endpoint!.span))} for ${remote}.`,
          help: text`On ${local}, set ${terms.key('Endpoint')} to the public address of ${remote}`,
          related: [
            { span: alternative.endpoint!.span, message: msg`the endpoint that host ${otherHost} uses for ${remote}` },
          ],
          entities: [interfaceTunnelEntity(iface, remoteIface)],
          // One wrong address is one finding, however many files repeat it.
          cause: msg`${remote} ${getSpanText(endpoint.span)}`,
          fixes: () => {
            const suggestion = chooseEndpoint(mesh, iface, remoteIface)
            return suggestion
              ? [
                  {
                    title: `Set ${terms.key('Endpoint')} to ${suggestion}`,
                    safe: false,
                    edits: [replaceSpan(endpoint.span, suggestion)],
                  },
                ]
              : []
          },
        }
      }
  },
})
