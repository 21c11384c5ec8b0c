/** A port that changes in all files changes on no two hosts at once. */
import { changedEnds } from '../../changes/changed-ends.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { sentences } from '../../format/say.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/tunnel-moved',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'new port of a WireGuard interface',
  why: 'Until both ends have the new files, the others dial a port where nobody listens. Where the moved end sends by itself (PersistentKeepalive), they learn its port within that time.',
  remedy: 'Open the new port in the firewall, then apply the files on the moved host first.',
  sources: ['wireguard-tools: wg syncconf', 'WireGuard: roaming (the endpoint is that of the last packet)'],
  yieldsTo: [{ rule: 'mesh/wrong-endpoint-port', sharing: 'tunnel' }],
  bad: `
#- cluster: 1x2
#- mesh: 2
#- edit
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51821
#            ^^^^^ info[change/tunnel-moved]: 51821
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51821
PersistentKeepalive = 25
`,
  good: `
#- cluster: 1x2
#- mesh: 2
#- edit
`,
  *check(change) {
    for (const { before, after } of changedEnds(change)) {
      const port = after.file.interface.listenPort
      const [was, is] = [knownValue(before.file.interface.listenPort), knownValue(port)]
      if (was === undefined || is === undefined || was === is || port.kind !== 'known') continue
      if (!isFollowed(change, after, is)) continue
      const keepalive = Math.max(0, ...after.peers.map(({ peer }) => knownValue(peer.keepalive) ?? 0))
      yield {
        at: port.span ?? after.span,
        message: sentences(
          `${nameOfEnd(after)} listens on ${is} instead of ${was}:`,
          'its tunnels are down until both ends have the new files',
          keepalive > 0 ? `or it sends by itself, which takes up to ${keepalive} s.` : 'or it sends something.',
          'Open the port in the firewall first.',
        ),
        about: [hostOf(after)],
      }
    }
  },
})

/** Some other end dials the new port. */
function isFollowed({ after: { mesh } }: ChangedCluster, end: MeshEnd, port: number): boolean {
  return (mesh?.ends ?? []).some(({ peers }) => peers.some(({ to, endpoint }) => to === end && endpoint?.port === port))
}
