/** Parser for values in an INI inventory. A value is a Python literal if it parses as one, and a string otherwise. */
import type { Span } from '../../../source/span.ts'
import { trimChars } from '../../../strings/trim.ts'
import type { JinjaExpression } from '../jinja/expression-ast.ts'
import { parseJinjaExpression } from '../jinja/expression-parser.ts'
import {
  createJinjaDict,
  createJinjaInteger,
  createJinjaList,
  type JinjaValue,
  jinjaNoneValue,
} from '../jinja/value.ts'
import { toJinjaStringOrTemplate } from './variables-file.ts'

const integerPattern = /^[-+]?(?:0(?:_?0)*|[1-9](?:_?\d)*)$/
const floatPattern =
  /^[-+]?(?:\d(?:_?\d)*\.(?:\d(?:_?\d)*)?|\.\d(?:_?\d)*|\d(?:_?\d)*(?=[eE]))(?:[eE][-+]?\d(?:_?\d)*)?$/
const radixIntegerPattern = /^0(?:[xX](?:_?[0-9a-fA-F])+|[oO](?:_?[0-7])+|[bB](?:_?[01])+)$/

export function parseAnsibleIniValue(text: string, span: Span): JinjaValue {
  // Python strips a trailing comment if the rest is a valid literal.
  const commentStart = text.indexOf('#', Math.max(text.lastIndexOf("'"), text.lastIndexOf('"')) + 1)
  const literal = trimChars(commentStart < 0 ? text : text.slice(0, commentStart), ' \t')
  if (integerPattern.test(literal))
    return createJinjaInteger(BigInt(literal.replaceAll('_', '').replace('+', '')), span)
  if (radixIntegerPattern.test(literal))
    return createJinjaInteger(BigInt(literal.replaceAll('_', '').toLowerCase()), span)
  if (floatPattern.test(literal)) return { kind: 'fraction', value: Number(literal.replaceAll('_', '')), span }
  if (literal === 'True' || literal === 'False') return { kind: 'truth', value: literal === 'True', span }
  if (literal === 'None') return { ...jinjaNoneValue, span }
  if (/^['"[{(]/.test(literal)) {
    const source = { text, getSpan: (start: number, end: number) => sliceSpan(text, span, start, end) }
    const expression = parseJinjaExpression(source, 0, text.length)
    const value = expression && evaluateLiteral(expression, source.text)
    if (value) return value
  }
  return toJinjaStringOrTemplate(text, span)
}

function sliceSpan(text: string, span: Span, start: number, end: number): Span {
  const isExact = span.end - span.start === text.length
  return isExact ? { file: span.file, start: span.start + start, end: span.start + end } : span
}

/**
 * Evaluates a literal. Returns undefined if Python's `literal_eval` would reject the expression because it contains a
 * name.
 */
function evaluateLiteral(expression: JinjaExpression, source: string): JinjaValue | undefined {
  switch (expression.kind) {
    case 'constant':
      return evaluateConstant(expression.value, source)
    case 'list': {
      const items = expression.items.map(item => evaluateLiteral(item, source))
      return items.every(item => item !== undefined) ? createJinjaList(items, expression.span) : undefined
    }
    case 'dictionary':
      return evaluateDict(expression.entries, expression.span, source)
    default:
      return undefined
  }
}

/** Evaluates a constant. Python only accepts `True`, whereas the Jinja parser also accepts `true`. */
function evaluateConstant(value: JinjaValue, source: string): JinjaValue | undefined {
  if (value.kind === 'text' && value.span) return toJinjaStringOrTemplate(value.text, value.span)
  const isKeyword = value.kind === 'truth' || value.kind === 'nothing'
  return isKeyword && /\b(?:true|false|none)\b/.test(source) ? undefined : value
}

function evaluateDict(
  pairs: readonly (readonly [JinjaExpression, JinjaExpression])[],
  span: Span,
  source: string,
): JinjaValue | undefined {
  const entries = new Map<string, JinjaValue>()
  const keys = new Map<string, JinjaValue>()
  for (const [key, item] of pairs) {
    const [name, value] = [evaluateLiteral(key, source), evaluateLiteral(item, source)]
    if (!value || (name?.kind !== 'text' && name?.kind !== 'whole')) return undefined
    const keyText = name.kind === 'text' ? name.text : String(name.value)
    keys.set(keyText, name)
    entries.set(keyText, value)
  }
  return createJinjaDict(entries, keys, span)
}
