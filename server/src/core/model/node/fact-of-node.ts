/**
 * What rules about many nodes ask of each one. It is answered while the node's own files are judged: later they would
 * have to be read again for it.
 */
import { memo } from '../../cache/memo.ts'
import type { Node } from './node.ts'

const questions: ((node: Node) => unknown)[] = []

/** As `memo`. For the top of a module: each call adds a question that every node is asked. */
export function factOfNode<V>(compute: (node: Node) => V): (node: Node) => V {
  const ask = memo(compute)
  questions.push(ask)
  return ask
}

export function answerForOthers(node: Node): void {
  for (const ask of questions) ask(node)
}
