/**
 * Tests packet sizes against measurements: 38 underlays, 90 packets on the wire, and 16 automatic MTUs in two versions
 * of wg-quick.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  computeAutomaticMtu,
  computeOuterPacketLength,
  computePathMtuForUnequalEnds,
  computeSafeTcpSegmentSize,
  getTunnelOverhead,
  loopbackDeviceMtu,
  minIpv6Mtu,
} from '../../../../server/src/core/analysis/network/tunnel-mtu.ts'

function readTsv(name: string): Record<string, string>[] {
  const [header, ...rows] = readFileSync(
    join(import.meta.dirname, `../../../conformance/wireguard/${name}.tsv`),
    'utf8',
  )
    .trimEnd()
    .split('\n')
  const keys = header!.split('\t')
  return rows.map(row => Object.fromEntries(row.split('\t').map((cell, i) => [keys[i]!, cell])))
}
const parseIpVersion = (text: string) => (text === 'IPv6' ? 6 : 4)

describe('measured MTUs', () => {
  test('computes the largest tunnel MTU that needs no outer fragmentation', () => {
    const rows = readTsv('wg-mtu-matrix').filter(row => row.measured_max_no_outer_frag !== 'None')
    expect(rows).toHaveLength(38)
    for (const row of rows)
      expect(Number(row.underlay_mtu) - getTunnelOverhead(parseIpVersion(row.outer!)), JSON.stringify(row)).toBe(
        Number(row.measured_max_no_outer_frag),
      )
    const impossible = readTsv('wg-mtu-matrix').filter(row => row.measured_max_no_outer_frag === 'None')
    for (const row of impossible)
      expect(Number(row.underlay_mtu) - getTunnelOverhead(parseIpVersion(row.outer!))).toBeLessThan(minIpv6Mtu)
  })

  test('computes the length of packets on the wire', () => {
    const rows = readTsv('wg-padding-on-wire')
    expect(rows).toHaveLength(90)
    for (const row of rows)
      expect(
        computeOuterPacketLength(Number(row.inner_ip_len), Number(row.sender_tunnel_mtu), parseIpVersion(row.outer!)),
        JSON.stringify(row),
      ).toBe(Number(row.measured_outer_ip_len))
  })

  test('computes the MTU that wg-quick sets automatically, in both versions', () => {
    const inputs: Record<string, Parameters<typeof computeAutomaticMtu>[0]> = {
      'one endpoint via 1500 link': { endpoints: [1500], defaultRoute: undefined },
      'one endpoint via 1400 link': { endpoints: [1400], defaultRoute: undefined },
      'two endpoints: 1500 link and 1400 link': { endpoints: [1500, 1400], defaultRoute: undefined },
      'no endpoint, default route via 1400 link': { endpoints: [], defaultRoute: 1400 },
      'no endpoint, no default route': { endpoints: [], defaultRoute: undefined },
      'endpoint, no route to it, no default': { endpoints: [undefined], defaultRoute: undefined },
      'route has mtu attribute 1300': { endpoints: [1300], defaultRoute: undefined },
      "route has 'mtu lock 1300'": { endpoints: [1500], defaultRoute: undefined },
      'IPv6 endpoint via 1400 link': { endpoints: [1400], defaultRoute: undefined },
      'IPv4 endpoint 1500: always -80 (not -60)': { endpoints: [1500], defaultRoute: undefined },
      'endpoint on 127.0.0.1': { endpoints: [loopbackDeviceMtu], defaultRoute: undefined },
      'endpoint = own address': { endpoints: [loopbackDeviceMtu], defaultRoute: undefined },
      'own-address endpoint + real one': { endpoints: [loopbackDeviceMtu, 1500], defaultRoute: undefined },
      'IPv6 link-local endpoint with zone': { endpoints: [undefined], defaultRoute: undefined },
      'underlay 1340 and v4 endpoint': { endpoints: [1340], defaultRoute: undefined },
    }
    const rows = readTsv('wg-automtu').filter(row => !row.case!.startsWith('MTU ='))
    expect(rows.map(row => row.case).sort()).toEqual(Object.keys(inputs).sort())
    for (const row of rows) {
      expect(computeAutomaticMtu(inputs[row.case!]!, false), `${row.case}, 2021`).toBe(
        Number(row['wg-quick 1.0.20210914']),
      )
      expect(computeAutomaticMtu(inputs[row.case!]!, true), `${row.case}, 2026`).toBe(
        Number(row['wg-quick HEAD (>=1.0.20260223)']),
      )
    }
  })

  test('leaves room for padding with MSS clamping and with unequal MTUs', () => {
    // Measurement P5: an MSS clamp of 1280 works on a path MTU of 1400. Its packets are 1320 bytes, padded to 1328.
    expect(computeSafeTcpSegmentSize(1400, 4, 4)).toBe(1288)
    expect(computeOuterPacketLength(1288 + 40, 1420, 4)).toBeLessThanOrEqual(1400)
    expect(computeOuterPacketLength(1289 + 40, 1420, 4)).toBeGreaterThan(1400)
    // P11: MTUs of 1420 and 1340 stall on a path MTU of 1400. P10: MTUs of 1420 and 1380 work on 1500.
    expect(computePathMtuForUnequalEnds(1340, 1420, 4)).toBe(1404)
    expect(computePathMtuForUnequalEnds(1380, 1420, 4)).toBeLessThanOrEqual(1500)
  })
})
