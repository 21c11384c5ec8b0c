/** Endpoints by name: resolved once, and all of the interface waits for it. */

import { say, sentences } from '../../format/say.ts'
import { settingIn } from '../../model/thing.ts'
import { isLeftOpen } from '../../validation/wireguard/unfilled-values.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'wireguard/named-endpoint',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard endpoint by host name',
  why: sentences(
    'wg resolves the name once, when the file is loaded. If no resolver answers then, wg tries for 72 seconds',
    'and gives up on the whole interface, all other peers included.',
    'A name that leads to another address later is not resolved again.',
  ),
  remedy: 'Write the address of the endpoint.',
  sources: [
    'wireguard-tools: src/config.c, parse_endpoint',
    'Measured with wireguard-tools 1.0.20210914: one name without an answer, 72.0 s, no peer configured',
  ],
  bad: `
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
AllowedIPs = 10.20.1.12/32
Endpoint = db2.prod.net:51820
#          ^^^^^^^^^^^^ warning[wireguard/named-endpoint]: 72
PersistentKeepalive = 25
`,
  good: `
#- cluster: 1x2
#- mesh: 2
`,
  *check({ parsed, isCassandraNodes }) {
    // A client of a VPN can be started again by hand.
    if (parsed.kind !== 'wireguard' || !isCassandraNodes) return
    const named = parsed.peers.flatMap(({ endpoint }) =>
      endpoint.kind === 'known' && endpoint.value.form === 'name' && !isExample(endpoint.value.host)
        ? [endpoint.value]
        : [],
    )
    const [first, ...rest] = named
    if (!first) return
    yield {
      at: first.hostSpan,
      message: sentences(
        say`wg looks up ${named.map(({ host }) => host)} once, when the interface starts.`,
        'If no name server answers then, the whole interface fails after 72 s. Write the address.',
      ),
      see: rest.slice(0, 20).map(({ hostSpan }) => ({ at: hostSpan, message: 'another name' })),
      about: [settingIn(parsed, 'Endpoint')],
    }
  },
})

/** `localhost`, names that nobody owns, and words that stand for a name. */
function isExample(host: string): boolean {
  const reserved = /(?:^|\.)(?:localhost|example(?:\.(?:com|net|org))?|invalid|test|tld)$/i
  return reserved.test(host) || /^(?:your|my)|^hostname\b/i.test(host) || isLeftOpen(host)
}
