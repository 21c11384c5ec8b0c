/** What the form of a key shows, with keys from OpenSSL. */

import { createPrivateKey as readPrivateKey, createPublicKey as toPublicKey } from 'node:crypto'
import { expect, test } from 'vitest'
import { canBePublicKey, hasPrivateKeyForm } from '../../../../server/src/core/syntax/wireguard/keys.ts'
import { createPrivateKey } from '../../../support/orders-cluster.ts'

const pkcs8Prefix = Buffer.from('302e020100300506032b656e04220420', 'hex')

function deriveWithOpenSsl(key: string): string {
  const der = Buffer.concat([pkcs8Prefix, Buffer.from(key, 'base64')])
  const publicKey = toPublicKey(readPrivateKey({ key: der, format: 'der', type: 'pkcs8' }))
  return publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('base64')
}

const privateKeys = Array.from({ length: 320 }, (_, index) => createPrivateKey(`host ${index}`))
const publicKeys = privateKeys.map(deriveWithOpenSsl)

test('no public key is refused, and every private key has its form', () => {
  expect(publicKeys.filter(key => !canBePublicKey(key))).toEqual([])
  expect(privateKeys.filter(key => !hasPrivateKeyForm(key))).toEqual([])
})

test('about one in 16 keys of either kind could be of the other', () => {
  for (const { length } of [privateKeys.filter(canBePublicKey), publicKeys.filter(hasPrivateKeyForm)]) {
    expect(length).toBeGreaterThan(8)
    expect(length).toBeLessThan(36)
  }
})

test('zero, and a number beyond the field, are no public keys', () => {
  expect([0, 255].map(byte => canBePublicKey(Buffer.alloc(32, byte).toString('base64')))).toEqual([false, false])
})
