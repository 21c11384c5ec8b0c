/** Places that a container is told by variables, which its entry point writes into the file that snitches read. */
import { isDeploymentDefault, isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'

/** Whether a value of a rackdc file stands in a declaration's variables, not in such a file. */
export function isFromContainerVariable(span: Span): boolean {
  return isRendered(span.file) && !isDeploymentDefault(span) && !/\.properties/.test(resolveOrigin(span).file.path)
}
