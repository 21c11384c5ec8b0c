/** Tells the workspaces of a session when saved output was written, and whether it is new or modified in Git. */

import { memoize } from '../../core/cache/memoize.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import type { FileState } from '../../core/workspace/workspace-options.ts'
import { pathToUri } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from '../session/session-state.ts'

interface Answer {
  readonly state: FileState | undefined
  readonly askedAt: number
}

/** A commit loads the base again, so the answers last as long as that. */
const getAnswers = memoize((_base: NonNullable<LanguageServerSession['base']>) => new WeakMap<SourceFile, Answer>())

/** Git runs only once the client compares with a revision, which it does not do in an untrusted workspace. */
export function getFileState({ base, host, roots }: LanguageServerSession, file: SourceFile): FileState | undefined {
  const uri = pathToUri(roots, file.path)
  if (!base?.commits || uri === undefined) return undefined

  const answers = getAnswers(base)
  if (!answers.has(file)) answers.set(file, { state: host.getFileState?.(uri, file.text), askedAt: Date.now() })

  // The file grows older while the editor stays open.
  const { state, askedAt } = answers.get(file)!
  return state && { ...state, ageSeconds: state.ageSeconds + (Date.now() - askedAt) / 1000 }
}

/** While Git may not run, any text may have been in a file of a repository. */
export function wasInFiles(
  { base, host, roots }: LanguageServerSession,
  paths: readonly string[],
  text: string,
): boolean {
  const uris = paths.flatMap(path => pathToUri(roots, path) ?? [])
  if (!host.wasInFiles) return false
  return base?.commits ? host.wasInFiles(uris, text) : !uris.every(uri => host.isOutsideGit?.(uri))
}
