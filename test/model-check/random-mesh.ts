/**
 * Generates WireGuard interfaces for the nodes of a cluster: full meshes, hubs and gateways, optionally with common
 * mistakes.
 */

import type { InterfaceSpec, NodeSpec, PeerSpec } from './cluster-spec.ts'
import type { SeededRandom } from './seeded-random.ts'

type Layout = 'none' | 'full' | 'hub' | 'gateways'

export function generateMesh(random: SeededRandom, nodes: readonly NodeSpec[]): readonly InterfaceSpec[] {
  const layout = random.oneOf<Layout>(['none', 'full', 'full', 'hub', 'gateways'])
  if (layout === 'none') return []
  const prefixKind = random.isTrue(0.5) ? 'host' : 'network'
  const interfaces = { full: createFullMesh, hub: createHubMesh, gateways: createGatewayMesh }[layout](nodes)
  const sized = interfaces.map(iface => ({ ...iface, prefixLength: getPrefixLength(iface.address, prefixKind) }))
  return random.isTrue(0.6) ? sized : addMistakes(random, sized, nodes)
}

const isIpv6 = (address: string) => address.includes(':')
const getPrefixLength = (address: string, kind: 'host' | 'network') =>
  kind === 'host' ? (isIpv6(address) ? 128 : 32) : isIpv6(address) ? 64 : 24
const toHostPrefix = (address: string) => `${address}/${getPrefixLength(address, 'host')}`
const getClusterPrefix = (address: string) => (isIpv6(address) ? 'fd00::/16' : '10.0.0.0/8')
const isHostPrefix = (prefix: string) => /\/(?:32|128)$/.test(prefix)
const getDatacenterPrefix = (address: string) =>
  isIpv6(address) ? `${address.split('::')[0]}::/64` : `${address.split('.').slice(0, 2).join('.')}.0.0/16`

const createInterface = (host: string, address: string, peers: readonly PeerSpec[]): InterfaceSpec => ({
  host,
  address,
  prefixLength: 32,
  tableOff: false,
  peers,
})
const createDirectPeer = (node: NodeSpec): PeerSpec => ({
  host: node.name,
  allowedIps: [toHostPrefix(node.address)],
  hasEndpoint: true,
})

const createFullMesh = (nodes: readonly NodeSpec[]) =>
  nodes.map(node =>
    createInterface(node.name, node.address, nodes.filter(other => other !== node).map(createDirectPeer)),
  )

/** Creates a hub-and-spoke mesh in which every other node has only the first node as a peer. */
function createHubMesh(nodes: readonly NodeSpec[]) {
  const [center, ...spokes] = nodes
  const centerPeer = { host: center!.name, allowedIps: [getClusterPrefix(center!.address)], hasEndpoint: true }
  return [
    createInterface(center!.name, center!.address, spokes.map(createDirectPeer)),
    ...spokes.map(node => createInterface(node.name, node.address, [centerPeer])),
  ]
}

/**
 * Creates a mesh in which each datacenter has a gateway that does not run Cassandra and routes to the other
 * datacenters.
 */
export function createGatewayMesh(nodes: readonly NodeSpec[]) {
  const datacenters = [...new Set(nodes.map(node => node.datacenter))]
  const listNodes = (datacenter: string) => nodes.filter(node => node.datacenter === datacenter)
  const getGatewayAddress = (datacenter: string) => {
    const { address } = listNodes(datacenter)[0]!
    return isIpv6(address) ? `${address.split('::')[0]}::fe` : `${address.split('.').slice(0, 3).join('.')}.254`
  }
  return [
    ...nodes.map(node =>
      createInterface(node.name, node.address, [
        ...listNodes(node.datacenter)
          .filter(other => other !== node)
          .map(createDirectPeer),
        { host: `gw-${node.datacenter}`, allowedIps: [getClusterPrefix(node.address)], hasEndpoint: true },
      ]),
    ),
    ...datacenters.map(datacenter =>
      createInterface(`gw-${datacenter}`, getGatewayAddress(datacenter), [
        ...listNodes(datacenter).map(createDirectPeer),
        ...datacenters
          .filter(other => other !== datacenter)
          .map(other => ({
            host: `gw-${other}`,
            allowedIps: [getDatacenterPrefix(getGatewayAddress(other))],
            hasEndpoint: true,
          })),
      ]),
    ),
  ]
}

/**
 * Adds one to three mistakes: a peer missing on one side, no endpoint on either side, `Table = off`, a wrong address,
 * or a missing file.
 */
function addMistakes(
  random: SeededRandom,
  interfaces: readonly InterfaceSpec[],
  nodes: readonly NodeSpec[],
): readonly InterfaceSpec[] {
  let changed = interfaces
  for (let i = random.between(1, 3); i > 0; i--) {
    const iface = random.oneOf(changed)
    if (iface.peers.length === 0) continue
    const peer = random.oneOf(iface.peers)
    const updateInterface = (host: string, update: (iface: InterfaceSpec) => InterfaceSpec) => {
      changed = changed.map(current => (current.host === host ? update(current) : current))
    }
    const updatePeer = (host: string, peerHost: string, changes: Partial<PeerSpec>) =>
      updateInterface(host, current => ({
        ...current,
        peers: current.peers.map(other => (other.host === peerHost ? { ...other, ...changes } : other)),
      }))
    const mistake = random.between(1, 5)
    if (mistake === 1)
      updateInterface(iface.host, current => ({ ...current, peers: current.peers.filter(other => other !== peer) }))
    if (mistake === 2) {
      updatePeer(iface.host, peer.host, { hasEndpoint: false })
      updatePeer(peer.host, iface.host, { hasEndpoint: false })
    }
    if (mistake === 3) updateInterface(iface.host, current => ({ ...current, tableOff: true }))
    if (mistake === 4) updatePeer(iface.host, peer.host, { allowedIps: [toHostPrefix(random.oneOf(nodes).address)] })
    // Remove files only from plain meshes. If a gateway announces a network, a node without a file counts as being
    // behind it.
    const isPlainMesh = changed.every(current =>
      current.peers.every(({ allowedIps }) => allowedIps.every(isHostPrefix)),
    )
    if (mistake === 5 && isPlainMesh) changed = changed.filter(current => current !== iface)
  }
  return changed
}
