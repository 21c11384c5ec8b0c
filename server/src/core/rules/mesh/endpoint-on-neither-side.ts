/** Two hosts that list each other as peers, both without an Endpoint. */

import { say, sentences } from '../../format/say.ts'
import { holds } from '../../ip/ip-network.ts'
import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { addWithKeepalive, needsKeepalive } from '../peer-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'
import { unlessLikely } from './likely-words.ts'

export default rule({
  id: 'mesh/endpoint-on-neither-side',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard tunnel without any endpoint',
  why: sentences(
    'A host learns the address of a peer from Endpoint or from the first packet that the peer sends.',
    'If neither side has an Endpoint, neither can send the first packet. A keepalive does not help.',
  ),
  remedy: sentences(
    'Add Endpoint and PersistentKeepalive = 25 on the side that can reach the other.',
    'If a gateway should carry the traffic, delete both [Peer] sections, because they override the route to the gateway.',
  ),
  sources: [
    'Linux: drivers/net/wireguard/device.c, EDESTADDRREQ',
    'Measured with two nodes: no Endpoint on either side, nothing is ever sent',
  ],
  yieldsTo: untilPeersMeet,
  bad: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/endpoint-on-neither-side]: db2
AllowedIPs = 10.20.1.12/32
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
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/endpoint-on-neither-side]: addresses say
AllowedIPs = 10.20.1.12/32
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  ],
  good: `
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
PersistentKeepalive = 25
`,
  *check(mesh) {
    for (const { a, b } of mesh.tunnels) {
      if (!hasNoEndpoint(a) || !hasNoEndpoint(b)) continue
      const [here, there] = [nameOfEnd(a.end), nameOfEnd(b.end)]
      const gateway = gatewayBetween(a)
      const report = {
        at: a.peer.publicKeySpan ?? a.peer.header,
        message: sentences(
          say`The tunnel between ${here} and ${there} will never come up`,
          'because neither has an Endpoint for the other.',
          'Add Endpoint and PersistentKeepalive = 25 on the side that can reach the other.',
          gateway && say`To send the traffic through ${gateway} instead, delete both [Peer] sections.`,
        ),
        see: [{ at: b.peer.header, message: say`the [Peer] section for ${here}` }],
        about: [tunnelOfEnds(a.end, b.end)],
        fixes: () => [...addEndpoint(mesh, a), ...addEndpoint(mesh, b)].slice(0, 1),
      }
      yield unlessLikely(report, a, b)
    }
  },
})

/** Neither a line nor a hook sets one. */
function hasNoEndpoint({ peer, end }: MeshPeer): boolean {
  if (peer.endpoint.kind !== 'absent' || end.file.linesMayBeElsewhere) return false
  if (peer.settings.some(({ key }) => key === 'Endpoint')) return false
  return !end.file.interface.hooks.some(({ wholeCommand }) => /\bendpoint\b/.test(wholeCommand))
}

/** Another peer that can be called and whose prefixes hold the other host, too. */
function gatewayBetween({ end, to }: MeshPeer): string | undefined {
  const carrier = end.peers.find(
    other =>
      other.to !== to &&
      other.endpoint &&
      other.prefixes.some(({ prefix }) => to!.addresses.some(({ address }) => holds(prefix, address))),
  )
  return carrier && (carrier.to ? nameOfEnd(carrier.to) : (carrier.peer.name ?? 'the other peer'))
}

/** The other side still has no Endpoint, so it depends on a keepalive from this side after a restart. */
function addEndpoint(mesh: Mesh, meshPeer: MeshPeer): readonly Fix[] {
  const { end, to } = meshPeer
  const endpoint = chooseEndpoint(mesh, end, to!)
  if (endpoint === undefined) return []
  const line = `Endpoint = ${endpoint}`
  const edits = addWithKeepalive(meshPeer, [line])
  const title = say`Add ${line}${needsKeepalive(meshPeer) && ' and a keepalive'} on ${nameOfEnd(end)}`
  return [{ title, safe: false, edits }]
}
