import { mentionPlan } from '../../format/commands.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { namePlan, text } from '../../format/text.ts'
import { listUsedNodes } from '../../model/client/client-routing.ts'
import { getClientEncryption } from '../../model/node/encryption.ts'
import { hasNotJoined } from '../../model/observed/cluster-membership.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { checkClients, locateSetting, selectEffect, unlessSetInCode } from '../shared/client-checks.ts'

export default defineRule({
  id: 'client/tls-mismatch',
  scope: 'cluster',
  effects: ['never-works', 'breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'TLS mismatch between client and nodes',
  description: joinParagraphs(
    'Reports two mismatches between a client and the nodes:',
    bulletList(
      'The client uses TLS, but the nodes do not offer it.',
      'The nodes require TLS, but the client does not use it.',
    ),
  ),
  rationale: 'Every connection fails if only one side uses TLS. The driver does not negotiate TLS with the node.',
  remedy: text`Enable TLS in the client and on the nodes. To avoid downtime, follow ${mentionPlan('client-encryption')}.`,
  sources: ['cassandra.yaml: client_encryption_options', 'Java driver: reference.conf, advanced.ssl-engine-factory'],
  invalid: `
#- cluster: 1x3
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    ssl.enabled: true
#                ^^^^ error[client/tls-mismatch]: not enabled
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: conf/node.jks
  keystore_password: changeit
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    ssl.enabled: true
#                ^^^^ warning[client/tls-mismatch]: db2
`,
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: conf/node.jks
  keystore_password: changeit
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
#                   ^^^^^^^^^^ info[client/tls-mismatch]: require
    local-datacenter: dc1
`,
  ],
  valid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
client_encryption_options:
  enabled: true
  keystore: conf/node.jks
  keystore_password: changeit
#- app/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11,10.20.1.12
    local-datacenter: dc1
    ssl.enabled: true
`,
  check: cluster =>
    checkClients(cluster, function* ({ client, name }) {
      const { usesTls } = client
      if (usesTls.kind === 'unknown') return

      const isEnabled = usesTls.kind === 'known' && usesTls.value
      const used = listUsedNodes(cluster, client)
      const nodes = used.filter(node => knownValue(getClientEncryption(node)) === (isEnabled ? 'off' : 'on'))
      if (nodes.length === 0) return

      const isTotal = nodes.length === used.length
      const usesOldPrefix = ![...client.options.keys()].some(option => option.startsWith('spring.cassandra.'))
      const failure = isTotal ? 'The client will not connect.' : 'The client can use only the other nodes.'
      const setting =
        client.format === 'spring'
          ? `\`${usesOldPrefix ? 'ssl' : 'ssl.enabled'}\` to \`true\``
          : '`advanced.ssl-engine-factory.class`'

      yield {
        span: locateSetting(client, usesTls),
        effect: selectEffect({ isDefault: usesTls.kind === 'absent', isTotal }),
        warnsOfOutage: used.every(node => nodes.includes(node) || !node.yaml || hasNotJoined(cluster, node)),
        basis: [usesTls],
        ...(isEnabled
          ? {
              headline: text`${name} uses TLS, but client encryption is not enabled on [node|nodes] ${nodes}`,
              detail: joinSentences(
                failure,
                'With `optional: true` in `client_encryption_options`, a node accepts clients with and without TLS.',
              ),
              help: text`Enable TLS on the nodes with ${namePlan('client-encryption', { to: 'on' })}`,
            }
          : {
              headline: text`${name} does not use TLS, but [node|nodes] ${nodes} [requires|require] it`,
              detail: failure,
              help: `Set ${setting} in the client${usesTls.kind === 'absent' ? unlessSetInCode : ''}`,
            }),
      }
    }),
})
