/** Tests that numbers are read as an IPv4 address where Java does so. */
import { expect, test } from 'vitest'
import { expandIpv4 } from '../../../server/src/core/ip/host-text.ts'

test.each([
  ['10.2.12', '10.2.0.12'],
  ['10.2.312', '10.2.1.56'],
  ['010.002.000.012', '10.2.0.12'],
  ['0010.002.000.012', undefined],
  ['10.2.0.256', undefined],
  ['10.256.0.1', undefined],
])('%s is %s', (text, address) => expect(expandIpv4(text)).toBe(address))
