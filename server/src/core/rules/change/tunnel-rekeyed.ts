/**
 * Reports a changed key of a WireGuard interface. Even if all files are updated, the hosts do not apply them at the
 * same moment.
 */
import { listChangedInterfaces } from '../../changes/changed-interfaces.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { hostEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'

export default defineRule({
  id: 'change/tunnel-rekeyed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  title: 'changed WireGuard key',
  description: 'Reports a WireGuard interface whose private key changes.',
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
  supersededBy: [{ rule: 'mesh/wrong-public-key', sharing: 'tunnel' }],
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
  valid: `
#- cluster: 1x2
#- mesh: 2
#- edit
`,
  *check(change) {
    for (const { before, after } of listChangedInterfaces(change)) {
      if (!before.publicKey || !after.publicKey || before.publicKey === after.publicKey) continue
      const { privateKey } = after.file.interface
      const name = nameInterface(after)
      yield {
        span: privateKey.kind === 'known' ? privateKey.value.span : after.span,
        headline: text`Host ${name} gets a new WireGuard key, which interrupts its tunnels`,
        detail:
          'After you update one end of a tunnel, the tunnel is down until you update the other end. Hints cover an outage that is shorter than max_hint_window.',
        help: text`Update all hosts within max_hint_window, at a time when the cluster can tolerate an outage of ${name}`,
        entities: [hostEntity(after)],
      }
    }
  },
})
