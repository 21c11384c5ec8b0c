/**
 * Parser for suppression comments, such as `# foretell: ignore seeds/too-few until 2027-01-31 second seed is ordered`.
 */

import { memoize } from '../cache/memoize.ts'
import { hasText } from '../source/file-interner.ts'
import { getLineStarts, getLineText, offsetToPosition } from '../source/line-index.ts'
import type { SourceFile } from '../source/source-file.ts'
import { createSpan, type Span } from '../source/span.ts'
import { listEnclosingLines } from '../syntax/comments/comment-syntax.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { detectProgrammingLanguage } from '../syntax/source-code/languages.ts'
import { isGeneratedCode } from '../syntax/source-code/source-role.ts'
import { type ExpiryDate, parseExpiryDate } from './expiry-date.ts'

export interface DateProblem {
  readonly kind: Exclude<ExpiryDate['kind'], 'valid'> | 'misplaced'
  readonly text: string
}

export interface SuppressionComment {
  readonly file: SourceFile
  /** The id of a rule or a group of rules, as written. */
  readonly rule: string
  readonly wholeFile: boolean
  /** The last day on which the suppression applies, as `YYYY-MM-DD`. */
  readonly until: string | undefined
  /** Set if the comment has something like a date that cannot be used as `until`. */
  readonly dateProblem?: DateProblem
  readonly reason: string
  /**
   * The zero-based line that the comment applies to. Undefined if it applies to the whole file, or if nothing follows
   * it.
   */
  readonly targetLine: number | undefined
  /** The comment without its indentation. */
  readonly span: Span
  readonly ruleSpan: Span
  /** The comment's line including its line break, which is the span to delete when removing the comment. */
  readonly lineSpan: Span
}

const marker = 'foretell:'
const directivePattern = /^([ \t]*)(?:#+|--|\/\/|[!;]|\{#-?)[ \t]*foretell:[ \t]*ignore(-file)?/
const emptyOrCommentPattern = /^[ \t]*(?:#|--|\/\/|[!;]|\{#|$)/

/** Such code is not checked. A bundle of Foretell itself is full of example comments. */
const isGeneratedSource = (file: SourceFile): boolean =>
  detectProgrammingLanguage(file.path) !== undefined && isGeneratedCode(file)

/** Returns every suppression comment of a file, in order. */
export const getSuppressionComments = memoize((file: SourceFile): readonly SuppressionComment[] => {
  if (!hasText(file, marker) || isGeneratedSource(file)) return []
  const comments: SuppressionComment[] = []
  const starts = getLineStarts(file)
  let markerOffset = file.text.indexOf(marker)
  let line = 0
  while (markerOffset >= 0) {
    while (line + 1 < starts.length && starts[line + 1]! <= markerOffset) line++
    const nextLineStart = starts[line + 1] ?? file.text.length
    const isNearLineStart = starts[line]! + 400 > markerOffset
    const comment = isNearLineStart
      ? parseComment(file, line, createSpan(file, starts[line]!, nextLineStart))
      : undefined
    if (comment) comments.push(comment)
    markerOffset = file.text.indexOf(marker, nextLineStart)
  }
  return comments
})

/**
 * Checks whether a comment in a file applies to a span. A comment above a multiline string or a continued line covers
 * all of it, because no comment can stand inside.
 */
export function isSpanCovered(parsed: ParsedFile, comment: SuppressionComment, span: Span): boolean {
  const { wholeFile, targetLine } = comment
  // A finding in source code points into a redacted copy of the file, which has the same lines.
  if (span.file.path !== parsed.file.path) return false
  if (wholeFile) return true
  const { line } = offsetToPosition(span.file, span.start)
  // The finding of a missing setting may be on a commented line, before the next line of code.
  if (targetLine === undefined || targetLine >= line) return targetLine === line || span.start > comment.span.end
  return listEnclosingLines(parsed, line).some(first => findNextCodeLine(parsed.file, first - 1) === targetLine)
}

function parseComment(file: SourceFile, lineNumber: number, lineSpan: Span): SuppressionComment | undefined {
  const text = getLineText(file, lineNumber)
  const directive = directivePattern.exec(text)
  if (!directive) return undefined
  const afterDirective = text.slice(directive[0].length).replace(/-?#\}.*/, '')
  const rule = /^[ \t]+(\S+)/.exec(afterDirective)
  const rest = afterDirective.slice(rule?.[0].length ?? 0)
  const ruleEnd = lineSpan.start + directive[0].length + (rule?.[0].length ?? 0)
  const span = createSpan(file, lineSpan.start + directive[1]!.length, lineSpan.start + text.trimEnd().length)
  return {
    file,
    rule: rule?.[1] ?? '',
    wholeFile: directive[2] !== undefined,
    ...parseDateAndReason(rest),
    targetLine: directive[2] === undefined ? findNextCodeLine(file, lineNumber) : undefined,
    span,
    ruleSpan: rule ? createSpan(file, ruleEnd - rule[1]!.length, ruleEnd) : span,
    lineSpan,
  }
}

const expiryKeywordPattern = /\b(?:until|till?|expires?(?: on)?)[ \t\u00a0:="'<]{1,20}/gi

/** Parses the text after the rule id. */
function parseDateAndReason(text: string): Pick<SuppressionComment, 'until' | 'dateProblem' | 'reason'> {
  const reason = text.replace(/^[ \t:]+/, '').trim()
  for (const keyword of text.matchAll(expiryKeywordPattern)) {
    const rest = text.slice(keyword.index + keyword[0].length)
    const date = parseExpiryDate(rest)
    if (!date) continue
    // Within the reason, a date may describe something else, so it is reported instead of being applied.
    if (/\w/.test(text.slice(0, keyword.index)))
      return { until: undefined, dateProblem: { kind: 'misplaced', text: keyword[0] + date.text }, reason }
    if (date.kind !== 'valid') return { until: /^\d{4}-\d\d-\d\d$/.exec(date.text)?.[0], dateProblem: date, reason }
    return {
      until: date.date,
      reason: rest
        .slice(date.text.length)
        .replace(/^[ \t:,;.)\]"'>]+/, '')
        .trim(),
    }
  }
  return { until: undefined, reason }
}

/** Finds the next line that is neither empty nor a comment. */
export function findNextCodeLine(file: SourceFile, line: number): number | undefined {
  const { length } = getLineStarts(file)
  for (let next = line + 1; next < length; next++) if (!emptyOrCommentPattern.test(getLineText(file, next))) return next
  return undefined
}
