/**
 * Reports a changed key of a WireGuard interface. Even if all files are updated, the hosts do not apply them at the
 * same moment.
 */

import { matchInterfaces } from '../../changes/changed-interfaces.ts'
import { findRotationPlan, type HostChange, listHostChanges } from '../../changes/host-changes.ts'
import { code, joinParagraphs, msg, numberedList } from '../../format/message-template.ts'
import { joinTextsWith, offerPlans, text } from '../../format/text.ts'
import { hostEntity, interfaceTunnelEntity, peerEntity } from '../../model/entity.ts'
import type { MeshPeer } from '../../model/mesh/mesh.ts'
import { defineRule, type Violation } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { listMissedHosts, reportMissedPeers } from './missed-peers.ts'

export default defineRule({
  id: 'change/tunnel-rekeyed',
  scope: 'change',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  title: 'changed WireGuard key',
  description: 'Reports a WireGuard host whose key changes, and the peers that still have its old public key.',
  rationale:
    'A tunnel is down until both of its hosts have loaded the new configuration. Peers identify an interface by its ' +
    'public key, so handshakes fail when the keys do not match. A host stops sending on its established sessions ' +
    'as soon as it loads its new key.',
  remedy: joinParagraphs(
    'Choose a time when the cluster can tolerate an outage of the host whose key changes. Update all hosts within ' +
      'max_hint_window, so that hints cover the outage.',
    'To avoid any outage:',
    numberedList(
      'Add a second interface with the new key, on another port and address.',
      'Add the peers to the new interface.',
      'Move the routes to the new interface.',
    ),
  ),
  sources: ['wireguard-go: device/device.go, SetPrivateKey', 'wireguard-tools: wg syncconf'],
  invalid: `
#- cluster: 1x2
#- mesh: 2
#- edit
#- dc1/db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb3///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/tunnel-rekeyed]: db1
Address = 10.20.1.11/24
ListenPort = 51820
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
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- mesh: 3
#- dc1/db1/wg0.conf
[Interface]
PostUp = wg set %i private-key /etc/wireguard/wg0.key
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- edit
#- dc1/db1/wg0.conf
[Interface]
PostUp = wg set %i private-key /etc/wireguard/wg0.key
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
Endpoint = 192.0.2.3:51820
PersistentKeepalive = 25
#- dc1/db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/tunnel-rekeyed]: rotate-key
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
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
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/tunnel-rekeyed]: old public key
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  fixed: {
    in: 'dc1/db3/wg0.conf',
    replace: 'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=',
    with: '4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=',
  },
  valid: `
#- cluster: 1x2
#- mesh: 2
#- edit
`,
  *check(change) {
    for (const host of listHostChanges(matchInterfaces(change)).filter(({ kind }) => kind === 'rekeyed')) {
      if (!host.isReplacement) yield reportRotation(host)
      // With the private key in the files, mesh/wrong-public-key proves which sections are wrong.
      if (host.after?.publicKey === undefined) yield* reportOldKeys(host)
    }
  },
})

function reportRotation(host: HostChange): Violation {
  const { after, edits, missed } = host
  const name = after ? nameInterface(after) : host.name
  const { change, peer } = edits.find(edit => !edit.peer) ?? edits[0]!
  const order = text`Deploy the files first, and then switch ${name} and all its peers to the new key at once, at a time when the cluster can tolerate an outage of ${name}`
  const plan = findRotationPlan(host)

  return {
    span: change.span,
    effect: 'informs',
    headline: text`Host ${name} gets a new WireGuard key, which interrupts its tunnels until both ends have switched`,
    detail: 'Hints cover an outage that is shorter than max_hint_window.',
    help: joinTextsWith('. ', [
      ...(missed.length > 0 ? [msg`First put the new key into the [file|files] of ${listMissedHosts(host)}`] : []),
      order,
      ...(plan ? [offerPlans({ links: [plan], delays: [] })] : []),
    ]),
    entities: [after ? hostEntity(after) : peerEntity(peer!.after!.iface.file, peer!.after!.section)],
    cause: host.name,
  }
}

function reportOldKeys(host: HostChange): readonly Violation[] {
  const { name, after, values, edits } = host
  const locate = ({ section }: MeshPeer) => section.publicKeySpan ?? section.header
  const command = code(`wg show ${after?.interfaceName ?? 'wg0'} public-key`)

  return reportMissedPeers(host, {
    effect: 'breaks-later',
    headline: msg`[Host|Hosts] ${listMissedHosts(host)} still [has|have] the old public key of ${name}`,
    detail: `An interface has only one key, so these tunnels stay down once ${name} has switched.`,
    help: `Use the new key in every file. After the switch, ${command} on ${name} must print it`,
    // The sections with the new key may be the minority, which `check` would blame.
    relatedEntities: edits.flatMap(({ interfaces }) => (after ? interfaceTunnelEntity(interfaces.after, after) : [])),
    locate,
    fixTitle: `Use the new key of ${name} on all its peers`,
    edit: peer => replaceSpan(locate(peer), values!.to),
  })
}
