/**
 * Reports a changed key of a WireGuard interface. Even if all files are updated, the hosts do not apply them at the
 * same moment.
 */
import { listChangedInterfaces } from '../../changes/changed-interfaces.ts'
import { joinSentences } from '../../format/message-template.ts'
import { hostEntity } from '../../model/entity.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/tunnel-rekeyed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'new key of a WireGuard interface',
  rationale:
    'A host has one private key, and a peer is its public key. From the first host that takes the new files to the last, handshakes between them fail; a session that stands lives for up to three minutes.',
  remedy:
    'Apply the files everywhere within the hint window, at a time when the loss of that host is survived. Without a gap: a second interface with the new key, then the routes move there.',
  sources: ['WireGuard protocol: REJECT_AFTER_TIME (180 s)', 'wireguard-tools: wg syncconf'],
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
      const name = formatInterfaceName(after)
      yield {
        span: privateKey.kind === 'known' ? privateKey.value.span : after.span,
        message: joinSentences(
          `${name} has a new key: its tunnels are down from the first host that takes the new files to the last.`,
          `Apply them within the hint window, while the loss of ${name} is survived.`,
        ),
        entities: [hostEntity(after)],
      }
    }
  },
})
