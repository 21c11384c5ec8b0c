import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatIpPrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { ipPrefixEntity } from '../../model/entity.ts'
import { routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Violation } from '../rule.ts'
import { listGatewayInterfaces } from '../shared/gateway-interfaces.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

const ipv4Halves = ['0.0.0.0/1', '128.0.0.0/1']
const ipv6Halves = ['::/1', '8000::/1']

export default defineRule({
  id: 'wireguard/default-route',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard default route on a Cassandra node or its gateway',
  description: joinParagraphs(
    joinSentences(
      'Reports a default route, such as `0.0.0.0/0` or `::/0`, in the AllowedIPs of a Cassandra node or of a gateway that carries its traffic.',
      'Two /1 ranges, such as `0.0.0.0/1` and `128.0.0.0/1`, also form a default route.',
    ),
    'Files with `Table = off` or a separate routing table are not reported.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'With `AllowedIPs = 0.0.0.0/0`, all IPv4 traffic without a more specific route goes through the peer.',
      'If the peer goes down, the host may lose access to backups, package mirrors and monitoring.',
    ),
    "Do not use `0.0.0.0/1, 128.0.0.0/1` instead. That creates a routing loop for WireGuard's own packets.",
  ),
  remedy: joinSentences(
    'List only the networks of the mesh in AllowedIPs.',
    'Alternatively, set `Table = off` in wg-quick and add the routes yourself.',
  ),
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, add_default',
    'Measured with wireguard-tools 1.0.20210914: /0 and both halves',
  ],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 0.0.0.0/0
#            ^^^^^^^^^ warning[wireguard/default-route]: All traffic
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  valid: `
#- cluster: 1x2
#- mesh: 2
`,
  // On any other host, such as a laptop, a default route is the purpose of a VPN.
  check: ({ parsed, belongsToNode }) => (parsed.kind === 'wireguard' && belongsToNode ? checkRoutes(parsed) : []),
  checkCluster: cluster =>
    listGatewayInterfaces(cluster, ({ file }) => [...checkRoutes(file)].length > 0).flatMap(({ file }) => [
      ...checkRoutes(file),
    ]),
})

function* checkRoutes(parsed: ParsedWireGuard): Generator<Violation> {
  const help = `List only the networks of the mesh in ${getWireGuardTerms(parsed).key('AllowedIPs')}`
  const routes = new Set(parsed.managed?.routes.map(({ value }) => formatIpPrefix(value)))
  const usesMainTable = parsed.interface.table.kind !== 'unknown' && routesAllowedIps({ file: parsed })
  const prefixes = parsed.peers
    .flatMap(peer =>
      peer.allowedIps.map(prefix => ({ text: formatIpPrefix(toIpPrefix(prefix, prefix.length)), span: prefix.span })),
    )
    .filter(({ text }) => usesMainTable || routes.has(text))

  for (const { text, span } of prefixes)
    if (text === '0.0.0.0/0' || text === '::/0')
      yield {
        span,
        headline: `${text} is a default route into the tunnel`,
        detail: joinSentences(
          msg`All ${text === '::/0' && 'IPv6 '}traffic without`,
          'a more specific route will go through this peer.',
        ),
        help,
        entities: [ipPrefixEntity(parsed, text)],
      }

  for (const pair of [ipv4Halves, ipv6Halves]) {
    const [lower, upper] = pair.map(half => prefixes.find(({ text }) => text === half))
    if (lower && upper)
      yield {
        span: lower.span,
        headline: msg`Together, ${pair} form a default route into the tunnel`,
        detail: 'Traffic without a more specific route will go into the tunnel, even the encrypted packets themselves.',
        help,
        related: [{ span: upper.span, message: 'the other half of the default route' }],
        entities: [ipPrefixEntity(parsed, pair[0]!)],
      }
  }
}
