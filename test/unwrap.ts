/** Access to the value of a `Result` that a test expects to be successful. */
import type { Result } from '../server/src/core/control-flow/result.ts'

export function unwrap<T>(result: Result<T> | undefined): T {
  if (!result?.ok) throw new Error(result?.error ?? 'Expected a result, but got undefined')
  return result.value
}
