/** During a rolling restart nodes of both kinds have to talk to each other. */
import { isCertainlyBefore } from '../../catalog/release.ts'
import { sentences } from '../../format/say.ts'
import { fallsBackFromTls, internodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, setting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { nodeFirst, placeOfSetting } from './change-words.ts'

const mode = 'server_encryption_options.internode_encryption'

export default rule({
  id: 'change/encryption-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'encryption between nodes that is switched in one step',
  why: 'A node that was restarted with encryption dials its peers by TLS, and those that were not restarted yet do not take it: it finds no peer and refuses to start. Before 5.0 `optional: true` helps only the side that accepts a connection; from 5.0 on a node that has it dials again without TLS.',
  remedy:
    'From 4.0 on three rolling restarts: keystores with `internode_encryption: none`; then `all` with `optional: true`; then `optional: false`. Back in the reverse order. 3.11 needs a planned stop of all nodes, or a new datacenter.',
  sources: [
    'Cassandra: OutboundConnectionSettings',
    'cassandra.yaml: server_encryption_options',
    'Measured: a rolling restart of two nodes of 4.1.10 and 5.0.9',
  ],
  yieldsTo: [{ rule: 'security/internode-encryption-differs', sharing: 'setting' }],
  bad: `
#- cluster: 1x2
#- foretell.yaml
cassandra: "4.1"
#- edit
#- dc1/db1/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
#                       ^^^ warning[change/encryption-at-once]
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
  optional: true
#- dc1/db2/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
#                       ^^^ warning[change/encryption-at-once]
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
  optional: true
`,
  good: `
#- cluster: 1x2
#- dc1/*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
  optional: true
#- edit
#- dc1/*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: all
  keystore: /etc/cassandra/keystore.jks
  keystore_password: example
  optional: true
`,
  *check({ before: cluster, nodes }) {
    if (cluster.nodes.length < 2) return
    for (const { before, after } of nodes) {
      if (before === after) continue
      const [was, is] = [speechOf(before), speechOf(after)]
      if (!was || !is || (understands(was, is) && understands(is, was))) continue
      const isOld = isCertainlyBefore(after.release, '4.0')
      yield {
        at: placeOfSetting(after, mode),
        message: sentences(
          `${nodeFirst(after)} ${is.dialsTls ? 'dials its peers by TLS' : 'dials its peers without TLS'} after its restart,`,
          'and those that were not restarted yet refuse that: it finds no peer and does not start.',
          isOld
            ? 'This release has no way between: stop all nodes for it, or move to a new datacenter.'
            : sentences(
                'Take three rolling restarts: keystores with internode_encryption: none, then all with optional: true,',
                `then optional: false${is.dialsTls ? '' : '; here in the reverse order'}.`,
              ),
        ),
        about: [settingOf(after, 'server_encryption_options')],
        concerns: [after],
      }
    }
  },
})

/** How a node talks to others, and what it takes from them. */
interface Speech {
  readonly dialsTls: boolean
  readonly dialsPlain: boolean
  readonly takesTls: boolean
  readonly takesPlain: boolean
}

const understands = (listener: Speech, caller: Speech) =>
  (caller.dialsTls && listener.takesTls) || (caller.dialsPlain && listener.takesPlain)

function speechOf(node: Node): Speech | undefined {
  const encryption = internodeEncryption(node)
  if (encryption.kind !== 'known') return undefined
  const dialsTls = encryption.value !== 'none'
  if (isCertainlyBefore(node.release, '4.0'))
    return { dialsTls, dialsPlain: !dialsTls, takesTls: dialsTls, takesPlain: !dialsTls }
  const optional = knownValue(booleanSetting(node, 'server_encryption_options.optional'))
  const keystore = setting(node, 'server_encryption_options.keystore')
  // With a keystore of its own a node without encryption takes both, unless it is told not to.
  const hasStores = keystore.kind === 'known' && keystore.span !== undefined
  return {
    dialsTls,
    dialsPlain: !dialsTls || (optional === true && fallsBackFromTls(node)),
    takesTls: dialsTls || (hasStores && optional !== false),
    takesPlain: !dialsTls || optional === true,
  }
}
