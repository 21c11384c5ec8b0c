import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import {
  formatIpPrefix,
  getAddressWidth,
  getIpPrefixMapKey,
  parseIpAddress,
  prefixContains,
} from '../../ip/ip-network.ts'
import { hostEntity, ipPrefixEntity } from '../../model/entity.ts'
import { findUncoveredAddresses, getMeshAddressKeys } from '../../model/mesh/mesh-queries.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/prefix-without-node',
  scope: 'mesh',
  effects: ['informs'],
  certainty: 'advice',
  title: 'AllowedIPs range that contains no node',
  description: joinSentences(
    'Reports an AllowedIPs range on a Cassandra node if the range contains no machine from your files.',
    'Cassandra nodes and other WireGuard hosts, such as gateways, count as machines.',
  ),
  rationale: joinSentences(
    'Unknown machines in the AllowedIPs range can reach the node, if the peer forwards their traffic.',
    'WireGuard accepts packets from every address in AllowedIPs.',
    'The range may belong to a node that was removed.',
  ),
  remedy: joinSentences(
    'If the range is not needed, remove it from AllowedIPs.',
    'If hosts of your mesh use the range, add their configuration files to the directory that Foretell checks.',
  ),
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'digitalis.io: Meshing with Cassandra, advertise only the Cassandra subnets',
  ],
  invalid: `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.99.0.0/24
#                           ^^^^^^^^^^^^ info[mesh/prefix-without-node]: 10.99.0.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x3
#- mesh: 3
`,
  *check(mesh) {
    const nodeInterfaces = mesh.interfaces.filter(iface => iface.node)
    if (
      nodeInterfaces.length < 2 ||
      nodeInterfaces.some(
        iface =>
          iface.file.linesMayBeElsewhere ||
          iface.file.interface.addressesUnknown ||
          iface.peers.some(peer => !peer.remote || peer.section.allowedIpsUnknown),
      )
    )
      return

    const nodeAddresses = nodeInterfaces.flatMap(({ node }) =>
      node!.knownAddresses.flatMap(known => parseIpAddress(known) ?? []),
    )
    const addresses = [
      ...mesh.interfaces.flatMap(iface => iface.addresses.map(({ address }) => address)),
      ...nodeAddresses,
      ...mesh.lanAddresses,
    ]
    const addressKeys = getMeshAddressKeys(mesh)

    for (const iface of nodeInterfaces)
      for (const peer of iface.peers) {
        // A [Peer] section with the wrong address is reported by mesh/address-not-allowed.
        if (findUncoveredAddresses(peer).length > 0) continue
        for (const { prefix, entry } of peer.prefixes) {
          if (prefix.length === getAddressWidth(prefix.family) && addressKeys.has(getIpPrefixMapKey(prefix))) continue
          if (addresses.some(address => prefixContains(prefix, address))) continue

          const terms = getWireGuardTerms(iface.file)
          yield {
            span: entry.span,
            headline: joinTexts(
              text`${terms.key('AllowedIPs')} includes ${formatIpPrefix(prefix)},`,
              'but no node of this mesh is in that range',
            ),
            detail: text`Unknown machines in the range may be able to reach node ${nameInterface(iface)}.`,
            help: 'Remove the range if it is not needed',
            entities: [ipPrefixEntity(iface.file, formatIpPrefix(prefix))],
            relatedEntities: [hostEntity(iface)],
          }
        }
      }
  },
})
