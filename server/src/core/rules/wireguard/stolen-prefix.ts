import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import {
  formatIpAddress,
  formatIpPrefix,
  getAddressWidth,
  getIpPrefixMapKey,
  hasHostBits,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { ipPrefixEntity, peerEntity } from '../../model/entity.ts'
import { formatPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { knownValue } from '../../source/fact.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { ParsedWireGuard, WireGuardPeer, WireGuardPrefix } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Fix, type FixContext, type Violation } from '../rule.ts'
import { deleteLines, getLineNumber, replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms, type WireGuardTerms } from '../wireguard-terms.ts'
import { identifyPeer } from './peer-identity.ts'

export default defineRule({
  id: 'wireguard/stolen-prefix',
  scope: 'file',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'same AllowedIPs range on several WireGuard peers',
  description: joinSentences(
    'Reports an address range that is in the AllowedIPs of more than one peer in the same file.',
    'For example, `10.0.0.2/24` and `10.0.0.3/24` conflict, because both mean the network 10.0.0.0/24.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Only one peer can send and receive traffic for an AllowedIPs range.',
      'The other peers that list the range get none of that traffic.',
    ),
    'wg chooses the last peer in the file. systemd-networkd and netplan choose the first.',
  ),
  remedy: joinParagraphs(
    'Give each peer its own AllowedIPs ranges. For a single host, use its address with `/32` (`/128` for IPv6).',
    joinSentences(
      'Listing one range for two gateways does not provide failover.',
      'For failover, run a routing protocol over two interfaces.',
    ),
  ),
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'Measured with three nodes: the same prefix on two peers, two gateways with one summary',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.0.0/16
#            ^^^^^^^^^^^^ error[wireguard/stolen-prefix]: 10.20.0.0/16
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.0.0/16
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24

# db2
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/24
#            ^^^^^^^^^^^^^ 💡 error[wireguard/stolen-prefix]

# db3
[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/24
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

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  fixed: [
    { replace: 'AllowedIPs = 10.20.1.12/24', with: 'AllowedIPs = 10.20.1.12/32' },
    { replace: 'AllowedIPs = 10.20.1.13/24', with: 'AllowedIPs = 10.20.1.13/32' },
  ],
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return
    for (const claims of groupClaimsByPrefix(parsed)) if (claims.length > 1) yield reportConflict(parsed, claims)
  },
})

interface PrefixClaim {
  readonly peer: WireGuardPeer
  readonly prefix: WireGuardPrefix
}

/** Groups peers by masked prefix, in file order and with each peer once. */
function groupClaimsByPrefix({ peers }: ParsedWireGuard): Iterable<readonly PrefixClaim[]> {
  const claimsByPrefix = new Map<string | number, Map<string | WireGuardPeer, PrefixClaim>>()
  for (const peer of peers) {
    if (peer.publicKey.kind === 'absent') continue
    const identity = identifyPeer(peer)

    for (const prefix of peer.allowedIps) {
      const key = getIpPrefixMapKey(toIpPrefix(prefix, prefix.length))
      const claimsByPeer = claimsByPrefix.get(key) ?? new Map<string | WireGuardPeer, PrefixClaim>()
      claimsByPrefix.set(key, claimsByPeer)
      if (!claimsByPeer.has(identity)) claimsByPeer.set(identity, { peer, prefix })
    }
  }
  return [...claimsByPrefix.values()].map(claimsByPeer => [...claimsByPeer.values()])
}

function reportConflict(parsed: ParsedWireGuard, claims: readonly PrefixClaim[]): Violation {
  const [first, winner] = [claims[0]!, claims.at(-1)!]
  const prefix = formatIpPrefix(toIpPrefix(first.prefix, first.prefix.length))
  const hostClaims = claims.filter(claim => hasHostBits(claim.prefix))
  const span = (hostClaims[0] ?? first).prefix.span
  const listNames = (subset: readonly PrefixClaim[]) => subset.map(claim => formatPeerName(claim.peer))
  const terms = getWireGuardTerms(parsed)
  const losers = claims.slice(0, -1)

  return {
    span,
    headline:
      hostClaims.length > 0
        ? joinSentences(
            msg`${terms.program} interprets ${hostClaims.map(claim => claim.prefix.text)} as ${prefix},`,
            'which only one peer can have',
          )
        : msg`Range ${prefix} is in the ${terms.key('AllowedIPs')} of peers ${listNames(claims)}, but only one gets it`,
    detail: joinSentences(
      `${terms.program} assigns this range only to the ${parsed.managed ? 'first' : 'last'} peer,`,
      msg`${formatPeerName(winner.peer)}, so ${listNames(losers)} will get no traffic for it.`,
    ),
    help:
      hostClaims.length > 0
        ? `For a single host, use \`/${getAddressWidth(first.prefix.family)}\``
        : `Keep ${prefix} only for the peer that it belongs to, and give each peer its own range`,
    related: claims
      .filter(claim => claim.prefix.span !== span)
      .map(claim => ({
        span: claim.prefix.span,
        message:
          claim === winner ? 'this peer gets the traffic for the range' : `the same ${terms.key('AllowedIPs')} range`,
      })),
    entities: [ipPrefixEntity(parsed, prefix)],
    ...(hostClaims.length > 0 ? { cause: 'host bits' } : {}),
    relatedEntities: claims.map(({ peer }) => peerEntity(parsed, peer)),
    fixes: context =>
      hostClaims.length >= losers.length
        ? [buildSingleAddressFix(hostClaims, terms)]
        : [...buildOwnAddressFixes(claims, context, terms), ...buildRemovalFixes(claims, context, terms)],
  }
}

function formatPeerName({ name, publicKey, endpoint, header }: WireGuardPeer): string {
  if (name !== undefined) return name
  if (publicKey.kind === 'known') return formatPublicKey(publicKey.value)
  return knownValue(endpoint)?.host ?? `(line ${getLineNumber(header)})`
}

function buildSingleAddressFix(hostClaims: readonly PrefixClaim[], terms: WireGuardTerms): Fix {
  return {
    title:
      hostClaims.length === 1
        ? `Narrow the ${terms.key('AllowedIPs')} range to a single address`
        : `Narrow each peer's ${terms.key('AllowedIPs')} range to a single address`,
    safe: false,
    edits: hostClaims.map(({ prefix }) =>
      replaceSpan(prefix.span, `${formatIpAddress(prefix)}/${getAddressWidth(prefix.family)}`),
    ),
  }
}

/** Corrects a copied [Peer] section, which still has the address of the peer that it was copied from. */
function buildOwnAddressFixes(
  claims: readonly PrefixClaim[],
  { findRemoteInterface }: FixContext,
  terms: WireGuardTerms,
): readonly Fix[] {
  const { prefix: shared } = claims[0]!
  if (shared.length !== getAddressWidth(shared.family)) return []
  const edits: TextEdit[] = []
  for (const { peer, prefix } of claims) {
    const addresses = (findRemoteInterface(peer)?.addresses ?? [])
      .filter(({ address }) => address.family === shared.family)
      .map(({ address }) => formatIpAddress(address))
    if (addresses.includes(formatIpAddress(shared))) continue
    if (addresses.length !== 1 || peer.allowedIps.some(other => formatIpAddress(other) === addresses[0])) return []
    edits.push(replaceSpan(prefix.span, `${addresses[0]}/${shared.length}`))
  }
  if (edits.length < claims.length - 1) return []
  const title =
    edits.length === 1
      ? `Use the peer's own address, ${edits[0]!.newText}, in ${terms.key('AllowedIPs')}`
      : `Use each peer's own address in ${terms.key('AllowedIPs')}`
  return [{ title, safe: false, edits }]
}

/** Offers to keep the range for one peer, if the others have further ranges. A host's own address stays with it. */
function buildRemovalFixes(
  claims: readonly PrefixClaim[],
  { findRemoteInterface }: FixContext,
  terms: WireGuardTerms,
): readonly Fix[] {
  const isOwn = ({ peer, prefix }: PrefixClaim) =>
    findRemoteInterface(peer)?.addresses.some(({ address }) => formatIpAddress(address) === formatIpAddress(prefix))
  const owners = claims.filter(isOwn)
  return (owners.length > 0 ? owners : claims).slice(0, maxRemovalFixes).flatMap(kept => {
    const edits = claims.filter(claim => claim !== kept).map(removeListItem)
    const title = `Keep ${kept.prefix.text} only in the ${terms.key('AllowedIPs')} of ${formatPeerName(kept.peer)}`
    return edits.every(edit => edit !== undefined) ? { title, safe: false, edits } : []
  })
}

const maxRemovalFixes = 4

/** Removes an entry with its separator, or with its line. A peer's only entry and quoted entries in a line stay. */
function removeListItem({ peer, prefix }: PrefixClaim): TextEdit | undefined {
  if (peer.allowedIps.length === 1) return undefined
  const { file, start, end } = prefix.span
  const index = peer.allowedIps.indexOf(prefix)
  const [previous, next] = [peer.allowedIps[index - 1]?.span, peer.allowedIps[index + 1]?.span]
  const isOnSameLine = (other: Span | undefined): other is Span =>
    other !== undefined && getLineNumber(other) === getLineNumber(prefix.span)
  const remove = (from: number, to: number, separator: string) =>
    ['', ','].includes(separator.trim()) ? replaceSpan(createSpan(file, from, to), '') : undefined
  if (isOnSameLine(next)) return remove(start, next.start, file.text.slice(end, next.start))
  if (isOnSameLine(previous)) return remove(previous.end, end, file.text.slice(previous.end, start))
  const edit = deleteLines(prefix.span)
  return ['[', ']'].some(bracket => getSpanText(edit.span).includes(bracket)) ? undefined : edit
}
