/** Finds calls that mutate a list or dictionary in place, as in `{% set _ = seeds.append(host) %}`. */
import { memoize } from '../../../cache/memoize.ts'
import type { JinjaExpression } from './expression-ast.ts'
import { mutatingPythonMethods } from './methods.ts'

export interface JinjaMutation {
  /** The variable that holds the mutated value. */
  readonly name: string
  /** The item appended to the list that the variable holds directly. Undefined for any other mutation. */
  readonly appended: JinjaExpression | undefined
}

/** Finds the mutating calls in an expression. Does not recurse, because a malicious expression can be deeply nested. */
export const findJinjaMutations = memoize((expression: JinjaExpression): readonly JinjaMutation[] => {
  const nodes = [expression]
  // Breadth-first traversal: the loop also visits the nodes that it appends.
  for (const node of nodes) for (const child of getChildren(node)) nodes.push(child)
  return nodes.flatMap(node => toMutation(node) ?? [])
})

function toMutation(expression: JinjaExpression): JinjaMutation | undefined {
  if (expression.kind !== 'call' || expression.target.kind !== 'attribute') return undefined
  const { target, name } = expression.target
  let root = target
  while (root.kind === 'attribute' || root.kind === 'item') root = root.target
  if (!mutatingPythonMethods.has(name) || root.kind !== 'name') return undefined
  const [first, ...extraArgs] = expression.arguments
  const isAppended = name === 'append' && target === root && extraArgs.length === 0
  return { name: root.name, appended: isAppended ? first?.value : undefined }
}

function getChildren(expression: JinjaExpression): readonly JinjaExpression[] {
  switch (expression.kind) {
    case 'constant':
    case 'name':
      return []
    case 'list':
      return expression.items
    case 'dictionary':
      return expression.entries.flat()
    case 'call':
    case 'filter':
    case 'test':
      return [expression.target, ...expression.arguments.map(({ value }) => value)]
    case 'binary':
      return [expression.left, expression.right]
    case 'comparison':
      return [expression.first, ...expression.rest.map(([, operand]) => operand)]
    case 'condition':
      return [expression.test, expression.then, ...(expression.otherwise ? [expression.otherwise] : [])]
    case 'item':
      return [expression.target, expression.key]
    default:
      return [expression.target]
  }
}
