/** A file that the image's entry point writes into, mounted so that it cannot. */

import { say, sentences } from '../../format/say.ts'
import { baseName } from '../../source/source-file.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/read-only-mount',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'configuration mounted read-only under an image that writes into it',
  why: sentences(
    "At every start the official image's entry point writes seeds and addresses into cassandra.yaml,",
    'and CASSANDRA_DC and CASSANDRA_RACK into cassandra-rackdc.properties. Where it cannot, the container stops.',
  ),
  remedy:
    'Mount the file so that it can be written, or copy it into an image of your own. A ConfigMap cannot be written: let an init container copy it to a volume.',
  sources: [
    'Measured: docker-entrypoint.sh with a read-only bind mount of cassandra.yaml ends with status 1',
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  bad: `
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
  good: `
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
    for (const { at, target, isAlways } of faultsOf(node, 'read-only-mount'))
      yield {
        at,
        message: sentences(
          say`The container of ${node} stops at its start:`,
          say`the entry point has to write into ${baseName(target)}, which is mounted read-only.`,
          isAlways
            ? 'What comes from a ConfigMap or config always is: copy it to a volume before the start.'
            : 'Mount it so that it can be written.',
        ),
      }
  },
})
