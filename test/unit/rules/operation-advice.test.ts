/** The steps that a help gives for a running cluster depend on the case. */
import { expect, test } from 'vitest'
import { createKeyspace, listHelps, patchNodes, simple, topology } from './first-fix.ts'

const schema = `#- 001.cql\n${createKeyspace(`${topology}, 'dc1': 3`)}CREATE TABLE shop.orders (id int PRIMARY KEY);\n`
const resize = (from: number, to: number) =>
  `#- cluster: 1x${from}\n${schema}#- edit\n#- removed: dc1\n#- cluster: 1x${to}`
const setGrace = (seconds: number) =>
  `#- cluster: 1x3\n${schema}#- edit\n#- 002.cql\nALTER TABLE shop.orders WITH gc_grace_seconds = ${seconds};`
const lowerWindow = `#- cluster: 1x2\n#- edit\n${patchNodes('max_hint_window: 30m', 'dc1/db1')}`
const compose = (lines: string) => `#- compose.yaml\nservices:\n  db:\n    image: cassandra:4.1\n    ${lines}`
const mangled = compose('environment: { CASSANDRA_CLUSTER_NAME: "Prod #1" }')
const replicas = compose('volumes: [./data:/var/lib/cassandra]\n    deploy: { replicas: 2 }')
const expectOutage = (duration: string) => `#- cluster: 1x3\n${schema}#- foretell.yaml\nlongestOutage: ${duration}`

test.each([
  ['change/node-joining', 'one node', resize(3, 4), /^When the node has joined, run `nodetool cleanup`/],
  ['change/node-joining', 'two nodes', resize(3, 5), /^Start the nodes one at a time/],
  ['change/nodes-removed', 'a spare node', resize(4, 3), /^Run `nodetool decommission` on db4 before/],
  ['change/nodes-removed', 'two spare nodes', resize(5, 3), /^Run `nodetool decommission` on one node at a time/],
  ['change/nodes-removed', 'a needed node', resize(3, 2), /^Run `nodetool repair .*, and then `nodetool decommission/],
  ['change/gc-grace-lowered', 'a day', setGrace(86400), /^Right before this change, run `[^`]* shop orders`/],
  ['change/gc-grace-lowered', 'zero', setGrace(0), /^Use 0 only if clients never delete/],
  ['change/hint-window-lowered', 'half an hour', lowerWindow, /on any node that was down for longer than 30 min$/],
  ['deploy/value-mangled', 'a name', mangled, /; a node with data must keep its current cluster name/],
  ['deploy/data-directory-shared', 'replicas', replicas, /^Give each node its own Compose service and volume; if/],
  [
    'hints/outlived-by-outage',
    'hours',
    expectOutage('6h'),
    /^Raise max_hint_window, or run .* on a node that was down for longer before/,
  ],
  ['hints/outlived-by-outage', 'weeks', expectOutage('14d'), /^Raise gc_grace_seconds .* on a returning node before/],
])('%s for %s', (rule, _, fixture, help) => {
  expect(listHelps(rule, fixture)).toEqual([expect.stringMatching(help)])
})

test.each([
  ['{{ rf }}', true],
  [1, false],
])('SimpleStrategy with RF %s is repaired before it changes: %s', (rf, isRepaired) => {
  const [help] = listHelps('replication', `#- cluster: 2x3\n#- schema.cql\n${createKeyspace(simple(rf))}`)
  expect(help).toMatch(/^Move shop to NetworkTopologyStrategy with RF 3 in each datacenter\. .*New replicas are empty/)
  expect(help!.includes('Before the change, run `nodetool repair')).toBe(isRepaired)
})

test('data that an ALTER leaves behind is rebuilt from where it is', () => {
  const alter = createKeyspace(`${topology}, 'dc2': 3`).replace('CREATE', 'ALTER')
  expect(listHelps('replication/datacenter-left-out', `#- cluster: 2x3\n${schema}#- 002.cql\n${alter}`)).toEqual([
    expect.stringMatching(/^If it has not been applied, keep dc1 in the map\..*`nodetool rebuild -ks shop -- dc1`/),
  ])
})

test('regular repairs replace read_repair_chance', () => {
  const fixture = `#- cassandra: 4.1\n${schema.replace('KEY);', 'KEY) WITH read_repair_chance = 0.1;')}`
  expect(listHelps('cql/table-option-rejected', fixture)).toEqual([
    expect.stringMatching(/^Remove the option, and regularly run `nodetool repair/),
  ])
})
