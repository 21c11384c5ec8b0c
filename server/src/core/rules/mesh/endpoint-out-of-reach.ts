/** An endpoint that means something in another network only. */

import type { Mesh, MeshEnd, MeshPeer } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../text/fact.ts'
import { type IpAddress, kindOfAddress, showAddress } from '../../text/ip-network.ts'
import { memo } from '../../text/memo.ts'
import { say, sentences } from '../../text/say.ts'
import { textAt } from '../../text/span.ts'
import { exampleMesh } from '../example-mesh.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

const mesh = (endpoint: string) =>
  `#- cluster: 2x2\n${exampleMesh(4, { 1: { peers: { 4: { Endpoint: endpoint } } } })
    .replace(/#- db([34])/g, '#- dc2/db$1')
    .replace(/#- db/g, '#- dc1/db')}`

export default rule({
  id: 'mesh/endpoint-out-of-reach',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'WireGuard endpoint in the private network of another datacenter',
  why: sentences(
    'A private address, or that of a container bridge, leads to its host within its own network only.',
    'From another datacenter the handshake goes nowhere, or to a stranger with the same address.',
    'The tunnel comes up only when the other side calls first.',
  ),
  remedy: 'Write the address at which the other hosts of this datacenter dial the peer.',
  sources: ['RFC 1918, section 3', 'Measured with two nodes: Endpoint on one side only'],
  yieldsTo: untilPeersMeet,
  bad: () => mesh('192.168.208.5:51820\n#          ^^^^^^^^^^^^^ 💡 warning[mesh/endpoint-out-of-reach]: 192.0.2.4'),
  good: () => mesh('192.0.2.4:51820'),
  *check(mesh) {
    for (const end of mesh.ends)
      for (const peer of end.peers) {
        const right = peer.to && isPrivatelyDialled(peer) && betterEndpointOf(mesh, peer)
        if (!peer.to || !right) continue
        const { endpoint } = peer
        const [here, there] = [nameOfEnd(end), nameOfEnd(peer.to)]
        const wrong = showAddress(endpoint!.address!)
        yield {
          at: endpoint!.hostSpan,
          message: sentences(
            isContainerBridge(endpoint!.address!)
              ? say`${wrong} is usually a container bridge: ${here} reaches only itself there.`
              : say`${wrong} is in the private network of ${there}: ${here} cannot reach it.`,
            say`Write ${textAt(right.endpoint!.span)}, as ${nameOfEnd(right.end)} does.`,
          ),
          see: [{ at: right.endpoint!.span, message: say`how ${nameOfEnd(right.end)} dials ${there}` }],
          about: [tunnelOfEnds(end, peer.to)],
          // One wrong address of a host, in however many files.
          cause: say`${there} ${textAt(endpoint!.span)}`,
          fixes: () => [
            {
              title: say`Write ${textAt(right.endpoint!.span)}`,
              safe: false,
              edits: [replace(endpoint!.span, textAt(right.endpoint!.span))],
            },
          ],
        }
      }
  },
})

const datacenterOf = (end: MeshEnd | undefined) => end?.node && knownValue(end.node.location.datacenter)

const isPrivatelyDialled = ({ endpoint }: MeshPeer) =>
  endpoint?.address !== undefined && kindOfAddress(endpoint.address) === 'private'

const isPubliclyDialled = ({ endpoint }: MeshPeer) =>
  endpoint?.address !== undefined && kindOfAddress(endpoint.address) === 'public'

/** 172.17.0.1 to 172.31.0.1: what Docker gives the host in its networks, the same on every host. */
function isContainerBridge({ family, bits }: IpAddress): boolean {
  const second = (bits >> 16n) & 0xffn
  return family === 4 && bits >> 24n === 172n && second >= 17n && second <= 31n && (bits & 0xffffn) === 1n
}

/** What the blocks of a mesh say together, so that a mesh of a thousand hosts is looked at once. */
interface Dialling {
  /** By caller's and called datacenter, how many blocks have a private endpoint. */
  readonly privately: ReadonlyMap<string, number>
  /** By host, a block of another datacenter that dials it at a public address. */
  readonly fromAfar: ReadonlyMap<MeshEnd, MeshPeer>
  /** The same of any other host. */
  readonly fromAnywhere: ReadonlyMap<MeshEnd, MeshPeer>
}

const diallingOf: (mesh: Mesh) => Dialling = memo(mesh => {
  const privately = new Map<string, number>()
  const fromAfar = new Map<MeshEnd, MeshPeer>()
  const fromAnywhere = new Map<MeshEnd, MeshPeer>()
  for (const peer of mesh.ends.flatMap(({ peers }) => peers)) {
    const { to } = peer
    if (!to) continue
    if (isPrivatelyDialled(peer)) privately.set(wayOf(peer), (privately.get(wayOf(peer)) ?? 0) + 1)
    if (!isPubliclyDialled(peer)) continue
    if (!fromAnywhere.has(to)) fromAnywhere.set(to, peer)
    if (!fromAfar.has(to) && datacenterOf(peer.end) !== datacenterOf(to)) fromAfar.set(to, peer)
  }
  return { privately, fromAfar, fromAnywhere }
})

const wayOf = ({ end, to }: MeshPeer) => `${datacenterOf(end)} ${datacenterOf(to)}`

/**
 * A block that dials the same host at a public address, from another datacenter than that host's. None where the two
 * datacenters have private addresses in common: another block between them uses one, too. No two hosts have a container
 * bridge in common.
 */
function betterEndpointOf(mesh: Mesh, peer: MeshPeer): MeshPeer | undefined {
  const { privately, fromAfar, fromAnywhere } = diallingOf(mesh)
  if (isContainerBridge(peer.endpoint!.address!)) return fromAnywhere.get(peer.to!)
  const [from, into] = [datacenterOf(peer.end), datacenterOf(peer.to)]
  if (from === undefined || into === undefined || from === into || privately.get(wayOf(peer))! > 1) return undefined
  return fromAfar.get(peer.to!)
}
