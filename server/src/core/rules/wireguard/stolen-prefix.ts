/** One prefix on several peers: the last one takes it. */

import { say, sentences } from '../../format/say.ts'
import { hasHostBits, prefixKey, prefixOf, showAddress, showPrefix, widthOf } from '../../ip/ip-network.ts'
import { showPublicKey } from '../../model/mesh/wireguard-keys.ts'
import { peerOf, prefixIn } from '../../model/thing.ts'
import type { ParsedWireGuard, WireGuardPeer, WrittenPrefix } from '../../syntax/wireguard/file.ts'
import { replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'

export default rule({
  id: 'wireguard/stolen-prefix',
  scope: 'file',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard prefix on several peers',
  why: sentences(
    'wg gives a prefix to one peer: the last of the file that lists it.',
    'Nothing is sent to the others for it, and what they send from it is dropped.',
    'Prefixes are compared after the host bits are cut off: 10.0.0.2/24 and 10.0.0.3/24 are the same.',
  ),
  remedy: sentences(
    'Give each peer prefixes of its own: for a single host its address with /32 (IPv6: /128).',
    'Two gateways cannot stand in for each other this way; use a routing protocol over two interfaces.',
  ),
  sources: [
    'Linux: drivers/net/wireguard/allowedips.c',
    'Measured with three nodes: the same prefix on two peers, two gateways with one summary',
  ],
  bad: `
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

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return
    for (const holders of holdersOfPrefixes(parsed)) if (holders.length > 1) yield stolen(parsed, holders)
  },
})

interface Holder {
  readonly peer: WireGuardPeer
  readonly prefix: WrittenPrefix
}

/** By masked prefix the peers that list it, in file order, each once. Unfinished keys may turn out to be one. */
function holdersOfPrefixes({ peers }: ParsedWireGuard): Iterable<readonly Holder[]> {
  const holders = new Map<string | number, Map<string, Holder>>()
  for (const peer of peers) {
    if (peer.publicKey.kind !== 'known') continue
    for (const prefix of peer.allowedIps) {
      const key = prefixKey(prefixOf(prefix, prefix.length))
      const there = holders.get(key) ?? new Map<string, Holder>()
      holders.set(key, there)
      if (!there.has(peer.publicKey.value)) there.set(peer.publicKey.value, { peer, prefix })
    }
  }
  return [...holders.values()].map(there => [...there.values()])
}

function stolen(parsed: ParsedWireGuard, holders: readonly Holder[]): Report {
  const [first, winner] = [holders[0]!, holders.at(-1)!]
  const prefix = showPrefix(prefixOf(first.prefix, first.prefix.length))
  const hosts = holders.filter(holder => hasHostBits(holder.prefix))
  const at = (hosts[0] ?? first).prefix.span
  const names = (some: readonly Holder[]) => some.map(holder => nameOf(holder.peer))
  const losers = holders.slice(0, -1)
  return {
    at,
    message: sentences(
      hosts.length > 0
        ? say`${hosts.map(host => `\`${host.prefix.text}\``)} [means|mean] the whole network ${prefix} to wg.`
        : say`${prefix} is listed for ${names(holders)}.`,
      say`It goes to the last peer alone, ${nameOf(winner.peer)}: ${names(losers)} [gets|get] no traffic for it.`,
      hosts.length > 0 ? say`For one host write /${widthOf(first.prefix.family)}.` : 'Give each peer its own prefixes.',
    ),
    see: holders
      .filter(holder => holder.prefix.span !== at)
      .slice(0, 20)
      .map(holder => ({
        at: holder.prefix.span,
        message: holder === winner ? 'this peer takes the prefix' : 'the same prefix',
      })),
    about: [prefixIn(parsed, prefix)],
    ...(hosts.length > 0 ? { cause: 'host bits' } : {}),
    concerns: holders.map(({ peer }) => peerOf(parsed, peer)),
    fixes: () => (hosts.length >= losers.length ? [oneAddressEach(hosts)] : []),
  }
}

function nameOf({ name, publicKey }: WireGuardPeer): string {
  return name ?? (publicKey.kind === 'known' ? showPublicKey(publicKey.value) : 'the peer')
}

function oneAddressEach(hosts: readonly Holder[]): Fix {
  return {
    title: hosts.length === 1 ? 'Write the one address' : 'Write one address for each peer',
    safe: false,
    edits: hosts.map(({ prefix }) => replace(prefix.span, `${showAddress(prefix)}/${widthOf(prefix.family)}`)),
  }
}
