/** Tests what the files of one host show about its addresses, seeds and datacenter, and what they do not. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const host = (lines = '', seeds = '10.20.1.12,10.20.2.11') => `#- cassandra: 5.0
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
${lines}
`
const place = (name: string) => `#- dc1/db1/cassandra-rackdc.properties\ndc=${name}\nrack=r1\n`
const schema = (...names: readonly string[]) => `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${names.map(name => `'${name}': 3`)}};
`
const tunnel = (lines: string, allowed = '10.20.0.0/16') => `#- dc1/db1/wg0.conf
[Interface]
Address = 10.20.1.11/32
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key
${lines}
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = ${allowed}
`
const listening = 'ListenPort = 51820'
const proxied = 'listen_address: localhost\nbroadcast_address: 10.20.1.11'
const entrypoint =
  '#- dc1/db1/entrypoint.sh\nsed -i "s/^listen_address:.*/listen_address: $IP/" /etc/cassandra/cassandra.yaml\n'
const containers = (address: string) =>
  `#- compose.prod.yaml\nservices:\n${['db1', 'db2'].map(name => `  ${name}: { image: 'cassandra:4.1', environment: [CASSANDRA_SEEDS=db1, CASSANDRA_BROADCAST_RPC_ADDRESS=${address}] }\n`).join('')}`
const loopback = 'identity/loopback-in-cluster'
const spelling = 'topology/names-nearly-equal'

test.each<[string, string, string?]>([
  ['a healthy host', host() + schema('dc1', 'dc2') + tunnel(listening)],
  ['the shipped addresses', host('listen_address: localhost\nrpc_address: localhost', '127.0.0.1:7000')],
  ['the shipped seed', host('', '127.0.0.1:7000'), 'seeds/islands'],
  ['localhost with remote seeds', host('listen_address: localhost'), loopback],
  ['localhost with named seeds', host('listen_address: localhost', 'a.example.com,b.example.com'), loopback],
  ['localhost that an entrypoint replaces', host('listen_address: localhost') + entrypoint],
  ['a broadcast address without a listener', host(proxied), loopback],
  ['a broadcast address with a listener', host(`${proxied}\nlisten_on_broadcast_address: true`)],
  ['localhost for drivers', host('broadcast_rpc_address: localhost'), loopback],
  ['localhost for the drivers of a single node', host('broadcast_rpc_address: localhost', '10.20.1.11')],
  ['the example address for drivers', host('broadcast_rpc_address: 1.2.3.4'), 'identity/client-address-unusable'],
  ['containers with one address for drivers', containers('127.0.0.1'), 'identity/client-address-unusable'],
  ['a seed on the client port', host('', 'a.example.com:9042'), 'seeds/port-mismatch'],
  ['a seed on another port', host('', '10.20.1.12:7002')],
  ['a tunnel that nobody can start', host() + tunnel(''), 'mesh/endpoint-on-neither-side'],
  ['a port from a hook', host() + tunnel('PostUp = wg set %i listen-port 51820')],
  ['a seed that no peer allows', host() + tunnel(listening, '10.20.1.12/32'), 'reach/seed-not-covered'],
  [
    'a seed with a route',
    host() + tunnel(`${listening}\nPostUp = ip route add 10.20.2.0/24 dev eth1`, '10.20.1.12/32'),
  ],
  ['another spelling', host() + place('Vienna') + schema('vienna', 'prague'), spelling],
  ['another number', host() + place('eu-1') + schema('eu-2')],
  ['the shipped datacenter', host() + schema('vienna'), spelling],
  ['a low phi in two datacenters', host('phi_convict_threshold: 5') + schema('dc1', 'dc2'), 'detection/hasty-phi'],
  ['a low phi in what may be one', host('phi_convict_threshold: 5') + place('graz') + schema('vienna')],
])('%s', (_, fixture, rule) => {
  const serious = buildSnapshot(parseFixture(fixture)).findings.filter(
    finding => ['error', 'warning'].includes(finding.severity) && !/^(?:security|deploy)\//.test(finding.rule),
  )
  expect(serious.map(finding => `${finding.severity} ${finding.rule}`)).toEqual(rule ? [`warning ${rule}`] : [])
})

test.each([
  ['num_tokens: 16', 'passed'],
  ['listen_address: localhost', 'loopback address cuts db3 off'],
  ['listen_address: localhost\nbroadcast_address: 10.20.1.13', 'loopback address cuts db3 off'],
])('with `%s` on one node, the outage check says: %s', async (lines, phrase) => {
  const { files } = parseFixture(
    `#- cluster: 1x3\n#- dc1/*/cassandra.yaml (patch)\nauthenticator: AllowAllAuthenticator\n#- dc1/db3/cassandra.yaml (patch)\n${lines}\n${schema('dc1')}`,
  )
  const command = 'simulate --lose db1 --all-up --fail-on-outage'.split(' ')
  const { output, status } = await runCommand(
    command,
    files.map(({ path, text }) => [path, text] as const),
  )
  expect(output.replace(/\s+/g, ' ')).toContain(phrase)
  expect(status === 0).toBe(phrase === 'passed')
})

test.each([
  ['10.20.0.0/16', /^OK/],
  ['10.20.1.12/32', /^(?!OK).*no WireGuard peer allows/],
])('answers for a host whose tunnel allows %s', async (allowed, answer) => {
  const { files } = parseFixture(
    host('authenticator: AllowAllAuthenticator') + schema('dc1', 'dc2') + tunnel(listening, allowed),
  )
  const { output } = await runCommand(
    ['simulate', '--lose', 'db1'],
    files.map(({ path, text }) => [path, text] as const),
  )
  expect(output.replace(/\s+/g, ' ')).toMatch(answer)
})

test("does not compare the port of a peer that has the host's own key", () => {
  const { findings } = buildSnapshot(
    parseFixture(`#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb2///////////////////A=
Address = 10.20.1.12/24
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.11/32
Endpoint = 192.0.2.1:51820
`),
  )
  expect(findings.filter(({ severity }) => severity === 'error').map(({ rule }) => rule)).toEqual([
    'wireguard/peer-is-self',
  ])
})
