/** Reports a [Peer] section that is meant for a known host but does not have that host's public key. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { hostEntity, interfaceTunnelEntity } from '../../model/entity.ts'
import { formatInterfaceName } from '../../model/mesh/mesh-queries.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'mesh/wrong-public-key',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard block with the wrong key',
  rationale: joinSentences(
    'A handshake is encrypted for the key in the block;',
    'the host at the other end cannot read it and drops it without a word.',
    'It happens when keys are renewed on one side,',
    'or when the private half is pasted in the place of the public one.',
  ),
  remedy: 'Write the public half of the other host’s PrivateKey.',
  sources: [
    'Measured with three nodes: a wrong PublicKey, "Received packet with invalid mac1" in the debug log alone',
    'Measured: a private key as PublicKey is accepted',
  ],
  invalid: `
#- mesh: 2
#- db1/wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = 4gLGmnTYpf3XUb8B/0qhSARByaYM8k0XbHnJtXQTFxk=
#           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[mesh/wrong-public-key]: db2
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  valid: '#- mesh: 2',
  *check(mesh) {
    for (const { peer, intended, reason } of mesh.misdirectedPeers) {
      const [localName, remoteName] = [formatInterfaceName(peer.iface), formatInterfaceName(intended)]
      const span = peer.section.publicKeySpan ?? peer.section.header
      yield {
        span,
        message: joinSentences(
          reason === 'private-key'
            ? msg`This block has the private key of ${remoteName} in the place of the public one.`
            : msg`This block of ${localName} is for ${remoteName}, but has another key.`,
          msg`${remoteName} ignores the handshakes. Write the public key of ${remoteName}.`,
        ),
        related: [{ span: intended.span, message: msg`the file of ${remoteName}` }],
        entities: [interfaceTunnelEntity(peer.iface, intended)],
        relatedEntities: [hostEntity(intended)],
        fixes: () =>
          intended.publicKey === undefined
            ? []
            : [
                {
                  title: `Write the public key of ${remoteName}`,
                  safe: true,
                  edits: [replaceSpan(span, intended.publicKey)],
                },
              ],
      }
    }
  },
})
