import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { classifyIpAddress } from '../../ip/ip-network.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import { findOtherListenPort, isLikelyWrongPort } from '../../model/mesh/endpoint-ports.ts'
import { assessEndpoints, findEndpointProblem } from '../../model/mesh/handshakes.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { offerHub } from './hub-advice.ts'

export default defineRule({
  id: 'mesh/wrong-endpoint-port',
  scope: 'mesh',
  effects: ['breaks-later', 'never-works', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'WireGuard endpoint port that the peer does not listen on',
  description: joinParagraphs(
    joinSentences(
      "Reports an Endpoint port that differs from the peer's ListenPort and is probably a mistake.",
      'For example, one host uses port 51821 for a peer, but all other hosts use 51820.',
    ),
    joinSentences(
      'Also reports an Endpoint for a peer that has no fixed ListenPort.',
      'Either is an error if the peer cannot start the handshake from its side.',
      'A port that a router may forward gets an info, unless the Endpoint is a loopback address.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The tunnel fails when the host with the wrong Endpoint port restarts.',
      'Until then, the mistake may stay hidden, because the tunnel works if the peer connects first.',
    ),
    'A peer without ListenPort picks a new random port at every start.',
  ),
  remedy: 'Use the ListenPort of the peer in Endpoint. If the peer has no ListenPort, set one.',
  sources: [
    'Measured with two nodes: with a wrong port on one side, the tunnel comes up when the other side connects',
    'wg(8): ListenPort, chosen randomly if not given',
  ],
  supersededBy: [...supersededByUnmatchedPeer, { rule: 'mesh/endpoint-out-of-reach', sharing: 'tunnel' }],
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
Endpoint = 192.0.2.2:51821
#                    ^^^^^ 💡 warning[mesh/wrong-endpoint-port]: 51820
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
  moreInvalid: [
    `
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
Endpoint = 192.0.2.2:51821
#                    ^^^^^ 💡 error[mesh/wrong-endpoint-port]: will never come up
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
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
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
    `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:4500
#                    ^^^^ info[mesh/wrong-endpoint-port]: listens on port 51820
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 4',
  *check(mesh) {
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        const port = findOtherListenPort(peer)
        if (port === undefined) continue
        const isDown = peer.reverse !== undefined && assessEndpoints(mesh, peer) === 'fails'
        if (isLikelyWrongPort(mesh, peer, port) || (isDown && port === 0))
          yield offerHub(createViolation(peer, port, isDown), mesh, peer)
        else if (port !== 0 && mayBeForwarded(peer))
          yield {
            ...createViolation(peer, port, false),
            effect: 'informs',
            detail: 'That works only if a router or a container host forwards the port.',
            fixes: () => [],
          }
      }
  },
})

/** A local forwarder has a port of its own, and an endpoint that leads nowhere has other rules. */
function mayBeForwarded(peer: MeshPeer): boolean {
  const { address, host, port, portText } = peer.endpoint!
  const isLocal = address ? classifyIpAddress(address) === 'loopback' : host.toLowerCase() === 'localhost'
  return !isLocal && !findEndpointProblem(peer) && port > 0 && port === Number(portText)
}

function createViolation(
  { iface, endpoint, remote, reverse, matchedBy }: MeshPeer,
  port: number,
  isDown: boolean,
): Violation {
  const [localName, remoteName] = [nameInterface(iface), nameInterface(remote!)]
  const [terms, remoteTerms] = [getWireGuardTerms(iface.file), getWireGuardTerms(remote!.file)]
  const { portText, portSpan } = endpoint!
  const lack = reverse?.endpoint ? 'no working' : 'no'

  return {
    span: portSpan,
    effect: isDown && matchedBy === 'key' ? 'never-works' : 'breaks-later',
    warnsOfOutage: isDown,
    headline:
      port === 0
        ? joinTexts(
            text`Host ${localName} connects to port ${portText},`,
            text`but host ${remoteName} picks a random port at every start`,
          )
        : text`Host ${localName} connects to port ${portText}, but host ${remoteName} listens on port ${port}`,
    detail: isDown
      ? text`The tunnel will never come up, because ${remoteName} has ${lack} ${terms.key('Endpoint')} for ${localName}.`
      : text`The tunnel will stay down until ${remoteName} connects from its side.`,
    help:
      port === 0
        ? text`Set ${code(remoteTerms.assign('ListenPort', portText))} on ${remoteName}`
        : text`Change the port to ${code(port)}, unless port ${portText} is forwarded to port ${port}`,
    related: [
      {
        span: findFactSpan(remote!.file.interface.listenPort) ?? remote!.span,
        message:
          port === 0
            ? `no fixed ${remoteTerms.key('ListenPort')}`
            : msg`the ${remoteTerms.key('ListenPort')} of host ${formatInterfaceName(remote!)}`,
      },
    ],
    entities: [interfaceTunnelEntity(iface, remote!)],
    fixes: () =>
      port === 0
        ? []
        : [
            {
              title: `Change the ${terms.key('Endpoint')} port to ${port}`,
              safe: false,
              edits: [replaceSpan(portSpan, String(port))],
            },
          ],
  }
}
