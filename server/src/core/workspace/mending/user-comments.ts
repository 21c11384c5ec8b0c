/** Finds the comments with which a user explains a value. */

import { getLineText, offsetToPosition } from '../../source/line-index.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { isShippedComment } from './shipped-comments.ts'

/** The markers of all formats count, because one file may hold another, as a manifest holds a script. */
const commentPattern = /(?:(?<![^\s\d{])#|(?<![^\s;,{}()'])(?:--(?![a-z]{1,20}[-=])|\/\/|\/\*)|^[!;])(.*)/gim

/** Lists the text of each comment, up to the end of its first line. */
export const listComments = (text: string): readonly string[] =>
  [...text.matchAll(commentPattern)].map(match => match[1]!.trim())

/** A setting that is commented out explains nothing. */
const settingPattern = /^(?:-[XD]|[a-z]{1,40}_\w{1,80} ?[:=] ?)\S{0,200}$/i

const isOfUser = (comment: string): boolean =>
  /[\p{L}\d]/u.test(comment) && !settingPattern.test(comment) && !isShippedComment(comment)

/** Further up, the shipped comments differ too much between releases. */
const maxLinesAbove = 3

/** Checks for a comment of the user's beside a value or directly above it. A replication's value is its statement. */
export function hasUserComment(span: Span): boolean {
  const { file } = span
  const { first, last } = findEntryLines(span)
  const comments: string[] = []
  for (let line = first; line <= last; line++) comments.push(...listComments(getLineText(file, line)))

  for (let line = first - 1; line >= Math.max(0, first - maxLinesAbove); line--) {
    const text = getLineText(file, line).trim()
    // Only CQL, code and templates have comments of several lines, and Cassandra ships none of those.
    if (text.endsWith('*/') || text.endsWith('#}')) return true
    if (text.search(commentPattern) !== 0) break
    comments.push(...listComments(text))
  }
  return comments.some(isOfUser)
}

function findEntryLines({ file, start, end }: Span): { readonly first: number; readonly last: number } {
  const getLine = (offset: number) => offsetToPosition(file, offset).line
  const statement = findKeyspaceStatement(file, start)
  if (statement) return { first: getLine(statement.start), last: getLine(statement.end) }

  const line = getLine(start)
  const last = getLine(Math.max(start, end - 1))
  const startsWith = (index: number, key: string) => getLineText(file, index).trimStart().startsWith(key)
  // In Kubernetes, a variable has its name on one line and its value on the next.
  if (startsWith(line, 'value:')) return { first: line - 1, last }
  // The two sizes of a heap are one value.
  if (startsWith(line, '-Xmx') && startsWith(line - 1, '-Xms')) return { first: line - 1, last }
  // So are the directories of a list.
  if (startsWith(line, '- /')) {
    const key = [1, 2, 3, 4, 5, 6, 7, 8].map(distance => line - distance).find(index => !startsWith(index, '- /'))
    return { first: Math.max(0, key ?? line), last }
  }
  // The seeds are the only value of their provider.
  const provider = [3, 4, 5].map(distance => line - distance).find(index => startsWith(index, 'seed_provider:'))
  return { first: startsWith(line, '- seeds:') ? (provider ?? line) : line, last }
}

const maxStatementLength = 1000
/** It reads over comments, which may have a semicolon. */
const keyspacePattern = /\b(?:create|alter)\s{1,20}keyspace\b(?:(?:--|\/\/).{0,200}|[^;]){0,1000}/gi

/** Searches the text, because the statement may be a part of a shell script or a manifest. */
function findKeyspaceStatement({ text }: SourceFile, offset: number): Pick<Span, 'start' | 'end'> | undefined {
  const from = Math.max(0, offset - maxStatementLength)
  return [...text.slice(from, offset + maxStatementLength).matchAll(keyspacePattern)]
    .map(({ index, 0: statement }) => ({ start: from + index, end: from + index + statement.length }))
    .find(({ start, end }) => start <= offset && offset <= end)
}
