/**
 * Tests difficult renames. Each test checks either the edits, as `old → new` per location, or the reason for rejecting
 * the rename.
 */
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { findReferences } from '../../../../server/src/core/editor/definition.ts'
import { computeRename, prepareRename } from '../../../../server/src/core/editor/rename/rename.ts'
import { offsetToPosition } from '../../../../server/src/core/source/line-index.ts'
import { resolveOrigin } from '../../../../server/src/core/source/rendered-file.ts'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

function rename(text: string, newName: string): readonly string[] | string {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  const result = runToCompletion(computeRename(buildSnapshot(fixture), file.path, offset, newName))
  if (!result) return 'nothing'
  if (!result.ok) return result.error
  return result.value.edits
    .map(
      ({ span, newText }) =>
        `${span.file.path}:${offsetToPosition(span.file, span.start).line + 1} ${getSpanText(span)} → ${newText}`,
    )
    .sort()
}

const twoNodeMesh = (first: string, second: string) => `#- db1/cassandra.yaml
cluster_name: prod
listen_address: ${first}
rpc_address: ${first.replace('$0', '')}
endpoint_snitch: PropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "${first.replace('$0', '')}" }]
#- db1/cassandra-topology.properties
${first.replace('$0', '').replaceAll(':', '\\:')}=dc1:r1
${second.replaceAll(':', '\\:')}=dc1:r2
#- db1/wg0.conf
[Interface]
Address = ${first.replace('$0', '')}/64
PostUp = ip route add ${first.replace('$0', '')} dev %i
[Peer]
PublicKey = pPvx8SU5J0eQPhc1eCFEV/GMRRqzhsYeGXz0vqze+xg=
Endpoint = [2001:db8::2]:51820
AllowedIPs = ${second}/128
#- db2/cassandra.yaml
cluster_name: prod
listen_address: ${second}
rpc_address: ${second}
endpoint_snitch: PropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "${first.replace('$0', '')}" }]
#- db2/cassandra-topology.properties
${first.replace('$0', '').replaceAll(':', '\\:')}=dc1:r1
${second.replaceAll(':', '\\:')}=dc1:r2
`

test('renames an IPv6 address in tunnels, routes, seeds and topology files', () => {
  expect(rename(twoNodeMesh('fd00::$01', 'fd00::2'), 'fd00::9')).toEqual([
    'db1/cassandra-topology.properties:1 fd00\\:\\:1 → fd00\\:\\:9',
    'db1/cassandra.yaml:2 fd00::1 → fd00::9',
    'db1/cassandra.yaml:3 fd00::1 → fd00::9',
    'db1/cassandra.yaml:7 fd00::1 → fd00::9',
    'db1/wg0.conf:2 fd00::1 → fd00::9',
    'db1/wg0.conf:3 fd00::1 → fd00::9',
    'db2/cassandra-topology.properties:1 fd00\\:\\:1 → fd00\\:\\:9',
    'db2/cassandra.yaml:7 fd00::1 → fd00::9',
  ])
})

test.each([
  ['fd00::2', 'Address fd00::2 is already used in db1/cassandra-topology.properties, line 2.'],
  [
    'fd00:1::9',
    'Address fd00:1::9 is outside subnet fd00::1/64 (db1/wg0.conf, line 2), but the current address is inside it.',
  ],
  ['10.0.0.1', 'fd00::1 is an IPv6 address, so the new address must also be IPv6.'],
  ['db9', 'db9 is not an IP address.'],
  ['::1', '::1 is a loopback address. A node needs an address of its own.'],
])('rejects renaming an address to %s', (newName, reason) => {
  expect(rename(twoNodeMesh('fd00::$01', 'fd00::2'), newName)).toBe(reason)
})

const schema = `#- schema.cql
CREATE KEYSPACE sh$0op WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TYPE shop.place (street text, shop text);
INSERT INTO shop.orders (id) VALUES (1);
SELECT shop.street FROM "shop".orders;
GRANT SELECT ON KEYSPACE shop TO reader;
`

test('quotes a new keyspace name in CQL if needed, and updates foretell.yaml', () => {
  const projectConfig = `#- foretell.yaml
workloads: [{ keyspace: shop, read: ONE, write: ONE, clients: [dc1] }]
assertions: [shop survives any 1 node]
`
  expect(rename(`#- cluster: 1x3\n${projectConfig}${schema}`, 'Shop')).toEqual([
    'foretell.yaml:1 shop → Shop',
    'foretell.yaml:2 shop → Shop',
    'schema.cql:1 shop → "Shop"',
    'schema.cql:2 shop → "Shop"',
    'schema.cql:3 shop → "Shop"',
    'schema.cql:4 "shop" → "Shop"',
    'schema.cql:5 shop → "Shop"',
  ])
})

