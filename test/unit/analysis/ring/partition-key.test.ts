/**
 * Tests partition keys beyond the golden files: rejected values, alternative spellings, and RandomPartitioner tokens.
 */

import { createHash } from 'node:crypto'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  encodeJavaUtf8,
  type PartitionKeyType,
  partitionKeyTypes,
  serializePartitionKey,
  serializePartitionKeyColumn,
} from '../../../../server/src/core/analysis/ring/partition-key.ts'
import { computeRandomPartitionerToken } from '../../../../server/src/core/analysis/ring/random-partitioner-token.ts'
import { computePartitionKeyToken } from '../constructors.ts'

const serializeToHex = (type: PartitionKeyType, value: string) => {
  const column = serializePartitionKeyColumn({ type, value })
  return column.kind === 'bytes' ? Buffer.from(column.bytes).toString('hex') : column.reason
}

describe('partition keys', () => {
  it.each([
    ['timestamp', '2023-11-14T22:13:20Z', '0000018bcfe56800'],
    ['timestamp', '2023-11-14 23:13:20.123+0100', '0000018bcfe5687b'],
    ['date', '1970-01-02', '80000001'],
    ['inet', '192.168.0.1', 'c0a80001'],
    ['inet', '::ffff:10.0.0.1', '0a000001'],
    ['blob', '0xCAFE', 'cafe'],
    ['varint', '-128', '80'],
    ['varint', '32768', '008000'],
    ['decimal', '-0.5', '00000001fb'],
    ['boolean', 'FALSE', '00'],
    ['float', '1.5', '3fc00000'],
  ] as const)('%s %s', (type, value, expected) => {
    expect(serializeToHex(type, value)).toBe(expected)
  })
  it.each([
    ['int', '2147483648'],
    ['tinyint', '128'],
    ['uuid', 'nonsense'],
    ['timeuuid', '00000000-0000-4000-8000-000000000000'],
    ['blob', '0xabc'],
    ['inet', '1.2.3'],
    ['date', '2023-02-29'],
    ['time', '24:00:00'],
    ['boolean', '1'],
    ['ascii', 'é'],
    ['varint', '1.5'],
    ['decimal', '.'],
  ] as const)('rejects the %s value %s', (type, value) => {
    expect(computePartitionKeyToken([{ type, value }])).toEqual({
      kind: 'refused',
      reason: `${JSON.stringify(value)} is not a valid ${type} value.`,
    })
  })
  it('serializes or rejects any text without throwing', () => {
    fc.assert(
      fc.property(fc.constantFrom(...partitionKeyTypes), fc.string(), (type, value) =>
        ['bytes', 'refused'].includes(
          serializePartitionKey([
            { type, value },
            { type: 'int', value: '1' },
          ]).kind,
        ),
      ),
    )
  })
  it('encodes text as UTF-8 in the same way as Buffer', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), text =>
        Buffer.from(encodeJavaUtf8(text)).equals(Buffer.from(text, 'utf8')),
      ),
    )
  })
})

describe('RandomPartitioner', () => {
  it('derives the token from the MD5 digest of the key', () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 200 }), key => {
        const digest = BigInt.asIntN(128, BigInt(`0x${createHash('md5').update(key).digest('hex')}`))
        expect(computeRandomPartitionerToken(key)).toBe(digest < 0n ? -digest : digest)
      }),
    )
  })
  it('uses the absolute value of the digest', () => {
    expect(computeRandomPartitionerToken(new Uint8Array())).toBe(-1n)
    expect(computePartitionKeyToken([{ type: 'text', value: 'key' }], 'random')).toEqual({
      kind: 'token',
      token: 0x3c6e0b8a9c15224a8228b9a98ca1531dn,
    })
    expect(computeRandomPartitionerToken(encodeJavaUtf8('a'))).toBe(0x0cc175b9c0f1b6a831c399e269772661n)
    expect(computeRandomPartitionerToken(encodeJavaUtf8('b'))).toBe((1n << 128n) - 0x92eb5ffee6ae2fec3ad71c777531578fn)
  })
})
