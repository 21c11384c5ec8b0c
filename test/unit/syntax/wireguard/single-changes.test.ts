/**
 * Conformance test for single changes to a valid WireGuard file, against recorded results of wireguard-tools from 2021
 * and 2026.
 *
 * It compares the result of loading the file and, where only the file determines it, of bringing the interface up.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parseWireGuard } from '../../../../server/src/core/syntax/wireguard/parser.ts'
import { validateWgSetconf } from '../../../../server/src/core/validation/wireguard/wg-setconf.ts'
import { getFindings } from '../../../support/check.ts'

const keysByName: Record<string, string> = {
  A_PRIV: 'foretellExampleKeyOfDb1///////////////////A=',
  B_PRIV: 'foretellExampleKeyOfDb2///////////////////A=',
  B_PUB: 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=',
  C_PUB: '3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=',
  PSK: 'foretellExampleKeyOfDb4///////////////////A=',
  A_PRIV_43: 'foretellExampleKeyOfDb1///////////////////A',
  B_PUB_43: 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8',
  A_PRIV_with_space: 'foretellExampleKey OfDb1///////////////////A=',
}
const peerKeyPattern = /^\s*(?:PublicKey|Pre[Ss]haredKey|AllowedIPs|Endpoint|PersistentKeepalive)\b/i

interface ChangeCase {
  readonly id: string
  readonly category: string
  readonly text: string
  /** The exit status of `wg setconf` from 2021. */
  readonly setconf: string
  /** The exit status of `wg-quick up`. */
  readonly up: string
  /** The exit status of `wg setconf` from 2026. */
  readonly head: string
}

const cases: ChangeCase[] = readFileSync(
  join(import.meta.dirname, '../../../conformance/wireguard/single-changes.tsv'),
  'utf8',
)
  .trimEnd()
  .split('\n')
  .slice(1)
  .map(line => {
    const [id = '', category = '', changes = '', setconf = '', up = '', head = ''] = line.split('\t')
    return { id, category, text: buildConfig(changes.split(' ⏎ ')), setconf, up, head }
  })

/**
 * Builds the valid file, with each changed line replacing the line that has the same key. Lines after a PublicKey
 * belong to a second peer.
 */
function buildConfig(changes: readonly string[]): string {
  const lines = changes.map(line =>
    line.replaceAll('\\t', '\t').replace(/\{(\w+)\}/g, (match, name: string) => keysByName[name] ?? match),
  )
  if (lines[0]?.startsWith('[')) return `${lines.join('\n')}\n`
  const interfaceLines: string[] = []
  const peers: string[][] = [[], []]
  let isSecondPeer = false
  for (const line of lines) {
    if (/^\s*PublicKey/.test(line) && lines.length > 1) isSecondPeer = true
    if (peerKeyPattern.test(line)) peers[isSecondPeer ? 1 : 0]!.push(line)
    else interfaceLines.push(line)
  }
  const parseKey = (line: string) => line.split('=')[0]!.replace(/\s/g, '').toLowerCase()
  const merge = (base: readonly string[], changed: readonly string[]) => [
    ...base.filter(line => !changed.some(changedLine => parseKey(changedLine) === parseKey(line))),
    ...changed,
  ]
  const firstPeer = merge(
    [`PublicKey = ${keysByName.B_PUB}`, 'AllowedIPs = 10.0.0.2/32', 'Endpoint = 192.0.2.2:51820'],
    peers[0]!,
  )
  return [
    '[Interface]',
    ...merge([`PrivateKey = ${keysByName.A_PRIV}`, 'ListenPort = 51820'], interfaceLines),
    '[Peer]',
    ...firstPeer,
    ...(peers[1]!.length > 0 ? ['[Peer]', ...merge(['AllowedIPs = 10.0.0.2/32'], peers[1]!)] : []),
    '',
  ].join('\n')
}

/** Checks whether the result depends on the machine: the endpoint is a name that the test machine could not resolve. */
const dependsOnResolver = (text: string) =>
  /Endpoint = (?:[A-Za-z]\S*|192\.0\.2\.256):/.test(text) && !/localhost|udp:|fe80/.test(text)

describe('single changes', () => {
  const loadable = cases.filter(({ text }) => !/\{\w+\}|\$\{|\{\{/.test(text) && !dependsOnResolver(text))

  test.each([
    ['1.0.20210914', (testCase: ChangeCase) => testCase.setconf],
    ['1.0.20260223', (testCase: ChangeCase) => testCase.head],
  ] as const)('accepts the same files as wireguard-tools %s', (tools, getExitStatus) => {
    const mismatches = loadable.flatMap(testCase => {
      // An invalid SaveConfig stops wg-quick. New tools accept a minus sign, but the device in the lab then rejected
      // it.
      const accepted = getExitStatus(testCase) === '0' || (tools === '1.0.20260223' && testCase.id === 'A42')
      const result = validateWgSetconf(parseWireGuard({ path: 'wgt0.conf', text: testCase.text }), tools)
      return result.accepted === accepted
        ? []
        : [
            `${testCase.id}: exit ${getExitStatus(testCase)}, but ${JSON.stringify(result.errors.map(({ kind }) => kind))}\n${testCase.text}`,
          ]
    })
    expect(loadable.length).toBeGreaterThan(220)
    expect(mismatches).toEqual([])
  })

  test('reports an error for values that ip(8) rejects when the interface comes up', () => {
    const applicable = loadable.filter(
      ({ category, setconf }) => ['address', 'mtu', 'table'].includes(category) && setconf === '0',
    )
    // M16 comes up without its address. T08 names a routing table that the test machine did not have. T21 depends on a
    // route of that machine. Q22 removes the default route.
    const excludedIds = new Set(['M16', 'T08', 'T21', 'Q22'])
    const mismatches = applicable.flatMap(({ id, text, up }) => {
      if (excludedIds.has(id)) return []
      const errors = ['wireguard', 'mtu']
        .flatMap(group => getFindings(group, `#- wg0.conf\n${text}`))
        .filter(({ severity }) => severity === 'error')
      return errors.length > 0 === (up !== '0')
        ? []
        : [`${id}: up ${up}, but ${errors.map(({ message }) => message).join('; ')}\n${text}`]
    })
    expect(applicable.length).toBeGreaterThan(50)
    expect(mismatches).toEqual([])
  })
})
