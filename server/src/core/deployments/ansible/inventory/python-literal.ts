/** Values in an INI inventory: Python literals where they are one, else texts. */
import type { Span } from '../../../source/span.ts'
import { withoutAround } from '../../../strings/text-ends.ts'
import { parseExpression } from '../jinja/expression-parser.ts'
import type { Expression } from '../jinja/expression-tree.ts'
import { dictionary, list, nothing, type Value, whole } from '../jinja/value.ts'
import { textOrTemplate } from './variables-file.ts'

const wholeNumber = /^[-+]?(?:0(?:_?0)*|[1-9](?:_?\d)*)$/
const fraction = /^[-+]?(?:\d(?:_?\d)*\.(?:\d(?:_?\d)*)?|\.\d(?:_?\d)*|\d(?:_?\d)*(?=[eE]))(?:[eE][-+]?\d(?:_?\d)*)?$/
const otherBases = /^0(?:[xX](?:_?[0-9a-fA-F])+|[oO](?:_?[0-7])+|[bB](?:_?[01])+)$/

export function iniValue(written: string, at: Span): Value {
  // Python takes a comment out, where the rest is a value.
  const comment = written.indexOf('#', Math.max(written.lastIndexOf("'"), written.lastIndexOf('"')) + 1)
  const bare = withoutAround(comment < 0 ? written : written.slice(0, comment), ' \t')
  if (wholeNumber.test(bare)) return whole(BigInt(bare.replaceAll('_', '').replace('+', '')), at)
  if (otherBases.test(bare)) return whole(BigInt(bare.replaceAll('_', '').toLowerCase()), at)
  if (fraction.test(bare)) return { kind: 'fraction', value: Number(bare.replaceAll('_', '')), at }
  if (bare === 'True' || bare === 'False') return { kind: 'truth', value: bare === 'True', at }
  if (bare === 'None') return { ...nothing, at }
  if (/^['"[{(]/.test(bare)) {
    const source = { text: written, spanOf: (start: number, end: number) => within(written, at, start, end) }
    const expression = parseExpression(source, 0, written.length)
    const value = expression && literalOf(expression, source.text)
    if (value) return value
  }
  return textOrTemplate(written, at)
}

function within(written: string, at: Span, start: number, end: number): Span {
  const isExact = at.end - at.start === written.length
  return isExact ? { file: at.file, start: at.start + start, end: at.start + end } : at
}

/** Undefined where Python's `literal_eval` refuses: a name stands in it. */
function literalOf(expression: Expression, source: string): Value | undefined {
  switch (expression.kind) {
    case 'constant':
      return constantOf(expression.value, source)
    case 'list': {
      const items = expression.items.map(item => literalOf(item, source))
      return items.every(item => item !== undefined) ? list(items, expression.span) : undefined
    }
    case 'dictionary':
      return dictionaryOf(expression.entries, expression.span, source)
    default:
      return undefined
  }
}

/** Python writes True, Jinja also true. */
function constantOf(value: Value, source: string): Value | undefined {
  if (value.kind === 'text' && value.at) return textOrTemplate(value.text, value.at)
  const isName = value.kind === 'truth' || value.kind === 'nothing'
  return isName && /\b(?:true|false|none)\b/.test(source) ? undefined : value
}

function dictionaryOf(
  written: readonly (readonly [Expression, Expression])[],
  at: Span,
  source: string,
): Value | undefined {
  const entries = new Map<string, Value>()
  const keys = new Map<string, Value>()
  for (const [key, item] of written) {
    const [name, value] = [literalOf(key, source), literalOf(item, source)]
    if (!value || (name?.kind !== 'text' && name?.kind !== 'whole')) return undefined
    const word = name.kind === 'text' ? name.text : String(name.value)
    keys.set(word, name)
    entries.set(word, value)
  }
  return dictionary(entries, keys, at)
}
