/** A node whose tunnels carry nothing for another node's address. */

import { say, sentences } from '../../format/say.ts'
import { showAddress, widthOf } from '../../ip/ip-network.ts'
import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { type MeshMember, type MissingPath, missingPaths } from '../../model/mesh/missing-paths.ts'
import { tunnelBetween } from '../../model/thing.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { insertBelow } from '../line-edits.ts'
import { addBothPeers, addReversePeer } from '../peer-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { unlessLoopback, untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'reach/missing-path',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'Cassandra node without a tunnel to another',
  why: sentences(
    'A node dials the others at their broadcast address.',
    'Where that lies in the tunnel network and no peer’s AllowedIPs hold it, packets are dropped before they leave:',
    'to each other the two nodes are down, however healthy the rest is.',
  ),
  remedy: 'Add the address to the AllowedIPs of the other node’s block, or add the block.',
  sources: ['Linux: drivers/net/wireguard/device.c, ENOKEY', 'Measured with three nodes: a peer without the prefix'],
  yieldsTo: [
    unlessLoopback,
    ...untilPeersMeet,
    { rule: 'mesh/endpoint-on-neither-side', sharing: 'tunnel' },
    { rule: 'mesh/address-not-allowed', sharing: 'tunnel' },
    { rule: 'mesh/preshared-key-mismatch', sharing: 'tunnel' },
  ],
  bad: `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
#         ^^^^^^^^^^^^^ 💡 error[reach/missing-path]: db3
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.13/24
#         ^^^^^^^^^^^^^ 💡 error[reach/missing-path]: db1
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  good: `
#- cluster: 1x3
#- mesh: 3
`,
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return
    for (const path of missingPaths(cluster)) {
      const { node, ends, address } = path.of
      const end = ends[0]!
      const isUnknown = path.kind === 'unknown'
      const there = path.others.map(other => other.node)
      yield {
        at: end.addresses[0]?.span ?? end.span,
        message: isUnknown
          ? sentences(
              say`No WireGuard peer of ${there} has ${showAddress(address)} in AllowedIPs,`,
              say`so ${there.length > 1 ? 'they' : 'it'} cannot reach ${node}.`,
              say`Add the address to the [Peer] sections for ${node}, or add those sections.`,
            )
          : sentences(
              say`No WireGuard peer of ${node} has ${path.others.map(other => showAddress(other.address))}`,
              say`in AllowedIPs, so ${node} cannot reach ${there}.`,
              'Add the address to the AllowedIPs of a peer, or add a [Peer] section for the node.',
            ),
        see: path.others.slice(0, 20).map(other => ({
          at: isUnknown ? (other.ends[0]!.addresses[0]?.span ?? other.ends[0]!.span) : other.node.span,
          message: isUnknown
            ? say`no tunnel for ${node} here`
            : say`${other.node} is dialed at ${showAddress(other.address)}`,
        })),
        about: [node],
        // Two nodes that do not list each other are one cause.
        ...(there.length === 1 ? { cause: [node.name, there[0]!.name].sort().join('–') } : {}),
        // A node without a way to so many lacks more than one tunnel: no finding of a tunnel is the cause.
        concerns: path.others.length > 50 ? [] : path.others.map(other => tunnelBetween(node, other.node)),
        fixes: () => fixesOf(mesh, path),
      }
    }
  },
})

function fixesOf(mesh: Mesh, { kind, of, others }: MissingPath): readonly Fix[] {
  const few = others.slice(0, 20)
  const pairs = few.map(other => (kind === 'unknown' ? ([other, of] as const) : ([of, other] as const)))
  const edits = pairs.map(([sender, target]) => editsForPair(mesh, sender, target))
  if (edits.some(({ length }) => length === 0)) return []
  const isBothSided = edits.some(({ length }) => length > 1)
  const added = (kind === 'unknown' ? [of] : few).map(({ node }) => node)
  const files = [...new Set(pairs.map(([{ ends }]) => ends[0]!.file.file.path))]
  const title = isBothSided ? say`Add ${added} on both sides` : say`Add ${added} to ${files}`
  return [{ title, safe: false, edits: edits.flat() }]
}

/** Returns no edits if the tunnel would not work afterward. */
function editsForPair(mesh: Mesh, sender: MeshMember, target: MeshMember): readonly TextEdit[] {
  const [forward, reverse] = [findPeer(sender.ends.slice(0, 1), target), findPeer(target.ends, sender)]
  if (forward && reverse) return allowAddress(forward, target)
  if (forward) {
    const reverseEdits = addReversePeer(mesh, forward)
    return reverseEdits.length > 0 ? [...allowAddress(forward, target), ...reverseEdits] : []
  }
  return reverse ? addReversePeer(mesh, reverse) : addBothPeers(mesh, sender.ends[0]!, target.ends[0]!)
}

function findPeer(ends: readonly MeshEnd[], { node }: MeshMember): MeshPeer | undefined {
  return ends.flatMap(({ peers }) => peers).find(({ to }) => to?.node === node)
}

function allowAddress({ peer }: MeshPeer, { address }: MeshMember): readonly TextEdit[] {
  const below = peer.settings.findLast(({ key }) => key === 'AllowedIPs')?.lineSpan ?? peer.header
  return [insertBelow(below, `AllowedIPs = ${showAddress(address)}/${widthOf(address.family)}`)]
}
