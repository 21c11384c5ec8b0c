/**
 * Long work in slices: whoever runs it can do something else between two of them, tell how far it is, or give it up.
 */

/** Gives what comes next, in an operator's words, before each slice. */
export type Slices<A> = Generator<string, A>

/** For whoever has nothing else to do meanwhile. */
export function withoutPause<A>(work: Slices<A>): A {
  for (;;) {
    const slice = work.next()
    if (slice.done) return slice.value
  }
}
