/** Resolves code lenses for tests. */
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { listCodeLenses } from '../../server/src/core/editor/code-lens.ts'

/** The lenses that an editor shows once it has resolved them all. */
export const getCodeLenses = (...args: Parameters<typeof listCodeLenses>) =>
  listCodeLenses(...args).filter(({ isShown }) => !isShown || runToCompletion(isShown()))
