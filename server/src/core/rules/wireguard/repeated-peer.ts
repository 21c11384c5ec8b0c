import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatIpAddress, getAddressWidth } from '../../ip/ip-network.ts'
import { peerEntity } from '../../model/entity.ts'
import { formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'
import type { WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule } from '../rule.ts'
import { deleteLines, getLineNumber, insertLinesBelow } from '../shared/line-edits.ts'
import { getWireGuardTerms, type WireGuardTerms } from '../wireguard-terms.ts'
import { identifyPeer } from './peer-identity.ts'

export default defineRule({
  id: 'wireguard/repeated-peer',
  scope: 'file',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'WireGuard peer with two [Peer] sections',
  description:
    'Reports two [Peer] sections in one file that have the same PublicKey, or unknown keys and the same Endpoint.',
  rationale: joinParagraphs(
    'One section loses its AllowedIPs, because two [Peer] sections with the same PublicKey count as one peer.',
    joinSentences(
      'wg uses only the AllowedIPs of the last section, even if that section has no AllowedIPs.',
      'The last Endpoint also wins.',
    ),
    'With systemd-networkd and netplan, the first section wins.',
  ),
  remedy: 'If the sections are for two hosts, give each the public key of its own host. Otherwise, merge them.',
  sources: ['Measured with wireguard-tools 1.0.20210914: the same PublicKey in two [Peer] sections'],
  invalid: `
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

[Peer]
#^^^^^ 💡 error[wireguard/repeated-peer]: replaces
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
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
  fixed: [
    {
      replace:
        '[Peer]\nPublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\nAllowedIPs = 10.20.1.12/32\nEndpoint = 192.0.2.2:51820\nPersistentKeepalive = 25\n',
      with: '',
    },
    { replace: 'PersistentKeepalive = 25\n', with: 'PersistentKeepalive = 25\nAllowedIPs = 10.20.1.12/32\n' },
  ],
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return

    const terms = getWireGuardTerms(parsed)
    const peersByKey = new Map<string | WireGuardPeer, WireGuardPeer>()
    for (const peer of parsed.peers) {
      const earlier = peersByKey.get(identifyPeer(peer))
      peersByKey.set(identifyPeer(peer), peer)
      const key = knownValue(peer.publicKey)
      // A template that writes a section twice loses nothing.
      if (!earlier || (key === undefined && listLostPrefixes(earlier, peer).length === 0)) continue

      const order = parsed.managed ? 'later' : 'earlier'
      const isCopy = areForDifferentHosts(earlier, peer)
      yield {
        span: peer.header,
        headline: joinSentences(
          `This ${terms.peerSection} has the same ${key === undefined ? 'endpoint' : 'public key'} as the one`,
          `on line ${getLineNumber(earlier.header)}`,
        ),
        detail: joinSentences(
          `Both are for ${key === undefined ? 'one peer' : formatPublicKey(key)},`,
          `so this one replaces the ${terms.key('AllowedIPs')} and ${terms.key('Endpoint')} of the other.`,
        ),
        help: isCopy
          ? 'Correct the public key of one of them, because their addresses suggest two hosts'
          : `Merge the two ${terms.peerSections}, or correct the key if they are for two hosts`,
        related: [{ span: earlier.header, message: `the ${order} ${terms.peerSection} with this key` }],
        entities: [peerEntity(parsed, peer)],
        fixes: () => (isCopy ? [] : buildMergeFix(earlier, peer, terms)),
      }
    }
  },
})

/** Compares the endpoints, or else the single addresses. A merge would leave one host without a peer. */
function areForDifferentHosts(a: WireGuardPeer, b: WireGuardPeer): boolean {
  const [first, second] = [a, b].map(({ allowedIps }) =>
    allowedIps.filter(({ length, family }) => length === getAddressWidth(family)),
  )
  const addresses = new Set(first!.map(formatIpAddress))
  if (second!.some(address => addresses.has(formatIpAddress(address)))) return false
  const [from, to] = [knownValue(a.endpoint), knownValue(b.endpoint)]
  return from && to
    ? from.host !== to.host || from.port !== to.port
    : second!.some(({ family }) => family === first![0]?.family)
}

const listLostPrefixes = (earlier: WireGuardPeer, later: WireGuardPeer) =>
  earlier.allowedIps.filter(
    prefix => !later.allowedIps.some(other => getSpanText(other.span) === getSpanText(prefix.span)),
  )

/** Builds a fix that keeps the later section and adds the earlier section's prefixes to it. */
function buildMergeFix(earlier: WireGuardPeer, later: WireGuardPeer, terms: WireGuardTerms) {
  const missing = listLostPrefixes(earlier, later)
  const anchor = later.settings.at(-1)?.lineSpan ?? later.header
  const added =
    missing.length > 0
      ? [insertLinesBelow(anchor, `AllowedIPs = ${missing.map(prefix => prefix.text).join(', ')}`)]
      : []
  return [{ title: `Merge the two ${terms.peerSections}`, safe: false, edits: [deleteLines(earlier.block), ...added] }]
}
