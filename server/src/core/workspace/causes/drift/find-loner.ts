/** What the comparisons of all kinds of file share: which host stands alone, and whether its text is a slip. */

import { groupBy } from '../../../collections/group-by.ts'
import { isTypoOf, splitName } from '../../../strings/closest-name.ts'
import { getDigits } from '../blame-fix.ts'

/** Finds the only host whose value differs, if the others are at least two and agree. `model` is one of those. */
export function findLoner<T>(
  hosts: readonly T[],
  getValue: (host: T) => string | undefined,
): { readonly loner: T; readonly model: T } | undefined {
  const groups = [...groupBy(hosts, getValue).values()].sort((a, b) => a.length - b.length)
  const [few, many] = groups
  return groups.length === 2 && few!.length === 1 && many!.length > 1
    ? { loner: few![0]!, model: many![0]! }
    : undefined
}

/** Checks for a wrong case or one wrong letter. `data2` and `xvdg` are other disks than `data` and `xvdf`. */
export function isSlip(found: string, expected: string, minLength?: number): boolean {
  const [written, meant] = [found.toLowerCase(), expected.toLowerCase()]
  if (found === expected || getDigits(found) !== getDigits(expected)) return false
  const listStems = (text: string) => splitName(text).map(word => word.slice(0, -1))
  const isNextLetter = written.length === meant.length && listStems(written).join() === listStems(meant).join()
  return written === meant || (isTypoOf(written, meant, minLength) && !isNextLetter)
}