const configuredCluster = `#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters:
  dc1: { role: operational }
nodes:
  db1: { memory: 64GiB }
network:
  links: [{ between: [dc1, dc2], roundTrip: 8ms }]
workloads:
  - { keyspace: shop, clients: [d$0c1], failover: ["dc2"] }
repair: { interval: 7d, windows: { dc1: "Sat 02:00-06:00" } }
assertions:
  - shop LOCAL_QUORUM from dc1 survives rack dc1/r1 and node db1
`

test('renames a datacenter everywhere in foretell.yaml', () => {
  const edits = rename(configuredCluster, '1st') as readonly string[]
  expect(edits.filter(edit => edit.startsWith('foretell'))).toEqual([
    'foretell.yaml:11 dc1 → "1st"',
    'foretell.yaml:11 dc1 → 1st',
    'foretell.yaml:2 dc1 → "1st"',
    'foretell.yaml:6 dc1 → "1st"',
    'foretell.yaml:8 dc1 → "1st"',
    'foretell.yaml:9 dc1 → "1st"',
  ])
  expect(edits).toHaveLength(10)
})

test('rejects a name that is taken, and renaming a node whose name comes from its path', () => {
  expect(rename(configuredCluster, 'dc2')).toBe(
    'A datacenter named dc2 already exists. The rename would merge the two.',
  )
  expect(rename(configuredCluster.replace('d$0c1', 'dc1').replace('db1: {', 'd$0b1: {'), 'db9')).toBe(
    'Node db1 is named after its folder (dc1/db1/cassandra.yaml). ' +
      'Rename the folder instead, and Foretell will update foretell.yaml.',
  )
})

test('renames a datacenter when the workspace also has a schema of no known cluster', () => {
  const unassignedSchema = `#- tests/schema.cql
CREATE KEYSPACE checks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`
  const edits = rename(`${configuredCluster}${unassignedSchema}`, 'ams') as readonly string[]
  expect(edits).toContain('schema.cql:1 dc1 → ams')
})

test('references to a keyspace include data statements and grants', () => {
  const fixture = parseFixture(`#- cluster: 1x3\n${schema}`)
  const { file, offset } = fixture.cursor!
  const lines = findReferences(buildSnapshot(fixture), file.path, offset).map(
    ({ start }) => offsetToPosition(file, start).line,
  )
  expect(lines).toEqual([0, 1, 2, 3, 4])
})

test('references to an address include tunnels, hooks and topology files', () => {
  const fixture = parseFixture(twoNodeMesh('10.20.1.$01', '10.20.1.2'))
  const { file, offset } = fixture.cursor!
  const references = findReferences(buildSnapshot(fixture), file.path, offset)
  expect(
    references.map(span => `${span.file.path}:${offsetToPosition(span.file, span.start).line + 1}`).sort(),
  ).toEqual([
    'db1/cassandra-topology.properties:1',
    'db1/cassandra.yaml:2',
    'db1/cassandra.yaml:3',
    'db1/cassandra.yaml:7',
    'db1/wg0.conf:2',
    'db1/wg0.conf:3',
    'db2/cassandra-topology.properties:1',
    'db2/cassandra.yaml:7',
  ])
})

const composeFixture = (name: string, extraLines = '') => `#- compose.yaml
services:
  ${name}:
    image: cassandra:5.0
    container_name: ${name.replace('$0', '')}
    environment: { CASSANDRA_SEEDS: ${name.replace('$0', '')}, CASSANDRA_DC: east }
    volumes: ["${name.replace('$0', '')}:/var/lib/cassandra"]
  api:
    image: shop/api:1
    depends_on:
      ${name.replace('$0', '')}: { condition: service_started }
    environment:
      - CONTACT_POINTS=${name.replace('$0', '')}:9042
      - CASSANDRA_USER=${name.replace('$0', '')}
${extraLines}volumes:
  ${name.replace('$0', '')}:
`

test.each(['d$0b1', 'cass$0andra'])(
  'renames service %s and the references to it, but not other uses of the word',
  name => {
    const oldName = name.replace('$0', '')
    expect(rename(composeFixture(name), 'ring1')).toEqual([
      `compose.yaml:10 ${oldName} → ring1`,
      `compose.yaml:12 ${oldName} → ring1`,
      `compose.yaml:2 ${oldName} → ring1`,
      `compose.yaml:5 ${oldName} → ring1`,
    ])
  },
)

