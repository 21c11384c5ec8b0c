/** What is wrong with a declaration itself, and what is not. */
import { expect, test } from 'vitest'
import { getSpanText } from '../../server/src/core/source/span.ts'
import { checkOnly } from '../check.ts'
import { parseFixture } from '../fixture.ts'
import { readDeployments } from './declared-case.ts'

/** Each fault of a service with an image and further lines, as `kind: the text that it is about`. */
function listFaults(image: string, lines: string, otherFiles = ''): readonly string[] {
  const text = `#- compose.yaml\nservices:\n  db:\n    image: ${image}\n${lines.replace(/^(?=.)/gm, '    ')}${otherFiles}`
  const { files } = parseFixture(text)
  return readDeployments(files).flatMap(({ nodes }) =>
    nodes.flatMap(({ faults = [] }) => faults.map(({ kind, span }) => `${kind}: ${getSpanText(span)}`)),
  )
}

const withClusterName = (name: string) => `environment:\n  CASSANDRA_CLUSTER_NAME: ${name}\n`

test('a value that the official image writes without quotes', () => {
  expect(listFaults('cassandra:4.1', withClusterName('"Prod #1"'))).toEqual(['value-mangled: Prod #1'])
  expect(listFaults('cassandra:4.1', withClusterName('R&D'))).toEqual(['value-mangled: R&D'])
  expect(listFaults('cassandra:4.1', withClusterName('Ring 9'))).toEqual([])
  expect(listFaults('cassandra:4.1', withClusterName('\'"Prod #1"\''))).toEqual([])
  expect(listFaults('cassandra:4.1', withClusterName('$' + '{NAME}'))).toEqual([])
})

test('Bitnami quotes it', () => {
  expect(listFaults('bitnami/cassandra:4.1', withClusterName('"Prod #1"'))).toEqual([])
  expect(listFaults('bitnami/cassandra:4.1', '')).toEqual([])
})

test('a configuration that is mounted read-only', () => {
  const yaml = '#- cassandra.yaml\ncluster_name: a\n#- rackdc\ndc=a\n'
  const mount = 'volumes:\n  - ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro\n'
  const rackdc = 'volumes:\n  - ./rackdc:/etc/cassandra/cassandra-rackdc.properties:ro\n'
  expect(listFaults('cassandra:4.1', mount, yaml)).toEqual([
    'read-only-mount: ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro',
  ])
  expect(listFaults('cassandra:4.1', mount.replace(':ro', ''), yaml)).toEqual([])
  // Nothing has to be written into it.
  expect(listFaults('cassandra:4.1', rackdc, yaml)).toEqual([])
  expect(listFaults('cassandra:4.1', `${rackdc}environment: [CASSANDRA_RACK=r1]\n`, yaml)).toHaveLength(1)
})

test('variables of another image', () => {
  const dcEnv = 'environment:\n  - CASSANDRA_DATACENTER=north\n  - CASSANDRA_DC=north\n'
  expect(listFaults('cassandra:4.1', dcEnv)).toEqual([])
  expect(listFaults('cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DC.*\n/, ''))).toEqual([
    'variable-without-effect: CASSANDRA_DATACENTER',
  ])
  expect(listFaults('bitnami/cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DATA.*\n/, ''))).toEqual([
    'variable-without-effect: CASSANDRA_DC',
  ])
  // An image of one's own may read anything.
  expect(listFaults('registry.example/team/cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DC.*\n/, ''))).toEqual([])
})

test('commands that go past the entry point', () => {
  const env = 'environment: [CASSANDRA_SEEDS=db]\n'
  expect(listFaults('cassandra:4.1', `${env}command: bash -c "sleep 9 && cassandra -f"\n`)).toHaveLength(1)
  expect(listFaults('cassandra:4.1', `${env}entrypoint: cassandra\ncommand: -f\n`)).toHaveLength(1)
  expect(
    listFaults('cassandra:4.1', `${env}command: bash -c "sleep 9 && docker-entrypoint.sh cassandra -f"\n`),
  ).toEqual([])
  expect(listFaults('cassandra:4.1', `${env}command: cassandra -R -f\n`)).toEqual([])
  expect(
    listFaults('cassandra:4.1', `${env}entrypoint: [tini, --, docker-entrypoint.sh]\ncommand: [cassandra]\n`),
  ).toEqual([])
})

test('the path of the entry point that 3.x had', () => {
  const command = 'command: sh -c "/docker-entrypoint.sh cassandra -f"\n'
  expect(listFaults('cassandra:4.1', command)).toEqual(['entry-point-bypassed: /docker-entrypoint.sh'])
  expect(listFaults('cassandra:3.11', command)).toEqual([])
  expect(listFaults('cassandra', command)).toEqual([])
})

test('a mounted file without the line that the entry point would fill in', () => {
  checkOnly(
    'settings/startup-conflict',
    `#- compose.yaml
services:
  db1:
# ^^^ error[settings/startup-conflict]: It belongs in cassandra.yaml.
    image: cassandra:4.1
    volumes: ["./cassandra.yaml:/etc/cassandra/cassandra.yaml"]
#- cassandra.yaml
cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: SimpleSnitch
listen_address: localhost
rpc_address: localhost
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: db1
`,
  )
})
