/** What the files contradict is reported, even where they withhold keys or leave a value to its default. */

import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { exampleKeys, exampleMesh, type LineOverrides, setKeyHook } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { runCommand } from '../cli/run-command.ts'

const findAll = (text: string, group: RegExp): readonly Finding[] =>
  createSnapshot(parseFixture(text).files).findings.filter(({ rule }) => group.test(rule))
const summarize = (text: string, group = /^(?:mesh|reach|wireguard)\//): readonly string[] =>
  findAll(text, group).map(
    ({ severity, rule, occurrences }) =>
      `${severity} ${rule} ${occurrences.map(({ span }) => span.file.path.split('/').at(-2)).join()}`,
  )

/** Needs every tunnel. */
async function runGate(text: string, size: number): Promise<string> {
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${size}};`
  const { files } = parseFixture(`${text}#- schema.cql\n${schema}\n`)
  const { output } = await runCommand(
    'simulate --all-up --fail-on-outage --keyspace shop --level ALL'.split(' '),
    files.map(file => [file.path, file.text]),
  )
  return `${/^([A-Z]{2,}) +With all/m.exec(output)![1]} ${output.includes('Outage check passed') ? 'passes' : 'stops'}`
}

const withholdKeys = (text: string): string => text.replace(/PrivateKey = .*/g, `PostUp = ${setKeyHook}`)