test('renames a service that has the same name as its program, user and image', () => {
  const extraLines = `    command: cassandra -f
    healthcheck:
      test: ["CMD", "cqlsh", "cassandra", "-u", "cassandra", "-e", "describe keyspaces"]
`
  const edits = rename(composeFixture('cass$0andra', extraLines), 'ring1') as readonly string[]
  expect(edits).toHaveLength(5)
  expect(edits).toContain('compose.yaml:16 cassandra → ring1')
})

const inventoryFixture = (hosts: string, extraLines = '') => `#- hosts
[cassandra]
${hosts}
[seeds]
db1
${extraLines}#- templates/cassandra.yaml.j2
cluster_name: shop
listen_address: {{ inventory_hostname }}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "{{ groups['seeds'] | join(',') }}" }]
`

test.each([
  [
    'of Compose',
    composeFixture('d$0b1', '  db2:\n    image: cassandra:5.0\n    environment: { CASSANDRA_SEEDS: db1 }\n'),
  ],
  ['of an inventory', inventoryFixture('d$0b1\ndb2')],
])('computing a rename does not move the node spans %s', (_, text) => {
  const fixture = parseFixture(text)
  const { file, offset } = fixture.cursor!
  const snapshot = buildSnapshot(fixture)
  const db2Offset = file.text.indexOf('db2') + 1
  const before = prepareRename(snapshot, file.path, db2Offset)
  expect(before).toMatchObject({ value: { name: 'db2' } })
  runToCompletion(computeRename(snapshot, file.path, offset, 'a-much-longer-name'))
  expect(JSON.stringify(snapshot.nodes.map(({ span }) => resolveOrigin(span).start))).toBe(
    JSON.stringify(buildSnapshot(parseFixture(text)).nodes.map(({ span }) => resolveOrigin(span).start)),
  )
})

test('warns that a renamed service leaves its anonymous volumes behind', () => {
  const { file, offset } = parseFixture(composeFixture('d$0b1')).cursor!
  const result = runToCompletion(
    computeRename(buildSnapshot(parseFixture(composeFixture('d$0b1'))), file.path, offset, 'ring1'),
  )
  expect(result).toMatchObject({ value: { warning: expect.stringContaining('Data in anonymous volumes will stay') } })
})

test('renames a service from a depends_on entry', () => {
  expect(rename(composeFixture('db1').replace('      db1: {', '      d$0b1: {'), 'ring1')).toHaveLength(4)
})

test.each([
  ['api', composeFixture('d$0b1'), 'The name api is already used in compose.yaml, line 7.'],
  [
    'ring1',
    composeFixture('cass$0andra', '    command: sh -c "wait-for cassandra && exec cassandra"\n'),
    'The name cassandra may mean something else in compose.yaml, line 14. Rename the node manually.',
  ],
])('rejects renaming a service to %s', (newName, text, reason) => {
  expect(rename(text, newName)).toBe(reason)
})

test('renames an inventory host in every group', () => {
  expect(rename(inventoryFixture('d$0b1\ndb2'), 'ring1')).toEqual(['hosts:2 db1 → ring1', 'hosts:5 db1 → ring1'])
})

test('rejects renaming a host that comes from a range or has a host_vars file', () => {
  expect(rename(inventoryFixture('db[1:$03]'), 'ring1')).toBe(
    'Cannot rename node db1, because its name is generated from `db[1:3]` in hosts, line 2.',
  )
  expect(rename(inventoryFixture('d$0b1\ndb2', '#- host_vars/db1.yml\nrack: r1\n'), 'ring1')).toBe(
    'The path host_vars/db1.yml is named after host db1. Rename the host and that path manually.',
  )
})

const statefulSet = `#- cassandra.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: cassandra }
spec:
  serviceName: cassandra
  replicas: 3
  selector: { matchLabels: { app: cassandra } }
  template:
    metadata: { labels: { app: cassandra } }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env:
            - { name: CASSANDRA_SEEDS, value: cassandra-0.cassandra }
            - { name: CASSANDRA_DC, value: east }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3};
`

test('renames the datacenter of pods through its variable, but rejects renaming the pods', () => {
  expect(rename(statefulSet.replace('value: east', 'value: ea$0st'), 'west')).toEqual([
    'cassandra.yaml:16 east → west',
    'schema.cql:1 east → west',
  ])
  expect(rename(statefulSet.replace('{ name: cassandra }', '{ name: cass$0andra }'), 'ring')).toMatch(
    /other hosts reach/,
  )
})
