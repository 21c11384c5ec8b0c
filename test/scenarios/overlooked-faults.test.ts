/** Faults that are easy to take for something else, or to miss. */
import { expect, test } from 'vitest'
import { getFindings } from '../support/check.ts'
import { exampleCluster } from '../support/example-cluster.ts'
import { parseFixture } from '../support/fixture.ts'
import { wordFinding } from '../support/worded-finding.ts'
import { runCommand } from '../unit/cli/run-command.ts'

async function run(args: readonly string[], fixture: string) {
  const { status, output } = await runCommand(
    [...args],
    parseFixture(fixture).files.map(({ path, text }) => [path, text]),
  )
  return { status, text: output.replace(/\s+/g, ' ') }
}

const service = (lines: string) => `#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n    ${lines}\n`

test('a mounted folder without cassandra.yaml stops the container, unless a script may write the file', () => {
  const mount = 'volumes: ["./conf:/etc/cassandra"]'
  const folder = '#- conf/cassandra-rackdc.properties\ndc=east\nrack=r1\n'
  expect(getFindings('deploy/read-only-mount', service(mount) + folder)).toMatchObject([
    { severity: 'error', headline: expect.stringContaining('hides cassandra.yaml') },
  ])
  expect(getFindings('deploy/read-only-mount', service(`${mount}\n    entrypoint: /setup.sh`) + folder)).toEqual([])
})

test.each([
  ['no', 'JVM_EXTRA_OPTS', 1],
  ['yes', 'JVM_EXTRA_OPTS', 0],
  // The script of the image turns authentication on after this variable.
  ['no', 'JVM_OPTS', 0],
])('LOCAL_JMX=%s without authentication in %s gets %i warnings', (local, variable, count) => {
  const text = service(
    `environment: { LOCAL_JMX: "${local}", ${variable}: -Dcom.sun.management.jmxremote.authenticate=false }`,
  )
  expect(getFindings('security/open-jmx', text)).toHaveLength(count)
})

const tunnel = (address: string) =>
  `[Interface]\nAddress = ${address}/24\nListenPort = 51820\nPostUp = wg set %i private-key /etc/wireguard/%i.key\n`
const peer = (key: string, allowed: string, endpoint: string) =>
  `[Peer]\nPublicKey = ${key}\nAllowedIPs = ${allowed}\nEndpoint = ${endpoint}:51820\n`

test.each([
  ['10.9.0.2/32', '192.0.2.2', []],
  ['10.9.0.2/32', '192.0.2.3', ['wireguard/stolen-prefix']],
  ['10.8.0.0/24', '192.0.2.2', ['wireguard/repeated-peer']],
])('with unknown keys, a second section for %s at %s gets %j', (allowed, endpoint, expected) => {
  const peers = peer('{{ key }}', '10.9.0.2/32', '192.0.2.2') + peer('{{ key }}', allowed, endpoint)
  const errors = getFindings('wireguard', `#- wg0.conf\n${tunnel('10.9.0.1')}${peers}`).filter(
    ({ severity }) => severity === 'error',
  )
  expect(errors.map(({ rule }) => rule)).toEqual(expected)
})

test('check names the networks behind gateways that it could not trace', async () => {
  const { status, text } = await run(
    ['check'],
    `#- east/wg0.conf\n${tunnel('10.9.0.1')}${peer('kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=', '10.9.0.2/32, 172.16.2.0/24', '192.0.2.2')}`,
  )
  expect(text).toContain('The routes to 172.16.2.0/24 were not checked.')
  expect(status).toBe(0)
})

test('a seed that is one slip from a node is a typo before it is a missing route', () => {
  const text = exampleCluster('1x3', { 'dc1/db3': { seeds: '"10.20.1.11,10.20.1.21"' } }, '#- mesh: 3\n')
  const [finding] = getFindings('reach/seed-not-covered', text)
  expect(wordFinding(finding!).help).toMatch(/^Correct the address\. Did you mean 10\.20\.1\.12\?/)
})

const shop = (shape: string, factors: string) =>
  `#- cluster: ${shape}\n#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const explainTimeout = async (level: string, required: number, fixture: string) => {
  const error = `Cassandra timeout during SIMPLE write query at consistency ${level} (${required} replica were required but only ${required - 1} acknowledged the write)`
  return (await run(['explain', error], fixture)).text
}

test.each(['QUORUM', 'EACH_QUORUM'])('a timeout at %s is blamed on the other datacenter', async level => {
  const text = await explainTimeout(level, 4, shop('2x3', "'dc1': 3, 'dc2': 3"))
  expect(text).toContain(`${level} on keyspace shop needs`)
  expect(text).toMatch(/Likely causes, in order - The level counts the replicas of other datacenters/)
})

test('a timeout in a single datacenter is not', async () => {
  expect(await explainTimeout('QUORUM', 3, shop('1x5', "'dc1': 5"))).not.toContain('other datacenters')
})

test('explain knows both wordings of a table that was dropped during streaming', async () => {
  const { text } = await run(['explain', 'Table 5a1c395e-b41f-11e5-9f22-ba0be0483c18 was dropped during streaming'], '')
  expect(text).toContain('its table was dropped meanwhile')
})
