/** Tests which container declarations have faults of their own, and which do not. */
import { expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { checkOnly } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'

/** Lists the faults of a service with the given image and extra lines, each as `kind: source text`. */
function listFaults(image: string, lines: string, otherFiles = ''): readonly string[] {
  const text = `#- compose.yaml\nservices:\n  db:\n    image: ${image}\n${lines.replace(/^(?=.)/gm, '    ')}${otherFiles}`
  const { files } = parseFixture(text)
  return readDeployments(files).flatMap(({ nodes }) =>
    nodes.flatMap(({ faults = [] }) => faults.map(({ kind, span }) => `${kind}: ${getSpanText(span)}`)),
  )
}

const withClusterName = (name: string) => `environment:\n  CASSANDRA_CLUSTER_NAME: ${name}\n`

test('reports a value that breaks because the official image does not quote it', () => {
  expect(listFaults('cassandra:4.1', withClusterName('"Prod #1"'))).toEqual(['value-mangled: Prod #1'])
  expect(listFaults('cassandra:4.1', withClusterName('R&D'))).toEqual(['value-mangled: R&D'])
  expect(listFaults('cassandra:4.1', withClusterName('Ring 9'))).toEqual([])
  expect(listFaults('cassandra:4.1', withClusterName('\'"Prod #1"\''))).toEqual([])
  expect(listFaults('cassandra:4.1', withClusterName('$' + '{NAME}'))).toEqual([])
})

test('accepts such a value for the Bitnami image, which quotes it', () => {
  expect(listFaults('bitnami/cassandra:4.1', withClusterName('"Prod #1"'))).toEqual([])
  expect(listFaults('bitnami/cassandra:4.1', '')).toEqual([])
})

test('reports a read-only mount that the entry point has to write to', () => {
  const yaml = '#- cassandra.yaml\ncluster_name: a\n#- rackdc\ndc=a\nrack=r\n'
  const mount = 'volumes:\n  - ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro\n'
  const rackdc = 'volumes:\n  - ./rackdc:/etc/cassandra/cassandra-rackdc.properties:ro\n'
  expect(listFaults('cassandra:4.1', mount, yaml)).toEqual([
    'read-only-mount: ./cassandra.yaml:/etc/cassandra/cassandra.yaml:ro',
  ])
  expect(listFaults('cassandra:4.1', mount.replace(':ro', ''), yaml)).toEqual([])
  // The entry point has nothing to write to this file.
  expect(listFaults('cassandra:4.1', rackdc, yaml)).toEqual([])
  expect(listFaults('cassandra:4.1', `${rackdc}environment: [CASSANDRA_RACK=r1]\n`, yaml)).toHaveLength(1)
})

test('reports a variable that only another image reads', () => {
  const dcEnv = 'environment:\n  - CASSANDRA_DATACENTER=north\n  - CASSANDRA_DC=north\n'
  expect(listFaults('cassandra:4.1', dcEnv)).toEqual([])
  expect(listFaults('cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DC.*\n/, ''))).toEqual([
    'variable-without-effect: CASSANDRA_DATACENTER',
  ])
  expect(listFaults('bitnami/cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DATA.*\n/, ''))).toEqual([
    'variable-without-effect: CASSANDRA_DC',
  ])
  // A custom image may read any variable.
  expect(listFaults('registry.example/team/cassandra:4.1', dcEnv.replace(/ {2}- CASSANDRA_DC.*\n/, ''))).toEqual([])
})

test('reports a command that bypasses the entry point', () => {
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

test('a script that reads variables by computed names may apply them', () => {
  const start = (code: string) => `environment: [CASSANDRA_SEEDS=db]\nentrypoint: [bash, -c, '${code}; cassandra -f']\n`
  expect(listFaults('cassandra:4.1', start('for name in A B; do apply $${!name}; done'))).toEqual([])
  expect(listFaults('cassandra:4.1', start('for name in A B; do apply $${name}; done'))).toHaveLength(1)
})

test('reports the 3.x path of the entry point on a 4.1 image', () => {
  const command = 'command: sh -c "/docker-entrypoint.sh cassandra -f"\n'
  expect(listFaults('cassandra:4.1', command)).toEqual(['entry-point-bypassed: /docker-entrypoint.sh'])
  expect(listFaults('cassandra:3.11', command)).toEqual([])
  expect(listFaults('cassandra', command)).toEqual([])
})

test('reports a mounted file that lacks a line the entry point would fill in', () => {
  checkOnly(
    'settings/startup-conflict',
    `#- compose.yaml
services:
  db1:
# ^^^ error[settings/startup-conflict]: settings go in cassandra.yaml.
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
