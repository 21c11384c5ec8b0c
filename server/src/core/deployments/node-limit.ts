/**
 * A few lines can declare more nodes than any machine has memory for. Then none of them is made: a part of a cluster
 * would be judged for what it lacks.
 */
import type { Span } from '../source/span.ts'
import type { DeployedNode } from './deployment.ts'

export const mostDeclaredNodes = 10_000

/** Caught by `gatherDeployments`. */
export class TooManyNodes extends Error {
  /** The declaration that went over the limit. */
  readonly at: Span
  constructor(at: Span) {
    super('too many nodes')
    this.at = at
  }
}

/** As `map`, of declarations that make nodes. Throws TooManyNodes as soon as they are too many together. */
export function mapWithinLimit<T, R>(
  declarations: readonly T[],
  read: (declaration: T) => R,
  nodesOf: (made: R) => readonly DeployedNode[],
): R[] {
  let count = 0
  return declarations.map(declaration => {
    const made = read(declaration)
    const nodes = nodesOf(made)
    count += nodes.length
    if (count > mostDeclaredNodes) throw new TooManyNodes(nodes[0]!.span)
    return made
  })
}

/** As `mapWithinLimit`, for what has nodes or is nothing. */
export function readWithinLimit<T, R extends { readonly nodes: readonly DeployedNode[] }>(
  declarations: readonly T[],
  read: (declaration: T) => R | undefined,
): R[] {
  return mapWithinLimit(declarations, read, made => made?.nodes ?? []).filter(made => made !== undefined)
}
