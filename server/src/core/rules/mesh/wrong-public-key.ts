/** A block that was meant for one host and has another key. */

import { say, sentences } from '../../format/say.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf, tunnelOfEnds } from '../../model/thing.ts'
import { replace } from '../line-edits.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'mesh/wrong-public-key',
  scope: 'mesh',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard block with the wrong key',
  why: sentences(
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
  bad: `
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
  good: '#- mesh: 2',
  *check(mesh) {
    for (const { from, meant, why } of mesh.misdirected) {
      const [here, there] = [nameOfEnd(from.end), nameOfEnd(meant)]
      const at = from.peer.publicKeySpan ?? from.peer.header
      yield {
        at,
        message: sentences(
          why === 'private-key'
            ? say`This block has the private key of ${there} in the place of the public one.`
            : say`This block of ${here} is for ${there}, but has another key.`,
          say`${there} ignores the handshakes. Write the public key of ${there}.`,
        ),
        see: [{ at: meant.span, message: say`the file of ${there}` }],
        about: [tunnelOfEnds(from.end, meant)],
        concerns: [hostOf(meant)],
        fixes: () =>
          meant.publicKey === undefined
            ? []
            : [{ title: `Write the public key of ${there}`, safe: true, edits: [replace(at, meant.publicKey)] }],
      }
    }
  },
})
