/**
 * Reports a change of internode encryption that prevents restarted nodes from connecting to the remaining nodes during
 * a rolling restart.
 */
import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { joinSentences } from '../../format/message-template.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption, supportsTlsFallback } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { describeNodeCapitalized, getSettingSpan } from './change-messages.ts'

const settingName = 'server_encryption_options.internode_encryption'

export default defineRule({
  id: 'change/encryption-at-once',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'encryption between nodes that is switched in one step',
  rationale:
    'A node that was restarted with encryption dials its peers by TLS, and those that were not restarted yet do not take it: it finds no peer and refuses to start. Before 5.0 `optional: true` helps only the side that accepts a connection; from 5.0 on a node that has it dials again without TLS.',
  remedy:
    'From 4.0 on three rolling restarts: keystores with `internode_encryption: none`; then `all` with `optional: true`; then `optional: false`. Back in the reverse order. 3.11 needs a planned stop of all nodes, or a new datacenter.',
  sources: [
    'Cassandra: OutboundConnectionSettings',
    'cassandra.yaml: server_encryption_options',
    'Measured: a rolling restart of two nodes of 4.1.10 and 5.0.9',
  ],
  supersededBy: [{ rule: 'security/internode-encryption-differs', sharing: 'setting' }],
  invalid: `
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
  valid: `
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
      const [oldTls, newTls] = [getTlsSupport(before), getTlsSupport(after)]
      if (!oldTls || !newTls || (canAccept(oldTls, newTls) && canAccept(newTls, oldTls))) continue
      const isBeforeVersion4 = isCertainlyBefore(after.version, '4.0')
      yield {
        span: getSettingSpan(after, settingName),
        message: joinSentences(
          `${describeNodeCapitalized(after)} ${newTls.initiatesTls ? 'dials its peers by TLS' : 'dials its peers without TLS'} after its restart,`,
          'and those that were not restarted yet refuse that: it finds no peer and does not start.',
          isBeforeVersion4
            ? 'This release has no way between: stop all nodes for it, or move to a new datacenter.'
            : joinSentences(
                'Take three rolling restarts: keystores with internode_encryption: none, then all with optional: true,',
                `then optional: false${newTls.initiatesTls ? '' : '; here in the reverse order'}.`,
              ),
        ),
        entities: [nodeSettingEntity(after, 'server_encryption_options')],
        relatedEntities: [after],
      }
    }
  },
})

/** The kinds of internode connection that a node initiates and accepts. */
interface TlsSupport {
  readonly initiatesTls: boolean
  readonly initiatesPlaintext: boolean
  readonly acceptsTls: boolean
  readonly acceptsPlaintext: boolean
}

const canAccept = (server: TlsSupport, client: TlsSupport) =>
  (client.initiatesTls && server.acceptsTls) || (client.initiatesPlaintext && server.acceptsPlaintext)

function getTlsSupport(node: Node): TlsSupport | undefined {
  const encryption = getInternodeEncryption(node)
  if (encryption.kind !== 'known') return undefined
  const initiatesTls = encryption.value !== 'none'
  if (isCertainlyBefore(node.version, '4.0'))
    return {
      initiatesTls,
      initiatesPlaintext: !initiatesTls,
      acceptsTls: initiatesTls,
      acceptsPlaintext: !initiatesTls,
    }
  const optional = knownValue(getBooleanSetting(node, 'server_encryption_options.optional'))
  const keystore = getSetting(node, 'server_encryption_options.keystore')
  // A node without encryption accepts both kinds if it has a configured keystore, unless `optional` is false.
  const hasKeystore = keystore.kind === 'known' && keystore.span !== undefined
  return {
    initiatesTls,
    initiatesPlaintext: !initiatesTls || (optional === true && supportsTlsFallback(node)),
    acceptsTls: initiatesTls || (hasKeystore && optional !== false),
    acceptsPlaintext: !initiatesTls || optional === true,
  }
}