describe('two public keys for one interface', () => {
  const PublicKey = `B${'A'.repeat(42)}=`
  const mesh = (size: number, ...changed: readonly number[]): string =>
    withholdKeys(exampleMesh(size, Object.fromEntries(changed.map(n => [n, { peers: { 1: { PublicKey } } }])), true))

  test.each([
    ['none differs', 4, [], [], 'OK passes'],
    ['all have the new one', 4, [2, 3, 4], [], 'OK passes'],
    ['one differs', 4, [3], ['warning mesh/wrong-public-key db3'], 'FAIL stops'],
    ['one is left behind', 4, [2, 3], ['warning mesh/wrong-public-key db4'], 'FAIL stops'],
    ['a tie', 3, [3], ['warning mesh/wrong-public-key db2,db3'], 'UNKNOWN stops'],
  ])('%s', async (_, size, changed, findings, gate) => {
    expect(summarize(mesh(size, ...changed))).toEqual(findings)
    expect(await runGate(mesh(size, ...changed), size)).toBe(gate)
  })

  test('the help asks the host, and only a majority gives a fix', () => {
    const [minority, tie] = [mesh(4, 3), mesh(3, 3)].map(text => findAll(text, /wrong-public-key/)[0]!)
    expect(formatHelp(minority!)).toContain('`wg show wg0 public-key` on db1')
    expect(listFixes(minority!)).toMatchObject([{ safe: false, edits: [{ newText: exampleKeys[0].public }] }])
    expect(listFixes(tie!)).toEqual([])
  })

  test('saved output overrules the majority', () => {
    const output = `interface: wg0\n  public key: ${PublicKey}\n  private key: (hidden)\n  listening port: 51820\n`
    expect(summarize(`${mesh(4, 3)}#- dc1/db1/wg-show.txt\n${output}`)).toEqual([
      'warning mesh/wrong-public-key db2,db4',
    ])
  })

  test('are found for a host without a file, unless its Endpoint differs too', () => {
    const without = (peer: LineOverrides): string =>
      exampleMesh(4, { 3: { peers: { 1: peer } } }).replace(/^[\s\S]*?(?=#- db2)/, '')
    expect(summarize(without({ PublicKey }))).toEqual(['warning mesh/wrong-public-key db3'])
    expect(summarize(without({ PublicKey, Endpoint: '192.0.2.9:51820' }))).toEqual([])
  })
})

describe('a withheld preshared key', () => {
  const mesh = (first: string, second?: string, PostUp?: string): string =>
    exampleMesh(
      2,
      {
        1: { peers: { 2: { PresharedKey: first } } },
        2: { interface: { PostUp }, peers: { 1: { PresharedKey: second } } },
      },
      true,
    )

  test.each(['REDACTED', '(hidden)', '<preshared key>', '{{ psk }}'])('on one side: %s', async word => {
    expect(summarize(mesh(word))).toEqual(['error mesh/preshared-key-mismatch db1'])
    expect(summarize(withholdKeys(mesh(word)))).toEqual(['warning mesh/preshared-key-mismatch db1'])
    expect(await runGate(withholdKeys(mesh(word)), 2)).toBe('FAIL stops')
  })

  test.each([
    ['on both sides', mesh('REDACTED', 'REDACTED')],
    [
      'and a hook on the other',
      mesh('REDACTED', undefined, `wg set %i peer ${exampleKeys[0].public} preshared-key /k`),
    ],
  ])('%s is no mistake', async (_, text) => {
    expect(summarize(text)).toEqual([])
    expect(await runGate(text, 2)).toBe('OK passes')
  })

  test('is not matched by a hook for another peer', async () => {
    const PostUp = `wg set %i peer ${exampleKeys[2].public} preshared-key /k`
    const text = exampleMesh(
      3,
      { 1: { peers: { 2: { PresharedKey: 'REDACTED' } } }, 2: { interface: { PostUp } } },
      true,
    )
    // The key that the hook gives the other peer is on one side too.
    expect(summarize(text)).toEqual(['error mesh/preshared-key-mismatch db1', 'error mesh/preshared-key-mismatch db2'])
    expect(await runGate(text, 3)).toBe('FAIL stops')
  })
})

test.each([
  ['no peer', {}, []],
  ['a peer on one side', { 1: { peers: { 3: undefined } } }, ['mesh/one-sided-peer']],
  ['a peer on both sides', { 1: { peers: { 3: undefined } }, 3: { peers: { 1: undefined } } }, ['reach/missing-path']],
])('with withheld public keys, %s is missing', (_, overrides, rules) => {
  const text = exampleMesh(3, overrides, true).replace(/(Private|Public)Key = .*/g, '$1Key = REDACTED')
  expect(findAll(text, /^(?:mesh|reach|wireguard)\//).map(({ rule }) => rule)).toEqual(rules)
})

test('withheld public keys show a missing peer without nodes too, but not between unrelated examples', () => {
  const withhold = (text: string): string => text.replace(/(Private|Public)Key = .*/g, '$1Key = <key>')
  expect(summarize(withhold(exampleMesh(3, { 1: { peers: { 3: undefined } } })))).toEqual([
    'warning mesh/one-sided-peer db3,db1',
  ])

  const chain = exampleMesh(3, {
    1: { peers: { 3: undefined } },
    2: { peers: { 1: undefined } },
    3: { peers: { 2: undefined } },
  })
  expect(summarize(withhold(chain))).toEqual([])
})

test.each([
  [1400, '192.0.2.2', 'MTU = 1340'],
  [1492, '[2001:db8::2]', 'MTU = 1412'],
  [1492, '192.0.2.2', undefined],
  [undefined, '[2001:db8::2]', undefined],
])('the default MTU without Cassandra, on a network of %s bytes with endpoint %s', (mtu, host, line) => {
  const mesh = exampleMesh(2, {
    1: { peers: { 2: { Endpoint: `${host}:51820` } } },
    2: { peers: { 1: { Endpoint: undefined } } },
  })
  const config = mtu ? `#- foretell.yaml\nnetwork: { underlayMtu: ${mtu} }\n` : ''
  const findings = findAll(mesh.replace(/MTU.*\n/g, '') + config, /^mtu\//)

  expect(
    findings.map(wordFinding).map(({ severity, help, occurrences }) => [severity, help, occurrences.length]),
  ).toEqual(line ? [['warning', expect.stringContaining(line), 2]] : [])
  expect(findings.map(({ detail }) => detail).join()).not.toContain('replication')
})

describe('stale reads without a place for the clients', () => {
  const count = (size: string, map: string, files: string): number =>
    findAll(
      `${size && `#- cluster: ${size}\n`}#- schema.cql\nCREATE KEYSPACE shop WITH replication = {${map}};\n${files}`,
      /read-may-miss-write/,
    ).length
  const [local, simple] = [
    "'class': 'NetworkTopologyStrategy', 'dc1': 3",
    "'class': 'SimpleStrategy', 'replication_factor': 3",
  ]
  const workload = (levels: string): string => `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, ${levels} }\n`
  const weak = workload('read: LOCAL_ONE, write: LOCAL_QUORUM')
  const driver = (...lines: readonly string[]): string =>
    `#- app/src/main/resources/application.conf\ndatastax-java-driver {\n${['basic.contact-points = ["10.20.1.11:9042"]', ...lines].join('\n')}\n}\n`
  const [inShop, atOne] = ['basic.session-keyspace = shop', 'basic.request.consistency = LOCAL_ONE']

  test.each([
    ['one datacenter', '1x3', local, weak, 1],
    ['no nodes', '', local, weak, 1],
    ['SimpleStrategy', '1x3', simple, weak, 1],
    ['SimpleStrategy and no nodes', '', simple, weak, 1],
    ['replicas in one of two datacenters', '2x3', `${local}, 'dc2': 0`, weak, 1],
    ['a level in a client', '1x3', local, driver(inShop, atOne), 1],
    ['two datacenters', '2x3', `${local}, 'dc2': 3`, weak, 0],
    ['levels that overlap', '1x3', local, workload('read: LOCAL_QUORUM, write: LOCAL_QUORUM'), 0],
    ['the default of a driver', '1x3', local, driver(inShop), 0],
  ])('%s', (_, size, map, files, expected) => {
    expect(count(size, map, files)).toBe(expected)
  })
})
