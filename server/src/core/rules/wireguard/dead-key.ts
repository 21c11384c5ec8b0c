import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { allZeroKey } from '../../model/mesh/handshakes.ts'
import { defineRule } from '../rule.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/dead-key',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'all-zero WireGuard key',
  description: 'Reports a PrivateKey, PublicKey or PresharedKey that consists only of zero bytes.',
  rationale: joinParagraphs(
    joinSentences(
      'With an all-zero PrivateKey or PublicKey, the handshake never completes.',
      'An all-zero PresharedKey adds no protection.',
    ),
    'wg treats an all-zero PrivateKey or PresharedKey as no key. An all-zero PublicKey belongs to no host.',
  ),
  remedy: joinParagraphs(
    'Replace the all-zero key:',
    bulletList(
      'PrivateKey: generate a key with `wg genkey`, and set its public key on the peers.',
      'PresharedKey: generate a key with `wg genpsk`, and set it on both sides of the tunnel.',
      'PublicKey: use the public key of the peer.',
    ),
  ),
  sources: ['Measured with wireguard-tools 1.0.20210914: all-zero PrivateKey, PublicKey and PresharedKey'],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[wireguard/dead-key]
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- wg0.conf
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
PresharedKey = AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[wireguard/dead-key]: treats as no key
`,
  ],
  valid: `
#- wg0.conf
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
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const { noun, program } = getWireGuardTerms(parsed)

    const { privateKey } = parsed.interface
    if (privateKey.kind === 'known' && privateKey.value.isZero)
      yield {
        span: privateKey.value.span,
        effect: 'never-works',
        headline: text`This ${noun('PrivateKey')} is all zeros, which ${program} treats as no key`,
        detail: 'No handshake will complete.',
        help: 'Generate a key with `wg genkey`',
        entities: [settingEntity(parsed, 'PrivateKey')],
      }

    for (const { publicKey, publicKeySpan, presharedKey } of parsed.peers) {
      if (publicKey.kind === 'known' && publicKey.value === allZeroKey && publicKeySpan)
        yield {
          span: publicKeySpan,
          effect: 'never-works',
          headline: text`This ${noun('PublicKey')} is all zeros and belongs to no host`,
          detail: 'No handshake will complete.',
          help: 'Use the public key of the peer',
          entities: [settingEntity(parsed, 'PublicKey')],
        }

      if (presharedKey.kind === 'known' && presharedKey.value.isZero)
        yield {
          span: presharedKey.value.span,
          effect: 'breaks-later',
          headline: text`This ${noun('PresharedKey')} is all zeros, which ${program} treats as no key`,
          help: 'Generate a key with `wg genpsk` and set it on both sides of the tunnel, or delete the line',
          entities: [settingEntity(parsed, 'PresharedKey')],
        }
    }
  },
})
