/** How many nodes a cluster has where its deployment, its seeds and its peers disagree. */
import { expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { parseFixture } from '../../support/fixture.ts'
import { printOnFixture as print } from '../../support/run-fixture.ts'
import { createKeyspace, load } from '../clients/client-fixtures.ts'

const oneRing = `#- schema.cql\n${createKeyspace('shop', 3)};\n`
const statement = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n"
const twoSites = `#- schema.cql\n${statement}`
const keep = (fixture: string, paths: RegExp): string =>
  parseFixture(fixture)
    .files.flatMap(({ path, text }) => (paths.test(path) ? `#- ${path}\n${text}` : []))
    .join('')

test.each([
  ['left,right,gone', '', /^FAIL/],
  ['${SEEDS}', '', /^UNKNOWN/],
  ['left,192.0.2.7', "ports: ['7000:7000'], ", /^WARN .* announces its container address.* OK With node left down/],
])('two containers at RF 3 with seeds %s %s give %s', async (seeds, ports, status) => {
  const service = (name: string, more: string) =>
    `  ${name}: { image: 'cassandra:5.0', ${more}environment: { CASSANDRA_SEEDS: '${seeds}' } }\n`
  const text = `${oneRing}#- compose.yaml\nservices:\n${service('left', ports)}${service('right', '')}`
  expect(await print('simulate --lose left', text)).toMatch(status)
})

test.each([
  ['ring-2.ring', /^FAIL/],
  ['ring-2.example.org', /^OK/],
])('two pods at RF 3 with seed %s give %s', async (seed, status) => {
  const manifest = `#- ring.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ring }
spec:
  serviceName: ring
  replicas: 2
  template:
    spec:
      containers:
        - { name: db, image: 'cassandra:5.0', env: [{ name: CASSANDRA_SEEDS, value: 'ring-0.ring,${seed}' }] }
`
  expect(await print('simulate --lose ring-1', oneRing + manifest)).toMatch(status)
})

test('too few nodes for the RF do not excuse a stale seed', async () => {
  const text = keep('#- cluster: 2x3', /db[12346]/) + twoSites
  expect(await print('check', text)).toContain('seeds/seed-is-no-node')
  expect(await print('simulate --lose db4', text)).toMatch(/^UNKNOWN/)
})

test.each([
  [3, /^FAIL/],
  [4, /^OK/],
])('two hosts at RF 3 in a mesh of %i give %s', async (size, status) => {
  const text = keep('#- cluster: 1x3', /db[12]/).replaceAll('#- dc1/', '#- ') + keep(`#- mesh: ${size}`, /db[12]/)
  expect(await print('simulate --lose db1', text + oneRing)).toMatch(status)
})

test('no outcome is certain if the datacenters of the lost nodes are unknown', async () => {
  const text = keep('#- cluster: 2x3', /yaml/) + twoSites
  expect(await print('simulate --lose db1,db2', text)).toMatch(/^UNKNOWN(?!.* ok )/)
  expect(await print('simulate --lose db1,db2 --format json', text)).not.toContain('"verdict": "survives"')
})

const oneHost = keep('#- cluster: 2x3', /db1/).replaceAll('#- dc1/', '#- ') + keep('#- mesh: 3', /db1/) + twoSites

test('the rules on seeds and tokens do not count one host as one node', () => {
  const text = oneHost.replace(/seeds: .*/, 'seeds: "10.20.1.11"').replace(/num_tokens: .*/, 'num_tokens: 256')
  expect(load(text).findings.map(({ rule }) => rule)).toEqual(
    expect.arrayContaining(['seeds/too-few', 'tokens/many-tokens']),
  )
})

test('nor do completion and hovers', () => {
  const snapshot = load(oneHost)
  const hover = (word: string) => getHover(snapshot, 'schema.cql', statement.indexOf(word))!.markdown
  expect(getCompletions(snapshot, 'schema.cql', statement.indexOf('3,')).map(({ label }) => label)).toContain('3')
  expect(hover('3,')).toContain('3 nodes or more')
  for (const name of ['dc1', 'dc2']) expect(hover(name)).toContain('at least 3 nodes (assumed)')
})

const tunnelsOnly = keep('#- mesh: 4', /\.conf$/).replace(/db(\d)/g, 'host$1') + twoSites

test.each([
  ['host2', /^OK .* With node host2 down, LOCAL_QUORUM on keyspace shop works/],
  ['host1,host2', /^UNKNOWN .* No file gives the datacenter of nodes host1 and host2/],
  ['host1,host2,host3,host4,db1,db2,db3', /^UNKNOWN /],
  ['host1,tunnel:host2/host3', /^UNKNOWN .* Other nodes may need/],
])('a schema beside a mesh answers for the keyspace with %s down', async (targets, result) => {
  expect(await print(`simulate --lose ${targets}`, tunnelsOnly)).toMatch(result)
})

test('a peer of the only known host can be lost by name or address, and opens no gate', async () => {
  const text = oneHost.replace('[Peer]', '[Peer]\n# db2').replace(/seeds: .*/, 'seeds: 10.20.1.11,10.20.1.12')
  expect(await print('simulate --lose db2,10.20.1.12', text)).toMatch(/^OK With node db2 down/)
  expect(await print('simulate --lose db2 --all-up --fail-on-outage', text)).toContain('Outage check failed')
  const routed = text.replace('10.20.1.12/32', '10.20.1.12/32, 10.20.3.0/24')
  expect(await print('simulate --lose db2', routed)).toMatch(/^UNKNOWN .* Other nodes may need db2/)
})

test('one host without a schema is completed to RF 3, and its answer says so', async () => {
  const output = await print('resilience', keep('#- cluster: 2x3', /db1/))
  expect(output).toMatch(/is simulated with 4 nodes\. OK .* assumed that: .* the keyspace has RF dc1: 3/)
  expect(output).not.toContain('FAIL')
})
