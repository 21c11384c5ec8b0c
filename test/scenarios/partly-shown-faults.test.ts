/** `check` sees a mistake in the files that are there, even if they show only a part of the cluster. */
import { describe, expect, test } from 'vitest'
import { runCommand } from '../unit/cli/run-command.ts'
import { threeRacks, writeCluster } from '../unit/remedies/cluster-spec.ts'

type Files = Readonly<Record<string, string>>

async function listFindings(files: Files, group: string): Promise<readonly string[]> {
  const { output } = await runCommand(['check', '--format', 'json', '--select', group], Object.entries(files))
  const findings: readonly Record<string, string>[] = JSON.parse(output).findings
  return findings.map(({ severity, rule, headline }) => `${severity} ${rule}: ${headline}`)
}

const writeYaml = (address: string, seeds: string): string => `cluster_name: prod
listen_address: ${address}
rpc_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`

const keys = ['kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=', 'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=']

const writePeer = (index: number, allowed: string, port = 51820): string =>
  `[Peer]\nPublicKey = ${keys[index]}\nAllowedIPs = ${allowed}\nEndpoint = 192.0.2.${index + 1}:${port}\n`

const writeTunnel = (lines: string, ...peers: readonly string[]): string =>
  `[Interface]\nPostUp = wg set %i private-key /etc/wg.key\nListenPort = 51820\n${lines}\n${peers.join('')}`

describe("the only host's tunnel", () => {
  const firewall = 'Address = 10.5.0.1/24\nPostUp = iptables -A INPUT -i %i -p tcp --dport 7000 -j REJECT'
  const noRoutes = 'Address = 10.5.0.1/32\nTable = off'

  const writeHost = (lines: string, members: string, { listen = '10.5.0.1', seeds = listen }: Files = {}): Files => ({
    'alpha/cassandra.yaml': writeYaml(listen, seeds),
    'alpha/cassandra-rackdc.properties': 'dc=east\nrack=r1\n',
    'alpha/wg0.conf': writeTunnel(lines, writePeer(0, '10.5.0.2/32'), writePeer(1, '10.5.0.3/32')),
    'foretell.yaml': members && `datacenters: { east: { nodes: ${members} } }\n`,
  })

  test.each([
    ['addresses', '[10.5.0.1, 10.5.0.2, 10.5.0.3]', {}],
    ['names', '[alpha, beta, gamma]', {}],
    ['a count', '3', {}],
    ['a seed', '', { seeds: '10.5.0.2' }],
  ])('is checked against the members that %s show', async (_, members, options) => {
    expect(await listFindings(writeHost(firewall, members, options), 'reach')).toEqual([
      expect.stringContaining('error reach/storage-port-blocked'),
    ])
    expect(await listFindings(writeHost(noRoutes, members, options), 'mesh/leaks-around-the-tunnel')).toEqual([
      expect.stringContaining('10.5.0.2 and 10.5.0.3'),
    ])
  })

  test.each([
    ['the node is alone', '', {}],
    ['the node listens elsewhere', '3', { listen: '172.20.0.1' }],
  ])('may block the storage port if %s', async (_, members, options) => {
    for (const lines of [firewall, noRoutes])
      expect(
        await listFindings(
          writeHost(lines, members, options),
          'reach/storage-port-blocked,mesh/leaks-around-the-tunnel',
        ),
      ).toEqual([])
  })
})

test.each([
  ['10.6.0.0/31', '10.6.0.1/31'],
  ['fd00:6::/127', 'fd00:6::1/127'],
])('gateways on %s are compared with each other', async (first, second) => {
  const cluster = Object.fromEntries(writeCluster({ nodes: { east: threeRacks, west: threeRacks }, replication: {} }))
  const withRoute = (route: string): Files => ({
    ...cluster,
    'one/wgone.conf': writeTunnel(`Address = ${first}`, writePeer(0, `${first}, 10.0.1.0/24`)),
    'two/wgtwo.conf': writeTunnel(`Address = ${second}`, writePeer(1, `${first}, ${route}`)),
  })

  expect(await listFindings(withRoute('10.0.0.0/24'), 'reach')).toEqual([])
  expect(await listFindings(withRoute('10.9.0.0/24'), 'reach')).toEqual([expect.stringContaining('reach/broken-route')])
})

test.each([
  ['alpha,beta', 'west', 1],
  ['alpha.example.net,BETA.example.net', 'west', 1],
  ['alpha,west1', 'west', 0],
  ['alpha,beta', 'east', 0],
])('with the seeds %s, a map of %s gets %i infos', async (seeds, datacenter, count) => {
  const hosts = ['alpha', 'beta', 'gamma'].flatMap((name, index) => [
    [`${name}/cassandra.yaml`, writeYaml(`10.5.0.${index + 1}`, seeds)],
    [`${name}/cassandra-rackdc.properties`, 'dc=east\nrack=r1\n'],
  ])
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', '${datacenter}': 3};`

  expect(
    await listFindings({ ...Object.fromEntries(hosts), 'schema.cql': schema }, 'replication/unknown-datacenter'),
  ).toEqual(Array(count).fill('info replication/unknown-datacenter: No host in your files is in datacenter "west"'))
})

test('`resilience` keeps stranded clients away from a datacenter that is still empty', async () => {
  const files = writeCluster({
    nodes: { east: threeRacks, west: threeRacks },
    replication: { east: 3, west: 3 },
    workload: { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', clients: ['east'] },
  })
  files.set('foretell.yaml', `${files.get('foretell.yaml')}datacenters: { west: { state: joining } }\n`)

  const { output } = await runCommand(['resilience'], files)
  expect(output.replace(/\s+/g, ' ')).toContain(
    'Do not send the clients to the empty replicas of keyspace shop in west',
  )
})
