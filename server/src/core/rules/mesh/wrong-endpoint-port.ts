/** Reports an endpoint port on which the peer does not listen. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { findEndpointHost, formatInterfaceName, indexPeersByEndpointHost } from '../../model/mesh/mesh-queries.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule, type Violation } from '../rule.ts'
import { unmatchedPeerRules } from '../shared-supersessions.ts'

export default defineRule({
  id: 'mesh/wrong-endpoint-port',
  scope: 'mesh',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard endpoint with a port that the peer does not listen on',
  rationale: joinSentences(
    'Packets to another port reach nobody. The tunnel works all the same once the peer has called from its side,',
    'so that the mistake shows after the next restart.',
    'A peer without ListenPort takes a new random port at every start.',
  ),
  remedy: 'Write the peer’s ListenPort.',
  sources: [
    'Measured with two nodes: a wrong port on one side heals when the right side calls',
    'wg(8): ListenPort, chosen randomly if not given',
  ],
  supersededBy: [...unmatchedPeerRules, { rule: 'mesh/endpoint-out-of-reach', sharing: 'tunnel' }],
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
#                    ^^^^^ 💡 error[mesh/wrong-endpoint-port]: cannot call back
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
  ],
  valid: '#- mesh: 4',
  *check(mesh) {
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        const port = peer.remote && findListenPort(peer.remote)
        if (port === undefined || !peer.endpoint || peer.endpoint.portKind === 'any') continue
        if (port !== peer.endpoint.port && isDirectEndpoint(mesh, peer)) yield createViolation(peer, port)
      }
  },
})

/**
 * Returns the listen port of an interface: 0 if it is chosen randomly at every start, and undefined if it is unknown.
 */
function findListenPort({ file }: MeshInterface): number | undefined {
  const { listenPort, hooks } = file.interface
  if (listenPort.kind === 'unknown' || file.linesMayBeElsewhere) return undefined
  if (hooks.some(({ fullCommand }) => /\blisten-port\b/.test(fullCommand))) return undefined
  return listenPort.kind === 'known' ? listenPort.value : 0
}

function createViolation({ iface, endpoint, remote, reverse, matchedBy }: MeshPeer, port: number): Violation {
  const [localName, remoteName] = [formatInterfaceName(iface), formatInterfaceName(remote!)]
  const { portText, portSpan } = endpoint!
  const isRemotePassive = reverse?.section.endpoint.kind === 'absent' && matchedBy === 'key'
  return {
    span: portSpan,
    effect: isRemotePassive ? 'never-works' : 'breaks-later',
    message: joinSentences(
      port === 0
        ? msg`${localName} dials port ${portText}, but ${remoteName} listens on another port at every start.`
        : msg`${localName} dials port ${portText}, but ${remoteName} listens on ${String(port)}.`,
      isRemotePassive
        ? msg`${remoteName} cannot call back: it has no Endpoint.`
        : msg`The tunnel waits until ${remoteName} calls.`,
      port === 0 ? msg`Write ListenPort = ${portText} on ${remoteName}.` : msg`Write ${String(port)}.`,
    ),
    related: [
      {
        span: findFactSpan(remote!.file.interface.listenPort) ?? remote!.span,
        message: port === 0 ? 'no fixed ListenPort' : msg`${remoteName} listens here`,
      },
    ],
    entities: [interfaceTunnelEntity(iface, remote!)],
    fixes: () =>
      port === 0 ? [] : [{ title: `Write port ${port}`, safe: false, edits: [replaceSpan(portSpan, String(port))] }],
  }
}

/**
 * Checks that the endpoint address belongs to the remote host itself: a file or hook of that host has the address,
 * foretell.yaml declares it, or two other [Peer] sections use it for the same key. Otherwise the port may be forwarded.
 */
function isDirectEndpoint(mesh: Mesh, peer: MeshPeer): boolean {
  const host = findEndpointHost(peer)!
  const peersUsingHost = indexPeersByEndpointHost(mesh).get(peer.remote!)?.get(host) ?? []
  if (peersUsingHost.filter(other => other !== peer).length >= 2) return true
  return peersUsingHost.length < 2 && peer.remote!.underlayAddresses.has(host)
}
