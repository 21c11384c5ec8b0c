/** Tests that every number and version in hover text has evidence, and that the evidence exists at the cited source. */
import { expect, test } from 'vitest'
import {
  findEvidence,
  isSourceVerified,
  listProseClaims,
  proseEvidence,
} from '../../../tasks/generators/prose-claims.ts'

const claims = listProseClaims()

test('every number has evidence', () => {
  expect(claims.length).toBeGreaterThan(80)
  const unproven = claims.filter(claim => findEvidence(claim) === undefined)
  expect(unproven.map(({ number, sentence }) => `${number}: ${sentence}`)).toEqual([])
})

test('all evidence exists at its source and supports a claim', () => {
  expect(proseEvidence.filter(({ source }) => !isSourceVerified(source))).toEqual([])
  expect(proseEvidence.filter(({ phrase }) => !claims.some(({ sentence }) => sentence.includes(phrase)))).toEqual([])
})
