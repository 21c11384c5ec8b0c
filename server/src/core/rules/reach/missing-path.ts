import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatIpAddress, getAddressWidth } from '../../ip/ip-network.ts'
import { tunnelEntity } from '../../model/entity.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import {
  findMissingPeerGroups,
  hasNoPeers,
  type MeshMember,
  type MissingPeerGroup,
} from '../../model/mesh/missing-peers.ts'
import { draftPeerSection } from '../../model/mesh/peer-draft.ts'
import { listRouteFaults } from '../../simulation/scenario/cluster-projection.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { defineRule, type Fix, type ViolationText } from '../rule.ts'
import { appendLines, insertLinesBelow } from '../shared/line-edits.ts'
import { missingPathSymptoms } from '../shared/missing-path-messages.ts'
import { addBothPeers, addReversePeer } from '../shared/peer-edits.ts'
import { supersededByLoopback, supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'reach/missing-path',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'Cassandra node that cannot reach another node through the tunnel',
  description: joinSentences(
    'Reports a node that cannot reach another node of its cluster through WireGuard.',
    'For example, db2 broadcasts a tunnel address, but no [Peer] section on db1 has that address in AllowedIPs.',
  ),
  rationale: joinSentences(
    'WireGuard sends a packet only if a peer has the destination address in AllowedIPs.',
    missingPathSymptoms,
  ),
  remedy: joinParagraphs(
    'In the WireGuard file of the node that cannot connect:',
    numberedList(
      'Find the [Peer] section for the other node, or add one.',
      "Add the other node's broadcast address to AllowedIPs in that section.",
    ),
  ),
  sources: ['Linux: drivers/net/wireguard/device.c, ENOKEY', 'Measured with three nodes: a peer without the prefix'],
  supersededBy: [
    supersededByLoopback,
    ...supersededByUnmatchedPeer,
    { rule: 'mesh/endpoint-on-neither-side', sharing: 'tunnel' },
    { rule: 'mesh/address-not-allowed', sharing: 'tunnel', minSeverity: 'warning' },
    { rule: 'mesh/preshared-key-mismatch', sharing: 'tunnel' },
  ],
  invalid: `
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
  valid: `
#- cluster: 1x3
#- mesh: 3
`,
  fixed: [
    {
      in: 'dc1/db1/wg0.conf',
      replace: 'PersistentKeepalive = 25\n',
      with: 'PersistentKeepalive = 25\n\n# db3\n[Peer]\nPublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=\nAllowedIPs = 10.20.1.13/32\nEndpoint = 192.0.2.3:51820\nPersistentKeepalive = 25\n',
    },
    {
      in: 'dc1/db3/wg0.conf',
      replace: 'PersistentKeepalive = 25\n',
      with: 'PersistentKeepalive = 25\n\n# db1\n[Peer]\nPublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=\nAllowedIPs = 10.20.1.11/32\nEndpoint = 192.0.2.1:51820\nPersistentKeepalive = 25\n',
    },
  ],
  *check(cluster) {
    const { mesh } = cluster
    if (!mesh) return

    for (const group of findMissingPeerGroups(cluster, listRouteFaults(cluster))) {
      const { node, interfaces } = group.member
      const iface = interfaces[0]!
      const isUnknown = group.kind === 'unknown'
      const otherNodes = group.others.map(other => other.node)

      yield {
        span: iface.addresses[0]?.span ?? iface.span,
        ...describeGroup(group),
        related: group.others.slice(0, group.kind === 'peerless' ? 0 : 20).map(other => ({
          span: isUnknown ? (other.interfaces[0]!.addresses[0]?.span ?? other.interfaces[0]!.span) : other.node.span,
          message: isUnknown
            ? msg`this file has no tunnel to node ${node}`
            : msg`node ${other.node} broadcasts ${formatIpAddress(other.address)}`,
        })),
        entities: [node],
        // Two nodes that do not list each other share one cause.
        ...(otherNodes.length === 1 ? { cause: [node.name, otherNodes[0]!.name].sort().join('–') } : {}),
        // A node that cannot reach this many nodes lacks more than one tunnel, so no finding about a single tunnel is
        // the root cause.
        relatedEntities: group.others.length > 50 ? [] : group.others.map(other => tunnelEntity(node, other.node)),
        fixes: () => {
          const fixes = group.kind === 'peerless' ? [] : buildFixes(mesh, group)
          return fixes.length > 0 ? fixes : draftMissingPeers(mesh, group)
        },
      }
    }
  },
})

function describeGroup({ kind, member, others }: MissingPeerGroup): ViolationText {
  const { node, address } = member
  const otherNodes = others.map(other => other.node)
  const sender = kind === 'unknown' ? others[0]! : member
  const terms = getWireGuardTerms(sender.interfaces[0]!.file)

  if (kind === 'peerless')
    return {
      headline: text`Node ${node} has no WireGuard peers, so it cannot reach the other nodes`,
      detail: missingPathSymptoms,
      help: text`Add a ${terms.peerSection} for each other node`,
    }

  if (kind === 'unknown')
    return {
      headline: text`[Node|Nodes] ${otherNodes} cannot reach node ${node} through WireGuard`,
      detail: joinTexts(
        text`No peer of ${otherNodes} has ${formatIpAddress(address)} in ${terms.key('AllowedIPs')}.`,
        missingPathSymptoms,
      ),
      help: joinTexts(
        text`Add ${formatIpAddress(address)} to ${terms.key('AllowedIPs')}`,
        text`in the ${terms.peerSections} for ${node}, or add ${node} as a peer`,
      ),
    }

  return {
    headline: text`Node ${node} cannot reach [node|nodes] ${otherNodes} through WireGuard`,
    detail: joinTexts(
      text`None of its peers has ${others.map(other => formatIpAddress(other.address))}`,
      text`in ${terms.key('AllowedIPs')}.`,
      missingPathSymptoms,
    ),
    help: joinTexts(
      text`On ${node}, add the other node's address to ${terms.key('AllowedIPs')}`,
      text`in its ${terms.peerSection}, or add that peer`,
    ),
  }
}

