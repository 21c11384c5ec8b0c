/** A port that changes in all files changes on no two hosts at once. */
import { changedEnds } from '../../changes/changed-ends.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { sentences } from '../../format/say.ts'
import type { MeshEnd } from '../../model/mesh/mesh.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { exampleEnd, exampleMesh } from '../example-mesh.ts'
import { rule } from '../rule.ts'

const moved = (mark: string) =>
  [
    `#- dc1/db1/wg0.conf\n${exampleEnd(1, 2, { interface: { ListenPort: `51821${mark}` } })}`,
    `#- dc1/db2/wg0.conf\n${exampleEnd(2, 2, { peers: { 1: { Endpoint: '192.0.2.1:51821' } } })}`,
  ].join('')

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
  bad: () => `${exampleMesh(2, {}, true)}#- edit\n${moved('\n#            ^^^^^ info[change/tunnel-moved]: 51821')}`,
  good: () => `${exampleMesh(2, {}, true)}#- edit\n`,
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
