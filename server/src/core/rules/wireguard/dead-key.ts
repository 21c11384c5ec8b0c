/** Keys of zeros, which mean none. */

import { sentences } from '../../format/say.ts'
import { settingIn } from '../../model/thing.ts'
import { rule } from '../rule.ts'

const zeros = `${'A'.repeat(43)}=`

export default rule({
  id: 'wireguard/dead-key',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard key of zeros',
  why: sentences(
    'wg takes a key of zeros for none: an interface or a peer with it never completes a handshake,',
    'and a preshared key of zeros protects nothing.',
  ),
  remedy: 'Make a key with `wg genkey` or `wg genpsk`.',
  sources: ['Measured with wireguard-tools 1.0.20210914: all-zero PrivateKey, PublicKey and PresharedKey'],
  bad: `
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
  alsoBad: [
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
  good: `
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
    if (privateKey.kind === 'known' && privateKey.value.zero)
      yield {
        at: privateKey.value.span,
        effect: 'never-works',
        message: 'A PrivateKey of zeros means none: no handshake ever completes. Make one with `wg genkey`.',
        about: [settingIn(parsed, 'PrivateKey')],
      }
    for (const { publicKey, publicKeySpan, presharedKey } of parsed.peers) {
      if (publicKey.kind === 'known' && publicKey.value === zeros && publicKeySpan)
        yield {
          at: publicKeySpan,
          effect: 'never-works',
          message: 'A PublicKey of zeros is nobody’s: no handshake ever completes. Write the key of the peer.',
          about: [settingIn(parsed, 'PublicKey')],
        }
      if (presharedKey.kind === 'known' && presharedKey.value.zero)
        yield {
          at: presharedKey.value.span,
          effect: 'breaks-later',
          message: 'A PresharedKey of zeros means none. Make one with `wg genpsk`, or delete the line.',
          about: [settingIn(parsed, 'PresharedKey')],
        }
    }
  },
})
