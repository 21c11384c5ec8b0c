/**
 * Reports a changed ListenPort of a WireGuard interface. Even if all files are updated, the hosts do not apply them at
 * the same moment.
 */
import { listChangedInterfaces } from '../../changes/changed-interfaces.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { joinSentences } from '../../format/message-template.ts'
import { hostEntity } from '../../model/entity.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/tunnel-moved',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'changed WireGuard listen port',
  description: joinSentences(
    'Reports an edit that changes the ListenPort of a WireGuard host, when at least one peer has its Endpoint updated',
    'to match.',
    'The files then agree, but the tunnel is still interrupted while the two hosts load the new files.',
  ),
  rationale: joinSentences(
    'Suppose that host A changes its port, and host B is its peer.',
    'While only one of the two hosts has loaded its new configuration, host B sends to a port on which nothing',
    'listens.',
    'However, the outage can be short if host A loads its configuration first and has PersistentKeepalive set.',
    'Host B then learns the new port from the next keepalive.',
  ),
  remedy:
    'Open the new port in the firewall. Then apply the new WireGuard configuration, starting with the host whose ' +
    'port changes.',
  sources: ['wireguard-tools: wg syncconf', 'WireGuard: roaming (the endpoint is that of the last packet)'],
  supersededBy: [{ rule: 'mesh/wrong-endpoint-port', sharing: 'tunnel' }],
  invalid: `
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
  valid: `
#- cluster: 1x2
#- mesh: 2
#- edit
`,
  *check(change) {
    for (const { before, after } of listChangedInterfaces(change)) {
      const port = after.file.interface.listenPort
      const [oldPort, newPort] = [knownValue(before.file.interface.listenPort), knownValue(port)]
      if (oldPort === undefined || newPort === undefined || oldPort === newPort || port.kind !== 'known') continue
      if (!hasPeerUsingPort(change, after, newPort)) continue
      const keepalive = Math.max(0, ...after.peers.map(({ section }) => knownValue(section.keepalive) ?? 0))
      yield {
        span: port.span ?? after.span,
        message: joinSentences(
          `Host ${formatInterfaceName(after)} will listen on port ${newPort} instead of ${oldPort}.`,
          'Open the new port in the firewall first.',
          'After this host loads the new configuration, each tunnel will be down until the peer has the new port.',
          keepalive > 0
            ? `A peer that receives keepalives from this host learns the port within ${keepalive} s.`
            : 'A peer learns the port from the next packet that this host sends.',
          'You can also give a peer the port by loading its new configuration.',
        ),
        entities: [hostEntity(after)],
      }
    }
  },
})

/** Checks whether another interface has an endpoint for `iface` with this port. */
function hasPeerUsingPort({ after: { mesh } }: ChangedCluster, iface: MeshInterface, port: number): boolean {
  return (mesh?.interfaces ?? []).some(({ peers }) =>
    peers.some(({ remote, endpoint }) => remote === iface && endpoint?.port === port),
  )
}
