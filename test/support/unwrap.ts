/** Access to the value of a `Result` that a test expects to be successful. */
import type { Result } from '../../server/src/core/control-flow/result.ts'

export function unwrap<T>(result: Result<T, unknown> | undefined): T {
  if (!result) throw new Error('Expected a result, but got undefined')
  if (!result.ok) throw new Error(typeof result.error === 'string' ? result.error : JSON.stringify(result.error))
  return result.value
}
