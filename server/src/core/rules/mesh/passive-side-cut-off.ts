/**
 * Reports a tunnel that only one side can initiate, if that side sends no keepalives.
 *
 * After a restart, the side without an Endpoint must wait until the initiator has traffic to send.
 */

import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import type { MeshPeer, MeshTunnel } from '../../model/mesh/mesh.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Fix } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { insertLinesBelow, replaceSpan } from '../shared/line-edits.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/passive-side-cut-off',
  scope: 'mesh',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'WireGuard tunnel with an Endpoint on one side and no keepalive',
  description: 'Reports a tunnel where only one side has an Endpoint, and that side sends no keepalives.',
  rationale: joinParagraphs(
    joinSentences(
      "If host A has no Endpoint for host B, it learns B's address only when B sends a packet.",
      'After A restarts, it cannot use the tunnel until B sends one.',
      'The same happens if B is behind NAT, and its router forgets the idle connection.',
    ),
    'With PersistentKeepalive on B, the wait is short.',
  ),
  remedy: joinSentences(
    'Add `PersistentKeepalive = 25` to the [Peer] section that has the Endpoint line.',
    'Alternatively, set an Endpoint on both sides.',
  ),
  sources: [
    'Measured with two nodes: with one Endpoint, 0 of 3 packets arrive; with a keepalive, a restart costs 0.0 s',
  ],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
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
Endpoint = 192.0.2.2:51820
#          ^^^^^^^^^^^^^^^ 💡 warning[mesh/passive-side-cut-off]: db2
#- dc1/db2/wg0.conf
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
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
#          ^^^^^^^^^^^^^^^ 💡 info[mesh/passive-side-cut-off]: db2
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
  ],
  valid: `
#- mesh: 2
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
  fixed: { replace: 'Endpoint = 192.0.2.2:51820\n', with: 'Endpoint = 192.0.2.2:51820\nPersistentKeepalive = 25\n' },
  *check(mesh) {
    for (const tunnel of mesh.tunnels) {
      const initiator = findSoleInitiator(tunnel)
      if (!initiator || !hasNoKeepalive(initiator) || initiator.iface.file.linesMayBeElsewhere) continue

      const passive = initiator.reverse!
      const [initiatorName, passiveName] = [nameInterface(initiator.iface), nameInterface(passive.iface)]
      const terms = getWireGuardTerms(initiator.iface.file)
      yield {
        span: initiator.endpoint!.span,
        effect: initiator.iface.node || passive.iface.node ? 'breaks-later' : 'informs',
        headline: joinTexts(
          text`Host ${initiatorName} sends no keepalive,`,
          text`so ${passiveName} cannot reach it after a restart or a NAT timeout`,
        ),
        detail: text`Host ${passiveName} has no ${terms.key('Endpoint')} for host ${initiatorName}, and must wait for a packet from it.`,
        help: joinTexts(
          text`On ${initiatorName}, set ${code(terms.assign('PersistentKeepalive', 25))}`,
          text`in the ${terms.peerSection} for ${passiveName}`,
        ),
        related: [
          {
            span: passive.section.header,
            message: msg`no endpoint for host ${formatInterfaceName(initiator.iface)} here`,
          },
        ],
        entities: [interfaceTunnelEntity(initiator.iface, passive.iface)],
        fixes: () => [createKeepaliveFix(initiator)],
      }
    }
  },
})

function findSoleInitiator({ a, b }: MeshTunnel): MeshPeer | undefined {
  if (a.endpoint && b.section.endpoint.kind === 'absent') return a
  return b.endpoint && a.section.endpoint.kind === 'absent' ? b : undefined
}

function hasNoKeepalive({ section }: MeshPeer): boolean {
  return section.keepalive.kind === 'absent' || knownValue(section.keepalive) === 0
}

function createKeepaliveFix({ iface, section, endpoint }: MeshPeer): Fix {
  const terms = getWireGuardTerms(iface.file)
  const setting = section.settings.findLast(({ key }) => key === 'PersistentKeepalive')
  const edit = setting
    ? replaceSpan(setting.valueSpan, '25')
    : insertLinesBelow(endpoint!.span, 'PersistentKeepalive = 25')
  return { title: `Set ${terms.key('PersistentKeepalive')} to 25`, safe: false, edits: [edit] }
}
