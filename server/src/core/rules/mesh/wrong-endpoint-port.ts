/** An endpoint's port on which the peer does not listen. */

import { say, sentences } from '../../format/say.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { diallersOf, hostOfEndpoint, nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/wrong-endpoint-port',
  scope: 'mesh',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard endpoint with a port that the peer does not listen on',
  why: sentences(
    'Packets to another port reach nobody. The tunnel works all the same once the peer has called from its side,',
    'so that the mistake shows after the next restart.',
    'A peer without ListenPort takes a new random port at every start.',
  ),
  remedy: 'Write the peer’s ListenPort.',
  sources: [
    'Measured with two nodes: a wrong port on one side heals when the right side calls',
    'wg(8): ListenPort, chosen randomly if not given',
  ],
  yieldsTo: [...untilPeersMeet, { rule: 'mesh/endpoint-out-of-reach', sharing: 'tunnel' }],
  bad: `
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
  alsoBad: [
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
  good: '#- mesh: 4',
  *check(mesh) {
    for (const end of mesh.ends)
      for (const peer of end.peers) {
        const port = peer.to && listenPortOf(peer.to)
        if (port === undefined || !peer.endpoint || peer.endpoint.portKind === 'any') continue
        if (port !== peer.endpoint.port && isItsOwnAddress(mesh, peer)) yield wrongPort(peer, port)
      }
  },
})

/** 0 where every start takes a random one; undefined when it is not known. */
function listenPortOf({ file }: MeshEnd): number | undefined {
  const { listenPort, hooks } = file.interface
  if (listenPort.kind === 'unknown' || file.linesMayBeElsewhere) return undefined
  if (hooks.some(({ wholeCommand }) => /\blisten-port\b/.test(wholeCommand))) return undefined
  return listenPort.kind === 'known' ? listenPort.value : 0
}

function wrongPort({ end, endpoint, to, back, by }: MeshPeer, port: number): Report {
  const [here, there] = [nameOfEnd(end), nameOfEnd(to!)]
  const { portText, portSpan } = endpoint!
  const noWayBack = back?.peer.endpoint.kind === 'absent' && by === 'key'
  return {
    at: portSpan,
    effect: noWayBack ? 'never-works' : 'breaks-later',
    message: sentences(
      port === 0
        ? say`${here} dials port ${portText}, but ${there} listens on another port at every start.`
        : say`${here} dials port ${portText}, but ${there} listens on ${String(port)}.`,
      noWayBack ? say`${there} cannot call back: it has no Endpoint.` : say`The tunnel waits until ${there} calls.`,
      port === 0 ? say`Write ListenPort = ${portText} on ${there}.` : say`Write ${String(port)}.`,
    ),
    see: [
      {
        at: placeOf(to!.file.interface.listenPort) ?? to!.span,
        message: port === 0 ? 'no fixed ListenPort' : say`${there} listens here`,
      },
    ],
    about: [tunnelOfEnds(end, to!)],
    fixes: () =>
      port === 0 ? [] : [{ title: `Write port ${port}`, safe: false, edits: [replace(portSpan, String(port))] }],
  }
}

/**
 * A file or hook of the host carries the address, foretell.yaml says so, or two other blocks dial it for the same key;
 * else a port may be forwarded.
 */
function isItsOwnAddress(mesh: Mesh, peer: MeshPeer): boolean {
  const host = hostOfEndpoint(peer)!
  const diallers = diallersOf(mesh).get(peer.to!)?.get(host) ?? []
  if (diallers.filter(other => other !== peer).length >= 2) return true
  return diallers.length < 2 && peer.to!.underlayAddresses.has(host)
}
