/**
 * Cooperative tasks: long computations written as generators. Between two steps, the caller can do other work, report
 * progress or cancel the task.
 */

/** A computation that yields a progress message for the user before each step, and then returns its result. */
export type Task<A> = Generator<string, A>

/** Runs a task without pausing and returns its result. */
export function runToCompletion<A>(task: Task<A>): A {
  for (;;) {
    const step = task.next()
    if (step.done) return step.value
  }
}
