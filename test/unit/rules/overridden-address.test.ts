/** Ec2MultiRegionSnitch broadcasts the public address, whatever the files say. */

import { expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { getFindings } from '../../support/check.ts'
import { listenOn, writeHost, writeTunnel } from '../../support/plain-hosts.ts'

const inTunnel = ['WireGuard address', 'Ec2MultiRegionSnitch']

test.each<[string, boolean, (readonly string[])?]>([
  ['10.8.0.1', false, ['broadcast_address 10.8.0.1', '10.8.0.1']],
  ['93.184.216.34', false],
  ['93.184.216.34', true, inTunnel],
  ['db1.example.net', false],
  ['db1.example.net', true, inTunnel],
])('broadcast_address %s, with a tunnel: %s', (address, hasTunnel, expected) => {
  const host = writeHost('db1', `${listenOn('10.8.0.1')}broadcast_address: ${address}\n`, {
    tunnel: hasTunnel ? writeTunnel(1, [2]) : '',
  })
  const findings = getFindings('snitch/address-overridden', host.replace('GossipingPropertyFile', 'Ec2MultiRegion'))
  expect(findings.map(({ headline, span }) => [headline.split('instead of its ')[1], getSpanText(span)])).toEqual(
    expected ? [expected] : [],
  )
})
