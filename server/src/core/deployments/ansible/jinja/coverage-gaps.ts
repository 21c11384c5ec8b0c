/**
 * Tells why a value is unknown. Facts and secrets are unknown by nature. Any other cause is a coverage gap, which is
 * reported as not analyzed if the value ends up in a node's files.
 *
 * Evaluation appends gaps to a log, and removes them again when the enclosing expression has a known result anyway.
 */
import type { Span } from '../../../source/span.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { JinjaEvaluationBudget } from './evaluation-context.ts'
import type { JinjaExpression } from './expression-ast.ts'
import { containsUnknownJinjaValue, type JinjaUndefinedValue, type JinjaValue, jinjaUnknownValue } from './value.ts'

const secretNamePattern = /pass(?:word|wd|phrase)|_pass\b|secret|(?:priv(?:ate)?|pub(?:lic)?|preshared)_?key|\bpsk\b/i

/** Checks whether a variable, setting or lookup plugin is named like a secret or a key. */
export const isSecretName = (name: string): boolean => secretNamePattern.test(name)

/** Evaluates a named value. A secret needs no gap, whatever keeps it unknown. */
export function evaluateNamedValue(
  name: string,
  { gaps }: JinjaEvaluationBudget,
  evaluate: () => JinjaValue,
): JinjaValue {
  const count = gaps.length
  const value = evaluate()
  if (gaps.length > count && isSecretName(name)) gaps.length = count
  return value
}

/** Updates the log after an expression was evaluated. `count` is the length of the log before that. */
export function settleGaps(
  expression: JinjaExpression,
  value: JinjaValue,
  { gaps }: JinjaEvaluationBudget,
  count: number,
): void {
  if (gaps.length > count) {
    if (!containsUnknownJinjaValue(value)) gaps.length = count
  } else if (value.kind === 'undefined') gaps.push(describeUndefined(expression, value))
  else if (value.kind === 'list' && expression.kind === 'filter')
    for (const item of value.items)
      if (item.kind === 'undefined' && item.variable) gaps.push(describeUndefined(expression, item))
}

function describeUndefined(expression: JinjaExpression, { variable }: JinjaUndefinedValue): SkippedInput {
  const name = variable?.name ?? ('name' in expression ? expression.name : undefined)
  const subject = name === undefined ? 'a value that this expression reads' : `\`${name}\``
  const isLocalAlias = expression.kind === 'name' && expression.name !== name
  return {
    span: expression.span,
    reason: `No file defines ${subject} for every host. Unless it is passed on the command line, the task will fail.`,
    undefinedVariable: isLocalAlias ? undefined : variable,
  }
}

/** Marks the gap of an expression that Ansible may never evaluate, or whose undefined result may be replaced. */
export const toUncertainGap = (gap: SkippedInput): SkippedInput =>
  gap.undefinedVariable ? { ...gap, undefinedVariable: undefined } : gap

/** Applies `toUncertainGap` to the log from an index on. */
export function markGapsUncertain({ gaps }: JinjaEvaluationBudget, start: number): void {
  for (let i = start; i < gaps.length; i++) gaps[i] = toUncertainGap(gaps[i]!)
}

/** Records a gap if an operation has an unknown result although all its operands are known. */
export function reportIfUnsupported(
  result: JinjaValue,
  operands: readonly JinjaValue[],
  { span, feature }: { readonly span: Span; readonly feature: string },
  { gaps }: JinjaEvaluationBudget,
): JinjaValue {
  if (result === jinjaUnknownValue && !operands.some(containsUnknownJinjaValue))
    gaps.push({ span, reason: describeUnsupported(feature) })
  return result
}

export const describeUnsupported = (feature: string): string =>
  `Foretell cannot evaluate ${feature}, so the values that depend on it are unknown.`

export const createExhaustionGap = (span: Span): SkippedInput => ({
  span,
  reason:
    'The templates of this task are too large, too deeply nested or recursive, so some of their values are unknown.',
})
