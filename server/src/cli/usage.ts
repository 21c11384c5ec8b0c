/** Usage errors: mistakes in the command line that the user can correct. */
import type { Result } from '../core/control-flow/result.ts'
import { formatUnknownName } from '../core/help/unknown-name.ts'

/** The message goes to standard error, and the exit status is 2. */
export class UsageError extends Error {}

/** Returns the value of a result, or throws its error as a usage error. */
export function requireOk<T>(result: Result<T>): T {
  if (!result.ok) throw new UsageError(result.error)
  return result.value
}

/** Creates an error that suggests the closest known name, or else lists the known names. */
export function createUnknownNameUsageError(kind: string, name: string, knownNames: Iterable<string>): UsageError {
  return new UsageError(formatUnknownName(kind, name, knownNames))
}
