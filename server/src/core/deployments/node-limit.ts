/**
 * Limits the number of declared nodes, because a few lines can declare more nodes than fit in memory. Over the limit no
 * nodes are created, since a partial cluster would get findings for the nodes that it lacks.
 */
import { inputLimits, LimitExceededError, throwIfOverLimit } from '../source/limits.ts'
import type { Located } from '../source/span.ts'
import type { DeployedNode } from './deployment.ts'

/** Maps declarations that create nodes. Throws `LimitExceededError` as soon as their total exceeds the limit. */
export function mapOrThrowAtNodeLimit<T, R>(
  declarations: readonly T[],
  read: (declaration: T) => R,
  getNodes: (result: R) => readonly DeployedNode[],
): R[] {
  let count = 0
  return declarations.map(declaration => {
    const result = read(declaration)
    const nodes = getNodes(result)
    count += nodes.length
    if (count > inputLimits.declaredNodes.max) throw new LimitExceededError(inputLimits.declaredNodes, nodes[0]!.span)
    return result
  })
}

/** Like `mapOrThrowAtNodeLimit`, for results that have `nodes`. Undefined results are dropped. */
export function readDeploymentsWithinNodeLimit<T, R extends { readonly nodes: readonly DeployedNode[] }>(
  declarations: readonly T[],
  read: (declaration: T) => R | undefined,
): R[] {
  return mapOrThrowAtNodeLimit(declarations, read, result => result?.nodes ?? []).filter(result => result !== undefined)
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
