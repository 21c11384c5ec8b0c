/**
 * Conformance test against the real wg-quick and wg on 2,000 inputs: validation gives the same result, for the same
 * reason.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { containsPlaceholder } from '../../../server/src/core/source/placeholder.ts'
import { parseWireGuard } from '../../../server/src/core/syntax/wireguard/parser.ts'
import { validateWgSetconf } from '../../../server/src/core/validation/wireguard/wg-setconf.ts'

interface GoldenCase {
  readonly id: number
  /** A description of what the input tests. */
  readonly why: string
  readonly text: string
  readonly verdict: 'accepted' | 'refused'
  readonly message: string
}

const goldens = readFileSync(join(import.meta.dirname, '../../conformance/wireguard/inputs.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map(line => JSON.parse(line) as GoldenCase)
  .filter(({ text }) => !containsPlaceholder(text))

/** The start of wg's error message for each kind of validation error. */
const messagePatterns: Readonly<Record<string, RegExp>> = {
  'key-format': /^Key is not the correct length/,
  'listen-port': /^(?:Servname not supported|Name or service)/,
  fwmark: /^Fwmark is neither/,
  keepalive: /^Persistent keepalive interval/,
  'endpoint-without-port': /^Unable to find port/,
  'endpoint-without-bracket': /^Unable to find matching brace/,
  'endpoint-host': /^(?:Name or service not known|Temporary failure)/,
  'endpoint-port': /^(?:Servname not supported|Name or service)/,
  'allowed-address': /^Unable to parse IP address/,
  'allowed-sign': /^Unable to parse IP address/,
  'allowed-length': /^AllowedIP is not in the correct format/,
  'save-config': /is neither true nor false/,
  'peer-without-public-key': /^A peer is missing a public key/,
}

describe('conformance with wg', () => {
  test('accepts and rejects the same inputs as the real tools', () => {
    const mismatches = goldens.flatMap(golden => {
      const { accepted } = validateWgSetconf(parseWireGuard({ path: 'wgt0.conf', text: golden.text }), '1.0.20210914')
      return accepted === (golden.verdict === 'accepted')
        ? []
        : [`${golden.id} ${golden.why}: ${golden.verdict} ${golden.message}`]
    })
    expect(goldens.length).toBeGreaterThan(1900)
    expect(mismatches).toEqual([])
  })

  test('the first validation error is the one that wg reports', () => {
    const mismatches = goldens.flatMap(golden => {
      const { errors } = validateWgSetconf(parseWireGuard({ path: 'wgt0.conf', text: golden.text }), '1.0.20210914')
      const message = golden.message.replace(/^(?:Warning: [^|]*\| )+/, '')
      const expected = errors[0] && (messagePatterns[errors[0].kind] ?? /^Line unrecognized/)
      return !expected || expected.test(message)
        ? []
        : [`${golden.id} ${golden.why}: ${errors[0]!.kind}, but ${golden.message}`]
    })
    expect(mismatches).toEqual([])
  })

  test('warns about nonzero host bits exactly when wg does', () => {
    const mismatches = goldens.filter(golden => {
      const { accepted, warnings } = validateWgSetconf(
        parseWireGuard({ path: 'wgt0.conf', text: golden.text }),
        '1.0.20210914',
      )
      return accepted && warnings.length > 0 !== golden.message.includes('Warning: AllowedIP has nonzero host part')
    })
    expect(mismatches.map(({ id }) => id)).toEqual([])
  })
})
