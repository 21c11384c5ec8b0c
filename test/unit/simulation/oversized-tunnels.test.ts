/**
 * Tests that a request which must cross a tunnel with too large an MTU is unknown, and that others keep their verdict.
 */
import { describe, expect, test } from 'vitest'
import {
  analyzeFiles,
  createNetwork,
  editFiles,
  type Files,
  type Host,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../cli/run-command.ts'

const configure = (files: Files, config: string): Files =>
  new Map(files).set('foretell.yaml', `cassandra: "5.0"\n${config}\n`)
const narrowLink = 'network: { underlayMtu: 1500, links: [{ between: [east, west], mtu: 1400 }] }'
const nodes = createNetwork({ shape: 'star', siteCount: 2 }).filter(({ address }) => address)
const fullMesh = nodes.map(
  (node): Host => ({
    ...node,
    peers: new Map(nodes.filter(other => other !== node).map(({ name, address }) => [name, [`${address}/32`]])),
  }),
)
const gateways = writeNetwork(createNetwork({ shape: 'mesh', siteCount: 2 }))
const runGate = (files: Files, level: string) =>
  runCommand(['simulate', '--all-up', '--fail-on-outage', '--level', level], files)
const listAssertionFindings = (files: Files) =>
  analyzeFiles(files)
    .findings.map(wordFinding)
    .flatMap(({ rule, message }) => (rule.startsWith('assertions/') ? `${rule}: ${message}` : []))

describe.each<readonly [string, Files]>([
  ['nodes', writeNetwork(fullMesh)],
  ['gateways', gateways],
  ['gateways with a hub', writeNetwork(createNetwork({ shape: 'hub', siteCount: 2 }))],
  ['gateways with the default MTU', editFiles(gateways, text => text.replace('MTU = 1420\n', ''))],
])('a narrow link between %s', (_, network) => {
  const files = configure(network, narrowLink)

  test('makes the gate fail for QUORUM, but not for LOCAL_QUORUM', async () => {
    const [remote, local] = [await runGate(files, 'QUORUM'), await runGate(files, 'LOCAL_QUORUM')]
    expect([remote.status, local.status]).toEqual([1, 0])
    expect(remote.output).toMatch(/^UNKNOWN /m)
    for (const { output } of [remote, local]) expect(output).toMatch(/^WARN .*MTU/m)
    expect(
      analyzeFiles(files).findings.some(({ rule, severity }) => rule.startsWith('mtu/') && severity === 'warning'),
    ).toBe(true)
  })
})

test('the scorecard warns, and keeps its rows', async () => {
  const listRows = async (files: Files) =>
    (await runCommand(['resilience'], files)).output.match(/^(?:OK|FAIL|UNKNOWN|WARN) .*/gm)!
  const [warning, ...rows] = await listRows(configure(gateways, narrowLink))
  expect(warning).toMatch(/^WARN .*MTU/)
  expect(rows).toEqual(await listRows(gateways))
})

test.each([
  ['shop QUORUM survives any 1 node', true],
  ['shop read THREE survives any 1 node', true],
  ['shop read TWO survives any 2 nodes', true],
  ['every datacenter reaches every other', true],
  ['shop LOCAL_ONE survives any 1 node', false],
])('the assertion "%s" names the MTU: %s', (assertion, isUndecided) => {
  const assertions = `assertions: [${assertion}]`
  const before = listAssertionFindings(configure(gateways, assertions))
  const after = listAssertionFindings(configure(gateways, `${narrowLink}\n${assertions}`))
  expect(before).toEqual([])
  expect(after).toEqual(isUndecided ? [expect.stringMatching(/^assertions\/undecidable: .*MTU/)] : [])
})

test('a tunnel within a datacenter counts only if the stated MTU can be about no other', async () => {
  const files = editFiles(writeNetwork(fullMesh), text => text.replace('1420', '8920'))
  const oneDatacenter = editFiles(files, text => text.replace('dc=west', 'dc=east').replace(", 'west': 2", ''))
  const stated = 'network: { underlayMtu: 1500 }'
  const statuses = []
  for (const each of [configure(files, stated), oneDatacenter, configure(oneDatacenter, stated)])
    statuses.push((await runGate(each, 'LOCAL_QUORUM')).status)
  expect(statuses).toEqual([0, 0, 1])
})

test('a tunnel that carries no node changes nothing', async () => {
  const laptop =
    '[Interface]\nAddress = 10.99.0.77/32\nMTU = 1500\n\n[Peer]\nPublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\nAllowedIPs = 10.99.0.2/32, 10.1.0.0/24\nEndpoint = 192.0.2.2:51820\n'
  expect(await runGate(new Map(gateways).set('laptop/wg0.conf', laptop), 'QUORUM')).toMatchObject({
    status: 0,
    output: expect.not.stringContaining('MTU'),
  })
})

test('JSON has the numbers that are certain, and no null', async () => {
  const files = configure(gateways, narrowLink)
  const read = async (...argv: string[]) =>
    JSON.parse((await runCommand([...argv, '--level', 'EACH_QUORUM', '--format', 'json'], files)).output).clusters[0]
  const { outcomes } = await read('simulate', '--all-up')
  expect(outcomes[0]).toMatchObject({ verdict: 'unknown', ring: { fraction: 0, lower: 0, upper: 1 } })
  const { rows } = await read('resilience')
  expect(rows[0].smallestFatal.nodes).toMatchObject({ size: 0, count: 1, basis: 'bounds' })
})
