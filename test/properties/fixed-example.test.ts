/** The comparison of a fix with its rule's examples must notice a wrong value on either side. */
import { expect, test } from 'vitest'
import hastyPhi from '../../server/src/core/rules/detection/hasty-phi.ts'
import aboveUnderlay from '../../server/src/core/rules/mtu/above-underlay.ts'
import { checkFixedExample } from './fixed-example.ts'

test('a fix that does not give the valid example fails', () => {
  const valid = hastyPhi.valid.replaceAll('phi_convict_threshold: 12', 'phi_convict_threshold: 11')
  expect(checkFixedExample(hastyPhi)).toEqual([])
  expect(checkFixedExample({ ...hastyPhi, valid })[0]).toContain(
    'the fix gives "phi_convict_threshold: 12", but `valid` has "phi_convict_threshold: 11"',
  )
})

test('a fix that does not give the fixed example fails', () => {
  expect(checkFixedExample({ ...aboveUnderlay, fixed: { replace: 'MTU = 1500', with: 'MTU = 1420' } })).toEqual([
    'in db1/wg0.conf, the fix gives "MTU = 1440", but `fixed` has "MTU = 1420"',
  ])
})

test('a fixed example without a fix fails', () => {
  expect(checkFixedExample({ ...aboveUnderlay, invalid: aboveUnderlay.valid })).toEqual([
    'no example has a fix, so remove `fixed`',
  ])
})
