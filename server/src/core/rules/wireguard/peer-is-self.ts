import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatIpAddress, getAddressWidth, isSamePrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { peerEntity, settingEntity } from '../../model/entity.ts'
import { findFilePublicKey } from '../../model/mesh/wireguard-keys.ts'
import { isInTemplateBranch } from '../../validation/cassandra-yaml/template-branches.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/peer-is-self',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard peer that is the host itself',
  description: joinParagraphs(
    'Reports a [Peer] section that describes the host itself instead of another host. There are two cases:',
    bulletList("PublicKey is the host's own key.", "AllowedIPs lists the host's own address as a /32 or /128."),
  ),
  rationale: joinSentences(
    "wg silently ignores a [Peer] section that has the host's own public key.",
    "The host's own address has no effect in AllowedIPs, because traffic for it is delivered locally.",
    'The usual cause is a [Peer] section that was copied and not fully edited.',
  ),
  remedy: 'Use the public key and address of the other host, or delete the [Peer] section.',
  sources: [
    'wireguard-go: device/uapi.go',
    'Measured with wireguard-tools 1.0.20210914: own public key as a peer, own address as AllowedIPs',
  ],
  // If two hosts share an address, the other host's section looks like this host's own.
  supersededBy: [{ rule: 'mesh/duplicate-address', sharing: 'peer' }],
  invalid: `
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
AllowedIPs = 10.20.1.11/32
#            ^^^^^^^^^^^^^ warning[wireguard/peer-is-self]: address of this host
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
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
  fixed: {
    replace:
      '[Peer]\nPublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=\nAllowedIPs = 10.20.1.12/32\nEndpoint = 192.0.2.1:51820\nPersistentKeepalive = 25\n',
    with: '',
  },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const terms = getWireGuardTerms(parsed)

    // A template may have a branch for each host, so such a line may be that of the peer.
    const hasOwnKey = !parsed.interface.settings.some(
      ({ key, valueSpan }) => key === 'PrivateKey' && isInTemplateBranch(valueSpan),
    )
    const ownKey = hasOwnKey ? findFilePublicKey(parsed) : undefined
    const addresses = parsed.interface.addresses
      .filter(({ span }) => !isInTemplateBranch(span))
      .map(address => toIpPrefix(address, getAddressWidth(address.family)))

    for (const peer of parsed.peers) {
      if (ownKey !== undefined && peer.publicKey.kind === 'known' && peer.publicKey.value === ownKey) {
        yield {
          span: peer.header,
          effect: 'never-works',
          headline: text`${terms.program} will ignore this peer because it has the public key of this host`,
          help: text`Use the public key of the other host, or delete the ${terms.peerSection}`,
          entities: [settingEntity(parsed, 'PublicKey')],
          fixes: () => [{ title: `Delete the ${terms.peerSection}`, safe: false, edits: [deleteLines(peer.block)] }],
        }
        continue
      }
      if (addresses.length === 0) continue
      for (const prefix of peer.allowedIps)
        if (
          prefix.length === getAddressWidth(prefix.family) &&
          addresses.some(address => isSamePrefix(address, prefix))
        )
          yield {
            span: prefix.span,
            effect: 'breaks-later',
            headline: text`${formatIpAddress(prefix)} is the address of this host, not of the peer`,
            help: `Use the address of the peer in ${terms.key('AllowedIPs')}`,
            entities: [settingEntity(parsed, 'AllowedIPs')],
            relatedEntities: [peerEntity(parsed, peer)],
          }
    }
  },
})
