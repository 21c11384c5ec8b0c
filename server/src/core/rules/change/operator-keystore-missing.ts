import { listSettingChanges } from '../../changes/setting-changes.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'
import { getSettingSpan } from './change-advice.ts'

const section = 'server_encryption_options'

export default defineRule({
  id: 'change/operator-keystore-missing',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'internode TLS keystore that K8ssandra does not mount',
  description:
    'Reports a K8ssandraCluster edit that combines `optional: true` with `internode_encryption: none`. Cassandra ' +
    'then needs a keystore, but K8ssandra does not mount one. The rule does not apply if you set your own keystore ' +
    'path.',
  rationale: joinParagraphs(
    'The first node that restarts will stay down, and the rolling restart will stop there.',
    'The node needs a keystore to start, because `optional: true` makes it accept TLS connections. But when ' +
      'internode_encryption is `none`, K8ssandra does not mount the keystore from `serverEncryptionStores`.',
  ),
  remedy: joinParagraphs(
    numberedList(
      'Mount the keystore and truststore yourself with `extraVolumes`.',
      'Set their paths and passwords in server_encryption_options.',
    ),
    'Keep these mounts while you have both `internode_encryption: none` and `optional: true`.',
  ),
  sources: ['k8ssandra-operator: ServerEncryptionEnabled', 'cassandra.yaml: server_encryption_options'],
  invalid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters: [{ metadata: { name: east }, size: 3 }]
    config:
      cassandraYaml:
        server_encryption_options: { optional: true, internode_encryption: all }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters: [{ metadata: { name: east }, size: 3 }]
    config:
      cassandraYaml:
        server_encryption_options: { optional: true, internode_encryption: none }
#                                                                          ^^^^ error[change/operator-keystore-missing]: extraVolumes
`,
  valid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec: { cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters: [{ metadata: { name: east }, size: 3 }]
    config:
      cassandraYaml:
        server_encryption_options: { optional: true, keystore: /mnt/tls/keystore.jks }
`,
  *check({ nodes }) {
    for (const pair of nodes) {
      const { before, after } = pair
      if (after.deployment?.kind !== 'k8ssandra' || !lacksKeystore(after) || lacksKeystore(before)) continue
      const edited = listSettingChanges(pair).find(({ name }) => name.startsWith(section))
      yield {
        span: edited?.side === 'before' ? edited.span : getSettingSpan(after, edited?.name ?? `${section}.optional`),
        headline: text`Node ${after} will not start, because it has no keystore`,
        detail: joinSentences(
          'With `optional: true` in server_encryption_options, Cassandra needs one even if internode_encryption is',
          '`none`. K8ssandra does not mount it in that case.',
        ),
        help: 'Mount the keystore and truststore with `extraVolumes`, and set their paths and passwords in server_encryption_options',
        entities: [nodeSettingEntity(after, section)],
        relatedEntities: [after],
      }
    }
  },
})

function lacksKeystore(node: Node): boolean {
  const keystore = getStringSetting(node, `${section}.keystore`)
  const isOwnKeystore =
    keystore.kind === 'known' &&
    keystore.span !== undefined &&
    !isDeploymentDefault(keystore.span) &&
    !keystore.value.startsWith('/mnt/server-keystore/')
  return (
    knownValue(getInternodeEncryption(node)) === 'none' &&
    knownValue(getBooleanSetting(node, `${section}.optional`)) === true &&
    !isOwnKeystore
  )
}
