/**
 * Renders a template for one host into a file with a source map. A mesh of 300 hosts has 90,000 peers, so origins that
 * recur are created once and shared.
 */
import { memoizeWithKey } from '../../../cache/memoize.ts'
import { createKeyPlaceholder } from '../../../source/placeholder.ts'
import type { RenderedFile, RenderedFileSegment } from '../../../source/rendered-file.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import {
  exhaustJinjaBudget,
  type JinjaEvaluationBudget,
  type JinjaEvaluationContext,
} from '../jinja/evaluation-context.ts'
import { type JinjaOutputSink, renderJinjaTemplate } from '../jinja/rendering.ts'
import type { JinjaTemplateRange } from '../jinja/template-ast.ts'
import { countTrailingNewlines, parseJinjaFile } from '../jinja/template-file.ts'
import type { JinjaWhitespaceOptions } from '../jinja/template-tags.ts'
import { type JinjaStringValue, maxJinjaStringLength } from '../jinja/value.ts'

interface FileBuilder {
  readonly texts: string[]
  readonly segments: RenderedFileSegment[]
  /** Exhausted when the output gets too long, which leaves the rest of the template undecided. */
  readonly budget: JinjaEvaluationBudget
}

function append(
  { texts, segments, budget }: FileBuilder,
  text: string,
  kind: RenderedFileSegment['kind'],
  origins: RenderedFileSegment['origins'],
): void {
  if (text === '') return
  texts.push(text)
  const end = (segments.at(-1)?.end ?? 0) + text.length
  segments.push({ end, origins, kind })
  if (end > maxJinjaStringLength) exhaustJinjaBudget(budget)
}

export function renderJinjaFile(
  source: SourceFile,
  context: JinjaEvaluationContext,
  { path, declaration }: Pick<RenderedFile, 'path' | 'declaration'>,
  whitespace: JinjaWhitespaceOptions,
): RenderedFile {
  const builder: FileBuilder = { texts: [], segments: [], budget: context.budget }
  renderJinjaTemplate(parseJinjaFile(source, whitespace), createFileOutput(source, builder), context)
  const { texts, segments } = builder
  const rendered = texts.join('')
  const missing = texts.length === 0 ? 0 : countTrailingNewlines(source.text) - countTrailingNewlines(rendered)
  const finalNewlineOrigin: RenderedFileSegment['origins'] = [
    createSpan(source, source.text.length - 1, source.text.length),
  ]
  for (let i = 0; i < missing; i++) append(builder, '\n', 'verbatim', finalNewlineOrigin)
  return { path, text: missing > 0 ? texts.join('') : rendered, segments, declaration }
}

/** Memoized, so that all hosts that render a template share its origins. */
const originOfLiteral = memoizeWithKey(
  (source: SourceFile, { start, end }: JinjaTemplateRange): RenderedFileSegment['origins'] => [
    createSpan(source, start, end),
  ],
  (_source, range) => [range],
)

function createFileOutput(source: SourceFile, builder: FileBuilder): JinjaOutputSink {
  const copy = (range: JinjaTemplateRange) => {
    const text = source.text.slice(range.start, range.end)
    if (text.includes('\r')) {
      copyLines(source, builder, range)
      return
    }
    append(builder, text, 'verbatim', originOfLiteral(source, range))
  }
  return {
    data: copy,
    undecided(range, owner) {
      if (owner !== undefined && isPublicKeyValue(source, range)) {
        append(builder, createKeyPlaceholder(owner), 'made', originOfLiteral(source, range))
        return
      }
      // Parsers recognize a placeholder in a value only if it is short and on one line.
      const text = source.text.slice(range.start, range.end)
      if (!text.startsWith('{{') || (text.length < 900 && !text.includes('\n'))) copy(range)
      else append(builder, '{{ unknown }}', 'made', originOfLiteral(source, range))
    },
    value(value, expressionSpan) {
      for (const part of value.parts ?? [value]) appendValue(builder, part, expressionSpan)
    },
  }
}

const isPublicKeyValue = memoizeWithKey(
  ({ text }: SourceFile, { start }: JinjaTemplateRange): boolean =>
    /PublicKey[ \t]{0,30}=[ \t]{0,30}$/i.test(text.slice(Math.max(0, start - 70), start)),
  (_source, range) => [range],
)

/** Copies text with its line endings normalized to `\n`. */
function copyLines(source: SourceFile, builder: FileBuilder, { start, end }: JinjaTemplateRange): void {
  for (const { 0: line, index } of source.text.slice(start, end).matchAll(/\r\n?|[^\r]+/g)) {
    const offset = start + index
    if (line[0] !== '\r') append(builder, line, 'verbatim', [createSpan(source, offset, offset + line.length)])
    else append(builder, '\n', 'made', [createSpan(source, offset, offset + line.length)])
  }
}

/** Cached origin chains from an expression to a value, keyed by the spans of both. */
const getOriginChain = memoizeWithKey(
  (expressionSpan: Span, valueSpan: Span): RenderedFileSegment['origins'] => [expressionSpan, valueSpan],
  (expressionSpan, valueSpan) => [expressionSpan, valueSpan],
)

function appendValue(builder: FileBuilder, { text, span }: JinjaStringValue, expressionSpan: Span): void {
  if (!span) {
    append(builder, text, 'made', [expressionSpan])
    return
  }
  const isVerbatim = span.end - span.start === text.length && span.file.text.startsWith(text, span.start)
  append(builder, text, isVerbatim ? 'verbatim' : 'made', getOriginChain(expressionSpan, span))
}
