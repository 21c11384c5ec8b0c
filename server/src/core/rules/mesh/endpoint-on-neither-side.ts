import { code, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { interfaceTunnelEntity, settingEntity } from '../../model/entity.ts'
import { chooseEndpoint } from '../../model/mesh/endpoint-choice.ts'
import { findListenPort } from '../../model/mesh/endpoint-ports.ts'
import { hasNoEndpoint } from '../../model/mesh/handshakes.ts'
import type { Mesh, MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { formatInterfaceName, mayAddPeersInHooks } from '../../model/mesh/mesh-queries.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { addPeerLinesWithKeepalive, needsKeepalive } from '../shared/peer-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { offerHub } from './hub-advice.ts'
import { downgradeIfPeerUncertain } from './uncertain-peers.ts'

export default defineRule({
  id: 'mesh/endpoint-on-neither-side',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'WireGuard tunnel with no Endpoint on either side',
  description: joinSentences(
    'Reports a tunnel where neither host has an Endpoint for the other.',
    'Without the files of the peers, it warns about a host that has neither a ListenPort nor any Endpoint.',
    'The tunnel is not reported if a hook, such as PostUp, sets an Endpoint.',
  ),
  rationale: joinSentences(
    'The tunnel never comes up, because neither host can send the first packet.',
    "A host learns a peer's address only from Endpoint or from a packet that the peer sends.",
    'A keepalive does not help.',
  ),
  remedy: joinParagraphs(
    'Add an Endpoint on one side:',
    numberedList(
      'Choose a host that can reach the other host without the tunnel.',
      'On the chosen host, add Endpoint and `PersistentKeepalive = 25` to the [Peer] section for the other host.',
    ),
    joinSentences(
      "To use a hub instead, delete this tunnel's [Peer] sections on both hosts, because they take precedence.",
      'The hub must forward packets, as with `net.ipv4.ip_forward = 1`, and both hosts then depend on it.',
    ),
  ),
  errorMessages: ['Destination address required'],
  sources: [
    'Linux: drivers/net/wireguard/device.c, EDESTADDRREQ',
    'Measured with two nodes: with no Endpoint on either side, no packet is sent',
  ],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/endpoint-on-neither-side]: db2
AllowedIPs = 10.20.1.12/32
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
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/endpoint-on-neither-side]: matched by address
AllowedIPs = 10.20.1.12/32
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
    `
#- mesh: 3
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[mesh/endpoint-on-neither-side]: depends on db1
#- db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.13/24
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.0/24
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
`,
  ],
  valid: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
PersistentKeepalive = 25
`,
  fixed: [
    { in: 'db2/wg0.conf', replace: '\n[Peer]\nPublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=\n', with: '' },
    { in: 'db3/wg0.conf', replace: '\n[Peer]\nPublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\n', with: '' },
  ],
  *check(mesh) {
    yield* mesh.interfaces.filter(cannotCallOrBeCalled).map(reportIsolatedInterface)
    for (const { a, b } of mesh.tunnels) {
      if (!hasNoEndpoint(a) || !hasNoEndpoint(b)) continue
      const [localName, remoteName] = [nameInterface(a.iface), nameInterface(b.iface)]
      const terms = getWireGuardTerms(a.iface.file)
      const violation = {
        span: a.section.publicKeySpan ?? a.section.header,
        headline: joinTexts(
          text`The tunnel between ${localName} and ${remoteName} will never come up,`,
          text`because neither has an ${terms.key('Endpoint')}`,
        ),
        help: joinTexts(
          text`Add an ${terms.key('Endpoint')} and ${code(terms.assign('PersistentKeepalive', 25))}`,
          'on the side that can reach the other',
        ),
        related: [
          {
            span: b.section.header,
            message: msg`the ${getWireGuardTerms(b.iface.file).peerSection} for host ${formatInterfaceName(a.iface)}`,
          },
        ],
        entities: [interfaceTunnelEntity(a.iface, b.iface)],
        fixes: () => [...createEndpointFixes(mesh, a), ...createEndpointFixes(mesh, b)].slice(0, 1),
      }
      yield downgradeIfPeerUncertain(offerHub(violation, mesh, a), a, b)
    }
  },
})

/** A rejected line may be a misspelled ListenPort or Endpoint, and has its own finding. */
function cannotCallOrBeCalled(iface: MeshInterface): boolean {
  const { peers, file } = iface
  return (
    peers.length > 0 &&
    peers.every(peer => !peer.remote && hasNoEndpoint(peer)) &&
    findListenPort(iface) === 0 &&
    file.errors.length === 0 &&
    !file.managed?.issues.length &&
    !mayAddPeersInHooks(iface)
  )
}

function reportIsolatedInterface({ file, span }: MeshInterface): Violation {
  const terms = getWireGuardTerms(file)
  return {
    span,
    effect: 'breaks-later',
    atFirstStart: 'stops',
    headline: `No tunnel will come up, because this host has no ${terms.key('ListenPort')} and no ${terms.key('Endpoint')}`,
    detail: 'It knows no address to call, and its peers cannot call a port that changes at every start.',
    help: `Set the ${terms.key('ListenPort')} that the peers call, or add an ${terms.key('Endpoint')} for each peer`,
    entities: [settingEntity(file, 'ListenPort')],
  }
}

/**
 * Creates a fix that adds an Endpoint on one side. The other side still has none, so it depends on a keepalive from
 * this side after a restart.
 */
function createEndpointFixes(mesh: Mesh, meshPeer: MeshPeer): readonly Fix[] {
  const { iface, remote } = meshPeer
  const endpoint = chooseEndpoint(mesh, iface, remote!)
  if (endpoint === undefined) return []
  const edits = addPeerLinesWithKeepalive(meshPeer, [`Endpoint = ${endpoint}`])
  const line = getWireGuardTerms(iface.file).assign('Endpoint', endpoint)
  const title = msg`Add ${line}${needsKeepalive(meshPeer) && ' and a keepalive'} on ${formatInterfaceName(iface)}`
  return [{ title, safe: false, edits }]
}
