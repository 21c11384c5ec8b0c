import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import {
  formatIpAddress,
  getIpPrefixMapKey,
  type IpAddress,
  isSamePrefix,
  parseIpAddress,
  prefixContains,
} from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import type { InterfaceAddress, Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import { formatInterfaceName, getMeshAddressKeys, isLinkLocal, toHostPrefix } from '../../model/mesh/mesh-queries.ts'
import { hasSameRoutes } from '../../model/mesh/standby-gateways.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { downgradeIfPeerUncertain } from './uncertain-peers.ts'

export default defineRule({
  id: 'mesh/duplicate-address',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  traits: ['shared-address'],
  title: 'same WireGuard address on two hosts',
  description: joinParagraphs(
    'Reports two hosts of a mesh that have the same interface address. Link-local addresses are not reported.',
    'Two gateways that also have the same peers are an active one and its standby. They get a warning only if their routes differ.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'One of the two hosts is cut off.',
      'Any third host sends all traffic for that address to only one of the two, and drops packets from the other.',
    ),
    'The usual cause is a copied file in which Address was not changed.',
  ),
  remedy: 'Give each host a unique Address.',
  sources: ['Measured with three nodes: if two nodes have the same Address, packets from the second are dropped'],
  supersededBy: [{ rule: 'mesh/wrong-public-key', sharing: 'tunnel' }],
  invalid: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
#- db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.12/24
#         ^^^^^^^^^^^^^ error[mesh/duplicate-address]: db2
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- gw-a/wg0.conf
[Interface]
Address = 10.99.0.1/24
PostUp = wg set %i private-key /etc/wireguard/%i.key; sysctl -w net.ipv4.ip_forward=1

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.0/24, 10.2.0.0/24
Endpoint = 192.0.2.2:51820
#- gw-b/wg0.conf
[Interface]
Address = 10.99.0.1/24
#         ^^^^^^^^^^^^ warning[mesh/duplicate-address]: gw-a
PostUp = wg set %i private-key /etc/wireguard/%i.key; sysctl -w net.ipv4.ip_forward=1

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.0/24
Endpoint = 192.0.2.2:51820
`,
  ],
  valid: '#- mesh: 3',
  *check(mesh) {
    for (const [standby, active] of mesh.standbys)
      if (!hasSameRoutes(standby, active)) yield reportStandby(standby, active)
    const owners = new Map<string | number, AddressOwner>()
    for (const iface of mesh.interfaces)
      for (const assigned of iface.addresses) {
        if (isLinkLocal(assigned.address) || !assigned.entry) continue
        const key = getIpPrefixMapKey(toHostPrefix(assigned.address))
        const first = owners.get(key)
        if (mesh.standbys.has(iface)) continue
        if (!first) owners.set(key, { iface, assigned })
        else if (first.iface.host !== iface.host && !haveSameKey(first.iface, iface))
          yield downgradeIfLeftover(createViolation(mesh, first, { iface, assigned }), [iface, first.iface])
      }
  },
})

interface AddressOwner {
  readonly iface: MeshInterface
  readonly assigned: InterfaceAddress
}

const haveSameKey = (a: MeshInterface, b: MeshInterface) => b.publicKey !== undefined && a.publicKey === b.publicKey

/** A host that only a leftover pair ties to the mesh may belong to another network. */
function downgradeIfLeftover(violation: Violation, owners: readonly MeshInterface[]): Violation {
  const peer = owners
    .flatMap(({ node, peers }) => (node ? [] : peers))
    .find(({ isLeftover, reverse }) => isLeftover && reverse?.isLeftover)
  if (!peer) return violation
  const helpNote = 'If the two files are for separate networks, no change is needed'
  return { ...downgradeIfPeerUncertain(violation, peer), helpNote }
}

function reportStandby(standby: MeshInterface, active: MeshInterface): Violation {
  return {
    span: standby.addresses[0]!.span,
    effect: 'breaks-later',
    headline: text`Gateways ${nameInterface(standby)} and ${nameInterface(active)} share an address, but have different routes`,
    detail: 'If one is the standby of the other, some traffic will stop when it takes over.',
    help: 'Give both the same routes, or give each its own address and key',
    related: [{ span: active.addresses[0]!.span, message: msg`the address of host ${formatInterfaceName(active)}` }],
    entities: [hostEntity(standby)],
  }
}

function createViolation(mesh: Mesh, first: AddressOwner, second: AddressOwner): Violation {
  // The nodes' cassandra.yaml files show which of the two hosts has the wrong address.
  const [offender, other] =
    findIntendedAddress(mesh, first) && !findIntendedAddress(mesh, second) ? [first, second] : [second, first]
  const [localName, remoteName, addressText] = [
    nameInterface(offender.iface),
    nameInterface(other.iface),
    formatIpAddress(offender.assigned.address),
  ]
  const intended = findIntendedAddress(mesh, offender)
  return {
    span: offender.assigned.span,
    effect: 'never-works',
    headline: text`Host ${localName} has the same address as host ${remoteName} (${addressText})`,
    detail: 'The other hosts will send packets for this address to only one of the two hosts.',
    help: intended
      ? text`Change the address to ${code(formatIpAddress(intended))}, which the cassandra.yaml of ${localName} uses`
      : text`Give host ${localName} a different address`,
    related: [{ span: other.assigned.span, message: msg`the address of host ${formatInterfaceName(other.iface)}` }],
    entities: [interfaceTunnelEntity(other.iface, offender.iface)],
    relatedEntities: [
      hostEntity(offender.iface),
      hostEntity(other.iface),
      ...listPeersWithAddress(offender),
      ...listPeersWithAddress(other),
    ],
    fixes: () => (intended ? [createAddressFix(offender, intended)] : []),
  }
}

/**
 * Finds the intended address: one that the node's cassandra.yaml uses in the same network and that no interface has.
 */
function findIntendedAddress(mesh: Mesh, { iface, assigned }: AddressOwner): IpAddress | undefined {
  const { listen, effectiveBroadcast } = iface.node?.addresses ?? {}
  return [listen, effectiveBroadcast]
    .flatMap(fact => (fact && parseIpAddress(knownValue(fact) ?? '')) ?? [])
    .find(
      address =>
        prefixContains(assigned.network, address) &&
        !getMeshAddressKeys(mesh).has(getIpPrefixMapKey(toHostPrefix(address))),
    )
}

/**
 * Lists the entities of the [Peer] sections in the owner's file that allow exactly the duplicate address. Such a
 * section is for the other host but appears to describe the owner itself.
 */
function listPeersWithAddress({ iface, assigned }: AddressOwner) {
  const matchingPeers = iface.peers.filter(({ prefixes }) =>
    prefixes.some(({ prefix }) => isSamePrefix(prefix, toHostPrefix(assigned.address))),
  )
  return matchingPeers.map(({ section }) => peerEntity(iface.file, section))
}

function createAddressFix({ assigned }: AddressOwner, intended: IpAddress): Fix {
  const address = `${formatIpAddress(intended)}/${assigned.network.length}`
  return { title: msg`Change the address to ${address}`, safe: false, edits: [replaceSpan(assigned.span, address)] }
}
