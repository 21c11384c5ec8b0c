/** Tests WireGuard files without their keys, default routes on gateways, and slow keepalives. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { checkFixture, printOnFixture, runOnFixture } from '../../support/run-fixture.ts'

const createGateway = (site: number, allowed: string, extra = '') => `#- gateways/gw-dc${site}/wg0.conf
[Interface]
PrivateKey = <secret>
Address = 192.168.250.${site}/30
ListenPort = 51820
PostUp = sysctl -w net.ipv4.ip_forward=1
${extra}
[Peer]
PublicKey = <key of the other gateway>
Endpoint = 198.51.100.${3 - site}:51820
AllowedIPs = 192.168.250.${3 - site}/32, ${allowed}
`

const listDefaultRoutes = (second: string) =>
  getFindings('wireguard/default-route', `#- cluster: 2x3\n${createGateway(1, '10.20.2.0/24')}${second}`).map(
    ({ span, severity }) => `${severity} ${span.file.path}`,
  )

test.each(['10.20.1.0/24, ::/0', '0.0.0.0/1, 128.0.0.0/1'])('a default route on a gateway is reported: %s', allowed => {
  expect(listDefaultRoutes(createGateway(2, allowed))).toEqual(['warning gateways/gw-dc2/wg0.conf'])
})

test('a gateway with `Table = off` has no default route', () => {
  expect(listDefaultRoutes(createGateway(2, '0.0.0.0/0', 'Table = off'))).toEqual([])
})

test.each([
  [30, 'info'],
  [31, 'warning'],
])('a keepalive of %d s behind NAT is of severity %s', (seconds, severity) => {
  const hub = createGateway(1, '10.20.2.0/24').replace(/Endpoint.*\n/, '')
  const spoke = `${createGateway(2, '10.20.1.0/24')}PersistentKeepalive = ${seconds}\n`
  const findings = getFindings('mesh/slow-keepalive', hub + spoke)
  expect(findings.map(finding => [finding.severity, listFixes(finding)[0]!.safe])).toEqual([[severity, false]])
})

describe('a mesh without its keys', () => {
  type KeyLine = (host: number) => string
  const createMesh = (folder: string, privateKey: KeyLine, publicKey: KeyLine, hosts = [1, 2, 3]): string => {
    const createPeer = (peer: number) =>
      `[Peer]\nPublicKey = ${publicKey(peer)}\nAllowedIPs = 10.20.1.1${peer}/32\nEndpoint = 198.51.100.${peer}:51820\n`
    const createFile = (host: number) => `#- ${folder}db${host}/wg0.conf
[Interface]
${privateKey(host)}
Address = 10.20.1.1${host}/24
ListenPort = 51820
MTU = 1420
${[1, 2, 3].flatMap(peer => (peer === host ? [] : createPeer(peer))).join('')}`
    return hosts.map(createFile).join('')
  }

  const cluster = `#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`
  const keys = [
    'aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=',
    'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=',
    `${'Bc1d'.repeat(10)}BcE=`,
  ]
  const real: KeyLine = host => keys[host - 1]!
  const listSeverities = async (fixture: string): Promise<readonly string[]> =>
    (await checkFixture(fixture)).findings
      .filter(({ rule }) => /missing-private-key|unfilled-values/.test(rule))
      .map(({ severity }) => severity)
  const gate = 'simulate --lose db3 --fail-on-outage --all-up'

  describe.each<[string, KeyLine, KeyLine]>([
    ['no PrivateKey line', () => '', real],
    ['one placeholder beside missing lines', host => (host === 1 ? 'PrivateKey = <secret>' : ''), real],
    ['empty private keys', () => 'PrivateKey =', real],
    ['short words for all keys', host => `PrivateKey = sk${host}`, host => `pk${host}`],
    ['dots for all keys', () => 'PrivateKey = (..)', () => '(..)'],
  ])('with %s', (_, privateKey, publicKey) => {
    const fixture = cluster + createMesh('dc1/', privateKey, publicKey)
    const alone = createMesh('', privateKey, publicKey)

    test('gets one warning, and an answer that assumes the keys', async () => {
      expect(await printOnFixture('check', fixture)).toMatch(/\b1 warning/)
      expect(await listSeverities(fixture)).not.toContain('error')
      expect(await printOnFixture('simulate --lose db3', fixture)).toMatch(/^OK .*WireGuard keys/)
    })

    test('passes no gate', async () => {
      expect((await runOnFixture(gate, fixture)).status).toBe(1)
    })

    test('has contact without a cluster', async () => {
      expect(await printOnFixture('simulate --lose db3', alone)).toMatch(/ OK .*keys that are not filled in/)
    })
  })

  test('still passes the gate with placeholders', async () => {
    const fixture = cluster + createMesh('dc1/', () => 'PrivateKey = <secret>', real)
    expect((await runOnFixture(gate, fixture)).status).toBe(0)
  })

  test('is an error if another host has its key, or if there is one file', async () => {
    const hook: KeyLine = host => (host === 1 ? 'PostUp = wg set %i private-key /etc/wireguard/key' : '')
    expect(await listSeverities(cluster + createMesh('dc1/', hook, real))).toContain('error')
    expect(await listSeverities(cluster + createMesh('dc1/', () => '', real, [1]))).toEqual(['error'])
  })
})