function buildFixes(mesh: Mesh, { kind, member, others }: MissingPeerGroup): readonly Fix[] {
  const firstOthers = others.slice(0, 20)
  const pairs = firstOthers.map(other => (kind === 'unknown' ? ([other, member] as const) : ([member, other] as const)))
  const edits = pairs.map(([sender, target]) => buildPairEdits(mesh, sender, target))
  if (edits.some(({ length }) => length === 0)) return []
  const isBothSided = edits.some(({ length }) => length > 1)
  const added = (kind === 'unknown' ? [member] : firstOthers).map(({ node }) => node)
  const files = unique(pairs.map(([{ interfaces }]) => interfaces[0]!.file.file.path))
  const title = isBothSided ? msg`Add ${added} as [a peer|peers] on both sides` : msg`Add ${added} to ${files}`
  return [{ title, safe: false, edits: edits.flat() }]
}

/** Writes the sections on both sides, except in files without peers, which have this fix themselves. */
function draftMissingPeers(mesh: Mesh, { member, others }: MissingPeerGroup): readonly Fix[] {
  const draft = ({ interfaces }: MeshMember, targets: readonly MeshMember[]): readonly TextEdit[] => {
    const lines = targets
      .filter(target => !findPeer(interfaces, target))
      .flatMap(target => draftPeerSection(mesh, interfaces[0]!, target.interfaces[0]!))
    return lines.length > 0 ? [appendLines(interfaces[0]!.span, ...lines)] : []
  }
  const counterparts = others.filter(other => others.length === 1 || !hasNoPeers(other))
  const edits = [...draft(member, others), ...counterparts.flatMap(other => draft(other, [member]))]
  return edits.length > 0 ? [{ title: 'Add the missing peers', safe: false, edits }] : []
}

/** Returns no edits if the tunnel would not work afterward. */
function buildPairEdits(mesh: Mesh, sender: MeshMember, target: MeshMember): readonly TextEdit[] {
  const [forward, reverse] = [findPeer(sender.interfaces.slice(0, 1), target), findPeer(target.interfaces, sender)]
  if (forward && reverse) return allowAddress(forward, target)
  if (forward) {
    const reverseEdits = addReversePeer(mesh, forward)
    return reverseEdits.length > 0 ? [...allowAddress(forward, target), ...reverseEdits] : []
  }
  return reverse ? addReversePeer(mesh, reverse) : addBothPeers(mesh, sender.interfaces[0]!, target.interfaces[0]!)
}

function findPeer(interfaces: readonly MeshInterface[], { node }: MeshMember): MeshPeer | undefined {
  return interfaces.flatMap(({ peers }) => peers).find(({ remote }) => remote?.node === node)
}

function allowAddress({ section }: MeshPeer, { address }: MeshMember): readonly TextEdit[] {
  const anchor = section.settings.findLast(({ key }) => key === 'AllowedIPs')?.lineSpan ?? section.header
  return [insertLinesBelow(anchor, `AllowedIPs = ${formatIpAddress(address)}/${getAddressWidth(address.family)}`)]
}
