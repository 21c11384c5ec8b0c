import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { hostEntity, interfaceTunnelEntity } from '../../model/entity.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { insertLinesBelow, replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/slow-keepalive',
  scope: 'mesh',
  effects: ['breaks-later', 'informs', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'missing or slow WireGuard keepalive',
  description: joinParagraphs(
    'Reports two problems with PersistentKeepalive:',
    bulletList(
      joinSentences(
        'Host A sets it to 30 seconds or more, and may be behind NAT.',
        'Foretell suspects NAT if the WireGuard file of host B has no Endpoint for A.',
        'Exactly 30 seconds is only an info.',
      ),
      'A tunnel between two Cassandra nodes has no keepalive.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A host behind NAT may become unreachable until it sends its next packet.',
      'A NAT router can forget a connection after 30 idle seconds.',
    ),
    joinSentences(
      'Keepalives also help without NAT.',
      'After a host restarts, its tunnels come up immediately with keepalives, but take up to 16 seconds without them.',
    ),
  ),
  remedy: 'Set `PersistentKeepalive = 25` in the [Peer] section.',
  sources: [
    'Linux: nf_conntrack_udp_timeout, 30 s, and nf_conntrack_udp_timeout_stream, 120 s',
    'Measured with two nodes behind NAT: keepalive 60 loses 3 of 3 packets, keepalive 25 none',
    'Measured with two nodes: a restart costs 16.1 s without keepalive, 0.0 s with it',
  ],
  supersededBy: [...supersededByUnmatchedPeer, { rule: 'mesh/endpoint-on-neither-side', sharing: 'tunnel' }],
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
PersistentKeepalive = 60
#                     ^^ 💡 warning[mesh/slow-keepalive]: 30 s
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 30
#                     ^^ 💡 info[mesh/slow-keepalive]: 30 s
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
`,
    `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
#^^^^^ 💡 hint[mesh/slow-keepalive]: 16 s
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
`,
  ],
  valid: '#- mesh: 2',
  fixed: { replace: 'PersistentKeepalive = 60', with: 'PersistentKeepalive = 25' },
  *check(mesh) {
    for (const iface of mesh.interfaces) {
      for (const peer of iface.peers) {
        const violation = checkInterval(peer)
        if (violation) yield violation
      }
      const silentPeers = iface.file.linesMayBeElsewhere ? [] : iface.peers.filter(lacksKeepalive)
      if (silentPeers.length > 0) yield reportMissingKeepalives(iface, silentPeers)
    }
  },
})

/** The seconds after which Linux forgets a UDP connection that has had no reply. */
const natTimeout = 30

const findKeepaliveSetting = ({ section }: MeshPeer) =>
  section.settings.findLast(({ key }) => key === 'PersistentKeepalive')

function checkInterval(peer: MeshPeer): Violation | undefined {
  const { remote, iface, reverse } = peer
  const interval = knownValue(peer.section.keepalive)
  const setting = findKeepaliveSetting(peer)
  if (
    !remote ||
    !setting ||
    interval === undefined ||
    interval < natTimeout ||
    reverse?.section.endpoint.kind !== 'absent'
  )
    return undefined

  const terms = getWireGuardTerms(iface.file)
  const [localName, remoteName] = [nameInterface(iface), nameInterface(remote)]

  // An interval that equals the timeout is common, and enough for most routers.
  const isTooSlow = interval > natTimeout
  return {
    span: setting.valueSpan,
    effect: isTooSlow ? 'breaks-later' : 'informs',
    headline: text`Host ${localName} sends a keepalive only every ${interval} s, which may be too slow for NAT`,
    detail: joinTexts(
      'A NAT router can forget an idle connection after 30 s.',
      text`Host ${remoteName} may then be unable to reach ${localName}.`,
    ),
    help: text`On ${localName}, set ${terms.key('PersistentKeepalive')} to \`25\``,
    related: [
      {
        span: reverse.section.header,
        message: msg`no endpoint for host ${formatInterfaceName(iface)}, which may be behind NAT`,
      },
    ],
    entities: [interfaceTunnelEntity(iface, remote)],
    fixes: () => [
      {
        title: `Set ${terms.key('PersistentKeepalive')} to 25`,
        safe: false,
        edits: [replaceSpan(setting.valueSpan, '25')],
      },
    ],
  }
}

/**
 * Checks for a missing keepalive between two Cassandra nodes that both have an Endpoint. If only one side has an
 * Endpoint, mesh/passive-side-cut-off gives a more specific finding.
 */
function lacksKeepalive({ section, iface, remote, endpoint, reverse }: MeshPeer): boolean {
  if (!iface.node || !remote?.node || !endpoint || reverse?.section.endpoint.kind === 'absent') return false
  return section.keepalive.kind === 'absent' || knownValue(section.keepalive) === 0
}

function reportMissingKeepalives(iface: MeshInterface, silentPeers: readonly MeshPeer[]): Violation {
  const terms = getWireGuardTerms(iface.file)
  const [first, ...rest] = silentPeers
  return {
    span: first!.section.header,
    effect: 'tidies',
    headline: text`Node ${nameInterface(iface)} sends no keepalives to this peer`,
    detail: 'After the node restarts, this tunnel may stay down for 16 s.',
    help: text`Set ${code(terms.assign('PersistentKeepalive', 25))}, so that WireGuard connects as soon as it starts`,
    related: rest.map(({ section }) => ({ span: section.header, message: 'this peer also has no keepalive' })),
    entities: [hostEntity(iface)],
    fixes: () => {
      const edits = silentPeers.map(peer => {
        const setting = findKeepaliveSetting(peer)
        return setting
          ? replaceSpan(setting.valueSpan, '25')
          : insertLinesBelow(peer.endpoint!.span, 'PersistentKeepalive = 25')
      })
      return [{ title: `Set ${terms.key('PersistentKeepalive')} to 25`, safe: false, edits }]
    },
  }
}
