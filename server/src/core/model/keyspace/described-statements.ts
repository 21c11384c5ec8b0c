/** Tells the statements that DESCRIBE printed into a file of saved output from those of a script. */

import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'

export function isDescribed(statement: Span, observed: Cluster['observed']): boolean {
  if (!observed) return false
  const { file, start } = resolveOrigin(statement)
  return observed.outputs.some(({ span }) => span.file === file && span.start <= start && start < span.end)
}
