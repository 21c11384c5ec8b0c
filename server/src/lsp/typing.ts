/**
 * The time between a keystroke and the next pause or save. The text may be unfinished then, so other files get no new
 * diagnostics, and no line loses its code lenses.
 */

import type { CodeLens, Diagnostic } from 'vscode-languageserver'
import { groupBy } from '../core/collections/group-by.ts'
import { getLineMap } from '../core/editor/line-map.ts'
import { getLineText } from '../core/source/line-index.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import type { LanguageServerSession } from './session-state.ts'
import { canonicalizeUri } from './uri-paths.ts'

/** In milliseconds. */
export const typingPause = 1500

export function recordKeystroke(session: LanguageServerSession, uri: string, onPause: () => void): void {
  const uris = (session.typing?.uris ?? new Set<string>()).add(canonicalizeUri(uri))
  session.typing?.cancelTimer()
  session.typing = { uris, cancelTimer: session.host.schedule(typingPause, onPause), holdsBack: false }
}

/** Leaves out the diagnostics that are new in a file while the user types in another one. */
export function holdBack(
  { typing }: LanguageServerSession,
  uri: string,
  diagnostics: readonly Diagnostic[],
  shown: readonly Diagnostic[] = [],
): readonly Diagnostic[] {
  if (!typing || typing.uris.has(canonicalizeUri(uri))) return diagnostics
  const getKey = ({ code, range }: Diagnostic): string => `${code} ${range.start.line}`
  const known = new Set(shown.map(getKey))
  const kept = diagnostics.filter(diagnostic => known.has(getKey(diagnostic)))
  typing.holdsBack ||= kept.length < diagnostics.length
  return kept
}

const getLine = ({ range }: CodeLens): number => range.start.line

/** Returns the lenses to show: while the user types, a line that has lost some gets its earlier ones. */
export function keepLenses(
  { typing, shownLenses }: LanguageServerSession,
  file: SourceFile,
  lenses: readonly CodeLens[],
): readonly CodeLens[] {
  const earlier = typing && shownLenses.get(file.path)
  const current = groupBy(lenses, getLine)
  const lines = [...groupBy(earlier?.lenses ?? [], getLine)].flatMap(([oldLine, old]) => {
    const { line } = getLineMap(earlier!.file)(file).shiftPosition({ line: oldLine, column: 0 })
    // If the line was deleted, another one is in its place.
    const isSameLine = getLineText(file, line).slice(0, 2) === getLineText(earlier!.file, oldLine).slice(0, 2)
    return isSameLine ? [{ line, old, isLost: old.length > (current.get(line)?.length ?? 0) }] : []
  })
  const hasLost = lines.some(({ isLost }) => isLost)
  // A lens that has only moved to another line must not be shown twice, so new lines wait too.
  const shown = hasLost
    ? [...new Map(lines.map(entry => [entry.line, entry])).values()].flatMap(({ line, old, isLost }) => {
        const start = { line, character: 0 }
        return isLost ? old.map(lens => ({ ...lens, range: { start, end: start } })) : current.get(line)!
      })
    : lenses
  if (typing && hasLost) typing.holdsBack = true
  shownLenses.set(file.path, { file, lenses: shown })
  return shown
}
