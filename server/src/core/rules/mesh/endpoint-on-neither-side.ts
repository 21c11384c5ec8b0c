/** Two hosts that list each other, and neither knows where the other is. */

import type { Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import { likelyEndpointOf, nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { holds } from '../../text/ip-network.ts'
import { say, sentences } from '../../text/say.ts'
import { exampleKeys, exampleMesh, setKey } from '../example-mesh.ts'
import { insertBelow } from '../line-edits.ts'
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
    'A host learns where its peer is from Endpoint, or from the peer’s first packet.',
    'When neither side has an Endpoint, nobody sends the first packet; keepalive does not help.',
  ),
  remedy: sentences(
    'Write an Endpoint on the side that can reach the other.',
    'Where a gateway shall carry the traffic of the two, delete both blocks: they take it away from the gateway.',
  ),
  sources: [
    'Linux: drivers/net/wireguard/device.c, EDESTADDRREQ',
    'Measured with two nodes: no Endpoint on either side, nothing is ever sent',
  ],
  yieldsTo: untilPeersMeet,
  bad: () =>
    exampleMesh(2, {
      1: {
        peers: {
          2: {
            Endpoint: undefined,
            PublicKey:
              'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\n#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/endpoint-on-neither-side]: db2',
          },
        },
      },
      2: { peers: { 1: { Endpoint: undefined } } },
    }),
  alsoBad: () => [
    exampleMesh(
      2,
      {
        1: {
          peers: {
            2: {
              Endpoint: undefined,
              PublicKey: `${exampleKeys[1].public}
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/endpoint-on-neither-side]: addresses say`,
            },
          },
        },
        2: { interface: { PrivateKey: undefined, PostUp: setKey }, peers: { 1: { Endpoint: undefined } } },
      },
      true,
    ),
  ],
  good: () => exampleMesh(2, { 1: { peers: { 2: { Endpoint: undefined } } } }),
  *check(mesh) {
    for (const { a, b } of mesh.tunnels) {
      if (!hasNoEndpoint(a) || !hasNoEndpoint(b)) continue
      const [here, there] = [nameOfEnd(a.end), nameOfEnd(b.end)]
      const gateway = gatewayBetween(a)
      const report = {
        at: a.peer.publicKeySpan ?? a.peer.header,
        message: sentences(
          say`${here} and ${there} cannot call each other: neither has an Endpoint for the other.`,
          gateway
            ? say`Write one, or delete both blocks: then the traffic goes through ${gateway}.`
            : 'Write one on the side that can reach the other.',
        ),
        see: [{ at: b.peer.header, message: say`the block for ${here}` }],
        about: [tunnelOfEnds(a.end, b.end)],
        fixes: () => endpointFor(mesh, a),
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

function endpointFor(mesh: Mesh, { peer, to }: MeshPeer): readonly Fix[] {
  const endpoint = likelyEndpointOf(mesh, to!)
  if (endpoint === undefined) return []
  const line = `Endpoint = ${endpoint}`
  const below = peer.settings.at(-1)?.lineSpan ?? peer.header
  return [{ title: say`Write ${line}`, safe: false, edits: [insertBelow(below, line)] }]
}
