/**
 * Long work in slices: whoever runs it can do something else between two of them, tell how far it is, or give it up.
 */

/** Gives what comes next, in an operator's words, before each slice. */
export type Task<A> = Generator<string, A>

/** For whoever has nothing else to do meanwhile. */
export function runToCompletion<A>(task: Task<A>): A {
  for (;;) {
    const step = task.next()
    if (step.done) return step.value
  }
}
