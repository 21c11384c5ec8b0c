/**
 * Renders a template for one host into a file with a source map. A mesh of 300 hosts has 90,000 peers, so origins that
 * recur are created once and shared.
 */
import { memoizeWithKey } from '../../../cache/memoize.ts'
import type { MappedSegment, RenderedFile } from '../../../source/rendered-file.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import type { EvaluationBudget, EvaluationContext } from '../jinja/evaluation-context.ts'
import { renderTemplate, type TemplateOutput } from '../jinja/rendering.ts'
import type { TemplateRange } from '../jinja/template-ast.ts'
import { countTrailingNewlines, parseTemplateFile } from '../jinja/template-file.ts'
import { maxStringLength, type StringValue } from '../jinja/value.ts'

interface FileBuilder {
  readonly texts: string[]
  readonly segments: MappedSegment[]
  /** Set to zero when the output gets too long, which leaves the rest of the template undecided. */
  readonly budget: EvaluationBudget
}

function append(
  { texts, segments, budget }: FileBuilder,
  text: string,
  kind: MappedSegment['kind'],
  origins: MappedSegment['origins'],
): void {
  if (text === '') return
  texts.push(text)
  const end = (segments.at(-1)?.end ?? 0) + text.length
  segments.push({ end, origins, kind })
  if (end > maxStringLength) budget.steps = 0
}

export function renderTemplateFile(
  source: SourceFile,
  context: EvaluationContext,
  { path, declaration }: Pick<RenderedFile, 'path' | 'declaration'>,
): RenderedFile {
  const builder: FileBuilder = { texts: [], segments: [], budget: context.budget }
  renderTemplate(parseTemplateFile(source), createFileOutput(source, builder), context)
  const { texts, segments } = builder
  const rendered = texts.join('')
  const missing = texts.length === 0 ? 0 : countTrailingNewlines(source.text) - countTrailingNewlines(rendered)
  const finalNewlineOrigin: MappedSegment['origins'] = [createSpan(source, source.text.length - 1, source.text.length)]
  for (let i = 0; i < missing; i++) append(builder, '\n', 'verbatim', finalNewlineOrigin)
  return { path, text: missing > 0 ? texts.join('') : rendered, segments, declaration }
}

/** Memoized, so that all hosts that render a template share its origins. */
const originOfLiteral = memoizeWithKey(
  (source: SourceFile, { start, end }: TemplateRange): MappedSegment['origins'] => [createSpan(source, start, end)],
  (_source, range) => [range],
)

function createFileOutput(source: SourceFile, builder: FileBuilder): TemplateOutput {
  const copy = (range: TemplateRange) => {
    const text = source.text.slice(range.start, range.end)
    if (text.includes('\r')) {
      copyLines(source, builder, range)
      return
    }
    append(builder, text, 'verbatim', originOfLiteral(source, range))
  }
  return {
    data: copy,
    undecided: copy,
    value(value, expressionSpan) {
      for (const part of value.parts ?? [value]) appendValue(builder, part, expressionSpan)
    },
  }
}

/** Copies text with its line endings normalized to `\n`. */
function copyLines(source: SourceFile, builder: FileBuilder, { start, end }: TemplateRange): void {
  for (const { 0: line, index } of source.text.slice(start, end).matchAll(/\r\n?|[^\r]+/g)) {
    const offset = start + index
    if (line[0] !== '\r') append(builder, line, 'verbatim', [createSpan(source, offset, offset + line.length)])
    else append(builder, '\n', 'made', [createSpan(source, offset, offset + line.length)])
  }
}

/** Cached origin chains from an expression to a value, keyed by the spans of both. */
const getOriginChain = memoizeWithKey(
  (expressionSpan: Span, valueSpan: Span): MappedSegment['origins'] => [expressionSpan, valueSpan],
  (expressionSpan, valueSpan) => [expressionSpan, valueSpan],
)

function appendValue(builder: FileBuilder, { text, span }: StringValue, expressionSpan: Span): void {
  if (!span) {
    append(builder, text, 'made', [expressionSpan])
    return
  }
  const isVerbatim = span.end - span.start === text.length && span.file.text.startsWith(text, span.start)
  append(builder, text, isVerbatim ? 'verbatim' : 'made', getOriginChain(expressionSpan, span))
}
