/**
 * Reports a changed ListenPort of a WireGuard interface. Even if all files are updated, the hosts do not apply them at
 * the same moment.
 */

import { listChangedInterfaces } from '../../changes/changed-interfaces.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { hostEntity } from '../../model/entity.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { describeReload, hookReloadWarning } from '../shared/tunnel-reload.ts'

export default defineRule({
  id: 'change/tunnel-moved',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'changed WireGuard listen port',
  description:
    'Reports an edit that changes both the ListenPort of a WireGuard host and the matching Endpoint on a peer. ' +
    'The new values match, but applying them interrupts the tunnel.',
  rationale: joinParagraphs(
    'When you reload WireGuard on host A with a new port, its tunnel to host B goes down. B sends packets to the ' +
      'old port until you reload B too.',
    'To shorten the outage, reload A first. If A has PersistentKeepalive set, its next keepalive tells B the new port.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Open the new port in the firewall.',
      'Reload WireGuard on the host whose port changes.',
      'Reload WireGuard on its peers, with the new Endpoint.',
    ),
    hookReloadWarning,
  ),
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
      const name = nameInterface(after)
      yield {
        span: port.span ?? after.span,
        headline: text`Host ${name} will listen on port ${newPort} instead of ${oldPort}, which interrupts its tunnels`,
        detail: joinTexts(
          'Each tunnel may stay down until you reload the peer.',
          keepalive > 0
            ? text`If ${name} sends keepalives to that peer, the tunnel recovers within ${keepalive} s.`
            : text`It recovers earlier if ${name} sends a packet to that peer.`,
          !after.file.managed && describeReload([after, ...after.peers.flatMap(({ remote }) => remote ?? [])]),
        ),
        help: text`Open the new port in the firewall, reload WireGuard on ${name}, then reload each peer with the new endpoint`,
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
