/** A tunnel that comes up and carries nothing for an address. */

import { say, sentences } from '../../format/say.ts'
import { showAddress, widthOf } from '../../ip/ip-network.ts'
import type { Mesh, MeshPeer, OwnAddress } from '../../model/mesh/mesh.ts'
import { nameOfEnd, uncoveredAddresses } from '../../model/mesh/mesh-facts.ts'
import { hostOf, peerOf, tunnelOfEnds } from '../../model/thing.ts'
import { exampleMesh, setKey } from '../example-mesh.ts'
import { insertBelow } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { untilPeersMeet, untilPrefixesHaveOnePeer } from '../yields.ts'
import { unlessLikely } from './likely-words.ts'

export default rule({
  id: 'mesh/address-not-allowed',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard address that the other side does not allow',
  why: sentences(
    'AllowedIPs decide in both directions: packets for an address that no block lists are not sent,',
    'and packets from it are dropped. The handshake works and `wg show` looks healthy.',
  ),
  remedy: 'List the address of the other host in its block.',
  sources: [
    'wireguard-go: device/receive.go',
    'Measured with three nodes: a block with another AllowedIPs, handshake fine, all data dropped both ways',
  ],
  yieldsTo: [
    ...untilPrefixesHaveOnePeer,
    ...untilPeersMeet,
    { rule: 'mesh/duplicate-address', sharing: 'node' },
    { rule: 'mesh/duplicate-address', sharing: 'tunnel' },
  ],
  bad: () =>
    exampleMesh(2, {
      1: {
        peers: {
          2: { AllowedIPs: '10.20.1.22/32\n#            ^^^^^^^^^^^^^ 💡 error[mesh/address-not-allowed]: 10.20.1.12' },
        },
      },
    }),
  alsoBad: () => [
    exampleMesh(
      2,
      {
        1: {
          peers: {
            2: {
              AllowedIPs:
                '10.20.1.12/32\n#            ^^^^^^^^^^^^^ 💡 warning[mesh/address-not-allowed]: addresses say',
            },
          },
        },
        2: { interface: { Address: '10.20.1.12/24, 10.20.1.22/24', PrivateKey: undefined, PostUp: setKey } },
      },
      true,
    ),
  ],
  good: () => exampleMesh(2),
  *check(mesh) {
    for (const peer of bothWays(mesh)) {
      if (peer.prefixes.length === 0 || peer.prefixes.some(({ lost }) => lost)) continue
      for (const own of uncoveredAddresses(peer)) yield unlessLikely(notAllowed(peer, own), peer, peer.back)
    }
  },
})

function* bothWays({ tunnels }: Mesh): Generator<MeshPeer> {
  for (const { a, b } of tunnels) {
    yield a
    yield b
  }
}

function notAllowed({ end, peer, to }: MeshPeer, { address, span }: OwnAddress): Report {
  const [here, there, shown] = [nameOfEnd(end), nameOfEnd(to!), showAddress(address)]
  const single = `${shown}/${widthOf(address.family)}`
  const setting = peer.settings.findLast(({ key }) => key === 'AllowedIPs')!
  return {
    at: setting.valueSpan,
    message: sentences(
      say`${here} does not allow ${there}’s address ${shown}:`,
      say`the tunnel comes up, but no traffic of ${shown} passes. Add ${single}.`,
    ),
    see: [{ at: span, message: say`the address of ${there}` }],
    about: [tunnelOfEnds(end, to!)],
    concerns: [hostOf(to!), peerOf(end.file, peer)],
    fixes: () => [
      { title: say`Add ${single}`, safe: false, edits: [insertBelow(setting.lineSpan, `AllowedIPs = ${single}`)] },
    ],
  }
}
