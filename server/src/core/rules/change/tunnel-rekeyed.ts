/** A key that changes in all files changes on no two hosts at once. */
import { changedEnds } from '../../changes/changed-ends.ts'
import { sentences } from '../../format/say.ts'
import { nameOfEnd } from '../../model/mesh/mesh-facts.ts'
import { hostOf } from '../../model/thing.ts'
import { exampleEnd, exampleKeys, exampleMesh } from '../example-mesh.ts'
import { rule } from '../rule.ts'

const mark = `\n#            ${'^'.repeat(44)} info[change/tunnel-rekeyed]: db1`
const rekeyed = (marked: string) =>
  [
    `#- dc1/db1/wg0.conf\n${exampleEnd(1, 2, { interface: { PrivateKey: exampleKeys[2].private + marked } })}`,
    `#- dc1/db2/wg0.conf\n${exampleEnd(2, 2, { peers: { 1: { PublicKey: exampleKeys[2].public } } })}`,
  ].join('')

export default rule({
  id: 'change/tunnel-rekeyed',
  scope: 'change',
  effects: ['informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'new key of a WireGuard interface',
  why: 'A host has one private key, and a peer is its public key. From the first host that takes the new files to the last, handshakes between them fail; a session that stands lives for up to three minutes.',
  remedy:
    'Apply the files everywhere within the hint window, at a time when the loss of that host is survived. Without a gap: a second interface with the new key, then the routes move there.',
  sources: ['WireGuard protocol: REJECT_AFTER_TIME (180 s)', 'wireguard-tools: wg syncconf'],
  yieldsTo: [{ rule: 'mesh/wrong-public-key', sharing: 'tunnel' }],
  bad: () => `${exampleMesh(2, {}, true)}#- edit\n${rekeyed(mark)}`,
  good: () => `${exampleMesh(2, {}, true)}#- edit\n`,
  *check(change) {
    for (const { before, after } of changedEnds(change)) {
      if (!before.publicKey || !after.publicKey || before.publicKey === after.publicKey) continue
      const { privateKey } = after.file.interface
      const name = nameOfEnd(after)
      yield {
        at: privateKey.kind === 'known' ? privateKey.value.span : after.span,
        message: sentences(
          `${name} has a new key: its tunnels are down from the first host that takes the new files to the last.`,
          `Apply them within the hint window, while the loss of ${name} is survived.`,
        ),
        about: [hostOf(after)],
      }
    }
  },
})
