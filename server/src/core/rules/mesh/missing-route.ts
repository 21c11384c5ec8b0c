import { unique } from '../../collections/lists.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import {
  formatIpPrefix,
  getAddressWidth,
  type IpAddress,
  type IpPrefix,
  prefixContains,
  prefixesOverlap,
} from '../../ip/ip-network.ts'
import { hostEntity } from '../../model/entity.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import { isLinkLocal, toHostPrefix } from '../../model/mesh/mesh-queries.ts'
import {
  findLongestRouteLength,
  listInterfaceRoutes,
  mayBeRoutedByDaemon,
  mayHaveCustomRouting,
} from '../../model/mesh/mesh-routes.ts'
import { isInterfaceRejected } from '../../model/mesh/node-faults.ts'
import type { Located } from '../../source/span.ts'
import { defineRule, type Fix } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

const example = (allowedIps: string, routes = '') => `
#- db1/50-wg0.netdev
[NetDev]
Name=wg0
Kind=wireguard

[WireGuard]
PrivateKeyFile=/etc/systemd/network/wg0.key

[WireGuardPeer]
PublicKey=kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
Endpoint=192.0.2.2:51820${allowedIps}#- db1/50-wg0.network
[Match]
Name=wg0

[Network]
Address=10.20.1.11/32
${routes}`

export default defineRule({
  id: 'mesh/missing-route',
  scope: 'mesh',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'AllowedIPs entry without a route in systemd-networkd or netplan',
  description: joinParagraphs(
    'Reports an AllowedIPs entry in a .netdev or netplan file if no route sends its traffic into the tunnel.',
    joinSentences(
      'In a wide range such as `10.0.0.0/8`, the rule checks only Cassandra node addresses,',
      'because a routing daemon usually adds the other routes.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Without a route, traffic for addresses outside the subnet of the WireGuard interface takes the default route.',
      'WireGuard does not encrypt this traffic, and it usually does not arrive.',
      'The handshake still succeeds.',
    ),
    'Unlike wg-quick, systemd-networkd and netplan add no routes for AllowedIPs by default.',
  ),
  remedy: joinParagraphs(
    'Add the missing route:',
    bulletList(
      'netplan: add each reported destination to the `routes` list of the tunnel.',
      'systemd-networkd: add a [Route] section for each reported destination to the .network file.',
    ),
    joinSentences(
      'With systemd 250 or later, you can instead set `RouteTable=main` in the .netdev file to route all AllowedIPs.',
      "Do not set it if an AllowedIPs range, such as `0.0.0.0/0`, contains a peer's Endpoint address.",
      'The encrypted packets would loop back into the tunnel.',
    ),
    'If another program adds the route, suppress the finding.',
  ),
  sources: [
    'Measured with netplan 0.106: the generated files have no RouteTable= and only the listed routes',
    'systemd: systemd.netdev(5), AllowedIPs= and RouteTable=',
  ],
  invalid: example(`
AllowedIPs=10.20.1.12/32
#          ^^^^^^^^^^^^^ 💡 warning[mesh/missing-route]: 10.20.1.12/32
`),
  valid: example('\nAllowedIPs=10.20.1.12/32\n', '\n[Route]\nDestination=10.20.1.12/32\nScope=link\n'),
  *check(mesh) {
    for (const iface of mesh.interfaces) {
      const { managed, interface: settings } = iface.file
      if (!managed || settings.addressesUnknown || isInterfaceRejected(mesh, iface)) continue
      if (iface.host.interfaces.some(mayHaveCustomRouting)) continue
      const unrouted = listUnroutedPrefixes(mesh, iface)
      if (unrouted.length === 0) continue
      const terms = getWireGuardTerms(iface.file)
      const prefixes = unrouted.map(({ value }) => value)
      yield {
        span: unrouted[0]!.span,
        headline: joinTexts(
          text`Host ${nameInterface(iface)} has no route`,
          text`that sends ${prefixes.map(formatIpPrefix)} into the tunnel`,
        ),
        detail: text`${managed.tool} adds no routes for ${terms.key('AllowedIPs')}.`,
        help:
          managed.tool === 'netplan'
            ? 'Add `routes` to the tunnel in the netplan file'
            : 'Add [Route] sections to the .network file',
        related: unrouted
          .slice(1, 21)
          .map(({ span }) => ({ span, message: `another ${terms.key('AllowedIPs')} entry without a route` })),
        entities: [hostEntity(iface)],
        cause: managed.tool,
        fixes: () => createRouteFixes(iface, prefixes),
      }
    }
  },
})

/** Lists the destinations without a route in file order, each with its entry of AllowedIPs. */
function listUnroutedPrefixes(mesh: Mesh, iface: MeshInterface): readonly Located<IpPrefix>[] {
  const { interfaces } = iface.host
  const isUnrouted = (address: IpAddress) =>
    interfaces.every(other => findLongestRouteLength(other, address) === undefined)
  const otherHosts = mesh.hosts.filter(host => host !== iface.host)
  const nodeAddresses = otherHosts.flatMap(({ node }) => (node && findInternodeAddress(node)) ?? []).filter(isUnrouted)
  const routes = interfaces.flatMap(listInterfaceRoutes)
  const hasNoRoute = (prefix: IpPrefix) =>
    prefix.length === getAddressWidth(prefix.family)
      ? isUnrouted(prefix)
      : !routes.some(route => prefixesOverlap(route, prefix) && route.length < getAddressWidth(route.family))
  // Without an address of the family, the host cannot use the route itself.
  const isUsable = (prefix: IpPrefix) =>
    !isLinkLocal(prefix) &&
    iface.addresses.some(({ address }) => address.family === prefix.family && !isLinkLocal(address))
  const hasHostRoutes = (prefix: IpPrefix) =>
    iface.file.managed!.routes.some(({ value }) => prefixContains(prefix, value))
  return iface.peers.toReversed().flatMap(peer =>
    peer.prefixes.flatMap(({ prefix, entry: { span } }) => {
      if (!mayBeRoutedByDaemon(prefix) && isUsable(prefix) && hasNoRoute(prefix) && !hasHostRoutes(prefix))
        return [{ value: prefix, span }]
      const nodes = nodeAddresses.filter(address => prefixContains(prefix, address))
      return nodes.map(address => ({ value: toHostPrefix(address), span }))
    }),
  )
}

function createRouteFixes(iface: MeshInterface, prefixes: readonly IpPrefix[]): readonly Fix[] {
  const insertion = iface.file.managed!.routeInsertion
  const endpoints = iface.peers.flatMap(({ endpoint }) => endpoint?.address ?? [])
  // A route that contains an endpoint would send the encrypted packets into the tunnel too.
  if (!insertion || prefixes.some(prefix => endpoints.some(address => prefixContains(prefix, address)))) return []
  const { span, indent, needsKey } = insertion
  const destinations = unique(prefixes.map(formatIpPrefix))
  const formatItem = (to: string) => `\n${indent}${needsKey ? '  ' : ''}- { to: "${to}", scope: link }`
  const newText =
    indent === undefined
      ? (span.file.text.endsWith('\n') ? '' : '\n') +
        destinations.map(to => `\n[Route]\nDestination=${to}\nScope=link\n`).join('')
      : (needsKey ? `\n${indent}routes:` : '') + destinations.map(formatItem).join('')
  return [{ title: 'Add the missing routes for the WireGuard interface', safe: false, edits: [{ span, newText }] }]
}
