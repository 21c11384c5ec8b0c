/** Tests the parsing and validation of foretell.yaml, and its JSON Schema. */
import Ajv from 'ajv/dist/2020.js'
import { expect, test } from 'vitest'
import { readForetellYaml } from '../../../server/src/core/project-config/foretell-yaml.ts'
import { createForetellJsonSchema } from '../../../server/src/core/project-config/foretell-yaml-schema.ts'
import {
  parseConfigDuration,
  parseConfigRate,
  parseConfigSize,
} from '../../../server/src/core/project-config/foretell-yaml-values.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { parseForetellYaml } from '../../../server/src/core/syntax/yaml/foretell-yaml.ts'

const parseConfig = (text: string) => readForetellYaml(parseForetellYaml({ path: 'foretell.yaml', text }))
const listProblems = (text: string) =>
  parseConfig(text).problems.map(problem => [
    getSpanText(problem.span),
    'wording' in problem ? `${problem.wording.headline}. ${problem.wording.help}` : problem.kind,
  ])

const fullConfig = `
cassandra: "5.0"
upgradeTo: 6.0
java: 17
wireguardTools: 1.0.20210914
clusters: { prod: { cassandra: "4.1" } }
datacenters:
  dc3: { role: analytics, state: joining }
  dc1: { load: 480GiB, capacity: { readsPerSecond: 8000, writesPerSecond: 9000 }, windows: { rebuild: 1d, replace: 12h } }
nodes:
  db1: { files: [hosts/db1/**], address: 10.20.0.11, memory: 64GiB, cores: 16, volumes: {}, tokens: tokens/db1.txt, gateway: true, state: new }
layout: ["{datacenter}/{node}/**"]
exclude: [attic/**]
network:
  underlayMtu: 1500
  links: [{ between: [dc1, dc2], roundTrip: 80ms, rate: 1Gbit/s, mtu: 1400 }]
  localRoundTrip: 0.5ms
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, serial: LOCAL_SERIAL, strong: true, clients: [dc1, dc2], failover: [dc2], writesPerSecond: 5000, readsPerSecond: 0.5, meanWriteSize: 400B }
longestOutage: 6h
repair: { interval: 7d, windows: { dc1: "Sat 02:00-06:00" }, throughput: 50MiB/s }
clockSkew: 50ms
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
  - every datacenter reaches every other without any 1 gateway
rules: { security/plain-password: "off", tokens/many-tokens: hint }
suppress: [{ rule: seeds/too-few, entity: dc3, until: 2027-01-31, reason: second seed is ordered }]
baseline: .foretell-baseline.json
`

test('reads every documented key', () => {
  const config = parseConfig(fullConfig)
  expect(config.problems).toEqual([])
  expect(config.version).toMatchObject({ stated: true, series: '5.0' })
  expect(config.upgradeTo?.series).toBe('6.0')
  expect(config.wireguardTools).toBe('1.0.20210914')
  expect(config.clusters.get('prod')?.version?.series).toBe('4.1')
  expect(config.datacenters.get('dc3')).toMatchObject({ role: 'analytics', state: 'joining' })
  expect(config.datacenters.get('dc1')).toMatchObject({
    loadBytes: 480 * 2 ** 30,
    readsPerSecond: 8000,
    rebuildMillis: { value: 86_400_000 },
    replaceMillis: { value: 43_200_000 },
  })
  expect(config.nodes.get('db1')).toMatchObject({
    memoryBytes: 64 * 2 ** 30,
    cores: 16,
    state: 'new',
    tokens: 'tokens/db1.txt',
  })
  expect(config.nodes.get('db1')?.address?.value).toBe('10.20.0.11')
  expect(config.links[0]).toMatchObject({
    between: ['dc1', 'dc2'],
    roundTripMillis: 80,
    rateBitsPerSecond: 1e9,
    mtu: 1400,
  })
  expect(config.workloads[0]).toMatchObject({
    keyspace: 'shop',
    strong: true,
    clients: ['dc1', 'dc2'],
    failover: ['dc2'],
  })
  expect(config.workloads[0]).toMatchObject({ writesPerSecond: 5000, readsPerSecond: 0.5, meanWriteBytes: 400 })
  expect(config.localRoundTripMillis).toBe(0.5)
  expect(config.clockSkewMillis?.value).toBe(50)
  expect(config.validationBytesPerSecond).toBe(50 * 2 ** 20)
  expect(config.longestOutageMillis?.value).toBe(6 * 3_600_000)
  expect(config.repairIntervalMillis?.value).toBe(7 * 86_400_000)
  expect(config.assertions.map(({ value }) => value)).toHaveLength(2)
  expect(config.rules.get('security/plain-password')?.value).toBe('off')
  expect(config.suppress[0]).toMatchObject({
    rule: 'seeds/too-few',
    entity: 'dc3',
    until: '2027-01-31',
    reason: 'second seed is ordered',
  })
})

