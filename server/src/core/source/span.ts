/** Spans: a file with a start and an end offset. Every value in the model has one. */
import type { SourceFile } from './source-file.ts'

/** Offsets count UTF-16 code units, and `end` is exclusive. */
export interface Span {
  readonly file: SourceFile
  readonly start: number
  readonly end: number
}

/** A value with the span that it was read from. */
export interface Located<T> {
  readonly value: T
  readonly span: Span
}

export function createSpan(file: SourceFile, start: number, end: number): Span {
  return { file, start, end }
}

export function located<T>(value: T, span: Span): Located<T> {
  return { value, span }
}

export function getSpanText(span: Span): string {
  return span.file.text.slice(span.start, span.end)
}

/** Removes trailing whitespace from a span, so that the blank lines between two entries belong to neither. */
export function trimSpanEnd({ file, start, end }: Span): Span {
  return createSpan(file, start, start + file.text.slice(start, end).trimEnd().length)
}
