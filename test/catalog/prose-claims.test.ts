/** Numbers and releases in the prose of hovers: each is proven, and what proves it stands where it is said to stand. */
import { expect, test } from 'vitest'
import { findEvidence, isSourceVerified, listProseClaims, proseEvidence } from '../prose-claims.ts'

const claims = listProseClaims()

test('each number has a proof', () => {
  expect(claims.length).toBeGreaterThan(80)
  const unproven = claims.filter(claim => findEvidence(claim) === undefined)
  expect(unproven.map(({ number, sentence }) => `${number}: ${sentence}`)).toEqual([])
})

test('each proof can be looked up and is needed', () => {
  expect(proseEvidence.filter(({ source }) => !isSourceVerified(source))).toEqual([])
  expect(proseEvidence.filter(({ phrase }) => !claims.some(({ sentence }) => sentence.includes(phrase)))).toEqual([])
})
