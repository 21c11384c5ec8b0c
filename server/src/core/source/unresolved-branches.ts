/**
 * Finds the template conditions and loops that remain in a rendered file because they could not be evaluated.
 *
 * The text in their branches may or may not be in the deployed file. Templates themselves are not covered: all their
 * branches are unresolved, and the rules for templates allow for that, with `isInTemplateBranch`. That test cannot
 * replace this one: without a template suffix it skips a tag in a comment, such as `# {% if x %}`, which Jinja runs.
 */

import { memoize } from '../cache/memoize.ts'
import { countLeading } from '../collections/lists.ts'
import { isRendered } from './rendered-file.ts'
import type { SourceFile } from './source-file.ts'

const alwaysFalse = (): boolean => false

export const hasUnresolvedBranches = (file: SourceFile): boolean => isRendered(file) && file.text.includes('{%')

/** Returns a predicate that checks whether an offset of the file is inside an unresolved branch. */
export const isInUnresolvedBranch: (file: SourceFile) => (offset: number) => boolean = memoize(file => {
  if (!hasUnresolvedBranches(file)) return alwaysFalse
  const starts: number[] = []
  const ends: number[] = []
  let depth = 0
  for (const { 0: tag, 1: keyword, index } of file.text.matchAll(/\{%[-+]?\s*(\w+)\b[^\n%]*%\}/g)) {
    if (keyword === 'if' || keyword === 'for') {
      if (depth++ === 0) starts.push(index + tag.length)
    } else if (/^end(?:if|for)$/.test(keyword!) && depth > 0 && --depth === 0) ends.push(index)
  }
  return offset => {
    const start = starts[countLeading(ends, end => end <= offset)]
    return start !== undefined && start <= offset
  }
})
