/** Two interfaces of one host that both want the same route. */

import { say, sentences } from '../../format/say.ts'
import { holds, type IpPrefix, prefixKey, showPrefix } from '../../ip/ip-network.ts'
import type { MeshEnd, MeshHost } from '../../model/mesh/mesh.ts'
import { isShared } from '../../model/mesh/mesh-ends.ts'
import { routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { hostOf, prefixIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'mesh/two-interfaces-one-prefix',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard interfaces of one host with the same route',
  why: sentences(
    'wg-quick makes a route for every prefix in AllowedIPs that lies outside of Address.',
    'If another interface has that route already, `ip route add` answers "File exists"',
    'and wg-quick removes the interface again. At boot the order decides which of the two is missing.',
  ),
  remedy: 'Give each interface networks of its own, or set `Table = off` on one and route by hand.',
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, add_route',
    'Measured in a network namespace: "RTNETLINK answers: File exists"',
  ],
  bad: `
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
#- dc1/db1/wg1.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.98.0.1/24
ListenPort = 51821
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.98.0.0/24, 10.20.1.0/24
#                          ^^^^^^^^^^^^ error[mesh/two-interfaces-one-prefix]: wg0
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  good: `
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
#- dc1/db1/wg1.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.98.0.1/24
ListenPort = 51821
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
AllowedIPs = 10.98.0.0/24
Endpoint = 192.0.2.4:51820
PersistentKeepalive = 25
`,
  *check(mesh) {
    for (const host of mesh.hosts) if (host.node && host.ends.length > 1) yield* conflictsOf(host)
  },
})

interface Route {
  readonly end: MeshEnd
  readonly prefix: IpPrefix
  readonly at: Span
  /** Made by `ip route add`, which fails where the route exists; that of an address is added in silence. */
  readonly isAdded: boolean
}

function* conflictsOf(host: MeshHost): Generator<Report> {
  const routes = new Map<string | number, Route>()
  for (const end of host.ends)
    for (const route of routesOf(end)) {
      const key = prefixKey(route.prefix)
      const there = routes.get(key)
      if (!there) routes.set(key, route)
      if (!there || there.end === end || areAlternatives(there.end, end)) continue
      const isRefused = there.isAdded || route.isAdded
      // The one that is added is the odd one: it may come second.
      const [odd, other] = route.isAdded || !there.isAdded ? [route, there] : [there, route]
      const prefix = showPrefix(route.prefix)
      yield {
        at: odd.at,
        message: sentences(
          say`${other.end.interfaceName} of ${host} has the route ${prefix}, too.`,
          isRefused
            ? 'Whichever interface comes up second fails with "File exists", and wg-quick removes it.'
            : 'All packets for it go to one of the two interfaces.',
          'Give each interface networks of its own.',
        ),
        see: [{ at: other.at, message: say`the same route for ${other.end.interfaceName}` }],
        about: [prefixIn(odd.end.file, prefix)],
        concerns: [hostOf(odd.end)],
      }
    }
}

function* routesOf(end: MeshEnd): Generator<Route> {
  if (knownValue(end.file.interface.table) === 'off' || !routesAllowedIps(end)) return
  const networks = end.addresses.filter(({ network, written }) => written && isShared(network))
  for (const { network, span } of networks) yield { end, prefix: network, at: span, isAdded: false }
  const seen = new Set<string | number>()
  for (const peer of end.peers)
    for (const { prefix, written } of peer.prefixes) {
      const key = prefixKey(prefix)
      // A default route goes into a table of its own.
      if (prefix.length === 0 || seen.has(key) || networks.some(({ network }) => holds(network, prefix))) continue
      seen.add(key)
      yield { end, prefix, at: written.span, isAdded: true }
    }
}

/** Two files for one remote host or with one key are two ways to it, of which one is up at a time. */
function areAlternatives(a: MeshEnd, b: MeshEnd): boolean {
  if (a.publicKey !== undefined && a.publicKey === b.publicKey) return true
  const keys = new Set(a.peers.map(({ peer }) => knownValue(peer.publicKey)))
  return b.peers.some(({ peer }) => peer.publicKey.kind !== 'known' || keys.has(peer.publicKey.value))
}
