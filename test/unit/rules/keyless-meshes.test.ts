/** The mesh rules on files as people commit them: without private keys, and with working habits. */

import { describe, expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../../server/src/core/rules/rule.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import {
  exampleInterface,
  exampleMesh,
  examplePeer,
  type LineOverrides,
  setKeyHook,
} from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const load = (text: string): Snapshot => createSnapshot(parseFixture(text).files)
const listFindings = (text: string): readonly string[] =>
  load(text).findings.flatMap(({ rule, severity }) =>
    /^(?:mesh|reach|wireguard)\//.test(rule) ? `${severity} ${rule}` : [],
  )
const saysNotCompared = ({ coverage }: Snapshot): boolean =>
  coverage.notAnalyzed.some(({ reason }) => reason.includes('not compared'))
const simulate = async (text: string, ...args: string[]): Promise<string> =>
  (
    await runCommand(
      ['simulate', ...args],
      parseFixture(text).files.map(file => [file.path, file.text]),
    )
  ).output.replace(/\n +/g, ' ')

const rulesAboutKeys = ['mesh/shared-private-key', 'mesh/wrong-public-key']
const examples = (allRules as readonly AnyRule[])
  .filter(({ id, scope }) => (scope === 'mesh' || /^(?:mesh|mtu|reach)\//.test(id)) && !rulesAboutKeys.includes(id))
  .flatMap(({ id, invalid, moreInvalid = [], valid }) =>
    [valid, invalid, ...moreInvalid].map((text, index) => ({ id, index, text })),
  )

test.each(examples)('example $index of $id holds without private keys', ({ id, index, text }) => {
  for (const line of ['PrivateKey = REDACTED', `PostUp = ${setKeyHook}`]) {
    const snapshot = createSnapshot(
      parseFixture(text).files.map(file => ({
        ...file,
        text: file.text
          .replace(/^PrivateKey = .*/gm, line)
          .replace(/(PrivateKey=|key: )foretellExampleKey\S+=/g, '$1REDACTED'),
      })),
    )
    const isReported = snapshot.findings.some(({ rule }) => rule === id)
    expect(index === 0 ? !isReported : isReported || saysNotCompared(snapshot), line).toBe(true)
  }
})

const keyless = { PrivateKey: 'REDACTED' }
const hub = (...peers: LineOverrides[]): string =>
  `#- relay/wg0.conf\n${exampleInterface(1, keyless)}${peers.map((peer, i) => examplePeer(i + 2, { Endpoint: undefined, ...peer })).join('')}`
const spoke = (name: string, Address: string, peer: LineOverrides = {}): string =>
  `#- ${name}/wg0.conf\n${exampleInterface(2, { ...keyless, Address })}${examplePeer(1, { AllowedIPs: '10.20.1.0/24', ...peer })}`
const stray = spoke('shop', '10.20.1.52/24')

describe('a leftover peer and file', () => {
  test.each([
    ['of two hosts', hub({}) + stray],
    [
      'with a fitting name',
      hub({ PublicKey: 'SHOP_PUBLIC_KEY' }) + spoke('shop', '10.20.1.52/24', { PublicKey: 'SERVER_KEY' }),
    ],
    ['beside a healthy spoke', hub({}, {}) + stray + spoke('depot', '10.20.1.13/24')],
    [
      'of a full mesh',
      exampleMesh(3, {
        1: { interface: keyless },
        2: { interface: keyless },
        3: { interface: { ...keyless, Address: '10.20.1.53/24' } },
      }),
    ],
  ])('are paired: %s', (_, text) => {
    expect(new Set(listFindings(text))).toEqual(new Set(['warning mesh/address-not-allowed']))
    const finding = load(text).findings.find(({ rule }) => rule === 'mesh/address-not-allowed')!
    expect(formatHelp(finding)).toMatch(/or correct the address.*If that peer is another host/)
    expect(listFixes(finding)).toEqual([])
  })

  test.each([
    ['two peers', hub({}, {}) + stray],
    ['two files', hub({}) + stray + spoke('depot', '10.20.1.53/24')],
    ['another subnet', hub({}) + spoke('shop', '10.21.1.12/24')],
    ['another comment', hub({}).replace('[Peer]', '# tablet\n[Peer]') + stray],
    ['another stand-in', hub({ PublicKey: '<key of tablet>' }) + stray],
    ['no way back', hub({}) + spoke('shop', '10.20.1.52/24', { AllowedIPs: '10.20.1.99/32' })],
  ])('are listed as not compared: %s', (_, text) => {
    expect(listFindings(text)).toEqual([])
    expect(saysNotCompared(load(text))).toBe(true)
  })

  test.each([
    ['spokes without their hub', stray + spoke('depot', '10.20.1.13/24')],
    [
      'such spokes without public keys',
      (stray + spoke('depot', '10.20.1.13/24')).replace(/PublicKey.*/g, 'PublicKey = REDACTED'),
    ],
    ['a peer without a file', hub({}, {}) + spoke('shop', '10.20.1.12/24')],
    ['two servers', hub({}) + hub({ PublicKey: '<key>' }).replace('relay', 'other')],
  ])('are not invented for %s', (_, text) => {
    expect(listFindings(text)).toEqual([])
    expect(saysNotCompared(load(text))).toBe(false)
  })

  test('with one address get a warning', () => {
    expect(listFindings(hub({}) + spoke('shop', '10.20.1.11/24'))).toContain('warning mesh/duplicate-address')
  })

  test('get no OK and no fix', async () => {
    const text = hub({ AllowedIPs: '10.20.1.0/24' }) + stray.replace('1420', '1300').replace(/Persistent.*\n/, '')
    expect(await simulate(text)).not.toMatch(/^OK/m)
    expect(listFindings(text)).toEqual(['info mesh/passive-side-cut-off'])
    expect(load(text).findings.flatMap(finding => listFixes(finding))).toEqual([])
  })
})

test.each([
  ['192.0.2.1:4500', ['info mesh/wrong-endpoint-port']],
  ['localhost:4500', []],
])('endpoint %s on another port', (Endpoint, expected) => {
  expect(listFindings(hub({}) + spoke('shop', '10.20.1.12/24', { Endpoint }))).toEqual(expected)
})

test.each([
  ['gw/etc/wireguard', 'wg1', '10.98.0.1/24', true],
  ['dc1/db1', 'wg1', '10.98.0.1/24', true],
  ['configs', 'wg1', '10.98.0.1/24', false],
  ['gw/etc/wireguard', 'wg0-old', '10.20.1.11/24', false],
  ['gw/etc/wireguard', 'phone', '10.20.1.12/24', false],
])('one port in %s, with %s at %s', (folder, name, Address, isReported) => {
  const text = `#- cluster: 1x2\n#- ${folder}/wg0.conf\n${exampleInterface(1)}#- ${folder}/${name}.conf\n${exampleInterface(2, { Address })}`
  expect(
    listFindings(folder === 'dc1/db1' ? text : text.replace(/.*\n/, '')).includes(
      'warning mesh/two-interfaces-one-port',
    ),
  ).toBe(isReported)
})

describe('a tunnel for the remote LAN', () => {
  const allow = (AllowedIPs: string, withCluster = false): string =>
    exampleMesh(2, { 1: { peers: { 2: { AllowedIPs } } } }, withCluster)
  const oneEnd = allow('192.168.7.0/24')

  test.each([
    ['one end', oneEnd, 'warning', 'WARN'],
    ['both ends', oneEnd.replace('10.20.1.11/32', '192.168.8.0/24'), 'warning', 'WARN'],
    ['no subnet', oneEnd.replace('.11/24', '.11/32'), 'info', 'WARN'],
    ['beside a mistyped address', allow('10.20.1.21/32, 192.168.7.0/24'), 'error', 'FAIL'],
  ])('%s', async (_, text, severity, status) => {
    expect(new Set(listFindings(text))).toEqual(new Set([`${severity} mesh/address-not-allowed`]))
    expect((await simulate(text)).match(/^[A-Z]{2,}/gm)).toEqual([status])
  })

  test('is an error if a node uses the address', () => {
    expect(listFindings(allow('192.168.7.0/24', true))).toContain('error mesh/address-not-allowed')
  })

  test('can be lost', async () => {
    expect(await simulate(oneEnd, '--lose', 'tunnel:db1/db2')).toMatch(/^FAIL/m)
  })

  test('is not covered by an OK', async () => {
    expect(await simulate(allow('10.20.1.12/32, 192.168.7.0/24'))).toContain(
      'tunnel addresses in 10.20.1.0/24, not 192.168.7.0/24',
    )
  })
})

test('two hosts with one key are not merged', () => {
  const text = hub({}) + examplePeer(2, { AllowedIPs: '10.20.1.13/32' })
  const finding = load(text).findings.find(({ rule }) => rule === 'wireguard/repeated-peer')!
  expect([formatHelp(finding), listFixes(finding)]).toEqual([expect.stringMatching(/^Correct the public key/), []])
})

test('an empty PresharedKey can be deleted, and is no OK', async () => {
  const text = exampleMesh(2, { 1: { peers: { 2: { PresharedKey: '' } } } })
  expect(formatHelp(load(text).findings.find(({ rule }) => rule === 'wireguard/unfilled-values')!)).toMatch(/^Delete/)
  expect(await simulate(text)).toMatch(/^FAIL/m)
})
