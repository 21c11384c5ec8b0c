/**
 * Limits the number of declared nodes, because a few lines can declare more nodes than fit in memory. Over the limit no
 * nodes are created, since a partial cluster would get findings for the nodes that it lacks.
 */
import { inputLimits, throwIfOverLimit } from '../source/limits.ts'
import type { Located } from '../source/span.ts'
import type { DeployedNode } from './deployment.ts'

/**
 * Maps declarations that create nodes, and drops undefined results. Throws `LimitExceededError` as soon as their total
 * exceeds the limit.
 */
export function readDeploymentsWithinNodeLimit<T, R extends { readonly nodes: readonly DeployedNode[] }>(
  declarations: readonly T[],
  read: (declaration: T) => R | undefined,
): R[] {
  const countNodes = createBuiltNodeCounter()
  return declarations.flatMap(declaration => {
    const result = read(declaration)
    countNodes(result?.nodes ?? [])
    return result ?? []
  })
}

/** Creates a counter for nodes whose number is only known once they are built. */
export function createBuiltNodeCounter(): (nodes: readonly DeployedNode[]) => void {
  const count = createNodeCounter()
  return nodes => nodes[0] && count({ value: nodes.length, span: nodes[0].span })
}

/** Creates a counter for declared nodes. Calling it before the nodes are built stops a huge count at once. */
export function createNodeCounter(): (count: Located<number>) => void {
  let total = 0
  return ({ value, span }) => {
    total += value
    throwIfOverLimit(inputLimits.declaredNodes, total, span)
  }
}

export function throwIfTooManyNodes(counts: readonly Located<number>[]): void {
  counts.forEach(createNodeCounter())
}
