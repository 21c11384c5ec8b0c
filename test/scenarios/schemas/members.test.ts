/** Which hosts exist, and which files they get. */
import { expect, test } from 'vitest'
import {
  designCluster,
  type Files,
  forHosts,
  layouts,
  open,
  sharedLayouts,
  summarize,
  toFixture,
  writeRack,
  writeSettings,
} from '../../support/cluster-layouts.ts'
import { printOnFixture } from '../../support/run-fixture.ts'

const design = designCluster()
const schema = { 'mail.cql': design.schema }
const print = async (command: string, files: Files) =>
  (await printOnFixture(command, toFixture(files))).replace(/\s+/g, ' ')
const find = (files: Files, rule: string) => open(files).check.findings.filter(finding => finding.rule === rule)
const status = design.sites
  .map(site => {
    const rows = design.hosts.flatMap((host, i) =>
      host.site === site
        ? `UN  ${host.address}  1 GiB  16  100.0%  00000000-0000-4000-8000-00000000000${i}  ${host.rack}\n`
        : [],
    )
    return `Datacenter: ${site}\n==========\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address  Load  Tokens  Owns  Host ID  Rack\n${rows.join('')}`
  })
  .join('\n')
const perSite = {
  ...schema,
  ...forHosts(design, host => ({
    [`${host.site}/cassandra.yaml`]: writeSettings(design),
    [`${host.site}/cassandra-rackdc.properties`]: writeRack(host),
  })),
}

test('the files of a datacenter stand for any number of nodes', async () => {
  expect(await print('nodes', perSite)).toContain('at least 2 nodes')
  expect(await print('simulate --lose gent', perSite)).toMatch(/^OK With datacenter gent down/)
})

test('saved members get those files, and keep their racks', () => {
  const files = { ...perSite, 'status.txt': status }
  expect(summarize(files)).toEqual(summarize({ ...schema, ...layouts.folders(design) }))
  expect(open(files).check.findings.filter(({ rule }) => /^(live|drift|snitch)\//.test(rule))).toEqual([])
})

test.each(['shared', 'topology'] as const)('the %s layout passes the gate only with saved output', async name => {
  const files = { ...schema, ...sharedLayouts[name](design) }
  const gate = 'simulate --lose rack:gent/row1 --all-up --fail-on-outage'
  expect(await print(gate, files)).toMatch(/Outage check failed.*may have nodes that are not in your files/)
  expect(await print(gate, { ...files, 'status.txt': status })).toContain('Outage check passed')
})

const mistaken = {
  ...sharedLayouts.shared(design),
  'everyone/cassandra.yaml': writeSettings(design, 'concurent_reads: 8'),
}

test('a mistake in a shared file is one finding', () => {
  expect(find(mistaken, 'settings/unknown-key')).toHaveLength(1)
})

test.each([
  {
    'foretell.yaml': 'baseline: known.json',
    'known.json': '{"version": 2, "findings": ["settings/unknown-key setting:post/everyone/concurent_reads"]}',
  },
  {
    'foretell.yaml':
      'suppress: [{ rule: settings/unknown-key, entity: "setting:post/everyone/concurent_reads", reason: known }]',
  },
])('the former name of a shared file still hides its finding: %j', more => {
  expect(find({ ...mistaken, ...more }, 'settings/unknown-key')).toEqual([])
})

test('of two equal shared files, the hosts get neither', () => {
  const { clusters, coverage, skipped } = open({
    ...sharedLayouts.shared(design),
    'others/cassandra.yaml': writeSettings(design),
  }).nodes()
  expect(clusters.map(({ nodes }) => nodes.length)).toEqual([6])
  for (const list of [coverage.notAnalyzed, skipped])
    expect(list.map(({ file }) => file)).toEqual(['everyone/cassandra.yaml', 'others/cassandra.yaml'])
})

test.each(['common/cassandra.yaml', 'gent-db1/cassandra.yaml.bak', 'gent-db1/cassandra.yaml.monday'])(
  '%s is no further node',
  path => {
    expect(summarize({ ...layouts.folders(design), [path]: writeSettings(design) }).members.flat()).toHaveLength(6)
  },
)

test.each([
  ['10.7.0.1', 1, 'warning'],
  ['10.7.0.2', 2, 'error'],
])('an unmounted file with seed %s', (seed, count, severity) => {
  const files = {
    'compose.yaml': 'services: { store: { image: "cassandra:5.0" } }',
    'tuning/cassandra.yaml': writeSettings(
      { ...design, seeds: [seed] },
      'listen_address: 10.7.0.1\nconcurent_reads: 8',
    ),
  }
  expect(open(files).nodes().clusters).toHaveLength(count)
  expect(find(files, 'settings/unknown-key')).toMatchObject([{ severity }])
})

test('a saved member without a peer is reported', async () => {
  const key = (n: number) => Buffer.alloc(32, n + 1).toString('base64')
  const peers = design.hosts
    .slice(1, -1)
    .map(({ address }, i) => `[Peer]\nPublicKey = ${key(i)}\nAllowedIPs = ${address}/32\n`)
  const files = {
    'cassandra.yaml': writeSettings(design, 'listen_interface: wg0'),
    'status.txt': status,
    'wg0.conf': `[Interface]\nAddress = 10.7.0.1/16\nListenPort = 51820\n${peers.join('')}`,
  }
  expect(await print('check', files)).toContain('cannot reach ring member 10.7.1.3')
})

test('an OK on assumed nodes says how many it needs, and no table names one', async () => {
  const text = await print('resilience', schema)
  expect(text).toContain('each datacenter has at least 3 nodes')
  expect(text).not.toMatch(/db\d/)
})

test('QUORUM at 2 + 2 + 1 survives a node, with and without node files', () => {
  const small = designCluster({ sizes: [2, 2, 1], rf: 2 })
  const files = {
    'mail.cql': small.schema.replace("'brno': 2", "'brno': 1"),
    'foretell.yaml': 'workloads: [{ keyspace: mail, read: QUORUM, write: QUORUM }]',
  }
  for (const more of [{}, layouts.folders(small)]) expect(summarize({ ...files, ...more }).verdicts.node).toBe('ok')
})

test('hosts do not take the cassandra.yaml of a whole node in another folder', () => {
  const { clusters } = open({
    'billing/conf/cassandra.yaml': 'cluster_name: billing\nendpoint_snitch: GossipingPropertyFileSnitch\n',
    'billing/conf/cassandra-rackdc.properties': 'dc=oulu\nrack=a\n',
    'search/db1/cassandra-rackdc.properties': 'dc=turku\nrack=a\n',
    'search/db2/cassandra-rackdc.properties': 'dc=turku\nrack=b\n',
  }).nodes()
  expect(clusters.map(({ nodes }) => nodes.map(({ name }) => name).join()).sort()).toEqual(['billing', 'db1,db2'])
})
