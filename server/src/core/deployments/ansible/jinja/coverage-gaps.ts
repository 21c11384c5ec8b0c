/**
 * Tells why a value is unknown. Facts and secrets are unknown by nature. Any other cause is a coverage gap, which is
 * reported as not analyzed if the value ends up in a node's files.
 *
 * Evaluation appends gaps to a log, and removes them again when the enclosing expression has a known result anyway.
 */
import type { Span } from '../../../source/span.ts'
import type { JinjaEvaluationBudget } from './evaluation-context.ts'
import type { JinjaExpression } from './expression-ast.ts'
import { containsUnknownJinjaValue, type JinjaValue, jinjaUnknownValue } from './value.ts'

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
  } else if (value.kind === 'undefined') {
    const subject = 'name' in expression ? `\`${expression.name}\`` : 'a value that this expression reads'
    gaps.push({
      span: expression.span,
      reason: `No file defines ${subject} for every host. Unless it is passed on the command line, the task will fail.`,
    })
  }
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
