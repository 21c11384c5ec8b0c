/**
 * Tests the parsing of IP address literals: the two differences between inet_pton and Java, and input that both reject.
 */
import { expect, test } from 'vitest'
import { type IpDialect, parseIpv4, parseIpv6 } from '../../../server/src/core/ip/ip-literal.ts'

const parseWithBoth = (parse: (text: string, reader: IpDialect) => bigint | undefined, text: string) => [
  parse(text, 'inet_pton'),
  parse(text, 'java'),
]

test('inet_pton rejects a leading zero, and Java reads it as decimal', () => {
  expect(parseWithBoth(parseIpv4, '10.0.0.1')).toEqual([0x0a000001n, 0x0a000001n])
  expect(parseWithBoth(parseIpv4, '010.0.0.001')).toEqual([undefined, 0x0a000001n])
  expect(parseWithBoth(parseIpv6, '::ffff:10.0.0.01')).toEqual([undefined, 0xffff_0a00_0001n])
})

test('only inet_pton rejects an IPv4 address before the double colon', () => {
  expect(parseWithBoth(parseIpv6, '1.2.3.4::')).toEqual([undefined, 0x0102_0304n << 96n])
  expect(parseWithBoth(parseIpv6, '1::2')).toEqual([(1n << 112n) | 2n, (1n << 112n) | 2n])
})

test.each(['', '1.2.3', '1.2.3.4.5', '1.2.3.256', '1.2.3.', '.1.2.3', '0001.2.3.4', '1.2.3.4 ', 'a.b.c.d'])(
  'both reject %j as IPv4',
  text => {
    expect(parseWithBoth(parseIpv4, text)).toEqual([undefined, undefined])
  },
)

test.each([
  ':',
  ':::',
  '1::2::3',
  '1:2:3:4:5:6:7',
  '1:2:3:4:5:6:7:8:9',
  '1:2:3:4:5:6:7:8::',
  '12345::',
  '::g',
  '1.2.3.4',
])('both reject %j as IPv6', text => {
  expect(parseWithBoth(parseIpv6, text)).toEqual([undefined, undefined])
})
