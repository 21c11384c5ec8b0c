/** Reports an all-zero key, which WireGuard treats as no key. */

import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

const allZeroKey = `${'A'.repeat(43)}=`

export default defineRule({
  id: 'wireguard/dead-key',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard key of zeros',
  rationale: joinSentences(
    'wg takes a key of zeros for none: an interface or a peer with it never completes a handshake,',
    'and a preshared key of zeros protects nothing.',
  ),
  remedy: 'Make a key with `wg genkey` or `wg genpsk`.',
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
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[wireguard/dead-key]: means none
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
    const { privateKey } = parsed.interface
    if (privateKey.kind === 'known' && privateKey.value.isZero)
      yield {
        span: privateKey.value.span,
        effect: 'never-works',
        message: 'A PrivateKey of zeros means none: no handshake ever completes. Make one with `wg genkey`.',
        entities: [settingEntity(parsed, 'PrivateKey')],
      }
    for (const { publicKey, publicKeySpan, presharedKey } of parsed.peers) {
      if (publicKey.kind === 'known' && publicKey.value === allZeroKey && publicKeySpan)
        yield {
          span: publicKeySpan,
          effect: 'never-works',
          message: 'A PublicKey of zeros is nobody’s: no handshake ever completes. Write the key of the peer.',
          entities: [settingEntity(parsed, 'PublicKey')],
        }
      if (presharedKey.kind === 'known' && presharedKey.value.isZero)
        yield {
          span: presharedKey.value.span,
          effect: 'breaks-later',
          message: 'A PresharedKey of zeros means none. Make one with `wg genpsk`, or delete the line.',
          entities: [settingEntity(parsed, 'PresharedKey')],
        }
    }
  },
})
