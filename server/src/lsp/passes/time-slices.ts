/**
 * Joins the short steps of a task. A pause between two steps lets messages in, but takes at least a millisecond, which
 * is longer than most rules need for a small cluster.
 */
import type { Task } from '../../core/control-flow/task.ts'
import type { LanguageServerHost } from '../host.ts'

const sliceMilliseconds = 5

export function* inTimeSlices<A>(task: Task<A>, { now }: Pick<LanguageServerHost, 'now'>): Task<A> {
  if (!now) return yield* task
  let start = now()
  for (let step = task.next(); ; step = task.next()) {
    if (step.done) return step.value
    if (now() - start < sliceMilliseconds) continue
    yield step.value
    start = now()
  }
}

/**
 * Reading a request, handling it and writing the answer each take a turn of the event loop. After a long step, the
 * pause has room for all of them, or the request would wait for a further step in each turn.
 */
export const choosePause = (stepMilliseconds: number): number => (stepMilliseconds > 6 * sliceMilliseconds ? 3 : 0)
