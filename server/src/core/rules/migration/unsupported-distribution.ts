/** Reports a configuration file of a product that shares Cassandra's file names but not its settings. */

import { formatList } from '../../format/text-format.ts'
import { fileEntity } from '../../model/entity.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'migration/unsupported-distribution',
  scope: 'node',
  effects: ['informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'configuration of another product or of a release before 3.0',
  rationale: 'Its settings are not those of Apache Cassandra 3.11 and later, so what would be refused cannot be said.',
  remedy:
    'Nothing: addresses, seeds, topology and tunnels are judged all the same. To see what Apache Cassandra would say, state a release.',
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
      message: `This is a file of ${product.name}${product.keys.length > 0 ? ` (${formatList(product.keys)})` : ''}: its settings are not judged; seeds, topology and mesh are.`,
      entities: [fileEntity(node.yaml.file)],
      cause: product.name,
    }
  },
})
