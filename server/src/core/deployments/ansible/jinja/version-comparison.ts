/**
 * Compares versions like Ansible's `version` test: numeric components as numbers, and alphabetic components as strings.
 */
import { formatPythonStr } from './python-format.ts'
import type { JinjaValue } from './value.ts'

const operators: { readonly [operator: string]: (order: number) => boolean } = {
  '==': order => order === 0,
  '=': order => order === 0,
  eq: order => order === 0,
  '!=': order => order !== 0,
  '<>': order => order !== 0,
  ne: order => order !== 0,
  '<': order => order < 0,
  lt: order => order < 0,
  '<=': order => order <= 0,
  le: order => order <= 0,
  '>': order => order > 0,
  gt: order => order > 0,
  '>=': order => order >= 0,
  ge: order => order >= 0,
}

export function evaluateJinjaVersionTest(value: JinjaValue, other: JinjaValue, operator: string): boolean | undefined {
  const [a, b] = [formatPythonStr(value), formatPythonStr(other)]
  const predicate = Object.hasOwn(operators, operator) ? operators[operator] : undefined
  if (!predicate || !a || !b) return undefined
  const order = compareParts(splitVersion(a), splitVersion(b))
  return order === undefined ? undefined : predicate(order)
}

const splitVersion = (version: string): readonly (number | string)[] =>
  (version.match(/\d+|[a-z]+/g) ?? []).map(part => (/\d/.test(part) ? Number(part) : part))

/** Returns undefined if a number is compared with a string, which Python does not allow. */
function compareParts(a: readonly (number | string)[], b: readonly (number | string)[]): number | undefined {
  for (const [i, part] of a.entries()) {
    const other = b[i]
    if (other === undefined) return 1
    if (typeof part !== typeof other) return undefined
    if (part !== other) return part < other ? -1 : 1
  }
  return a.length - b.length
}
