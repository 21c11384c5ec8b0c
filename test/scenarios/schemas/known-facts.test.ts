/** What is known about one datacenter, client or host gives answers, whatever is unknown about the others. */
import { expect, test } from 'vitest'
import { ask, load } from '../../support/ask-panel.ts'
import { designCluster, type Files, layouts, open, writeSettings } from '../../support/cluster-layouts.ts'

const design = designCluster({ sizes: [6, 3] })
const schema = { 'mail.cql': design.schema }
const state = (config: object): Files => ({ 'foretell.yaml': JSON.stringify(config) })
const atLevel = (level: string) => ({
  authentication: false,
  workloads: [{ keyspace: 'mail', read: level, write: level, clients: ['turku'] }],
})
const simulate = (files: Files, ...lose: string[]) => open(files).simulate({ lose }).clusters[0]!
const passesGate = (files: Files, ...lose: string[]) =>
  open(files).simulate({ lose, failOnOutage: true, allUp: true }).gate!.passed
const findRow = (files: Files, kind: string) =>
  open(files)
    .resilience()
    .clusters[0]!.scorecard.find(({ failure }) => failure === kind)?.result
const listRules = (files: Files, group: string) =>
  open(files).check.findings.flatMap(({ rule }) => (rule.startsWith(group) ? rule : []))

test('a node of unknown rack may be in any rack', () => {
  const names = design.hosts.slice(0, 6).map(({ name }) => name)
  const files = {
    ...schema,
    ...layouts.folders({ ...design, hosts: design.hosts.slice(0, 2) }),
    ...state({
      datacenters: { turku: { nodes: names }, gent: { nodes: ['g1', 'g2', 'g3'] } },
      ...atLevel('LOCAL_QUORUM'),
    }),
  }

  expect(simulate(files, names[2]!).result).toBe('ok')
  expect(simulate(files, names[2]!, names[3]!).result).toBe('unknown')
  expect(simulate(files, names[2]!, names[3]!).missingFacts).toEqual([
    { fact: 'nodes', datacenters: ['turku'], hosts: names },
  ])
  expect(simulate(files, names[0]!, names[3]!).result).toBe('unknown')
  expect(simulate(files, ...names.slice(1)).result).toBe('fails')
  expect(simulate(files, 'rack:turku/row1').result).toBe('unknown')
  expect(
    open(files)
      .resilience()
      .clusters[0]!.restartBatches.filter(({ length }) => length > 1),
  ).toEqual([])
})

test('a rack of a stated datacenter gets its answer at any level, but "any rack" needs all datacenters', () => {
  const withRacks = (racks: number, level: string) => ({
    ...schema,
    ...state({ datacenters: { turku: { nodes: 6, racks } }, ...atLevel(level) }),
  })

  expect(simulate(withRacks(3, 'QUORUM'), 'rack:turku/rack1').result).toBe('ok')
  expect(simulate(withRacks(1, 'QUORUM'), 'rack:turku/rack1').result).toBe('fails')
  expect(findRow(withRacks(3, 'QUORUM'), 'rack')).toBe('unknown')
})

test('hosts without a rack file elsewhere do not doubt a datacenter that has no room for them', () => {
  const files: Files = { ...schema, ...layouts.folders(design) }
  for (const { name } of design.hosts.slice(7)) delete files[`${name}/cassandra-rackdc.properties`]
  const nodes = design.hosts.slice(0, 6).map(({ address }) => address)
  const stated = { ...files, ...state({ datacenters: { turku: { nodes } }, ...atLevel('LOCAL_QUORUM') }) }

  expect(simulate(stated, 'rack:turku/row1').result).toBe('ok')
  expect(simulate(stated, 'turku-db1', 'turku-db2').result).toBe('fails')
})

const writeResource = (version: string, extra = '') => `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: turku }
spec:
  clusterName: post
  serverType: cassandra
  serverVersion: "${version}"
  size: 3
  racks: [{ name: a }, { name: b }, { name: c }]
  storageConfig: { cassandraDataVolumeClaimSpec: { resources: { requests: { storage: 9Gi } } } }
  ${extra}
`

test("an operator's size settles its datacenter beside further seeds", () => {
  const files = {
    ...schema,
    'turku.yaml': writeResource('4.1.4', 'additionalSeeds: [seeds.gent.example]'),
    ...state(atLevel('LOCAL_QUORUM')),
  }
  const { result, missingFacts } = simulate(files, 'post-turku-a-sts-0', 'post-turku-b-sts-0')
  expect([result, missingFacts.filter(({ fact }) => fact === 'nodes')]).toEqual(['fails', []])
})

const oneSite = { 'mail.cql': designCluster({ sizes: [3] }).schema }
const image = {
  'image/Dockerfile': 'FROM cassandra:4.1\nCOPY cassandra.yaml /etc/cassandra/cassandra.yaml\n',
  'image/cassandra.yaml': writeSettings(design, 'authenticator: PasswordAuthenticator'),
}

