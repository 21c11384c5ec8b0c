/**
 * RandomPartitioner's token for a serialized partition key: the absolute value of its MD5 digest, read as a signed
 * 128-bit integer.
 */
import { md5 } from '@noble/hashes/legacy.js'

/** Returns the token, 0 to 2^127. The empty key has the minimum token, -1. */
export function computeRandomPartitionerToken(key: Uint8Array): bigint {
  if (key.length === 0) return -1n
  let value = 0n
  for (const byte of md5(key)) value = (value << 8n) | BigInt(byte)
  const signed = BigInt.asIntN(128, value)
  return signed < 0n ? -signed : signed
}
