/** Tests that files and statements reach the host and the cluster that they are meant for. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { checkFixture, printOnFixture, runOnFixture } from '../../support/run-fixture.ts'

const createYaml = (address: string, seeds: string) => `cluster_name: coast
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"`

const listErrors = async (fixture: string): Promise<readonly string[]> =>
  (await checkFixture(fixture)).findings.flatMap(({ severity, rule }) => (severity === 'error' ? rule : []))

describe('a folder that is named after its datacenter', () => {
  const sites = ['bergen', 'oslo']
  const hosts = sites.flatMap((site, i) => [1, 2, 3].map(n => ({ site, n, address: `10.6.${i}.${n}` })))
  const createSites = (prefix = '') => `${sites
    .map(
      (site, i) => `
#- ${prefix}${site}/cassandra.yaml
${createYaml(`10.6.${i}.1`, '10.6.0.1,10.6.0.2,10.6.1.1,10.6.1.2')}
#- ${prefix}${site}/cassandra-rackdc.properties
dc=${site}
rack=a`,
    )
    .join('')}
#- schema.cql
CREATE KEYSPACE fish WITH replication = {'class': 'NetworkTopologyStrategy', 'bergen': 3, 'oslo': 3};
`
  const createTunnel = (path: string, own: string) => `#- ${path}
[Interface]
PrivateKey = <secret>
Address = ${own}/16
ListenPort = 51820
${hosts
  .filter(({ address }) => address !== own)
  .map(({ address }) => `[Peer]\nPublicKey = <key of ${address}>\nAllowedIPs = ${address}/32\n`)
  .join('')}`

  test.each(['vpn/wg-SITE-N.conf', 'SITE/wireguard/SITE-N.conf', 'SITE/hostN/wg0.conf'])(
    'takes only the tunnel with its address among %s',
    async pattern => {
      const getPath = (site: string, n: number) => pattern.replaceAll('SITE', site).replace('N', `${n}`)
      const fixture = createSites() + hosts.map(host => createTunnel(getPath(host.site, host.n), host.address)).join('')

      const { nodes } = buildSnapshot(parseFixture(fixture))
      expect(nodes.map(({ wireguard }) => wireguard.map(({ file }) => file.path))).toEqual(
        sites.map(site => [getPath(site, 1)]),
      )
      expect(await printOnFixture('check', fixture)).not.toContain('factor-exceeds-nodes')
    },
  )

  test.each([
    ['', 'bergen: { nodes: [b1, b2, b3], racks: 1 }\n  oslo: { nodes: [o1, o2, o3], racks: 1 }'],
    ['dc-', 'bergen: { racks: { a: [b1, b2, b3] } }\n  oslo: { racks: { a: [o1, o2, o3] } }'],
  ])('contradicts no list of hosts, with the prefix "%s"', async (prefix, datacenters) => {
    const fixture = `${createSites(prefix)}#- foretell.yaml\ndatacenters:\n  ${datacenters}\n`
    expect(await printOnFixture('check', fixture)).not.toContain('contradicts-files')
    expect(await printOnFixture('simulate --lose o2', fixture)).toMatch(/^OK/)
  })
})

describe('CQL in a script', () => {
  const alter = `ALTER KEYSPACE fish WITH replication = {'class': 'NetworkTopologyStrategy', 'bergen': 3, 'oslo': 3};`
  const createFixture = (script: string) => `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
#- local.cql
CREATE KEYSPACE fish WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
#- widen.sh
${script}
`

  test.each([
    `cqlsh --ssl -u admin db1.prod.corp -e "${alter}"`,
    `HOST=10.6.0.1\necho "${alter}" | cqlsh "$HOST"`,
    `cqlsh -e 'DESCRIBE KEYSPACES'\ncqlsh -e "${alter}" 10.6.0.1`,
  ])('does not blame the container if it goes to another host: %s', async script => {
    expect(await listErrors(createFixture(script))).toEqual([])
  })

  test.each([`cqlsh 127.0.0.1 -e "${alter}"`, `cqlsh 10.6.0.1 -e 'DESCRIBE KEYSPACES'\ncqlsh -u a.b -e "${alter}"`])(
    'is an error if it goes to the container: %s',
    async script => {
      expect(await listErrors(createFixture(script))).not.toEqual([])
    },
  )
})

test.each([
  ['sed -i "s/^listen_address.*/listen_address: $1/" /etc/cassandra/cassandra.yaml', '%SEEDS%'],
  ['sed -i "s/@@seeds@@/$2/" /etc/cassandra/cassandra.yaml', '@@seeds@@'],
])('a second script leaves a placeholder alone: %s', async (first, seeds) => {
  const fixture = `
#- a.sh
${first}
#- b.sh
sed -i -e "s/%IP%/$1/" -e "s/%SEEDS%/$2/" /etc/cassandra/cassandra.yaml
#- cassandra.yaml
${createYaml('%IP%', seeds)}
`
  expect(await listErrors(fixture)).toEqual([])
})

describe('--replication, where scripts create only tables', () => {
  const client = `#- app.py
from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
session = Cluster(os.environ["HOSTS"].split(",")).connect("fish")
session.default_consistency_level = ConsistencyLevel.QUORUM
session.execute("SELECT kg FROM catches WHERE id = %s", (1,))
`
  const table = 'catches (id int PRIMARY KEY, kg int);'
  const command = 'simulate --replication bergen:3,oslo:3 --lose dc:oslo'

  test.each([
    ['after USE', `#- tables.cql\nUSE fish;\nCREATE TABLE ${table}\n`],
    ['without a keyspace', `#- migrations/001_catches.cql\nCREATE TABLE ${table}\n`],
    ['beside a foretell.yaml', `#- foretell.yaml\ncassandra: "4.1"\n#- tables.cql\nCREATE TABLE fish.${table}\n`],
  ])('simulates tables %s', async (_, scripts) => {
    const output = await printOnFixture(command, scripts + client)
    expect(output).toMatch(/^FAIL .*QUORUM on keyspace fish/)
    expect(output).toContain('app.py:5')
  })

  test('passes no gate', async () => {
    const { status } = await runOnFixture(
      `${command} --fail-on-outage --all-up`,
      `#- a.cql\nCREATE TABLE fish.${table}\n`,
    )
    expect(status).not.toBe(0)
  })
})
