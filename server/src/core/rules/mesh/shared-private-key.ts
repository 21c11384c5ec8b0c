import { joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { hostEntity, interfaceTunnelEntity } from '../../model/entity.ts'
import { areDifferentHosts } from '../../model/mesh/interface-doubts.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule } from '../rule.ts'
import { nameInterface } from '../shared/interface-messages.ts'
import { supersededByUnmatchedPeer } from '../shared/supersessions.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'mesh/shared-private-key',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'same WireGuard private key on two hosts',
  description:
    'Reports two different hosts that have the same PrivateKey. One host may use its key on several interfaces.',
  rationale: joinSentences(
    'The two hosts keep taking the tunnel from each other.',
    'Peers identify a host by its key, so each peer sends to whichever host contacted it last.',
  ),
  remedy: numberedList(
    'Generate a new private key for one of the two hosts.',
    'On all of its peers, set PublicKey in the [Peer] section for that host to its new public key.',
  ),
  sources: ['Measured with three nodes: a cloned private key, 0 of 6 packets reach the real node'],
  supersededBy: supersededByUnmatchedPeer,
  invalid: `
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
#- db2/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[mesh/shared-private-key]: db1
Address = 10.20.1.12/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
PersistentKeepalive = 25
`,
  valid: '#- mesh: 2',
  *check(mesh) {
    for (const interfaces of mesh.interfacesByKey.values()) {
      const [first, ...rest] = interfaces
      for (const iface of rest) {
        if (!areDifferentHosts(first!, iface)) continue
        const privateKey = getWireGuardTerms(iface.file).noun('PrivateKey')
        const [localName, firstName] = [nameInterface(iface), nameInterface(first!)]
        yield {
          span: findFactSpan(iface.file.interface.privateKey) ?? iface.span,
          headline: text`Host ${localName} has the same ${privateKey} as host ${firstName}`,
          detail: 'Each peer will send the traffic for both hosts to whichever host contacted it last.',
          help: text`Generate a new key for ${localName}, and update its public key on all of its peers`,
          related: [
            { span: findFactSpan(first!.file.interface.privateKey) ?? first!.span, message: 'the same private key' },
          ],
          entities: [interfaceTunnelEntity(first!, iface)],
          relatedEntities: [hostEntity(iface)],
        }
      }
    }
  },
})
