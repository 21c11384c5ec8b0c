/**
 * Conditions that are left in a rendered file: nobody could decide them, so that what stands in their branches may be
 * there or not. In a template itself everything is open, and its rules know that.
 */
import { memoize } from '../cache/memo.ts'
import { isRendered } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'

const alwaysFalse = (): boolean => false

/** Whether an offset lies in a branch that is open. */
export const isInUnresolvedBranch: (file: SourceFile) => (offset: number) => boolean = memoize(file => {
  if (!isRendered(file) || !file.text.includes('{%')) return alwaysFalse
  const starts: number[] = []
  const ends: number[] = []
  let depth = 0
  for (const { 0: tag, 1: keyword, index } of file.text.matchAll(/\{%[-+]?\s*(\w+)\b[^\n%]*%\}/g)) {
    if (keyword === 'if' || keyword === 'for') {
      if (depth++ === 0) starts.push(index + tag.length)
    } else if (/^end(?:if|for)$/.test(keyword!) && depth > 0 && --depth === 0) ends.push(index)
  }
  return offset => {
    // The first that ends behind the offset.
    let [low, high] = [0, starts.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((ends[middle] ?? Number.POSITIVE_INFINITY) <= offset) low = middle + 1
      else high = middle
    }
    return low < starts.length && starts[low]! <= offset
  }
})
