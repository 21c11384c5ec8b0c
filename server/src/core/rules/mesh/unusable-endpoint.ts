import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { classifyIpAddress, formatIpAddress, formatIpPrefix } from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import { findListenPort } from '../../model/mesh/endpoint-ports.ts'
import { findEndpointProblem, lacksForwarder } from '../../model/mesh/handshakes.ts'
import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import type { FindingEffect, Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { adviseOnAllowedIps } from './allowed-endpoint.ts'
import { offerHub } from './hub-advice.ts'

export default defineRule({
  id: 'mesh/unusable-endpoint',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'unreachable WireGuard endpoint',
  description: joinParagraphs(
    'Reports an Endpoint address that cannot lead to the peer:',
    bulletList(
      'The unspecified address, `0.0.0.0` or `::`.',
      'A multicast or broadcast address.',
      'An address of the host itself.',
      'An address inside the tunnel.',
    ),
    joinSentences(
      'A loopback address may have a forwarder, such as udp2raw or socat, so it gets an info.',
      'It gets a warning if the interface itself listens on that port.',
      'It is not reported if the WireGuard file mentions a forwarder.',
    ),
  ),
  rationale: joinSentences(
    'Packets to this Endpoint never reach the peer, but wg accepts the address without an error.',
    'If the address is inside the tunnel, the encrypted packets are routed back into the tunnel.',
  ),
  remedy: joinSentences(
    'Set Endpoint to the address that the peer has outside the tunnel.',
    'If it is that address already, take it out of AllowedIPs, or add a route for it through your ordinary gateway.',
  ),
  sources: [
    'Measured with wireguard-tools 1.0.20210914: 0.0.0.0, 127.0.0.1, 224.0.0.1 and own addresses as endpoints',
    'Measured with wireguard-tools 1.0.20210914: an endpoint inside AllowedIPs',
  ],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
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
Endpoint = 10.20.1.12:51820
#          ^^^^^^^^^^ error[mesh/unusable-endpoint]: tunnel
PersistentKeepalive = 25
`,
  moreInvalid: [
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
Endpoint = 127.0.0.1:51820
#          ^^^^^^^^^ warning[mesh/unusable-endpoint]: this host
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
Endpoint = 127.0.0.1:3333
#          ^^^^^^^^^ info[mesh/unusable-endpoint]: this host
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
AllowedIPs = 10.20.1.12/32, 192.0.2.2/32
Endpoint = 192.0.2.2:51820
#          ^^^^^^^^^ 💡 error[mesh/unusable-endpoint]: out of AllowedIPs
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 2',
  *check(mesh) {
    for (const peer of mesh.interfaces.flatMap(({ peers }) => peers)) {
      const problem = describeEndpointProblem(peer)
      if (problem !== undefined) yield createViolation(mesh, peer, problem)
    }
  },
})

function createViolation(mesh: Mesh, peer: MeshPeer, problem: string): Violation {
  const { iface } = peer
  const isLoopback = classifyIpAddress(peer.endpoint!.address!) === 'loopback'
  const violation: Violation = {
    effect: isLoopback ? getLoopbackEffect(peer) : 'never-works',
    span: peer.endpoint!.hostSpan,
    headline: text`Endpoint ${formatIpAddress(peer.endpoint!.address!)} ${problem}`,
    help: joinTexts(
      text`Use the address that ${peer.remote ? nameInterface(peer.remote) : 'the peer'}`,
      isLoopback ? 'has outside the tunnel, unless a forwarder listens on this port' : 'has outside the tunnel',
    ),
    entities: [peerEntity(iface.file, peer.section)],
    relatedEntities: [hostEntity(iface), ...(peer.remote ? [interfaceTunnelEntity(iface, peer.remote)] : [])],
  }

  const advice = findEndpointProblem(peer)?.kind === 'inside-tunnel' && adviseOnAllowedIps(mesh, peer)
  return advice ? { ...violation, ...advice } : offerHub(violation, mesh, peer)
}

/** No forwarder can listen on the port of the interface itself. */
const getLoopbackEffect = ({ iface, endpoint }: MeshPeer): FindingEffect =>
  findListenPort(iface) === endpoint!.port ? 'breaks-later' : 'informs'

function describeEndpointProblem(peer: MeshPeer): string | undefined {
  const problem = findEndpointProblem(peer)
  switch (problem?.kind) {
    case 'unspecified':
      return 'is the unspecified address, which reaches no peer'
    case 'multicast':
      return 'is a multicast or broadcast address, not the address of a host'
    case 'local':
      return pointsToItself
    case 'inside-tunnel':
      return msg`is inside the tunnel (${formatIpPrefix(problem.prefix)}), so encrypted packets will loop back into it`
    case undefined:
      return lacksForwarder(peer) ? pointsToItself : undefined
  }
}

const pointsToItself = 'points to this host, not to the peer'
