/** Asks a question of the what-if panel about some files. */

import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { askWhatIf } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import type { WhatIfQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

export function load(files: readonly SourceFile[]) {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  return workspace.snapshot()
}

export const ask = (snapshot: Snapshot, question: Partial<WhatIfQuestion>) =>
  runToCompletion(askWhatIf(snapshot, { cluster: snapshot.clusters[0]!.name, lose: [], ...question })).answer!
