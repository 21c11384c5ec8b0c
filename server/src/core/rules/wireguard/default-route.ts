/** Reports AllowedIPs that route all traffic of a Cassandra node into the tunnel. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatIpPrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { prefixEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

const ipv4Halves = ['0.0.0.0/1', '128.0.0.0/1']
const ipv6Halves = ['::/1', '8000::/1']

export default defineRule({
  id: 'wireguard/default-route',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard default route on a Cassandra node',
  rationale: joinSentences(
    'With 0.0.0.0/0 wg-quick sends all traffic of the host into the tunnel.',
    'The two halves 0.0.0.0/1 and 128.0.0.0/1 also take the packets to the endpoints themselves.',
    'While that one peer is down, backups, package mirrors and monitoring of the database node fail, too.',
  ),
  remedy: 'List the networks of the mesh, or set `Table = off` and route by hand.',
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
  *check({ parsed, belongsToNode }) {
    if (parsed.kind !== 'wireguard' || !belongsToNode || knownValue(parsed.interface.table) === 'off') return
    const prefixes = parsed.peers.flatMap(peer =>
      peer.allowedIps.map(prefix => ({ text: formatIpPrefix(toIpPrefix(prefix, prefix.length)), span: prefix.span })),
    )
    for (const { text, span } of prefixes)
      if (text === '0.0.0.0/0' || text === '::/0')
        yield {
          span,
          message: joinSentences(
            msg`All traffic of this node goes through this one peer: ${text} is a default route.`,
            'Write the networks of the mesh instead.',
          ),
          entities: [prefixEntity(parsed, text)],
        }
    for (const pair of [ipv4Halves, ipv6Halves]) {
      const [lower, upper] = pair.map(half => prefixes.find(({ text }) => text === half))
      if (lower && upper)
        yield {
          span: lower.span,
          message: joinSentences(
            msg`${pair} together are a default route: all traffic of this node goes into the tunnel,`,
            'and the encrypted packets, too.',
            'Write the networks of the mesh instead.',
          ),
          related: [{ span: upper.span, message: 'the other half' }],
          entities: [prefixEntity(parsed, pair[0]!)],
        }
    }
  },
})
