import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { fileEntity } from '../../model/entity.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/unsupported-distribution',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  title: 'unsupported product or Cassandra version',
  description: joinSentences(
    'Reports a cassandra.yaml that belongs to DataStax Enterprise, ScyllaDB, or Cassandra 2 or older.',
    'The rule does not apply if you specify a Cassandra version, for example with `cassandra` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Foretell does not check the settings in this cassandra.yaml, apart from keys that look misspelled.',
    'It knows only the settings of Apache Cassandra 3.11 and later.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Specify the closest supported Cassandra version in foretell.yaml, such as `cassandra: "4.0"`.',
      'Foretell will then check the whole cassandra.yaml against that version.',
    ),
    'Addresses, seeds, topology and tunnels are checked even without a version.',
  ),
  sources: [
    'Cassandra: YamlConfigurationLoader.PropertiesChecker',
    'DataStax Enterprise, ScyllaDB and Cassandra 2.2 documentation: their configuration files',
  ],
  invalid: `
#- cassandra.yaml
cluster_name: prod
native_transport_address: 10.0.0.1
#^^^^^^^^^^^^^^^^^^^^^^^ info[migration/unsupported-distribution]: DataStax Enterprise
tpc_cores: 8
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
`,
  valid: '#- cluster: 1x1',
  *check(node) {
    if (!node.yaml || node.version.stated) return
    const product = detectOtherProduct(node.yaml)
    if (!product) return
    yield {
      span: product.span,
      headline: `This file is for ${product.name}, so its settings are not checked`,
      detail: joinSentences(
        product.keys.length > 0 && `It sets ${formatList(product.keys)}.`,
        'Seeds, topology and the WireGuard mesh are still checked.',
      ),
      help: 'To check the settings too, set `cassandra` in foretell.yaml to the closest Cassandra version',
      entities: [fileEntity(node.yaml.file)],
      cause: product.name,
    }
  },
})
