/** Tells the workspaces of a session which saved output is new or modified in Git. */

import { memoize } from '../core/cache/memoize.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { LanguageServerSession } from './session-state.ts'
import { pathToUri } from './uri-paths.ts'

/** A commit loads the base again, so the answers last as long as that. */
const getAnswers = memoize((_base: NonNullable<LanguageServerSession['base']>) => new WeakMap<SourceFile, boolean>())

/** Git runs only once the client compares with a revision, which it does not do in an untrusted workspace. */
export function isJustSaved({ base, host, roots }: LanguageServerSession, file: SourceFile): boolean {
  const uri = pathToUri(roots, file.path)
  if (!base?.commits || uri === undefined) return false

  const answers = getAnswers(base)
  if (!answers.has(file)) answers.set(file, host.isJustSaved?.(uri, file.text) === true)
  return answers.get(file)!
}
