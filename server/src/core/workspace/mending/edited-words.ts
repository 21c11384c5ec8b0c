/** Compares the words of a file before and after an edit, whatever its format and however the edit is cut. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { findLineAt } from '../../source/line-index.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { isShippedComment } from './shipped-comments.ts'
import { listComments } from './user-comments.ts'

export interface EditedWords {
  /** The lines that the edit touches. */
  readonly span: Span
  readonly before: string
  readonly after: string
  /** The words that no longer stand in those lines, in lowercase. */
  readonly lost: readonly string[]
  /** The words that stand there more often than before, in lowercase. */
  readonly gained: readonly string[]
}

/** A generated file may be one long line. */
const maxContext = 200

/** An address with its port or prefix is one word, and so is the name of a class. */
const wordPattern = /[\p{L}\w]+(?:[.:/-]{1,2}[\p{L}\w]+)*/gu

export const listWords = (text: string): readonly string[] => text.match(wordPattern) ?? []

/** Cassandra ships optional settings as comments. A fix that activates one overrules nothing. */
function listOwnWords(text: string): readonly string[] {
  const isShipped = (line: string) => line.startsWith('#') && isShippedComment(line.slice(1))
  return listLines(text).flatMap(line => (isShipped(line) ? [] : listWords(line.toLowerCase())))
}

const listLines = (text: string): readonly string[] => text.split('\n').map(line => line.trim())

export const compareWords = memoize((edit: TextEdit): EditedWords => {
  const { file, start, end } = edit.span
  const from = Math.max(findLineAt(file, start).start, start - maxContext)
  const to = Math.min(findLineAt(file, end).end, end + maxContext)
  const span = createSpan(file, from, to)
  const before = getSpanText(span)
  const after = before.slice(0, start - from) + edit.newText + before.slice(end - from)

  const [old, now] = [listOwnWords(before), listOwnWords(after)]
  const [oldByWord, newByWord] = [groupBy(old, word => word), groupBy(now, word => word)]
  const gained = [...newByWord].flatMap(([word, uses]) => uses.slice(oldByWord.get(word)?.length ?? 0))
  return { span, before, after, lost: old.filter(word => !newByWord.has(word)), gained }
})

/** Checks whether an edit changes a line, as opposed to only adding lines. */
export function rewritesLine(edit: TextEdit): boolean {
  const { before, after } = compareWords(edit)
  return listLines(before).some(line => line !== '' && !listLines(after).includes(line))
}

const maxWordsInValue = 10

/** Checks for an edit that writes fewer values than it takes away, or that comments a line out. Words may move. */
export function dropsWords(edits: readonly TextEdit[]): boolean {
  const written = new Set(edits.flatMap(edit => compareWords(edit).gained))
  return edits.map(compareWords).some(({ before, after, lost, gained }) => {
    const dropped = lost.filter(word => !written.has(word))
    if (dropped.length > gained.length + maxWordsInValue) return true

    // Words in a row are one value, as in `Test Cluster` or `10 GB`.
    const values = dropped.filter((word, i) => i === 0 || !before.toLowerCase().includes(`${dropped[i - 1]} ${word}`))
    const comments = listComments(after)
    const isCommentedOut = listLines(before).some(line => line !== '' && comments.includes(line))
    return values.length > gained.length || isCommentedOut
  })
}

/** A comment may move, or get another marker. A suppression is an instruction, which a fix may correct. */
export function losesComment(edits: readonly TextEdit[]): boolean {
  const compared = edits.map(compareWords)
  const isKept = (comment: string) =>
    comment.includes('foretell:') || isShippedComment(comment) || compared.some(({ after }) => after.includes(comment))
  return compared.some(({ before, after }) => !listComments(before).every(text => after.includes(text) || isKept(text)))
}
