/**
 * A few lines can declare more nodes than any machine has memory for. Then none of them is made: a part of a cluster
 * would be judged for what it lacks.
 */
import type { Span } from '../source/span.ts'
import type { DeployedNode } from './deployment.ts'

export const maxDeclaredNodes = 10_000

/** Caught by `gatherDeployments`. */
export class TooManyNodesError extends Error {
  /** The declaration that went over the limit. */
  readonly span: Span
  constructor(span: Span) {
    super('too many nodes')
    this.span = span
  }
}

/** As `map`, of declarations that make nodes. Throws TooManyNodes as soon as they are too many together. */
export function mapWithinNodeLimit<T, R>(
  declarations: readonly T[],
  read: (declaration: T) => R,
  getNodes: (result: R) => readonly DeployedNode[],
): R[] {
  let count = 0
  return declarations.map(declaration => {
    const result = read(declaration)
    const nodes = getNodes(result)
    count += nodes.length
    if (count > maxDeclaredNodes) throw new TooManyNodesError(nodes[0]!.span)
    return result
  })
}

/** As `mapWithinLimit`, for what has nodes or is nothing. */
export function readWithinNodeLimit<T, R extends { readonly nodes: readonly DeployedNode[] }>(
  declarations: readonly T[],
  read: (declaration: T) => R | undefined,
): R[] {
  return mapWithinNodeLimit(declarations, read, result => result?.nodes ?? []).filter(result => result !== undefined)
}
