/** No fix of an MTU takes IPv6 from a tunnel, and none of IPv6 makes packets too large. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { exampleMesh } from '../../support/example-mesh.ts'

const host = (n: number, MTU: string | undefined, hasIpv6: boolean) => ({
  interface: { MTU, Address: `10.20.1.1${n}/24${hasIpv6 ? `, fd00::${n}/64` : ''}` },
})
const network = (mtu?: number) => (mtu ? `#- foretell.yaml\nnetwork: { underlayMtu: ${mtu} }` : '')

/** Returns whether the help warns about IPv6, and what the fixes write. */
function readAdvice(rule: string, fixture: string) {
  const { help, fixes } = getFindings(rule, fixture)[0]!
  const written = listFixes({ fixes }).flatMap(({ edits, safe }) => edits.map(({ newText }) => [newText.trim(), safe]))
  return [help.includes('take IPv6 out of the tunnel'), written]
}

test.each([
  ['mtu/above-underlay', '1420', true, []],
  ['mtu/above-underlay', '1420', false, [['1240', false]]],
  ['mtu/left-to-chance', undefined, true, []],
  ['mtu/left-to-chance', undefined, false, [['MTU = 1240', false]]],
])('%s on a network with an MTU of 1300: MTU %s, IPv6 %s', (rule, mtu, hasIpv6, written) => {
  const mesh = exampleMesh(2, { 1: host(1, mtu, hasIpv6), 2: host(2, '1200', false) }, true)
  expect(readAdvice(rule, mesh + network(1300))).toEqual([hasIpv6, written])
})

test.each([
  [true, [['1420', false]]],
  [false, ['1420', '1200', '1200'].map(mtu => [mtu, false])],
])('a lone host gets the MTU of its peers first, and they take its own only without IPv6: %s', (hasIpv6, written) => {
  const mesh = exampleMesh(3, { 1: host(1, '1200', false), 2: host(2, '1420', hasIpv6) })
  expect(readAdvice('mtu/differs', mesh)).toEqual([hasIpv6, written])
})

// WireGuard adds 60 bytes to a packet over IPv4.
test.each([
  [undefined, [['1280', false]]],
  [1340, [['1280', false]]],
  [1339, []],
])('an MTU is raised for IPv6 only if the network has room: %s', (mtu, written) => {
  const mesh = exampleMesh(2, { 1: host(1, '1200', true), 2: host(2, '1200', false) })
  expect(readAdvice('mtu/loses-ipv6', mesh + network(mtu))).toEqual([false, written])
})
