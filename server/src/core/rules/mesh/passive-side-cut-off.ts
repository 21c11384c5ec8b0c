/** One side alone can call, and it stays silent until it has something to say. */

import { say, sentences } from '../../format/say.ts'
import type { MeshPeer, MeshTunnel } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { tunnelOfEnds } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { insertBelow, replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { untilPeersMeet } from '../yields.ts'

export default rule({
  id: 'mesh/passive-side-cut-off',
  scope: 'mesh',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard side that can only wait',
  why: sentences(
    'A host without an Endpoint for its peer knows where the peer is only after the peer has sent something.',
    'After a restart it cannot reach the peer until then, unless the peer keeps the tunnel alive.',
  ),
  remedy: 'Write PersistentKeepalive = 25 on the side that has the Endpoint, or an Endpoint on both.',
  sources: ['Measured with two nodes: Endpoint on one side only, 0 of 3 packets; with keepalive a restart costs 0.0 s'],
  yieldsTo: untilPeersMeet,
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
#          ^^^^^^^^^^^^^^^ 💡 warning[mesh/passive-side-cut-off]: db2
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  alsoBad: [
    `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
#          ^^^^^^^^^^^^^^^ 💡 info[mesh/passive-side-cut-off]: db2
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  ],
  good: `
#- mesh: 2
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
PersistentKeepalive = 25
`,
  *check(mesh) {
    for (const tunnel of mesh.tunnels) {
      const caller = onlyCaller(tunnel)
      if (!caller || !isSilent(caller) || caller.end.file.linesMayBeElsewhere) continue
      const waiting = caller.back!
      const [name, other] = [nameOfEnd(caller.end), nameOfEnd(waiting.end)]
      yield {
        at: caller.endpoint!.span,
        effect: caller.end.node || waiting.end.node ? 'breaks-later' : 'informs',
        message: sentences(
          say`${other} has no Endpoint for ${name}: once restarted, it waits until ${name} sends something.`,
          'Write PersistentKeepalive = 25 here.',
        ),
        see: [{ at: waiting.peer.header, message: say`no Endpoint for ${name} here` }],
        about: [tunnelOfEnds(caller.end, waiting.end)],
        fixes: () => [withKeepalive(caller)],
      }
    }
  },
})

function onlyCaller({ a, b }: MeshTunnel): MeshPeer | undefined {
  if (a.endpoint && b.peer.endpoint.kind === 'absent') return a
  return b.endpoint && a.peer.endpoint.kind === 'absent' ? b : undefined
}

function isSilent({ peer }: MeshPeer): boolean {
  return peer.keepalive.kind === 'absent' || knownValue(peer.keepalive) === 0
}

function withKeepalive({ peer, endpoint }: MeshPeer): Fix {
  const setting = peer.settings.findLast(({ key }) => key === 'PersistentKeepalive')
  const edit = setting ? replace(setting.valueSpan, '25') : insertBelow(endpoint!.span, 'PersistentKeepalive = 25')
  return { title: 'Write PersistentKeepalive = 25', safe: false, edits: [edit] }
}
