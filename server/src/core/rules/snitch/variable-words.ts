/** Places that a container is told by variables, which its entry point writes into the file that snitches read. */
import { isRendered, isShipped, writtenAt } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'

/** Whether a value of a rackdc file stands in a declaration's variables, not in such a file. */
export function isVariable(span: Span): boolean {
  return isRendered(span.file) && !isShipped(span) && !/\.properties/.test(writtenAt(span).file.path)
}
