import { joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, renderText, text } from '../../format/text.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { hostEntity, interfaceTunnelEntity } from '../../model/entity.ts'
import { findInternodeAddress } from '../../model/mesh/forwarding-tables.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  areAllPeerKeysKnown,
  formatInterfaceName,
  hasUnknownAllowedIps,
  isInTunnelNetwork,
  isLinkLocal,
  showsAllPeers,
} from '../../model/mesh/mesh-queries.ts'
import { findPeerForAddress } from '../../model/mesh/mesh-routes.ts'
import { hasNoPeers } from '../../model/mesh/missing-peers.ts'
import { areInSameCluster } from '../../model/mesh/plausible-peers.ts'
import { areSeparateTunnels, listsKeyOf } from '../../model/mesh/shared-keys.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { missingPathSymptoms } from '../shared/missing-path-messages.ts'
import { addReversePeer } from '../shared/peer-edits.ts'
import { supersededByBrokenRoute } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { findUsableHub, offerHub } from './hub-advice.ts'
import { downgradeIfPeerUncertain } from './uncertain-peers.ts'
import { describeUnlistedHost } from './unlisted-host.ts'

export default defineRule({
  id: 'mesh/one-sided-peer',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'WireGuard peer that is listed on only one side',
  description: joinSentences(
    'Reports a peer that is listed in only one direction.',
    'For example, db1 has a [Peer] section for db2, but db2 has none for db1.',
    'A new host that most of its peers do not list is shown as one problem, with one quick fix for all of their files.',
  ),
  rationale: joinSentences(
    'The tunnel never comes up, and neither side shows an error.',
    'A host ignores handshakes from peers that it does not list.',
    'On the sending host, `wg show` reports bytes sent but none received.',
    'Between two Cassandra nodes, the symptoms depend on when the peer went missing.',
    missingPathSymptoms,
  ),
  remedy: joinSentences(
    'Add the missing [Peer] section on the other host.',
    'If you do not need the tunnel, delete the existing section instead.',
  ),
  errorMessages: ['Received invalid initiation message'],
  sources: ['Measured with three nodes: if A lists B but B does not list A, there is no handshake and no error'],
  supersededBy: [...supersededByBrokenRoute, { rule: 'mesh/wrong-public-key', sharing: 'tunnel' }],
  marksRelated: 'the other host lists this one here',
  invalid: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[mesh/one-sided-peer]: does not list host db1
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
#^^^^^^^^^^ 💡 error[mesh/one-sided-peer]: does not list host db1
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
`,
  moreInvalid: [
    `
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
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[mesh/one-sided-peer]: matched by address
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
#^^^^^^^^^^ 💡 warning[mesh/one-sided-peer]: matched by address
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 2',
  fixed: {
    in: 'db2/wg0.conf',
    replace: 'MTU = 1420\n',
    with: 'MTU = 1420\n\n# db1\n[Peer]\nPublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=\nAllowedIPs = 10.20.1.11/32\nPersistentKeepalive = 25\n',
  },
  *check(mesh) {
    const intendedRemotes = new Map<MeshInterface, Set<MeshInterface>>()
    for (const { peer, intended } of mesh.misdirectedPeers)
      intendedRemotes.set(peer.iface, (intendedRemotes.get(peer.iface) ?? new Set()).add(intended))
    for (const iface of mesh.interfaces) {
      if (hasDuplicateKey(mesh, iface)) continue
      const peers = iface.peers.filter(
        peer => peer.remote && !intendedRemotes.get(peer.remote)?.has(iface) && !isOneOfManyMissing(mesh, peer),
      )
      yield* checkPeers(mesh, peers)
    }
  },
})

function* checkPeers(mesh: Mesh, peers: readonly MeshPeer[]): Iterable<Violation> {
  const oneSided = peers.filter(peer => isOneSided(mesh, peer))
  // If most of its peers do list a host, the mistake is in the files of the others.
  const isUnlisted =
    oneSided.length > 1 && 2 * oneSided.length > peers.length && !oneSided.every(peer => findUsableHub(mesh, peer))
  const shared = isUnlisted && describeUnlistedHost(mesh, oneSided, oneSided.every(areBothKeysKnown))
  const report = (peer: MeshPeer): Violation => {
    const violation = createViolation(mesh, peer, peer.remote!)
    return shared ? { ...violation, ...shared } : offerHub(violation, mesh, peer)
  }

  for (const peer of peers) {
    const violation = oneSided.includes(peer) ? report(peer) : checkAddresses(peer)
    if (violation)
      yield downgradeIfPeerUncertain(violation, areBothKeysKnown(peer) ? undefined : { ...peer, matchedBy: 'likely' })
  }
}

