/** Names the outputs that the `live` rules compare. */
import type { NodeView } from '../../model/observed/observed.ts'

/** Returns the host that printed an output or, if no prompt names it, the file. */
export function describeView({ output }: NodeView): string {
  return output.host ?? output.span.file.path
}
