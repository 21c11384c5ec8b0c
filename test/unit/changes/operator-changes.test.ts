/** Tests that `foretell diff` knows what cass-operator and K8ssandra reject, and what they do themselves. */

import { describe, expect, test } from 'vitest'
import { getEffect } from '../../../server/src/core/change-review/change-effect.ts'
import { reviewFixture, reviewReplacement } from './review-fixture.ts'

const storage = `storageConfig: { cassandraDataVolumeClaimSpec: { storageClassName: fast, resources: { requests: { storage: 100Gi } } } }`

const datacenter = (name: string) => `#- ${name}.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata:
  name: ${name}
  namespace: store
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 4
  racks: [{ name: r1 }, { name: r2 }]
  ${storage}
`

const east = '      - { metadata: { name: east }, size: 4 }\n'
const west = east.replace('east', 'west')
const k8ssandra = `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: orders
  namespace: store
spec:
  cassandra:
    serverVersion: 4.1.8
    racks: [{ name: r1 }, { name: r2 }]
    ${storage}
    datacenters:
${east}`

const rejected = ['error operator-rejects']

describe.each([
  ['CassandraDatacenter', datacenter('east')],
  ['K8ssandraCluster', k8ssandra],
])('a %s', (_, resource) => {
  test.each([
    ['name: r2', 'name: r9', 'a rack cannot be renamed'],
    [', { name: r2 }', '', 'a rack cannot be removed'],
    ['r1 }, { name: r2', 'r2 }, { name: r1', 'the order of the racks'],
    ['r2 }]', 'r2 }, { name: r3 }]', 'to at least 6'],
    ['100Gi', '200Gi', 'allow-storage-changes'],
    ['100Gi', '50Gi', 'cannot shrink'],
    ['fast', 'slow', 'storageClassName of the data volumes'],
  ])('is rejected from %j to %j', (from, to, message) => {
    const review = reviewReplacement(resource, [from, to])
    expect(review.findings).toEqual(rejected)
    expect(review.text).toContain(message)
    expect(review.changes).toHaveLength(1)
  })

  test.each([
    [[['size: 4', 'size: 2']], 'info nodes-removed', 'The Kubernetes operator will decommission'],
    [
      [
        ['size: 4', 'size: 6'],
        ['r2 }]', 'r2 }, { name: r3 }]'],
      ],
      'info node-joining',
      'The Kubernetes operator starts',
    ],
    [[['namespace: store', 'namespace: shop']], 'error operator-deletes-data', 'Restore the namespace'],
    [[['4.1.8', '5.0.4']], 'warning compatibility-at-once', 'selected_format: big'],
  ] as const)('with %j', (replacements, finding, message) => {
    const review = reviewReplacement(resource, ...replacements)
    expect(review.findings).toEqual([finding])
    expect(review.text).toContain(message)
  })

  test('is not reported as deleted while it is unreadable', () => {
    expect(reviewReplacement(resource, ['size: 4', 'size: "{{ size }}"']).findings).toEqual([])
  })
})

describe('a CassandraDatacenter', () => {
  test.each([
    ['clusterName: orders', 'clusterName: sales', rejected],
    ['  size: 4', '  size: 4\n  datacenterName: one', rejected],
    ['  size: 4', '  size: 4\n  allowMultipleNodesPerWorker: false', []],
    ['  name: east', '  name: one', ['error operator-deletes-data']],
    ['  size: 4', '  size: 4\n  config: { cassandra-yaml: { num_tokens: 4 } }', ['error immutable-setting']],
  ])('from %j to %j', (from, to, findings) => {
    expect(reviewReplacement(datacenter('east'), [from, to]).findings).toEqual(findings)
  })

  test('expands its volumes with the annotation', () => {
    const annotation = '  annotations: { cassandra.datastax.com/allow-storage-changes: "true" }\nspec:'
    const review = reviewReplacement(datacenter('east'), ['100Gi', '200Gi'], ['spec:', annotation])
    expect(review.findings).toEqual([])
    expect(review.text).toContain('will expand the data volumes')
  })

  test('is not decommissioned when it is deleted', () => {
    const review = reviewFixture(`${datacenter('east')}${datacenter('west')}#- edit\n#- removed: west.yaml\n`)
    expect(review.findings).toEqual(['warning operator-deletes-data'])
    expect(review.text).toContain('decommission-on-delete')
  })
})

describe('a K8ssandraCluster', () => {
  const schema =
    "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};\n"
  const annotate = [
    'spec:\n',
    `  annotations: { k8ssandra.io/dc-replication: '{"west": {"shop": 3}}' }\nspec:\n`,
  ] as const

  test.each([
    ['name: orders', 'name: sales', 'error operator-deletes-data', 'name: sales'],
    ['name: east', 'name: west', rejected[0], west.trim()],
    ['  cassandra:', '  cassandra:\n    clusterName: sales', rejected[0], 'clusterName: sales'],
    [
      '  cassandra:',
      '  cassandra:\n    config: { cassandraYaml: { num_tokens: 32 } }',
      rejected[0],
      'config: { cassandraYaml: { num_tokens: 32 } }',
    ],
    ['  cassandra:', '  auth: false\n  cassandra:', 'warning authentication-disabled', 'auth: false'],
  ])('from %j to %j', (from, to, finding, line) => {
    expect(reviewReplacement(k8ssandra, [from, to])).toMatchObject({ findings: [finding], lines: [line] })
  })

  test('needs num_tokens to leave 3.11', () => {
    const review = reviewReplacement(k8ssandra.replace('4.1.8', '3.11.17'), ['3.11.17', '4.1.8'])
    expect(review.findings).toEqual(rejected)
    expect(review.text).toContain('`num_tokens: 256`')
  })

  test('upgrades to 5.0 in the old mode without a finding', () => {
    const settings =
      'config: { cassandraYaml: { storage_compatibility_mode: CASSANDRA_4, sstable: { selected_format: big } } }'
    const review = reviewReplacement(k8ssandra, ['4.1.8', `5.0.4\n    ${settings}`])
    expect(review.findings).toEqual([])
    expect(review.text).toContain('The Kubernetes operator restarts the nodes itself.')
  })

  test('rebuilds a new datacenter itself', () => {
    const review = reviewReplacement(schema + k8ssandra, [east, east + west], annotate)
    expect(review.findings).toEqual(['info operator-adds-datacenter'])
    expect(review.text).not.toContain('nodetool rebuild')
  })

  test('does not remove a datacenter that still has replicas', () => {
    const review = reviewReplacement(schema.replace('3}', "3, 'west': 3}") + k8ssandra + west, [west, ''])
    expect(review.findings).toEqual(['warning nodes-removed'])
    expect(review.text).toContain('will not remove datacenter west, because keyspace shop')
  })
})

test.each([
  ['CassandraDatacenter', `${datacenter('east')}  config: { cassandra-yaml: { max_hint_window: 3h } }\n`],
  ['K8ssandraCluster', `${k8ssandra}    config: { cassandraYaml: { max_hint_window: 3h } }\n`],
])('suggests no nodetool command for a setting of a %s, whose pods restart', (_, resource) => {
  const review = reviewReplacement(resource, ['3h', '2h'])
  expect(review.report.changes.map(change => [change.key, getEffect(change)])).toEqual([['max_hint_window', 'restart']])
  // The repair after a long outage is no way to apply the setting.
  expect(review.text).not.toMatch(/nodetool (?!repair)/)
})
