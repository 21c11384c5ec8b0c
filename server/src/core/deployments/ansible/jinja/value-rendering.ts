/** Renders the templates inside a variable's value, as Ansible does each time the variable is read. */
import { memoize } from '../../../cache/memoize.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import { evaluateExpression } from './evaluation.ts'
import type { EvaluationContext } from './evaluation-context.ts'
import { createStringCollector, type JinjaTemplate, renderTemplate } from './rendering.ts'
import { countTrailingNewlines, stripFinalNewline } from './template-file.ts'
import { parseJinjaTemplate } from './template-parser.ts'
import {
  concatStrings,
  dictValue,
  type JinjaValue,
  listValue,
  noneValue,
  stringValue,
  type TemplateValue,
  unknownValue,
} from './value.ts'

/** Checks whether a value contains a template at any depth. */
const containsTemplate = memoize((value: JinjaValue): boolean => {
  if (value.kind === 'list') return value.items.some(containsTemplate)
  if (value.kind === 'dictionary') return [...value.entries.values()].some(containsTemplate)
  return value.kind === 'template'
})

export function renderValue(value: JinjaValue, context: EvaluationContext): JinjaValue {
  if (!containsTemplate(value)) return value
  if (--context.budget.steps < 0) return unknownValue
  if (value.kind === 'list')
    return listValue(
      value.items.map(item => renderValue(item, context)),
      value.span,
    )
  if (value.kind === 'dictionary')
    return dictValue(
      new Map([...value.entries].map(([key, item]) => [key, renderValue(item, context)])),
      value.keys,
      value.span,
    )
  return value.kind === 'template' ? renderTemplateValue(value, context) : value
}

const parseTemplateValue = memoize(({ text, span, isExact }: TemplateValue): JinjaTemplate => {
  const getSpan = (start: number, end: number): Span =>
    isExact ? createSpan(span.file, span.start + start, span.start + end) : span
  const source = { text: stripFinalNewline(text), getSpan }
  return { source, statements: parseJinjaTemplate(source) }
})

/**
 * Renders a template string. A template that is a single expression keeps that expression's type, so a list stays a
 * list.
 */
function renderTemplateValue(template: TemplateValue, context: EvaluationContext): JinjaValue {
  const { source, statements } = parseTemplateValue(template)
  const [first] = statements
  if (statements.length === 1 && first?.kind === 'output')
    return restoreTrailingNewlines(
      first.expression ? evaluateExpression(first.expression, context) : unknownValue,
      template,
    )
  const { output, getValue } = createStringCollector(({ start, end }) =>
    stringValue(source.text.slice(start, end), source.getSpan(start, end)),
  )
  renderTemplate({ source, statements }, output, context)
  const rendered = getValue()
  // Empty output is None, not an empty string.
  return rendered.kind === 'text' && rendered.text === '' ? noneValue : restoreTrailingNewlines(rendered, template)
}

function restoreTrailingNewlines(value: JinjaValue, { text }: TemplateValue): JinjaValue {
  const missing = value.kind === 'text' ? countTrailingNewlines(text) - countTrailingNewlines(value.text) : 0
  return missing > 0 && value.kind === 'text' ? concatStrings([value, stringValue('\n'.repeat(missing))]) : value
}
