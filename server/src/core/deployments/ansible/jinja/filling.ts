/** Values of variables with the templates in them filled in, as Ansible does whenever one is read. */
import { memo } from '../../../cache/memo.ts'
import { type Span, spanOf } from '../../../source/span.ts'
import { evaluate } from './evaluation.ts'
import type { Evaluation } from './filter.ts'
import { collector, render, type Template } from './rendering.ts'
import { breaksAtEnd, withoutLastBreak } from './template-file.ts'
import { parseTemplate } from './template-parser.ts'
import { dictionary, joinedText, list, nothing, type TextTemplate, text, unknownValue, type Value } from './value.ts'

/** Whether something in a value is to be filled in. */
const holdsTemplate = memo((value: Value): boolean => {
  if (value.kind === 'list') return value.items.some(holdsTemplate)
  if (value.kind === 'dictionary') return [...value.entries.values()].some(holdsTemplate)
  return value.kind === 'template'
})

export function filled(value: Value, evaluation: Evaluation): Value {
  if (!holdsTemplate(value)) return value
  if (--evaluation.budget.steps < 0) return unknownValue
  if (value.kind === 'list')
    return list(
      value.items.map(item => filled(item, evaluation)),
      value.at,
    )
  if (value.kind === 'dictionary')
    return dictionary(
      new Map([...value.entries].map(([key, item]) => [key, filled(item, evaluation)])),
      value.keys,
      value.at,
    )
  return value.kind === 'template' ? filledText(value, evaluation) : value
}

const parsedText = memo(({ text: written, at, isExact }: TextTemplate): Template => {
  const spanOfPart = (start: number, end: number): Span =>
    isExact ? spanOf(at.file, at.start + start, at.start + end) : at
  const source = { text: withoutLastBreak(written), spanOf: spanOfPart }
  return { source, statements: parseTemplate(source) }
})

/** One expression alone keeps its kind: a list stays a list. */
function filledText(template: TextTemplate, evaluation: Evaluation): Value {
  const { source, statements } = parsedText(template)
  const [first] = statements
  if (statements.length === 1 && first?.kind === 'output')
    return withBreaks(first.expression ? evaluate(first.expression, evaluation) : unknownValue, template)
  const { output, value } = collector(({ start, end }) =>
    text(source.text.slice(start, end), source.spanOf(start, end)),
  )
  render({ source, statements }, output, evaluation)
  const whole = value()
  // Nothing at all is None, not an empty text.
  return whole.kind === 'text' && whole.text === '' ? nothing : withBreaks(whole, template)
}

function withBreaks(value: Value, { text: written }: TextTemplate): Value {
  const missing = value.kind === 'text' ? breaksAtEnd(written) - breaksAtEnd(value.text) : 0
  return missing > 0 && value.kind === 'text' ? joinedText([value, text('\n'.repeat(missing))]) : value
}