test.each([
  ['an image', image, { datacenters: { turku: { nodes: 3, racks: 3 } } }, 'turku-1'],
  ['an unknown version', { 'turku.yaml': writeResource('${RELEASE}') }, {}, 'post-turku-a-sts-0'],
])('only `authentication` settles %s, and the gate stays closed', (_, setup, nodes, lost) => {
  const asked = simulate({ ...oneSite, ...setup, ...state(nodes) }, lost)
  expect(asked.result).toBe('unknown')
  expect(asked.missingFacts.filter(({ assumed }) => !assumed).map(({ fact }) => fact)).toContain('authentication')
  expect(asked.missingFacts.map(({ fact }) => fact)).not.toContain('nodes')

  const stated = { ...oneSite, ...setup, ...state({ ...nodes, authentication: false }) }
  expect([findRow(stated, 'node'), findRow(stated, 'rack'), passesGate(stated, lost)]).toEqual(['ok', 'ok', false])
})

test('a client that is tried in two clusters replaces the assumed level in both, except for the gate', () => {
  const service = (name: string) => `  ${name}: { image: "cassandra:4.1", environment: { CASSANDRA_SEEDS: one } }\n`
  const compose = `services:\n${service('one')}${service('two')}`
  const withRf = (rf: number) => ({
    'a/compose.yaml': compose,
    'b/compose.yaml': compose,
    'mail.cql': `CREATE KEYSPACE mail WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}};
CREATE TABLE mail.letters (id int PRIMARY KEY, body text);`,
    'reader.py': `from cassandra.cluster import Cluster
def read(host):
    return Cluster([host]).connect("mail").execute("SELECT body FROM letters WHERE id = 1")`,
  })
  const listResults = (files: Files) =>
    open(files)
      .resilience()
      .clusters.map(({ scorecard }) => scorecard.find(({ failure }) => failure === 'node')!.result)

  expect(listResults(withRf(2))).toEqual(['ok', 'ok'])
  expect(listResults(withRf(1))).toEqual(['fails', 'fails'])
  expect(passesGate(withRf(2), open(withRf(2)).nodes().clusters[0]!.nodes[0]!.name)).toBe(false)
})

test.each([0, 1, 6])('one host shows that the single seed %i cannot serve two datacenters', index => {
  const single = { ...design, seeds: [design.hosts[index]!.address] }
  const write = (hosts: typeof design.hosts) => ({ ...schema, ...layouts.folders({ ...single, hosts }) })
  const part = write(design.hosts.slice(0, 1))
  const counts = state({ datacenters: { turku: { nodes: 6 }, gent: { nodes: 3 } } })

  const expected = ['seeds/datacenter-without-seed', 'seeds/too-few']
  expect(listRules(write(design.hosts), 'seeds/').sort()).toEqual(expected)
  // A lone host that is its own only seed is the whole cluster, so the map gets the finding.
  if (index === 0) expect(listRules(part, 'replication/')).toContain('replication/unknown-datacenter')
  else expect(listRules(part, 'seeds/').sort()).toEqual(expected)
  expect(listRules({ ...part, ...counts }, 'seeds/').sort()).toEqual(expected)
})

test('the ring calls assumed nodes after their datacenter, as the map does', () => {
  const files = { ...schema, ...layouts.folders({ ...design, hosts: design.hosts.slice(1, 2) }) }
  const snapshot = load(Object.entries(files).map(([path, text]) => ({ path, text })))
  const sentences = JSON.stringify(ask(snapshot, { ring: { keyspace: 'mail' } }).ring)
    .match(/"says":"[^"]*/g)!
    .join()

  expect(sentences).toContain('gent-1')
})

test('one host with a seed for each datacenter gets no finding about seeds', () => {
  expect(
    listRules({ ...schema, ...layouts.folders({ ...design, hosts: design.hosts.slice(1, 2) }) }, 'seeds/'),
  ).toEqual([])
})

test('one host without a rack file shows too many tokens', () => {
  const yaml = writeSettings(design, 'listen_address: 10.7.0.2').replace('num_tokens: 16', 'num_tokens: 256')
  expect(listRules({ ...schema, 'db/cassandra.yaml': yaml }, 'tokens/')).toEqual(['tokens/many-tokens'])
})

test('the gate passes beside one healthy WireGuard file, but not if its only other peers are strangers', () => {
  const one = designCluster({ sizes: [3] })
  const withPeers = (network: string) => {
    const peers = [2, 3].map(
      number => `[Peer]\nPublicKey = ${Buffer.alloc(32, number).toString('base64')}
AllowedIPs = ${network}.${number}/32\nEndpoint = 192.0.2.${number}:51820\n`,
    )
    return {
      ...oneSite,
      ...layouts.folders({ ...one, hosts: one.hosts.slice(0, 1) }),
      'turku-db1/wg0.conf': `[Interface]\nAddress = 10.7.0.1/24\nPostUp = wg set %i private-key /k\n${peers.join('')}`,
      ...state({ datacenters: { turku: { nodes: 3, racks: 3 } }, ...atLevel('LOCAL_QUORUM') }),
    }
  }
  expect(['10.7.0', '172.16.9'].map(network => passesGate(withPeers(network), 'turku-1'))).toEqual([true, false])
})
