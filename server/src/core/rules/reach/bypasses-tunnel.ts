/** A node in the mesh that is dialled outside it. */

import { say, sentences } from '../../format/say.ts'
import { type IpAddress, kindOfAddress, readAddress, showAddress } from '../../ip/ip-network.ts'
import type { Mesh, OwnAddress } from '../../model/mesh/mesh.ts'
import { covers, endsOfNode, hostOfEndpoint, inTunnelNetwork } from '../../model/mesh/mesh-facts.ts'
import { placeOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { insertBelow, replace } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

export default rule({
  id: 'reach/bypasses-tunnel',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'node of a mesh that is dialled at its public address',
  why: sentences(
    'The other nodes send to the broadcast address.',
    'When that is a public address or the very endpoint of the tunnel,',
    'traffic between datacenters runs beside the tunnel: unencrypted unless Cassandra’s own encryption is on,',
    'and stopped by the first firewall that expects only the tunnel.',
  ),
  remedy: 'Set broadcast_address to the node’s address in the mesh.',
  sources: [
    'cassandra.yaml: broadcast_address',
    'Measured with three nodes: an address outside AllowedIPs leaves by the default route',
  ],
  yieldsTo: [unlessLoopback],
  bad: `
#- cluster: 2x1
#- mesh: 2
#- */*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc2/db2/cassandra.yaml (patch)
listen_address: 10.20.1.12
rpc_address: 10.20.1.12
broadcast_address: 192.0.2.2
#                  ^^^^^^^^^ 💡 warning[reach/bypasses-tunnel]: 192.0.2.2
`,
  good: `
#- cluster: 2x1
#- mesh: 2
#- */*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc2/db2/cassandra.yaml (patch)
listen_address: 10.20.1.12
rpc_address: 10.20.1.12
`,
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return
    const placed = cluster.nodes
      .map(node => ({ node, ends: endsOfNode(mesh, node), datacenter: knownValue(node.location.datacenter) }))
      .filter(({ ends }) => ends.length > 0)
    const endpoints = new Map(
      mesh.ends.flatMap(end => end.peers.flatMap(peer => (peer.to ? [[hostOfEndpoint(peer), peer.to] as const] : []))),
    )
    for (const { node, ends, datacenter } of placed) {
      const address = dialledBesideTunnel(mesh, node)
      if (!address || datacenter === undefined) continue
      if (!placed.some(other => other.datacenter !== undefined && other.datacenter !== datacenter)) continue
      const isEndpoint = endpoints.get(showAddress(address))?.node === node
      if (!isEndpoint && kindOfAddress(address) !== 'public') continue
      if (placed.some(other => other.node !== node && covers(other.ends, address))) continue
      const own = ends[0]!.addresses.find(each => each.address.family === address.family)
      yield besideTunnel(node, address, own)
    }
  },
})

/** The address that other nodes dial, where no tunnel carries it. */
function dialledBesideTunnel(mesh: Mesh, node: Node): IpAddress | undefined {
  const address = readAddress(knownValue(node.addresses.effectiveBroadcast) ?? '')
  return !address || inTunnelNetwork(mesh, address) ? undefined : address
}

function besideTunnel(node: Node, address: IpAddress, own: OwnAddress | undefined): Report {
  const at = placeOf(node.addresses.effectiveBroadcast)
  const right = own && showAddress(own.address)
  return {
    at: at ?? node.span,
    message: sentences(
      say`The other nodes dial ${node} at ${showAddress(address)}, past the WireGuard tunnel.`,
      right === undefined ? 'Announce its address in the mesh.' : say`Set broadcast_address to ${right}.`,
    ),
    see: own ? [{ at: own.span, message: say`the address of ${node} in the mesh` }] : [],
    about: [settingOf(node, 'broadcast_address')],
    concerns: [node],
    fixes: () => {
      if (right === undefined || !at) return []
      // Announced alone, nobody would listen there.
      const listensThere = node.addresses.broadcast.kind === 'absent' || knownValue(node.addresses.listen) === right
      const edits = listensThere ? [] : [insertBelow(at, 'listen_on_broadcast_address: true')]
      return [{ title: say`Write ${right}`, safe: false, edits: [replace(at, right), ...edits] }]
    },
  }
}
