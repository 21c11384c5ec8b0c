/** Many prefixes of one peer that are exactly one. */

import { say, sentences } from '../../format/say.ts'
import { holds, type IpPrefix, overlap, showPrefix, summarise, widthOf } from '../../ip/ip-network.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { prefixIn } from '../../model/thing.ts'
import { deleteLines, replace } from '../line-edits.ts'
import { rule } from '../rule.ts'

/** From here on a list is worth a summary. */
const many = 8

export default rule({
  id: 'mesh/unsummarised-prefixes',
  scope: 'mesh',
  effects: ['tidies'],
  certainty: 'advice',
  releases: 'all',
  title: 'list of WireGuard prefixes that one prefix says',
  why: sentences(
    'wg-quick makes a route for every prefix, and every file of the mesh repeats the list:',
    'one summary per datacenter is one route, and stays true when a node is added.',
  ),
  remedy: 'Write the summary.',
  sources: [
    'digitalis.io: Meshing with Cassandra, summarised prefixes on gateways',
    'Measured with wireguard-tools 1.0.20210914: one ip route for each prefix',
  ],
  bad: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.30.0.0/24, 10.30.1.0/24, 10.30.2.0/24, 10.30.3.0/24, 10.30.4.0/24, 10.30.5.0/24, 10.30.6.0/24, 10.30.7.0/24
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^... 💡 hint[mesh/unsummarised-prefixes]: 10.30.0.0/21
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  good: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32, 10.30.0.0/21
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  *check(mesh) {
    for (const end of mesh.ends)
      for (const peer of end.peers) {
        if (peer.prefixes.length < many || peer.peer.allowedIpsUnknown || end.file.linesMayBeElsewhere) continue
        const all = peer.prefixes.map(({ prefix }) => prefix)
        // What lies inside another prefix of the same peer is no part of a sum.
        const prefixes = outermost(all)
        for (const { summary, count } of counted(prefixes)) {
          if (count < many || summary.length === widthOf(summary.family) || elsewhere(peer, summary)) continue
          const settings = peer.peer.settings.filter(({ key }) => key === 'AllowedIPs')
          yield {
            at: settings[0]!.valueSpan,
            message: say`Together ${count} prefixes of this peer are ${showPrefix(summary)}. Write that one instead.`,
            about: [prefixIn(end.file, showPrefix(summary))],
            fixes: () => {
              const rest = prefixes.filter(prefix => !holds(summary, prefix)).map(showPrefix)
              return [
                {
                  title: `Write ${showPrefix(summary)}`,
                  safe: false,
                  edits: [
                    replace(settings[0]!.valueSpan, [...rest, showPrefix(summary)].join(', ')),
                    ...settings.slice(1).map(({ lineSpan }) => deleteLines(lineSpan)),
                  ],
                },
              ]
            },
          }
        }
      }
  },
})

/** What contains others comes before them. */
function inOrder(a: IpPrefix, b: IpPrefix): number {
  if (a.family !== b.family) return a.family - b.family
  if (a.bits !== b.bits) return a.bits < b.bits ? -1 : 1
  return a.length - b.length
}

/** Those that lie inside no other, as they were written. */
function outermost(prefixes: readonly IpPrefix[]): readonly IpPrefix[] {
  const inside = new Set<IpPrefix>()
  let outer: IpPrefix | undefined
  for (const prefix of [...prefixes].sort(inOrder))
    if (!outer || !holds(outer, prefix)) outer = prefix
    else if (prefix.length > outer.length) inside.add(prefix)
  return prefixes.filter(prefix => !inside.has(prefix))
}

/** The sums of prefixes that do not contain each other, and how many each stands for. */
function counted(prefixes: readonly IpPrefix[]): readonly { readonly summary: IpPrefix; readonly count: number }[] {
  const sums = summarise(prefixes).map(summary => ({ summary, count: 0 }))
  let at = 0
  for (const prefix of [...prefixes].sort(inOrder)) {
    while (at < sums.length && !holds(sums[at]!.summary, prefix)) at++
    if (at < sums.length) sums[at]!.count++
  }
  return sums
}

function elsewhere(peer: MeshPeer, summary: IpPrefix): boolean {
  return peer.end.peers.some(other => other !== peer && other.prefixes.some(({ prefix }) => overlap(prefix, summary)))
}
