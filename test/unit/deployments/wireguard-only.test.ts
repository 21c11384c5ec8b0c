/** WireGuard without Cassandra: how a hub finds its spokes, edits in `diff`, and the editor in .netdev files. */
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { listStandaloneMeshes } from '../../../server/src/core/model/mesh/standalone-meshes.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const load = (fixture: string) => buildSnapshot(parseFixture(fixture))
const peer = (host: number, lines: string) => `[Peer]\nPublicKey = ${`${host}`.repeat(42)}A=\n${lines}\n`
const file = (path: string, host: number, peers: string) =>
  `#- ${path}
[Interface]
Address = 10.8.0.${host}/24
ListenPort = 51820
PostUp = wg set %i private-key /etc/key
${peers}`
const spoke = (path: string, host: number) =>
  file(path, host, peer(1, 'AllowedIPs = 10.8.0.0/24\nEndpoint = 203.0.113.1:51820\nPersistentKeepalive = 25'))
const vpn = ([hub, first, second]: readonly string[]) =>
  file(hub!, 1, peer(2, 'AllowedIPs = 10.8.0.2/32') + peer(3, 'AllowedIPs = 10.8.0.3/32')) +
  spoke(first!, 2) +
  spoke(second!, 3)
const layout = ['gateway.conf', 'clients/laptop.conf', 'clients/nas.conf']

describe('a hub and its spokes without private keys', () => {
  const countHosts = (fixture: string) => listStandaloneMeshes(load(fixture)).map(({ hosts }) => hosts.length)

  test.each([
    layout,
    ['gateway.conf', 'laptop.conf', 'nas.conf'],
    ['server/wg0.conf', 'clients/laptop/wg0.conf', 'clients/nas/wg0.conf'],
  ])('are one mesh in %s, %s and %s', (...paths) => {
    expect(countHosts(vpn(paths))).toEqual([3])
  })

  test('stay apart from another VPN with the same addresses', () => {
    const inFolder = (folder: string) => vpn(layout.map(path => `${folder}/${path}`))
    expect(countHosts(inFolder('home') + inFolder('office'))).toEqual([3, 3])
  })

  test('get a finding if the hub does not allow the address of a spoke', () => {
    const paths = ['server/wg0.conf', 'clients/laptop/wg0.conf', 'clients/nas/wg0.conf']
    const findings = getFindings('mesh', vpn(paths).replace('10.8.0.3/32', '10.8.0.4/32'))
    expect(findings.map(({ message }) => message)).toEqual([expect.stringContaining('does not list 10.8.0.3')])
    const withAnotherPeer = vpn(paths).replace(
      '10.8.0.3/32',
      `10.8.0.4/32\n[Peer]\nPublicKey = ${'B'.repeat(42)}A=\nAllowedIPs = 10.8.0.9/32`,
    )
    expect(getFindings('mesh', withAnotherPeer)[0]!.message).toContain('None of its peers has 10.8.0.3')
    expect(getFindings('mesh', vpn(paths))).toEqual([])
  })
})

describe('diff', () => {
  const compare = (before: string, after: string) => {
    const { changes, coverage } = buildChangeReport(
      load(vpn(layout)),
      load(vpn(layout).replace(before, after)),
      undefined,
    )
    return { keys: changes.map(({ key }) => key), isComplete: coverage.complete }
  }

  test('lists a change that may cut a tunnel, and gives no all-clear', () => {
    expect(compare('10.8.0.0/24', '10.8.0.1/32')).toEqual({ keys: ['laptop AllowedIPs of gateway'], isComplete: false })
  })

  test('accepts a new keepalive interval', () => {
    expect(compare('= 25', '= 15')).toEqual({ keys: ['laptop PersistentKeepalive of gateway'], isComplete: true })
  })
})

describe('a .netdev file', () => {
  const text =
    '[NetDev]\nName=wg0\nKind=wireguard\n[WireGuard]\nListenPort=51820\n\n[WireGuardPeer]\nAllowedIPs=10.8.0.2/32\n'
  const snapshot = load(`#- wg0.netdev\n${text}`)

  test('describes its keys', () => {
    expect(getHover(snapshot, 'wg0.netdev', text.indexOf('AllowedIPs'))?.markdown).toContain('RouteTable')
  })

  test('completes the keys that the section lacks', () => {
    const labels = getCompletions(snapshot, 'wg0.netdev', text.indexOf('\n\n') + 1).map(({ label }) => label)
    expect(labels).toEqual(['PrivateKey', 'PrivateKeyFile', 'FirewallMark', 'RouteTable', 'RouteMetric'])
  })
})
