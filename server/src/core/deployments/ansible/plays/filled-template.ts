/**
 * A template's text for one host, with its places. A mesh of 300 hosts has 90,000 peers: places that stand again and
 * again are made once.
 */
import { memoizeWithKey } from '../../../cache/memo.ts'
import type { RenderedFile, RenderedPiece } from '../../../source/rendered-file.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { type Span, spanOf } from '../../../source/span.ts'
import type { Budget, Evaluation } from '../jinja/filter.ts'
import { type RenderedOutput, render } from '../jinja/rendering.ts'
import { breaksAtEnd, parseTemplateFile } from '../jinja/template-file.ts'
import type { Extent } from '../jinja/template-tree.ts'
import { longestText, type Text } from '../jinja/value.ts'

interface Building {
  readonly texts: string[]
  readonly pieces: RenderedPiece[]
  /** Is used up by a text that is too long: the rest stays undecided. */
  readonly budget: Budget
}

function put(
  { texts, pieces, budget }: Building,
  text: string,
  kind: RenderedPiece['kind'],
  from: RenderedPiece['from'],
): void {
  if (text === '') return
  texts.push(text)
  const end = (pieces.at(-1)?.end ?? 0) + text.length
  pieces.push({ end, from, kind })
  if (end > longestText) budget.steps = 0
}

export function filledTemplate(
  source: SourceFile,
  evaluation: Evaluation,
  { path, declaration }: Pick<RenderedFile, 'path' | 'declaration'>,
): RenderedFile {
  const building: Building = { texts: [], pieces: [], budget: evaluation.budget }
  render(parseTemplateFile(source), outputInto(source, building), evaluation)
  const { texts, pieces } = building
  const whole = texts.join('')
  const missing = texts.length === 0 ? 0 : breaksAtEnd(source.text) - breaksAtEnd(whole)
  const last: RenderedPiece['from'] = [spanOf(source, source.text.length - 1, source.text.length)]
  for (let i = 0; i < missing; i++) put(building, '\n', 'verbatim', last)
  return { path, text: missing > 0 ? texts.join('') : whole, pieces, declaration }
}

/** Memoized, so that all hosts that render a template share its origins. */
const originOfLiteral = memoizeWithKey(
  (source: SourceFile, { start, end }: Extent): RenderedPiece['from'] => [spanOf(source, start, end)],
  (_source, extent) => [extent],
)

function outputInto(source: SourceFile, building: Building): RenderedOutput {
  const copy = (extent: Extent) => {
    const text = source.text.slice(extent.start, extent.end)
    if (text.includes('\r')) {
      copyLines(source, building, extent)
      return
    }
    put(building, text, 'verbatim', originOfLiteral(source, extent))
  }
  return {
    data: copy,
    undecided: copy,
    value(value, through) {
      for (const part of value.parts ?? [value]) putValue(building, part, through)
    },
  }
}

/** Line breaks come out as `\n`, whatever the template has. */
function copyLines(source: SourceFile, building: Building, { start, end }: Extent): void {
  for (const { 0: line, index } of source.text.slice(start, end).matchAll(/\r\n?|[^\r]+/g)) {
    const at = start + index
    if (line[0] !== '\r') put(building, line, 'verbatim', [spanOf(source, at, at + line.length)])
    else put(building, '\n', 'made', [spanOf(source, at, at + line.length)])
  }
}

/** Chains from an expression to a value, by both. */
const chainOf = memoizeWithKey(
  (through: Span, at: Span): RenderedPiece['from'] => [through, at],
  (through, at) => [through, at],
)

function putValue(building: Building, { text, at }: Text, through: Span): void {
  if (!at) {
    put(building, text, 'made', [through])
    return
  }
  const isCopy = at.end - at.start === text.length && at.file.text.startsWith(text, at.start)
  put(building, text, isCopy ? 'verbatim' : 'made', chainOf(through, at))
}
