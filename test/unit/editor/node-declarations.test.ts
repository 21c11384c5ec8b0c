/**
 * Tests editor features in deployment files: the settings that a variable produces, hovers on groups and datacenters,
 * and completion.
 */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'

function openFixture(text: string) {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  return { snapshot: buildSnapshot(fixture), path: file.path, offset }
}
const hover = (text: string) => {
  const { snapshot, path, offset } = openFixture(text)
  return getHover(snapshot, path, offset)?.markdown
}
const complete = (text: string) => {
  const { snapshot, path, offset } = openFixture(text)
  return getCompletions(snapshot, path, offset).map(({ insertText }) => insertText)
}
const listLenses = (text: string, path: string) =>
  getCodeLenses(buildSnapshot(parseFixture(text)), path).map(({ span, title }) => `${getSpanText(span)}: ${title}`)

const composeFixture = (variables: string, image = 'cassandra:4.1') => `#- compose.yaml
services:
  db1:
    image: ${image}
    environment:
${variables}
  db2:
    image: ${image}
    environment: { CASSANDRA_SEEDS: db1, CASSANDRA_CLUSTER_NAME: shop }
`

const inventoryFixture = (hosts: string) => `#- hosts
${hosts}
#- group_vars/cassandra.yml
seeds: "{{ groups['cassandra'][:2] | join(',') }}"
#- templates/cassandra.yaml.j2
cluster_name: 'shop'
num_tokens: 16
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: {{ inventory_hostname }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ seeds }}"
#- templates/cassandra-rackdc.properties.j2
dc={{ dc }}
rack=r1
`
const hosts = `[cassandra:children]
east
west
[east]
e[1:3]
[east:vars]
dc=East
[west]
w1 dc=West
w2 dc=West`

describe('hover shows the settings produced by', () => {
  test('a container variable', () =>
    expect(hover(composeFixture('      CASSANDRA_SE$0EDS: db1,db2'))).toBe(
      'Variable `CASSANDRA_SEEDS` produces this configuration:\n\n- `seeds: "db1,db2"` on db1',
    ))
  test('a container variable in list syntax', () =>
    expect(hover(composeFixture('      - CASSANDRA_CLUSTER_$0NAME=shop'))).toContain('`cluster_name: shop` on db1'))
  test('a templated Ansible variable', () =>
    expect(hover(inventoryFixture(hosts).replace('seeds: "{{ g', 'se$0eds: "{{ g'))).toBe(
      'Variable `seeds` produces this configuration:\n\n- `seeds: "e1,e2"` on all 5 nodes',
    ))
  test('an Ansible group variable', () =>
    expect(hover(inventoryFixture(hosts.replace('dc=E', 'd$0c=E')))).toContain('`dc=East` on e1, e2 and e3'))
})

test('shows a host group as a datacenter when it matches one', () => {
  expect(hover(inventoryFixture(hosts.replace('[west', '[we$0st')))).toContain(
    'Datacenter **West** in cluster **shop**: 2 nodes',
  )
  expect(hover(inventoryFixture(hosts.replace('[cassandra:', '[cass$0andra:')))).toContain(
    '5 nodes in cluster **shop**',
  )
  expect(listLenses(inventoryFixture(hosts), 'hosts')).toEqual([
    'east: Simulate outage of datacenter East…',
    'e[1:3]: Simulate outage of one of these 3 nodes…',
    'west: Simulate outage of datacenter West…',
    'w1: Simulate outage of node w1…',
    'w2: Simulate outage of node w2…',
  ])
})

describe('completion of image variables', () => {
  test('works in mapping syntax', () =>
    expect(complete(composeFixture('      CASSANDRA_D$0'))).toContain('CASSANDRA_DC: '))
  test('works in list syntax', () =>
    expect(complete(composeFixture('      - CASSANDRA_D$0'))).toContain('CASSANDRA_DC='))
  test('offers the variables of the Bitnami image', () =>
    expect(complete(composeFixture('      CASSANDRA_D$0', 'bitnami/cassandra:4.1'))).toContain(
      'CASSANDRA_DATACENTER: ',
    ))
  test('omits a variable that is already set', () =>
    expect(complete(composeFixture('      CASSANDRA_DC: a\n      $0'))).not.toContain('CASSANDRA_DC: '))
  test('offers nothing for the image of another program', () =>
    expect(complete(composeFixture('      CASSANDRA_D$0', 'nginx'))).toEqual([]))
  test('works in a pod', () =>
    expect(
      complete(`#- pod.yaml
apiVersion: v1
kind: Pod
metadata: { name: db }
spec:
  containers:
    - name: cassandra
      image: cassandra:4.1
      env:
        - name: CASSANDRA_S$0
          value: a
`),
    ).toContain('CASSANDRA_SEEDS'))
  test('offers datacenter names as values', () =>
    expect(
      complete(`#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_DC: east, CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch }
  db2:
    image: cassandra:4.1
    environment:
      CASSANDRA_DC: $0
`),
    ).toContain('east'))
})
