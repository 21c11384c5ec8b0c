/** Usage errors: mistakes in the command line that the user can correct. */

import type { Result } from '../../core/control-flow/result.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { formatUnknownName } from '../../core/help/unknown-name.ts'

/** The message goes to standard error, and the exit status is 2. */
export class UsageError extends Error {
  /** Each argument is one line. A line break in a name is escaped. */
  constructor(...lines: readonly string[]) {
    super(lines.map(escapeControlCharacters).join('\n'))
  }
}

/** Returns the value of a result, or throws its error as a usage error. */
export function requireOk<T>(result: Result<T>): T {
  if (!result.ok) throw new UsageError(result.error, ...(result.details ?? []))
  return result.value
}

/** Creates an error that suggests the closest known name, or else lists the known names. */
export function createUnknownNameUsageError(kind: string, name: string, knownNames: Iterable<string>): UsageError {
  return new UsageError(formatUnknownName(kind, name, knownNames))
}
