import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import { listOwnAddresses } from '../../model/mesh/mesh-interfaces.ts'
import { indexPeersByEndpointHost } from '../../model/mesh/mesh-queries.ts'
import { getSpanText } from '../../source/span.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'

export default defineRule({
  id: 'mesh/endpoint-differs',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'repair',
  traits: ['only-compares'],
  title: 'WireGuard endpoint that is almost the one that the other hosts use',
  description: joinParagraphs(
    joinSentences(
      'Reports an Endpoint address that only one host uses for a peer,',
      'if it differs in one or two characters from the address that all other hosts use.',
    ),
    'A quite different address is not reported, because hosts of one site may reach each other on their own network.',
  ),
  rationale: joinSentences(
    'The host with the wrong Endpoint cannot open the tunnel, so after its restart it has to wait for the peer.',
    'A peer that has traffic to send and a correct Endpoint restores the tunnel after about 15 seconds, which hides the mistake.',
  ),
  remedy: 'Use the address that the other hosts use. If the peer has both addresses, suppress the finding.',
  sources: ['wireguard-tools: wg(8), Endpoint'],
  supersededBy: [
    ...supersededByUnmatchedPeer,
    { rule: 'mesh/shared-endpoint', sharing: 'tunnel' },
    { rule: 'mesh/endpoint-out-of-reach', sharing: 'tunnel' },
  ],
  invalid: `
#- mesh: 4
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.22:51820
#          ^^^^^^^^^^ 💡 warning[mesh/endpoint-differs]: 192.0.2.2
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.20.1.14/32
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  valid: '#- mesh: 4',
  *check(mesh) {
    const peersByRemote = indexPeersByEndpointHost(mesh)
    for (const [remote, peersByHost] of peersByRemote) {
      if (peersByHost.size !== 2) continue
      const [rare, usual] = [...peersByHost].sort(([, a], [, b]) => a.length - b.length)
      const [[found, [peer, ...more]], [expected, others]] = [rare!, usual!]
      if (more.length > 0 || others.length < 2 || computeEditDistance(found, expected, 3) > 2) continue
      const [{ iface, endpoint }, model] = [peer!, others[0]!.endpoint!]
      if (!endpoint!.address || !model.address || listOwnAddresses(remote).includes(found)) continue
      yield {
        span: endpoint!.hostSpan,
        headline: text`Host ${nameInterface(iface)} connects to ${nameInterface(remote)} at ${found}, but the other hosts use ${expected}`,
        detail: text`Unless ${nameInterface(remote)} has both addresses, the tunnel will stay down until it connects from its side.`,
        help: text`Change the address to ${code(expected)}`,
        related: [{ span: model.hostSpan, message: 'the address that another host uses' }],
        entities: [interfaceTunnelEntity(iface, remote)],
        fixes: () => [
          {
            title: `Change the address to ${expected}`,
            safe: false,
            edits: [replaceSpan(endpoint!.hostSpan, getSpanText(model.hostSpan))],
          },
        ],
      }
    }
  },
})
