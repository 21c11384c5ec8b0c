/** Hides the arguments of jobs and commands. Any of them may be a password, and its option may be on another line. */

import { memoize } from '../../cache/memoize.ts'
import { listJobs } from '../../deployments/jobs/jobs.ts'
import { getLineStarts } from '../../source/line-index.ts'
import { findMappedSpan } from '../../source/mapped-text.ts'
import { maskSecret } from '../../source/redact-secrets.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isCrontabPath, parseCrontab } from '../../syntax/crontab.ts'

interface Range {
  readonly start: number
  readonly end: number
}

const overlaps = (a: Range, b: Range): boolean => a.start < b.end && b.start < a.end

const listMatches = (text: string, pattern: RegExp): readonly Range[] =>
  Array.from(text.matchAll(pattern), ({ index, 0: match }) => ({ start: index, end: index + match.length }))

/** A call of Cassandra's tools in a script or a variable, with its continuation lines. */
const toolCallPattern = /\b(?:nodetool|cqlsh|sstableloader)\b(?:\\\r?\n|.)*/g
const wordPattern = /[^\s"'`,;|&<>()[\]{}\\]+/g
/** Keys, the dashes of YAML lists and the names of common programs. */
const plainWordPattern =
  /^(?:-|[a-z_]{1,60}:|(?:\/[a-z/]{0,40})?(?:nodetool|cqlsh|sh|bash|ssh|sed|echo|kubectl|docker|sudo))$/
/** `-pX` may be an option with a password attached. */
const optionPattern = /^(?:--[a-z-]{1,40}|-(?!p...)[a-z]{1,8})$/
const passwordOptionPattern = /^--?(?:pw?|pass\w{0,4})$/
/** One argument of several words: a CQL statement, up to the next option, or a substitution of sed. */
const phrasePattern = /\b(?:create|alter|drop|insert|update|select|delete) (?:(?!\s--?[a-z])[^;"])*|\bs\/[^"'\n]*/gi

const listArguments = memoize((file: SourceFile): readonly (Range & { readonly isOption: boolean })[] => {
  const { path, text } = file
  const words = isCrontabPath(path)
    ? parseCrontab(file).map(({ command }) => command)
    : listJobs(file).flatMap(job => (job.kind === 'file' ? [] : job.words))
  const isInCommand = new Uint8Array(text.length)
  for (const { start, end } of [
    ...words.flatMap(word => findMappedSpan(word) ?? []),
    ...listMatches(text, toolCallPattern),
  ])
    isInCommand.fill(1, start, end)
  let previous = ''
  return listMatches(text, wordPattern).flatMap(range => {
    const word = text.slice(range.start, range.end)
    const isOption = optionPattern.test(word) && !passwordOptionPattern.test(previous)
    if (word !== '-') previous = word
    return isInCommand[range.start] === 1 && !plainWordPattern.test(word) ? { ...range, isOption } : []
  })
})

const listPhrases = memoize(({ text }: SourceFile) => listMatches(text, phrasePattern))

/** Masks the arguments in a line, except for those at `subject`, a range within it, and the options that follow. */
export function maskOtherArguments(file: SourceFile, line: number, text: string, subject: Range): string {
  const lineStart = getLineStarts(file)[line] ?? 0
  const marked = { start: lineStart + subject.start, end: lineStart + subject.end }
  const shown = [marked, ...listPhrases(file).filter(phrase => overlaps(phrase, marked))]
  return listArguments(file)
    .filter(word => overlaps(word, { start: lineStart, end: lineStart + text.length }))
    .filter(word => !shown.some(range => overlaps(word, range)) && !(word.isOption && word.start > marked.start))
    .reduce((masked, word) => {
      const [start, end] = [word.start - lineStart, word.end - lineStart]
      return masked.slice(0, start) + maskSecret(masked.slice(start, end)) + masked.slice(end)
    }, text)
}
