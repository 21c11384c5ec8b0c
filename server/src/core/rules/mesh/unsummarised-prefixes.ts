import { code, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import {
  aggregatePrefixes,
  formatIpPrefix,
  getAddressWidth,
  type IpPrefix,
  prefixContains,
  prefixesOverlap,
} from '../../ip/ip-network.ts'
import { ipPrefixEntity } from '../../model/entity.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { defineRule } from '../rule.ts'
import { deleteLines, replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

/** The number of prefixes from which aggregation is worthwhile. */
const minPrefixCount = 8

export default defineRule({
  id: 'mesh/unsummarised-prefixes',
  scope: 'mesh',
  effects: ['tidies'],
  certainty: 'advice',
  title: 'AllowedIPs entries that can be merged',
  description: joinSentences(
    'Reports a [Peer] section where one wider range can replace 8 or more AllowedIPs ranges.',
    'For example, `10.30.0.0/21` covers exactly the 8 ranges from `10.30.0.0/24` to `10.30.7.0/24`.',
  ),
  rationale: joinSentences(
    'A long AllowedIPs list works, but it is hard to read and to maintain.',
    'wg-quick also adds a separate route for each range outside the subnet of the interface.',
    'One wider range needs only one route.',
  ),
  remedy: 'Replace the AllowedIPs ranges with the single wider range that the finding shows.',
  sources: [
    'digitalis.io: Meshing with Cassandra, summarized prefixes on gateways',
    'Measured with wireguard-tools 1.0.20210914: one ip route for each prefix',
  ],
  invalid: `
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
  valid: `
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
    for (const iface of mesh.interfaces)
      for (const peer of iface.peers) {
        if (peer.prefixes.length < minPrefixCount || peer.section.allowedIpsUnknown || iface.file.linesMayBeElsewhere)
          continue

        const allPrefixes = peer.prefixes.map(({ prefix }) => prefix)
        // A prefix inside another prefix of the same peer does not count toward an aggregate.
        const prefixes = removeNestedPrefixes(allPrefixes)
        for (const { summary, count } of aggregateWithCounts(prefixes)) {
          if (
            count < minPrefixCount ||
            summary.length === getAddressWidth(summary.family) ||
            overlapsOtherPeer(peer, summary)
          )
            continue

          const terms = getWireGuardTerms(iface.file)
          const settings = peer.section.settings.filter(({ key }) => key === 'AllowedIPs')
          yield {
            span: settings[0]!.valueSpan,
            headline: joinTexts(
              text`This peer has ${count} ${terms.key('AllowedIPs')} ranges`,
              text`that together equal ${formatIpPrefix(summary)}`,
            ),
            help: text`Replace the ${count} ranges with ${code(formatIpPrefix(summary))}`,
            entities: [ipPrefixEntity(iface.file, formatIpPrefix(summary))],
            fixes: () => {
              const rest = prefixes.filter(prefix => !prefixContains(summary, prefix)).map(formatIpPrefix)
              return [
                {
                  title: `Merge the ${terms.key('AllowedIPs')} ranges into ${formatIpPrefix(summary)}`,
                  safe: false,
                  edits: [
                    replaceSpan(settings[0]!.valueSpan, [...rest, formatIpPrefix(summary)].join(', ')),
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

/** Orders prefixes so that a prefix comes before those that it contains. */
function comparePrefixes(a: IpPrefix, b: IpPrefix): number {
  if (a.family !== b.family) return a.family - b.family
  if (a.bits !== b.bits) return a.bits < b.bits ? -1 : 1
  return a.length - b.length
}

/** Returns the prefixes that lie inside no other prefix, in their original order. */
function removeNestedPrefixes(prefixes: readonly IpPrefix[]): readonly IpPrefix[] {
  const nested = new Set<IpPrefix>()
  let outer: IpPrefix | undefined
  for (const prefix of [...prefixes].sort(comparePrefixes))
    if (!outer || !prefixContains(outer, prefix)) outer = prefix
    else if (prefix.length > outer.length) nested.add(prefix)
  return prefixes.filter(prefix => !nested.has(prefix))
}

/** Aggregates prefixes that do not contain each other, and counts the prefixes that each aggregate replaces. */
function aggregateWithCounts(
  prefixes: readonly IpPrefix[],
): readonly { readonly summary: IpPrefix; readonly count: number }[] {
  const aggregates = aggregatePrefixes(prefixes).map(summary => ({ summary, count: 0 }))
  let index = 0
  for (const prefix of [...prefixes].sort(comparePrefixes)) {
    while (index < aggregates.length && !prefixContains(aggregates[index]!.summary, prefix)) index++
    if (index < aggregates.length) aggregates[index]!.count++
  }
  return aggregates
}

function overlapsOtherPeer(peer: MeshPeer, summary: IpPrefix): boolean {
  return peer.iface.peers.some(
    other => other !== peer && other.prefixes.some(({ prefix }) => prefixesOverlap(prefix, summary)),
  )
}
