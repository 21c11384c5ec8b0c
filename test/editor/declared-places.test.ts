/** Where nodes are declared: what a variable comes to, what a group or a datacenter is, what may be written there. */
import { describe, expect, test } from 'vitest'
import { codeLensesOf } from '../../server/src/core/editor/code-lens.ts'
import { completionsAt } from '../../server/src/core/editor/completion.ts'
import { hoverAt } from '../../server/src/core/editor/hover.ts'
import { textAt } from '../../server/src/core/source/span.ts'
import { snapshotOf } from '../check.ts'
import { parseFixture } from '../fixture.ts'

function asked(text: string) {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  return { snapshot: snapshotOf(fixture), path: file.path, offset }
}
const hover = (text: string) => {
  const { snapshot, path, offset } = asked(text)
  return hoverAt(snapshot, path, offset)?.markdown
}
const offered = (text: string) => {
  const { snapshot, path, offset } = asked(text)
  return completionsAt(snapshot, path, offset).map(({ insertText }) => insertText)
}
const lenses = (text: string, path: string) =>
  codeLensesOf(snapshotOf(parseFixture(text)), path).map(({ span, title }) => `${textAt(span)}: ${title}`)

const compose = (variables: string, image = 'cassandra:4.1') => `#- compose.yaml
services:
  db1:
    image: ${image}
    environment:
${variables}
  db2:
    image: ${image}
    environment: { CASSANDRA_SEEDS: db1, CASSANDRA_CLUSTER_NAME: shop }
`

const inventory = (hosts: string) => `#- hosts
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

describe('a variable is shown as what nodes start with', () => {
  test('of a container', () =>
    expect(hover(compose('      CASSANDRA_SE$0EDS: db1,db2'))).toBe(
      '`CASSANDRA_SEEDS` comes to\n\n- `seeds: "db1,db2"` on db1',
    ))
  test('in a list', () =>
    expect(hover(compose('      - CASSANDRA_CLUSTER_$0NAME=shop'))).toContain('`cluster_name: shop` on db1'))
  test('that Ansible works out', () =>
    expect(hover(inventory(hosts).replace('seeds: "{{ g', 'se$0eds: "{{ g'))).toBe(
      '`seeds` comes to\n\n- `seeds: "e1,e2"` on all 5 nodes',
    ))
  test('of a group', () =>
    expect(hover(inventory(hosts.replace('dc=E', 'd$0c=E')))).toContain('`dc=East` on e1, e2 and e3'))
})

test('a group of hosts is a datacenter, where it is one', () => {
  expect(hover(inventory(hosts.replace('[west', '[we$0st')))).toContain(
    'Datacenter **West** of cluster **shop**: 2 nodes',
  )
  expect(hover(inventory(hosts.replace('[cassandra:', '[cass$0andra:')))).toContain('5 nodes of cluster **shop**')
  expect(lenses(inventory(hosts), 'hosts')).toEqual([
    'east: Simulate outage of datacenter East…',
    'e[1:3]: Simulate outage of one of these 3 nodes…',
    'west: Simulate outage of datacenter West…',
    'w1: Simulate outage of w1…',
    'w2: Simulate outage of w2…',
  ])
})

describe('variables are completed by the image that reads them', () => {
  test('in a block', () => expect(offered(compose('      CASSANDRA_D$0'))).toContain('CASSANDRA_DC: '))
  test('in a list', () => expect(offered(compose('      - CASSANDRA_D$0'))).toContain('CASSANDRA_DC='))
  test('of Bitnami', () =>
    expect(offered(compose('      CASSANDRA_D$0', 'bitnami/cassandra:4.1'))).toContain('CASSANDRA_DATACENTER: '))
  test('not twice', () => expect(offered(compose('      CASSANDRA_DC: a\n      $0'))).not.toContain('CASSANDRA_DC: '))
  test('not of another program', () => expect(offered(compose('      CASSANDRA_D$0', 'nginx'))).toEqual([]))
  test('of a pod', () =>
    expect(
      offered(`#- pod.yaml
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
  test('with the names of datacenters', () =>
    expect(
      offered(`#- compose.yaml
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
