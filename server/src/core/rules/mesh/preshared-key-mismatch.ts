import { joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { interfaceTunnelEntity } from '../../model/entity.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { doPresharedKeysMatch, findPresharedKeySpan } from '../../model/mesh/wireguard-keys.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { downgradeIfPeerUncertain } from './uncertain-peers.ts'

export default defineRule({
  id: 'mesh/preshared-key-mismatch',
  scope: 'mesh',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  title: 'mismatched WireGuard preshared keys',
  description: joinSentences(
    'Reports a tunnel that has different preshared keys on its two sides, or a preshared key on only one side.',
    'A stand-in, such as `REDACTED`, counts as a key.',
  ),
  rationale: joinSentences(
    'The tunnel never comes up, and neither side reports the reason.',
    'The handshake completes only if both sides use the same preshared key, or both use none.',
  ),
  remedy: 'Set the same PresharedKey on both sides, or remove it from both.',
  errorMessages: ['Received invalid response message'],
  sources: [
    'Measured with two nodes: a preshared key on one side, "Received invalid response message" only in the debug log',
  ],
  supersededBy: supersededByUnmatchedPeer,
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
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
PresharedKey = foretellExampleKeyOfDb4///////////////////A=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/preshared-key-mismatch]: db2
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
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
PresharedKey = foretellExampleKeyOfDb4///////////////////A=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[mesh/preshared-key-mismatch]: matched by address
#- dc1/db2/wg0.conf
[Interface]
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  ],
  valid: '#- mesh: 2',
  *check(mesh) {
    for (const { a, b } of mesh.tunnels) {
      if ([a, b].some(({ iface }) => iface.file.linesMayBeElsewhere) || doPresharedKeysMatch(a, b) !== false) continue

      const [offender, other] = findPresharedKeySpan(b) ? [b, a] : [a, b]
      const [localName, remoteName] = [nameInterface(offender.iface), nameInterface(other.iface)]
      yield downgradeIfPeerUncertain(
        {
          span: findPresharedKeySpan(offender) ?? offender.section.header,
          headline: findPresharedKeySpan(other)
            ? joinTexts(
                text`The tunnel between ${localName} and ${remoteName} will never come up,`,
                'because their preshared keys differ',
              )
            : joinTexts(
                text`The tunnel between ${localName} and ${remoteName} will never come up,`,
                text`because only ${localName} has a preshared key`,
              ),
          help: text`Set the same ${getWireGuardTerms(offender.iface.file).noun('PresharedKey')} on both sides`,
          related: [
            {
              span: findPresharedKeySpan(other) ?? other.section.header,
              message: joinSentences(
                msg`the ${getWireGuardTerms(other.iface.file).peerSection}`,
                msg`on host ${formatInterfaceName(other.iface)}`,
              ),
            },
          ],
          entities: [interfaceTunnelEntity(a.iface, b.iface)],
        },
        a,
        b,
      )
    }
  },
})
