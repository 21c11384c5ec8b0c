/**
 * Reports a changed ListenPort of a WireGuard interface, which the hosts do not apply at the same moment, and the peers
 * that keep the old Endpoint of a host.
 */

import { listChangedInterfaces, matchInterfaces } from '../../changes/changed-interfaces.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { type HostChange, listHostChanges } from '../../changes/host-changes.ts'
import { joinParagraphs, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { hostEntity } from '../../model/entity.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { describeReload, hookReloadWarning } from '../shared/tunnel-reload.ts'
import { listMissedHosts, reportMissedPeers } from './missed-peers.ts'

export default defineRule({
  id: 'change/tunnel-moved',
  scope: 'change',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  title: 'changed WireGuard listen port or endpoint',
  description:
    'Reports an edit that changes both the ListenPort of a WireGuard host and the matching Endpoint on a peer. ' +
    'The new values match, but applying them interrupts the tunnel. It also reports the peers that keep the old ' +
    'Endpoint of a host when others get a new one.',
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
  supersededBy: [
    { rule: 'mesh/wrong-endpoint-port', sharing: 'tunnel' },
    { rule: 'mesh/endpoint-differs', sharing: 'tunnel' },
  ],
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
  moreInvalid: [
    `
#- cluster: 1x3
#- mesh: 3
#- edit
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 203.0.113.77:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db3/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
Address = 10.20.1.13/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
#          ^^^^^^^^^^^^^^^ 💡 warning[change/tunnel-moved]: old endpoint
PersistentKeepalive = 25

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  fixed: { replace: '192.0.2.1:51820', with: '203.0.113.77:51820' },
  valid: `
#- cluster: 1x2
#- mesh: 2
#- edit
`,
  *check(change) {
    const match = matchInterfaces(change)
    for (const host of listHostChanges(match)) if (host.kind === 'moved') yield* reportOldEndpoints(host)

    for (const { before, after } of listChangedInterfaces(match)) {
      const port = after.file.interface.listenPort
      const [oldPort, newPort] = [knownValue(before.file.interface.listenPort), knownValue(port)]
      if (oldPort === undefined || newPort === undefined || oldPort === newPort || port.kind !== 'known') continue
      if (!hasPeerUsingPort(change, after, newPort)) continue
      const keepalive = Math.max(0, ...after.peers.map(({ section }) => knownValue(section.keepalive) ?? 0))
      const name = nameInterface(after)
      yield {
        span: port.span ?? after.span,
        effect: 'informs',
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

function reportOldEndpoints(host: HostChange): readonly Violation[] {
  const { name, values, edits, missed } = host
  return reportMissedPeers(host, {
    // A host can have two addresses, and a few peers may be meant to use the other one.
    effect: edits.length >= missed.length ? 'breaks-later' : 'informs',
    headline: msg`[Host|Hosts] ${listMissedHosts(host)} still [has|have] the old endpoint of ${name}`,
    detail: `Unless ${name} also answers at ${values!.from}, such a tunnel comes up only when ${name} opens it.`,
    help: `If ${name} has moved, use ${values!.to} in every file`,
    locate: ({ endpoint }) => endpoint!.span,
    fixTitle: `Use the new endpoint of ${name} on all its peers`,
    edit: ({ endpoint }) => replaceSpan(endpoint!.span, values!.to),
  })
}

/** Checks whether another interface has an endpoint for `iface` with this port. */
function hasPeerUsingPort({ after: { mesh } }: ChangedCluster, iface: MeshInterface, port: number): boolean {
  return (mesh?.interfaces ?? []).some(({ peers }) =>
    peers.some(({ remote, endpoint }) => remote === iface && endpoint?.port === port),
  )
}
