/** A block that is this host's own: by its key, or by the address in AllowedIPs. */

import { say, sentences } from '../../format/say.ts'
import { prefixOf, samePrefix, showAddress, widthOf } from '../../ip/ip-network.ts'
import { publicKeyOfFile } from '../../model/mesh/wireguard-keys.ts'
import { peerOf, settingIn } from '../../model/thing.ts'
import { deleteLines } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'wireguard/peer-is-self',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard peer that is the host itself',
  why: sentences(
    'A block whose key is the public half of the file’s own PrivateKey is dropped without a word.',
    'An own address in AllowedIPs is dead, too: it is delivered here,',
    'and shows that a block was copied and not finished.',
  ),
  remedy: 'Delete the block, or write the other host’s key and address.',
  sources: [
    'wireguard-go: device/uapi.go',
    'Measured with wireguard-tools 1.0.20210914: own public key as a peer, own address as AllowedIPs',
  ],
  // An address on two hosts makes the block of the other look like an own one.
  yieldsTo: [{ rule: 'mesh/duplicate-address', sharing: 'peer' }],
  bad: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
#^^^^^ 💡 error[wireguard/peer-is-self]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.1:51820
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
AllowedIPs = 10.20.1.11/32
#            ^^^^^^^^^^^^^ warning[wireguard/peer-is-self]: this host itself
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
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
    const own = publicKeyOfFile(parsed)
    const addresses = parsed.interface.addresses.map(address => prefixOf(address, widthOf(address.family)))
    for (const peer of parsed.peers) {
      if (own !== undefined && peer.publicKey.kind === 'known' && peer.publicKey.value === own) {
        yield {
          at: peer.header,
          effect: 'never-works',
          message: sentences(
            'wg ignores this peer: it has the key of this host itself.',
            'Write the public key of the other host, or delete the block.',
          ),
          about: [settingIn(parsed, 'PublicKey')],
          fixes: () => [{ title: 'Delete the block', safe: false, edits: [deleteLines(peer.block)] }],
        }
        continue
      }
      if (addresses.length === 0) continue
      for (const prefix of peer.allowedIps)
        if (prefix.length === widthOf(prefix.family) && addresses.some(address => samePrefix(address, prefix)))
          yield {
            at: prefix.span,
            effect: 'breaks-later',
            message: say`${showAddress(prefix)} is the Address of this host itself. Write the address of the peer.`,
            about: [settingIn(parsed, 'AllowedIPs')],
            concerns: [peerOf(parsed, peer)],
          }
    }
  },
})
