/** Reports a read-only mount of a file that the image's entrypoint must write to. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { baseName } from '../../source/source-file.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/read-only-mount',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'configuration mounted read-only under an image that writes into it',
  rationale: joinSentences(
    "At every start the official image's entry point writes seeds and addresses into cassandra.yaml,",
    'and CASSANDRA_DC and CASSANDRA_RACK into cassandra-rackdc.properties. Where it cannot, the container stops.',
  ),
  remedy:
    'Mount the file so that it can be written, or copy it into an image of your own. A ConfigMap cannot be written: let an init container copy it to a volume.',
  sources: [
    'Measured: docker-entrypoint.sh with a read-only bind mount of cassandra.yaml ends with status 1',
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    volumes:
      - ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro
      # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[deploy/read-only-mount]: stops
#- cassandra.yaml
cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    volumes:
      - ./cassandra.yaml:/etc/cassandra/cassandra.yaml
#- cassandra.yaml
cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1
`,
  *check(node) {
    for (const { span, target, isAlwaysReadOnly } of listDeploymentFaults(node, 'read-only-mount'))
      yield {
        span,
        message: joinSentences(
          msg`The container of ${node} stops at its start:`,
          msg`the entry point has to write into ${baseName(target)}, which is mounted read-only.`,
          isAlwaysReadOnly
            ? 'What comes from a ConfigMap or config always is: copy it to a volume before the start.'
            : 'Mount it so that it can be written.',
        ),
      }
  },
})
