import { code, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { classifyIpAddress, formatIpAddress, type IpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { InterfaceAddress, Mesh } from '../../model/mesh/mesh.ts'
import {
  findEndpointHost,
  getNodeInterfaces,
  hasUnknownAllowedIps,
  isInTunnelNetwork,
  ownsOrRoutesAddress,
} from '../../model/mesh/mesh-queries.ts'
import { mayHaveOtherAddresses } from '../../model/mesh/node-faults.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { insertLinesBelow, replaceSpan } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/bypasses-tunnel',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'broadcast address that bypasses the WireGuard tunnel',
  description: joinSentences(
    'Reports a node that does not broadcast its tunnel address, although at least half of the nodes do.',
    'With several datacenters, it also reports any node that broadcasts a public address or its WireGuard endpoint.',
    'Without broadcast_address, a node broadcasts its listen_address.',
  ),
  rationale: joinParagraphs(
    'Traffic to the node bypasses the tunnel, because other nodes connect to the broadcast address.',
    'Without internode encryption, this traffic is unencrypted. A firewall that allows only the tunnel will block it.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Set broadcast_address to the tunnel address of the node.',
      joinSentences(
        'If listen_address is a different address, also set `listen_on_broadcast_address: true`.',
        'Without that setting, the node will refuse connections at the tunnel address.',
      ),
    ),
  ),
  sources: [
    'cassandra.yaml: broadcast_address',
    'Measured with three nodes: an address outside AllowedIPs leaves by the default route',
  ],
  supersededBy: [supersededByLoopback],
  invalid: `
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
  valid: { replace: 'broadcast_address: 192.0.2.2\n', with: '' },
  fixed: { replace: 'broadcast_address: 192.0.2.2', with: 'broadcast_address: 10.20.1.12' },
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return
    const meshNodes = cluster.nodes
      .map(node => ({
        node,
        interfaces: getNodeInterfaces(mesh, node),
        datacenter: getNodeDatacenter(node),
      }))
      .filter(({ interfaces }) => interfaces.length > 0)
    const endpoints = new Map(
      mesh.interfaces.flatMap(iface =>
        iface.peers.flatMap(peer => (peer.remote ? [[findEndpointHost(peer), peer.remote] as const] : [])),
      ),
    )

    // A mesh may be only for administration, while Cassandra uses a private network. The other nodes show which it is.
    const tunneled = meshNodes.filter(({ node, interfaces }) => {
      const address = findInternodeAddress(node)
      return address && isInTunnelNetwork(mesh, address) && !hasUnknownAllowedIps(interfaces)
    })
    const usesTunnels = 2 * tunneled.length >= cluster.nodes.length

    for (const { node, interfaces, datacenter } of meshNodes) {
      const address = findBroadcastOutsideTunnel(mesh, node)
      if (!address) continue

      const isOdd = usesTunnels && address.bits !== 0n && !interfaces.some(mayHaveOtherAddresses)
      const isExposed =
        (endpoints.get(formatIpAddress(address))?.node === node || classifyIpAddress(address) === 'public') &&
        datacenter !== undefined &&
        meshNodes.some(other => other.datacenter !== undefined && other.datacenter !== datacenter)
      if (!isOdd && !isExposed) continue

      if (meshNodes.some(other => other.node !== node && ownsOrRoutesAddress(other.interfaces, address))) continue
      const tunnelAddress = interfaces[0]!.addresses.find(assigned => assigned.address.family === address.family)
      yield createViolation(node, address, tunnelAddress)
    }
  },
})

/** Returns the node's broadcast address if it is outside the tunnel network. */
function findBroadcastOutsideTunnel(mesh: Mesh, node: Node): IpAddress | undefined {
  const address = parseIpAddress(knownValue(node.addresses.effectiveBroadcast) ?? '')
  return !address || isInTunnelNetwork(mesh, address) ? undefined : address
}

function createViolation(node: Node, address: IpAddress, tunnelAddress: InterfaceAddress | undefined): Violation {
  const span = findFactSpan(node.addresses.effectiveBroadcast)
  const replacement = tunnelAddress && formatIpAddress(tunnelAddress.address)
  const target = replacement === undefined ? 'the tunnel address' : code(replacement)

  return {
    span: span ?? node.span,
    headline: joinTexts(
      text`Other nodes will connect to node ${node} at ${formatIpAddress(address)},`,
      'bypassing the WireGuard tunnel',
    ),
    help:
      node.addresses.broadcast.kind === 'absent'
        ? `Set listen_address to ${target}`
        : `Set broadcast_address to ${target}, with \`listen_on_broadcast_address: true\` if listen_address differs`,
    related: tunnelAddress ? [{ span: tunnelAddress.span, message: msg`the tunnel address of node ${node}` }] : [],
    entities: [nodeSettingEntity(node, 'broadcast_address')],
    relatedEntities: [node],
    fixes: () => {
      if (replacement === undefined || !span) return []

      // Changing only the broadcast address would announce an address that the node does not listen on.
      const listensOnBroadcast =
        node.addresses.broadcast.kind === 'absent' || knownValue(node.addresses.listen) === replacement
      const edits = listensOnBroadcast ? [] : [insertLinesBelow(span, 'listen_on_broadcast_address: true')]
      return [
        {
          title: msg`Replace with the tunnel address ${replacement}`,
          safe: false,
          edits: [replaceSpan(span, replacement), ...edits],
        },
      ]
    },
  }
}
