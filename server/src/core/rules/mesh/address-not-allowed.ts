/**
 * Reports an interface address that the peer's AllowedIPs do not cover. The tunnel comes up but drops traffic for that
 * address.
 */

import { memoize } from '../../cache/memoize.ts'
import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpAddress, getAddressWidth } from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { InterfaceAddress, Mesh, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  allowsOnlyLans,
  findUncoveredAddresses,
  formatInterfaceName,
  isLinkLocal,
  ownsOrRoutesAddress,
} from '../../model/mesh/mesh-queries.ts'
import { findPeerForAddress } from '../../model/mesh/mesh-routes.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { insertLinesBelow } from '../shared/line-edits.ts'
import {
  supersededByBrokenRoute,
  supersededByPrefixConflict,
  supersededByUnmatchedPeer,
} from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { downgradeIfPeerUncertain } from './uncertain-peers.ts'

export default defineRule({
  id: 'mesh/address-not-allowed',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: "WireGuard address that is missing from the peer's AllowedIPs",
  description: joinParagraphs(
    joinSentences(
      'Reports a [Peer] section whose AllowedIPs does not cover an address of that peer.',
      "Foretell takes the addresses from the Address line in the peer's own WireGuard file.",
    ),
    joinSentences(
      'A section that allows only the networks behind the peer works for those networks.',
      'It gets a warning, unless a node or a seed uses the omitted address.',
      'If the address is outside the subnet of the interface, it gets an info.',
    ),
  ),
  rationale: joinSentences(
    'WireGuard drops all packets to and from an address that is not in the AllowedIPs of any peer.',
    'The handshake still succeeds, so `wg show` looks healthy.',
  ),
  remedy: "In the [Peer] section for the other host, add that host's address to AllowedIPs.",
  errorMessages: ['IPv4 packet with disallowed source address'],
  sources: [
    'wireguard-go: device/receive.go',
    'Measured with three nodes: with wrong AllowedIPs, the handshake succeeds and all data is dropped both ways',
  ],
  supersededBy: [
    ...supersededByBrokenRoute,
    ...supersededByPrefixConflict,
    ...supersededByUnmatchedPeer,
    { rule: 'mesh/duplicate-address', sharing: 'node' },
    { rule: 'mesh/duplicate-address', sharing: 'tunnel' },
  ],
  invalid: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.22/32
#            ^^^^^^^^^^^^^ 💡 error[mesh/address-not-allowed]: 10.20.1.12
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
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
AllowedIPs = 10.20.1.12/32
#            ^^^^^^^^^^^^^ 💡 warning[mesh/address-not-allowed]: matched by address
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24, 10.20.1.22/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
    `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/32
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 192.168.7.0/24
#            ^^^^^^^^^^^^^^ 💡 info[mesh/address-not-allowed]: only the networks behind
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 2',
  fixed: { replace: 'Endpoint = 192.0.2.2', with: 'AllowedIPs = 10.20.1.12/32\nEndpoint = 192.0.2.2' },
  *check(mesh) {
    for (const peer of listTunnelPeers(mesh)) {
      if (peer.prefixes.length === 0 || peer.prefixes.some(({ isOverridden }) => isOverridden)) continue
      yield* checkPeer(mesh, peer)
    }
  },
})

function* checkPeer(mesh: Mesh, peer: MeshPeer): Generator<Violation> {
  const uncovered = findUncoveredAddresses(peer)
  const isForLans = allowsOnlyLans(peer)
  if ((uncovered.length === 0 && !isForLans) || connectsSites(mesh, peer)) return
  for (const omitted of uncovered) {
    const violation =
      isForLans && !isUsedByNodes(mesh, peer, omitted) ? reportLanTunnel(peer, omitted) : createViolation(peer, omitted)
    yield downgradeIfPeerUncertain({ ...violation, ...describeFormerFinding(peer) }, peer, peer.reverse)
  }
  if (uncovered.length > 0 || peer.iface.file.linesMayBeElsewhere) return
  // Without a route to the address, nothing suggests that it is needed. The rules of `reach` cover those of nodes.
  const omitted = peer.remote!.addresses.find(({ entry, address }) => entry && !isLinkLocal(address))
  if (
    omitted &&
    !isUsedByNodes(mesh, peer, omitted) &&
    !ownsOrRoutesAddress(peer.iface.host.interfaces, omitted.address)
  )
    yield { ...downgradeIfPeerUncertain(reportLanTunnel(peer, omitted), peer, peer.reverse), effect: 'informs' }
}

/** A node whose address is unknown may use any address of its host. */
function isUsedByNodes(mesh: Mesh, { remote }: MeshPeer, { address }: InterfaceAddress): boolean {
  return (!!remote!.node && !findInternodeAddress(remote!.node)) || getUsedAddresses(mesh).has(formatIpAddress(address))
}

const getUsedAddresses = memoize(
  ({ nodes }: Mesh): ReadonlySet<string | undefined> =>
    new Set(
      nodes.flatMap(({ addresses: { listen, effectiveBroadcast, rpc }, seeds }) => [
        ...[listen, effectiveBroadcast, rpc].map(fact => knownValue(fact)),
        ...(knownValue(seeds) ?? []).map(({ value }) => value.address),
      ]),
    ),
)

function reportLanTunnel(peer: MeshPeer, omitted: InterfaceAddress): Violation {
  const violation = createViolation(peer, omitted)
  const address = formatIpAddress(omitted.address)
  return {
    ...violation,
    effect: 'breaks-later',
    headline: joinTexts(
      text`Host ${nameInterface(peer.iface)} allows only the networks behind host ${nameInterface(peer.remote!)},`,
      `not its address ${address}`,
    ),
    help: text`${violation.help}, if the two hosts themselves need to reach each other`,
  }
}

/** Before leftovers were paired, the other end was reported as a peer that this host does not list. */
function describeFormerFinding({ iface, remote, reverse, isLeftover }: MeshPeer): Pick<Violation, 'formerFindings'> {
  if (!isLeftover) return {}
  const span = reverse && (reverse.section.publicKeySpan ?? reverse.section.header)
  return { formerFindings: [{ rule: 'mesh/one-sided-peer', entity: interfaceTunnelEntity(iface, remote!), span }] }
}

/** Site gateways forward the traffic of their nodes, which does not use the addresses of the tunnel. */
function connectsSites({ lanAddresses }: Mesh, peer: MeshPeer): boolean {
  return !peer.remote!.node && lanAddresses.some(address => findPeerForAddress(peer.iface, address) === peer)
}

function* listTunnelPeers({ tunnels }: Mesh): Generator<MeshPeer> {
  for (const { a, b } of tunnels) {
    yield a
    yield b
  }
}

function createViolation(
  { iface, section, remote, isLeftover }: MeshPeer,
  { address, span }: InterfaceAddress,
): Violation {
  const [localName, remoteName, addressText] = [nameInterface(iface), nameInterface(remote!), formatIpAddress(address)]
  const terms = getWireGuardTerms(iface.file)
  const hostPrefix = `${addressText}/${getAddressWidth(address.family)}`
  const setting = section.settings.findLast(({ key }) => key === 'AllowedIPs')!

  return {
    span: setting.valueSpan,
    headline: joinTexts(
      text`Host ${localName} does not list ${addressText},`,
      text`an address of host ${remoteName}, in ${terms.key('AllowedIPs')}`,
    ),
    detail: text`The tunnel will come up, but traffic to and from ${addressText} will be dropped.`,
    help: isLeftover
      ? text`Allow ${code(hostPrefix)} here, or correct the address of ${remoteName}`
      : text`Add ${code(hostPrefix)} to the ${terms.key('AllowedIPs')} of peer ${remoteName}`,
    related: [{ span, message: msg`the address of host ${formatInterfaceName(remote!)}` }],
    entities: [interfaceTunnelEntity(iface, remote!)],
    relatedEntities: [hostEntity(remote!), peerEntity(iface.file, section)],
    fixes: () => [
      {
        title: msg`Add ${hostPrefix} to ${terms.key('AllowedIPs')}`,
        safe: false,
        edits: [insertLinesBelow(setting.lineSpan, `AllowedIPs = ${hostPrefix}`)],
      },
    ],
  }
}
