/** Finds the numbers in a source file that look like limits, from their names and from how they are used. */
import { type Expression, parseSync, Visitor } from 'oxc-parser'

/** Smaller numbers describe a format, such as the parts of an address. */
const smallestLimit = 5
const limitNamePattern = /^(?:max[A-Z]|limits?$)|(?:Limit|Length|Depth)$/
const amountPattern = /(?:length|size|count|depth|level|round|attempts?|steps?)$|^getTextLength\(/i

function evaluate(node: Expression | { readonly type: string } | null | undefined): number {
  const expression = node as Expression | null | undefined
  if (expression?.type === 'Literal') return typeof expression.value === 'number' ? expression.value : 0
  if (expression?.type === 'UnaryExpression') return evaluate(expression.argument)
  if (expression?.type === 'ObjectExpression')
    return Math.max(0, ...expression.properties.map(item => (item.type === 'Property' ? evaluate(item.value) : 0)))
  if (expression?.type !== 'BinaryExpression') return 0
  const [left, right] = [evaluate(expression.left), evaluate(expression.right)]
  if (expression.operator === '**') return left ** right
  // In `start + 200`, the limit is 200.
  return expression.operator === '*' ? left * right : /^[+-]$/.test(expression.operator) ? Math.max(left, right) : 0
}

/**
 * Returns the names of constants such as `maxDepth`, and the bare numbers of `text.slice(0, 200)` and `depth > 8`.
 * Bounded repeats in regular expressions are not found.
 */
export function findPrivateLimits(source: string): readonly string[] {
  const found = new Set<string>()
  const add = (value: number, name = String(value)) => value >= smallestLimit && found.add(name)
  new Visitor({
    VariableDeclarator({ id, init }) {
      if (id.type === 'Identifier' && limitNamePattern.test(id.name)) add(evaluate(init), id.name)
    },
    BinaryExpression({ operator, left, right }) {
      if (/^[<>]=?$/.test(operator) && amountPattern.test(source.slice(left.start, left.end))) add(evaluate(right))
    },
    CallExpression({ callee, arguments: args }) {
      const method = callee.type === 'MemberExpression' ? source.slice(callee.property.start, callee.end) : ''
      if (/^(?:slice|substring|subarray|split|min|max)$/.test(method)) for (const arg of args) add(evaluate(arg))
    },
  }).visit(parseSync('source.ts', source).program)
  return [...found]
}
