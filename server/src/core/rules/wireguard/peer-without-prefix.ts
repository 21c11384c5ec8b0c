import { memoize } from '../../cache/memoize.ts'
import { joinSentences } from '../../format/message-template.ts'
import { getAddressWidth, prefixContains, toIpPrefix } from '../../ip/ip-network.ts'
import { peerEntity, settingEntity } from '../../model/entity.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Violation } from '../rule.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/peer-without-prefix',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard peer without AllowedIPs',
  description: 'Reports a [Peer] section that has no AllowedIPs.',
  rationale: joinSentences(
    'A peer without AllowedIPs carries no traffic, although it completes its handshake and looks healthy in `wg show`.',
    'AllowedIPs lists the only addresses that WireGuard routes to a peer and accepts from it.',
  ),
  remedy: joinSentences(
    'Set AllowedIPs to the address of the peer, followed by `/32` (`/128` for IPv6).',
    'Also list any networks behind the peer.',
    'If the two hosts reach each other only through a hub, delete the section instead, because a `/32` would bypass the hub.',
  ),
  sources: ['Measured with three nodes: a peer without AllowedIPs'],
  // These name the peer only if they advise deleting it, which they decide from the files of both hosts.
  supersededBy: [
    { rule: 'mesh/endpoint-on-neither-side', sharing: 'peer' },
    { rule: 'mesh/one-sided-peer', sharing: 'peer' },
    { rule: 'mesh/wrong-endpoint-port', sharing: 'peer', minSeverity: 'warning' },
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
#^^^^^ error[wireguard/peer-without-prefix]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- wg0.conf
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
#^^^^^ warning[wireguard/peer-without-prefix]: Delete
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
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
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return
    const terms = getWireGuardTerms(parsed)
    const errorOffsets = new Set(parsed.errors.map(({ span }) => span.start))
    for (const peer of parsed.peers) {
      if (
        peer.publicKey.kind !== 'known' ||
        peer.allowedIps.length > 0 ||
        peer.allowedIpsUnknown ||
        peer.settings.some(({ key }) => key === 'AllowedIPs')
      )
        continue
      // Another rule reports a misspelled AllowedIPs.
      if ([...errorOffsets].some(start => start > peer.header.start && start < peer.block.end + 200)) continue
      yield {
        span: peer.header,
        headline: `This peer has no ${terms.key('AllowedIPs')}, so its tunnel will come up but carry no traffic`,
        help: joinSentences(
          `Set ${terms.key('AllowedIPs')} to the address of the peer with \`/32\`,`,
          'and any networks behind the peer',
        ),
        helpVersusFix: 'vaguer',
        ...(hasHub(parsed) && adviseSpoke(parsed, peer)),
        entities: [settingEntity(parsed, 'AllowedIPs')],
        relatedEntities: [peerEntity(parsed, peer)],
      }
    }
  },
})

/** Checks whether the host calls a peer that covers its whole tunnel network, and so the address of any other peer. */
const hasHub = memoize(({ peers, interface: { addresses } }: ParsedWireGuard): boolean =>
  peers.some(
    ({ endpoint, allowedIps }) =>
      endpoint.kind !== 'absent' &&
      allowedIps.some(
        entry =>
          entry.length < getAddressWidth(entry.family) &&
          addresses.some(own => prefixContains(toIpPrefix(entry, entry.length), own)),
      ),
  ),
)

/** A `/32` takes the traffic away from the hub, which breaks the route unless the direct tunnel works both ways. */
function adviseSpoke(parsed: ParsedWireGuard, peer: WireGuardPeer): Partial<Violation> {
  const terms = getWireGuardTerms(parsed)
  const deletion = `this ${terms.peerSection}, and the one for this host in the file of the peer`
  const cost = 'Their traffic then depends on the hub, which must forward it'
  const headline = `This peer has no ${terms.key('AllowedIPs')}, so its traffic goes to the hub instead`

  const { listenPort } = parsed.interface
  if (peer.endpoint.kind === 'absent' && listenPort.kind === 'absent')
    return {
      effect: 'breaks-later',
      headline,
      detail: `No direct tunnel can come up, because this host has no ${terms.key('ListenPort')} and does not call the peer.`,
      help: `Delete ${deletion}. ${cost}`,
    }

  return {
    headline,
    help: joinSentences(
      `If one of the two can call the other, put each one's address with \`/32\` in the ${terms.key('AllowedIPs')} of the other.`,
      `Otherwise delete ${deletion}. ${cost}`,
    ),
  }
}