/** A node without any peer gets one finding from reach/missing-path, instead of one for each node that lists it. */
function isOneOfManyMissing(mesh: Mesh, { iface, remote }: MeshPeer): boolean {
  if (!iface.node || !remote?.node || mesh.hosts.length <= 2 || !hasNoPeers(remote.host)) return false
  const addresses = [iface.node, remote.node].map(findInternodeAddress)
  return (
    areInSameCluster(iface.node, remote.node) && addresses.every(address => address && isInTunnelNetwork(mesh, address))
  )
}

/** One host may use its key for several tunnels. */
const hasDuplicateKey = ({ interfacesByKey }: Mesh, iface: MeshInterface): boolean =>
  (interfacesByKey.get(iface.publicKey ?? '') ?? []).some(
    twin => twin !== iface && (twin.host !== iface.host || !areSeparateTunnels(twin, iface)),
  )

const describeSymptoms = (a: MeshInterface, b: MeshInterface) => (a.node && b.node ? missingPathSymptoms : undefined)

const areBothKeysKnown = ({ matchedBy, iface }: MeshPeer) => matchedBy === 'key' && iface.publicKey !== undefined

/** Checks that the remote file definitely has no [Peer] section for this host. */
function isOneSided(mesh: Mesh, peer: MeshPeer): boolean {
  const { iface, remote, reverse } = peer
  if (!remote || reverse || remote === iface || !showsAllPeers(remote) || hasDuplicateKey(mesh, remote)) return false
  // Its section may be meant for another interface with the same key.
  if (listsKeyOf(remote, iface) && mesh.interfacesByKey.get(iface.publicKey!)!.length > 1) return false
  if (areBothKeysKnown(peer) && areAllPeerKeysKnown(remote)) return true

  // Unrelated examples have stand-ins for keys too, and their addresses often fit by chance.
  const isInUse = areAllPeerKeysKnown(remote) || remote.node !== undefined || remote.peers.some(other => other.reverse)

  // Without keys, this is certain only if every section of the remote file is known to be for another host.
  return isInUse && !iface.file.linesMayBeElsewhere && remote.peers.every(other => other.remote)
}

/** Even if the host's key is unknown, no section of the remote file works for it unless one allows its address. */
function checkAddresses({ iface, remote, reverse, section }: MeshPeer): Violation | undefined {
  if (!remote || reverse || remote === iface || iface.publicKey !== undefined || !areAllPeerKeysKnown(remote))
    return undefined
  const addresses = iface.addresses.map(({ address }) => address).filter(address => !isLinkLocal(address))
  const mayBeAllowed = hasUnknownAllowedIps([remote]) || addresses.some(address => findPeerForAddress(remote, address))
  if (addresses.length === 0 || mayBeAllowed || iface.file.linesMayBeElsewhere || iface.peers.length > 1)
    return undefined
  const [localName, remoteName] = [nameInterface(iface), nameInterface(remote)]
  const terms = getWireGuardTerms(remote.file)
  return {
    span: section.publicKeySpan ?? section.header,
    headline: text`Host ${remoteName} will drop the traffic of host ${localName}`,
    detail: joinTexts(
      text`None of its peers has ${formatIpAddress(addresses[0]!)} in ${terms.key('AllowedIPs')}.`,
      describeSymptoms(iface, remote),
    ),
    help: text`Add ${localName} as a peer to ${remote.file.file}, or correct ${terms.key('AllowedIPs')} in that file`,
    related: [{ span: remote.span, message: msg`no peer in this file allows host ${formatInterfaceName(iface)}` }],
    entities: [interfaceTunnelEntity(iface, remote)],
    relatedEntities: [hostEntity(iface), hostEntity(remote)],
  }
}

function createViolation(mesh: Mesh, meshPeer: MeshPeer, remote: MeshInterface): Violation {
  const { iface, section } = meshPeer
  const [localName, remoteName] = [nameInterface(iface), nameInterface(remote)]
  const { peerSection } = getWireGuardTerms(remote.file)
  // The two files may have different formats.
  const addition =
    iface.file.managed || remote.file.managed ? text`${localName} as a peer` : text`a ${peerSection} for ${localName}`
  const help = text`Add ${addition} to ${remote.file.file}`
  return {
    span: section.publicKeySpan ?? section.header,
    headline: text`Host ${remoteName} does not list host ${localName} as a peer, so their tunnel will never come up`,
    detail: joinTexts(
      text`Host ${remoteName} will ignore the handshakes of ${localName}.`,
      describeSymptoms(iface, remote),
    ),
    help,
    related: [
      { span: remote.span, message: msg`this file has no ${peerSection} for host ${formatInterfaceName(iface)}` },
    ],
    entities: [interfaceTunnelEntity(iface, remote)],
    relatedEntities: [hostEntity(iface), hostEntity(remote)],
    fixes: () => {
      const edits = addReversePeer(mesh, meshPeer)
      return edits.length > 0 ? [{ title: renderText(help), safe: false, edits }] : []
    },
  }
}
