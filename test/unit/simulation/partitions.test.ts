/** Partitions, links and zones in `simulate`, `resilience`, assertions and hovers. */
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { runCommand } from '../cli/run-command.ts'
import { createCluster, createKeyspace, type Files, runText, simulate } from './simulation-fixtures.ts'

/** db1 to db3 are in amsterdam and db4 to db6 in frankfurt, in a full mesh. */
const mesh: Files = Object.fromEntries(readFolder('samples/two-datacenters').map(({ path, text }) => [path, text]))
const plain: Files = {
  ...createCluster({ east: 'abc', west: 'abc' }),
  'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
}
const configure = (files: Files, yaml: string): Files => ({ ...files, 'foretell.yaml': files['foretell.yaml'] + yaml })
const quorumWrites = '--keyspace shop --level QUORUM --operation write'

test('a third of the forwarded writes through the ends of a cut tunnel time out', async () => {
  const { result, headline, outcomes, timeline } = await simulate(mesh, `--lose tunnel:db1/db4 ${quorumWrites}`)
  expect(result).toBe('fails')
  expect(headline).toContain('about 33 % of the QUORUM writes of keyspace shop through db1 and db4 time out')
  expect(outcomes).toMatchObject(
    ['db1', 'db4'].map(name => ({
      failsWith: 'timeout',
      timeouts: { coordinators: [name], share: expect.closeTo(1 / 3) },
    })),
  )
  expect(timeline.map(({ event }) => event)).toContain('stays-up')
  expect(timeline.map(({ event }) => event)).not.toContain('convicted')
  const gate = `simulate --lose tunnel:db1/db4 ${quorumWrites} --fail-on-outage --all-up`
  expect((await runCommand(gate.split(' '), Object.entries(mesh))).status).toBe(1)
})

test('reads that time out only briefly are a warning', async () => {
  const { result, says } = await simulate(mesh, '--lose tunnel:db1/db4 --level EACH_QUORUM --operation read')
  expect(result).toBe('ok')
  expect(says.find(({ status }) => status === 'WARN')?.says).toContain('when the dynamic snitch resets')
})

test.each([
  ['5.0', true],
  ['4.0', false],
])('on Cassandra %s, hints for a peer that stays up stop: %s', async (version, stops) => {
  const files = { ...mesh, 'foretell.yaml': mesh['foretell.yaml']!.replace('5.0', version) }
  const hasStop = async (target: string) =>
    (await simulate(files, `--lose ${target}`)).timeline.some(({ event }) => event === 'hints-stop')
  expect(await hasStop('tunnel:db1/db4')).toBe(stops)
  expect(await hasStop('link:amsterdam')).toBe(true)
})

test('a link fails without WireGuard files, and both sides keep writing', async () => {
  expect(await simulate(plain, '--lose link:west/east')).toMatchObject({ result: 'ok', lost: { links: ['east/west'] } })
  expect((await simulate(plain, `--lose link:east ${quorumWrites}`)).outcomes).toMatchObject([
    { clientDatacenter: 'east', failsWith: 'unavailable' },
    { clientDatacenter: 'west', failsWith: 'unavailable' },
  ])
  expect(await runText(plain, 'simulate --lose link:east/west')).toMatch(/later\stimestamp\swins/)
})

test('a third datacenter turns Unavailable into timeouts', async () => {
  const files = {
    ...createCluster({ east: 'ab', north: 'ab', west: 'ab' }),
    'schema.cql': createKeyspace('shop', { east: 2, north: 2, west: 2 }),
  }
  const getErrors = async (link: string) =>
    (await simulate(files, `--lose link:${link} --level ALL --operation write`)).outcomes.map(row => row.failsWith)
  expect(await getErrors('east/west')).toEqual(['timeout', null, 'timeout'])
  expect(await getErrors('east')).toEqual(['unavailable', 'unavailable', 'unavailable'])
})

test.each([
  ['tunnel:east/west', 'use link:east/west'],
  ['link:east/wset', 'Did you mean "east/west"?'],
  ['zone:a', 'No node has a zone'],
])('--lose %s is explained', async (target, help) => {
  const { status, errorOutput } = await runCommand(['simulate', '--lose', target], Object.entries(plain))
  expect([status, errorOutput]).toEqual([2, expect.stringContaining(help)])
})

const listZones = (zones: Record<string, string>) =>
  `nodes:\n${Object.entries(zones)
    .map(([name, zone]) => `  ${name}: { zone: ${zone} }\n`)
    .join('')}`
const eastZones = { east1: 'a', east2: 'a', east3: 'b' }
const spread = { east1: 'a', east2: 'b', east3: 'c', west1: 'd', west2: 'e', west3: 'f' }

test('a node without a zone leaves a zone failure unknown, unless it already fails', async () => {
  const files = configure(plain, listZones(eastZones))
  expect((await simulate(files, '--lose zone:a')).result).toBe('fails')
  expect(await simulate(files, '--lose zone:b')).toMatchObject({
    result: 'unknown',
    doubt: expect.stringContaining('No file gives the zone of nodes west1'),
  })
  // A bare name is a rack before it is a zone.
  const { errorOutput } = await runCommand(['simulate', '--lose', 'a'], Object.entries(files))
  expect(errorOutput).not.toContain('zone:')
})

test.each([
  ['shop survives any 1 link', {}, undefined],
  ['shop QUORUM survives any 1 link', {}, 'failed'],
  ['shop QUORUM survives link east', {}, 'failed'],
  ['shop survives link east/wset', {}, 'names-nothing'],
  ['shop survives any 1 zone', spread, undefined],
  ['shop survives any 2 zones', spread, 'failed'],
  ['shop survives any 1 zone', eastZones, 'failed'],
  ['shop survives zone b', eastZones, 'undecidable'],
  ['shop survives any 1 zone', {}, 'undecidable'],
])('the assertion "%s" with the zones %o gives %s', async (assertion, zones, rule) => {
  const nodes = Object.keys(zones).length > 0 ? listZones(zones) : ''
  const output = await runText(configure(plain, `${nodes}assertions:\n  - ${assertion}\n`), 'check --format concise')
  expect(/assertions\/([a-z-]+)/.exec(output)?.[1]).toBe(rule)
})

test('one tunnel breaks QUORUM writes in the scorecard and in an assertion', async () => {
  expect(await runText(mesh, `resilience ${quorumWrites}`)).toMatch(
    /^FAIL +If a tunnel such as db1\/db4 is lost, about 33 %/m,
  )
  const assert = (request: string) =>
    runText(
      configure(mesh, `assertions:\n  - shop QUORUM ${request} survives any 1 tunnel\n`),
      'check --format concise',
    )
  expect(await assert('writes')).toContain('assertions/failed')
  expect(await assert('reads')).not.toContain('assertions/')
})

test('SimpleStrategy with more replicas than nodes fails for certain in every table', async () => {
  const files = { ...createCluster({ east: 'a' }), 'schema.cql': createKeyspace('shop', 3) }
  expect(await runText(files, 'resilience')).not.toContain('may fail')
})