test('reads a version as text, so that 5.0 does not become 5', () => {
  expect(parseConfig('cassandra: 5.0').version?.series).toBe('5.0')
  expect(parseConfig('cassandra: 4.1').version?.series).toBe('4.1')
  expect(parseConfig('cassandra: 4.1.10').version).toMatchObject({ series: '4.1', patch: 10 })
  expect(parseConfig('cassandra: 3.0').version).toMatchObject({ series: '3.11', isVersion30: true })
})

test('reports an invalid value at its span and keeps the rest', () => {
  expect(listProblems('cassandra: "2.1"\njava: 17')).toEqual([['"2.1"', expect.stringContaining('Use version 3.11')]])
  expect(parseConfig('cassandra: "2.1"\njava: 17').java).toBe(17)
  expect(listProblems('nodes: { db1: { memori: 3GiB, cores: many } }')).toEqual([
    ['memori', expect.stringContaining('memory')],
    ['many', expect.stringContaining('nodes.db1.cores')],
  ])
  expect(listProblems('workloads: [{ read: ONE }]')).toEqual([
    ['{ read: ONE }', 'The required key workloads[0].keyspace is missing. Add the key'],
  ])
  expect(listProblems('workloads: [{ keyspace: a, write: QORUM }, { keyspace: b }]')).toHaveLength(1)
  expect(parseConfig('workloads: [{ keyspace: a, write: QORUM }, { keyspace: b }]').workloads).toHaveLength(2)
  expect(listProblems('- a\n- b')).toHaveLength(1)
  expect(listProblems('rules: { seeds/too-few: fatal }')).toHaveLength(1)
  expect(listProblems('suppress: [{ rule: a/b, until: 31.1.2027 }]')).toHaveLength(1)
  expect(listProblems('network: { underlayMtu: 100 }')).toHaveLength(1)
  expect(listProblems('constructor: 1\n__proto__: 2')).toHaveLength(2)
})

test('accepts an empty file and keys without a value', () => {
  expect(listProblems('')).toEqual([])
  expect(listProblems('nodes:\nexclude:\nnetwork: { links: }')).toEqual([])
})

test('does not throw on invalid YAML', () => {
  for (const text of [
    '{',
    ':',
    '\u0000',
    '- - :\n\t- x',
    '<<<<<<< a\nb\n=======\n>>>>>>> c',
    'a: &x [*x]',
    '*',
    '? [',
    '"',
  ])
    expect(parseConfig(text).nodes.size).toBe(0)
})

test('parses durations, sizes and rates', () => {
  expect([
    parseConfigDuration('80ms'),
    parseConfigDuration('1.5h'),
    parseConfigDuration('7d'),
    parseConfigDuration('7 days'),
  ]).toEqual([80, 5_400_000, 604_800_000, undefined])
  expect([parseConfigSize('64GiB'), parseConfigSize('1 MB'), parseConfigSize('64')]).toEqual([
    64 * 2 ** 30,
    1e6,
    undefined,
  ])
  expect([parseConfigRate('1Gbit/s'), parseConfigRate('125MB/s'), parseConfigRate('1MiB/s')]).toEqual([
    1e9,
    1e9,
    8 * 2 ** 20,
  ])
})

test('the JSON Schema accepts a valid config and rejects unknown keys and invalid values', () => {
  const validate = new Ajv({ strict: false }).compile(createForetellJsonSchema() as object)
  expect(
    validate({ cassandra: '5.0', nodes: { db1: { memory: '64GiB' } }, workloads: [{ keyspace: 'shop', read: 'ONE' }] }),
  ).toBe(true)
  expect(validate({ casandra: '5.0' })).toBe(false)
  expect(validate({ nodes: { db1: { memory: 'much' } } })).toBe(false)
})

test('keeps the other entries of a list, with their spans, when some entries are invalid', () => {
  const text = 'assertions:\n  - [a]\n  - [b]\n  - shop ALL survives any 1 node\n'
  expect(listProblems(text).map(([spanText]) => spanText)).toEqual(['[a]', '[b]'])
  expect(parseConfig(text).assertions.map(({ span }) => getSpanText(span))).toEqual(['shop ALL survives any 1 node'])
})

test('reports an invalid required value once and keeps the rest of the file', () => {
  const text = 'java: 17\nnetwork: { links: [{ between: a }] }\n'
  expect(listProblems(text)).toHaveLength(1)
  expect(parseConfig(text).java).toBe(17)
})

test('handles 30,000 unknown keys', () => {
  expect(listProblems(Array.from({ length: 30_000 }, (_, i) => `key${i}: 1\n`).join(''))).toHaveLength(30_000)
})
