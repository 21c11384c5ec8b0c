/** Tests which Helm values fill the placeholders of which application. */

import { describe, expect, test } from 'vitest'
import { describeClient } from '../../../server/src/core/model/client/client.ts'
import { listClientFindings, listGaps, load, python, simulateWrites, twoDatacenters } from './client-fixtures.ts'
import { file } from './query-fixtures.ts'

const application = (name: string, hosts = '${CASSANDRA_HOSTS:localhost}') =>
  file(
    `${name}/src/main/resources/application.yml`,
    `spring:\n  cassandra:\n    keyspace-name: shop\n    contact-points: ${hosts}\n    local-datacenter: \${CASSANDRA_DC:datacenter1}\n    request.consistency: \${LEVEL:local_quorum}`,
  )
const values = (path: string, datacenter: string, more = '') =>
  file(path, `env:\n  CASSANDRA_HOSTS: 10.20.1.11,10.20.1.12\n  CASSANDRA_DC: ${datacenter}\n${more}`)
const shop = twoDatacenters + application('shop')
const listClients = (text: string) => load(text).clients.map(client => describeClient(client))
const wrongDatacenter = (path: string) => [`warning client/unknown-datacenter ${path}`]

test('each values file is a configuration, and a mistake in it is a warning', () => {
  const text = shop + values('chart/values-east.yaml', 'dc1') + values('chart/values-west.yaml', 'us-west')
  expect(listClients(text)).toEqual(['client `shop` (values-east.yaml)', 'client `shop` (values-west.yaml)'])
  expect(listClientFindings(text)).toEqual(wrongDatacenter('values-west.yaml'))
})

test('the requests are simulated, and the values are no gap', () => {
  const text = shop + values('chart/values.yaml', 'dc1', '  LEVEL: each_quorum')
  expect(simulateWrites(text, 'dc:dc2')).toEqual(['EACH_QUORUM from dc1 fails'])
  expect(listGaps(text)).toEqual([])
})

describe('the variables', () => {
  test.each([
    file(
      'chart/values-west.yaml',
      'extraEnv:\n- name: CASSANDRA_HOSTS\n  value: 10.20.1.11,10.20.1.12\n- {name: CASSANDRA_DC, value: west}',
    ),
    values('chart/values.yaml', 'dc1') + file('chart/values-west.yaml', 'env:\n  CASSANDRA_DC: west'),
    file('chart/values.yaml', 'env:\n  CASSANDRA_HOSTS: localhost\n  CASSANDRA_DC: datacenter1') +
      values('chart/values-west.yaml', 'west'),
    file(
      'chart/values-west.yaml',
      'mail:\n  CASSANDRA_DC: dc1\nshop:\n  CASSANDRA_HOSTS: 10.20.1.11,10.20.1.12\n  CASSANDRA_DC: west',
    ),
  ])('are found in %s', text => expect(listClientFindings(shop + text)).toEqual(wrongDatacenter('values-west.yaml')))

  test.each([
    values('chart/values.yaml', '"{{ .Values.region }}"'),
    values('tests/chart/values.yaml', 'west'),
    values('chart/settings.yaml', 'west'),
  ])('are not taken from %s', text =>
    expect(listClientFindings(shop + text).filter(finding => finding.startsWith('warning'))).toEqual([]),
  )
})

describe('the application', () => {
  const two = shop + application('mail')

  test('is the one that the folder is named after', () =>
    expect(listClients(two + values('deploy/mail/values.yaml', 'dc1'))).toEqual([
      'client `mail` (values.yaml)',
      'client `shop`',
    ]))

  test('needs that name for a variable that every Spring application reads', () => {
    const level = 'env:\n  SPRING_CASSANDRA_REQUEST_CONSISTENCY: ALL'
    expect(listClients(shop + file('deploy/shop/values.yaml', level))).toEqual(['client `shop` (values.yaml)'])
    expect(listClients(shop + file('chart/values.yaml', level))).toEqual(['client `shop`'])
  })

  test('stays open if two have the placeholders', () =>
    expect(listGaps(two + values('chart/values.yaml', 'dc1')).join()).toContain('looks like the settings of a client'))

  test('keeps the configuration that names its own hosts', () =>
    expect(
      listClients(twoDatacenters + application('shop', '10.20.1.11') + values('chart/values.yaml', 'dc1')),
    ).toEqual(['client `shop`', 'client `shop` (values.yaml)']))

  test('may be code that reads the variables', () => {
    const code =
      'Cluster(os.environ["CASSANDRA_HOSTS"].split(","), load_balancing_policy=DCAwareRoundRobinPolicy(os.getenv("CASSANDRA_DC")))'
    expect(listClientFindings(twoDatacenters + python(code) + values('chart/values.yaml', 'west'))).toEqual(
      wrongDatacenter('values.yaml'),
    )
  })
})

test('the name of a values file chooses among overlays with the same service', () => {
  const overlay = (name: string) =>
    file(
      `k8s/${name}/cluster.yaml`,
      'apiVersion: cassandra.datastax.com/v1beta1\nkind: CassandraDatacenter\nmetadata: {name: dc1}\nspec: {clusterName: shop, serverVersion: 4.1.8, size: 3}',
    )
  const released = file('chart/values-prod.yaml', 'env:\n  CASSANDRA_HOSTS: shop-dc1-service\n  CASSANDRA_DC: dc1')
  const { clusters } = load(overlay('production') + overlay('staging') + application('shop') + released)
  expect(clusters.filter(({ clients }) => clients.length > 0).map(({ nodes }) => nodes[0]!.deployment!.paths)).toEqual([
    ['k8s/production/cluster.yaml'],
  ])
})
