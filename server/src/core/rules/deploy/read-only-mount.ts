import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/read-only-mount',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  title: 'mount that keeps the entrypoint from writing a file',
  description: joinSentences(
    'Reports a configuration file that is mounted read-only, although the entrypoint of the image writes to it.',
    'Also reports a mounted folder that hides such a file.',
  ),
  rationale: joinSentences(
    'The container exits at startup if its entrypoint script cannot write the configuration files.',
    'The official image writes seeds and addresses into cassandra.yaml at every start.',
    'It also writes CASSANDRA_DC and CASSANDRA_RACK into cassandra-rackdc.properties.',
  ),
  remedy: joinParagraphs(
    'Mount the configuration file as writable, or copy it into your own image.',
    'A ConfigMap is always read-only, so copy its files to a volume with an init container.',
  ),
  sources: [
    'Measured: docker-entrypoint.sh with a read-only bind mount of cassandra.yaml exits with status 1',
    'docker-library/cassandra: docker-entrypoint.sh, _sed-in-place',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    volumes:
      - ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro
      # ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[deploy/read-only-mount]: will exit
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
  valid: {
    replace: '- ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro',
    with: '- ./cassandra.yaml:/etc/cassandra/cassandra.yaml',
  },
  *check(node) {
    for (const { span, target, name } of listDeploymentFaults(node, 'hidden-file'))
      yield {
        span,
        preventsStart: true,
        headline: text`The container will exit at startup, because the mount at ${{ path: target }} hides ${name}`,
        detail: text`The entrypoint script of node ${node} must write to that file, and the mounted folder lacks it.`,
        help: "Mount single files, or a writable folder that has all of Cassandra's configuration files",
      }

    for (const { span, target, isAlwaysReadOnly } of listDeploymentFaults(node, 'read-only-mount'))
      yield {
        span,
        preventsStart: true,
        headline: text`The container will exit at startup, because ${{ path: target }} is mounted read-only`,
        detail: joinTexts(
          text`The entrypoint script of node ${node} must write to that file.`,
          isAlwaysReadOnly && 'A file from a ConfigMap or Compose config is always read-only.',
        ),
        help: isAlwaysReadOnly ? 'Copy the file to a writable volume before startup' : 'Mount the file as writable',
      }
  },
})
