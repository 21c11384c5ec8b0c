/**
 * The time between a keystroke and the next pause or save. The text may be unfinished then, so other files get no new
 * diagnostics, and no line loses its code lenses. The lines that are being typed get theirs after a shorter pause.
 */

import type { Diagnostic } from 'vscode-languageserver'
import { groupBy } from '../../core/collections/group-by.ts'
import { getLineMap } from '../../core/editor/line-map.ts'
import { getLineText, offsetToPosition } from '../../core/source/line-index.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import { measureCommonEnds } from '../../core/strings/common-ends.ts'
import { canonicalizeUri } from '../protocol/uri-paths.ts'
import type { LanguageServerSession, ListedLens } from '../session/session-state.ts'

/** In milliseconds. */
export const typingPause = 1500

export const linePause = 500

interface Edit {
  readonly uri: string
  readonly before: string
  readonly text: string
}

export function recordKeystroke(
  session: LanguageServerSession,
  edit: Edit,
  { onLinePause, onPause }: { readonly onLinePause: () => void; readonly onPause: () => void },
): void {
  const { host, typing: previous } = session
  const uri = canonicalizeUri(edit.uri)
  const earlier = previous?.lines?.uri === uri ? [previous.lines.first, previous.lines.last] : []
  // Typing over a closing quote changes nothing.
  const typed = edit.before === edit.text ? earlier : findTypedLines(edit)
  const all = [...typed, ...earlier]
  const lines =
    typed.length > 0 ? { uri, first: Math.min(...all), last: Math.max(...all), holdsBack: false } : undefined
  previous?.cancelTimer()
  const cancelLine =
    lines &&
    host.schedule(linePause, () => {
      session.typing!.lines = undefined
      if (lines.holdsBack) onLinePause()
    })
  const cancelPause = host.schedule(typingPause, onPause)
  const cancelTimer = (): void => {
    cancelLine?.()
    cancelPause()
  }
  session.typing = { uris: (previous?.uris ?? new Set<string>()).add(uri), lines, cancelTimer, holdsBack: false }
}

const closedPairs: readonly string[] = ['()', '[]', '{}', '<>', "''", '""']

/** Returns the first and last line of an edit that one key can make. A fix such as 2 to 3 is none. */
function findTypedLines({ before, text }: Edit): readonly number[] {
  const { prefix: start, suffix } = measureCommonEnds(before, text)
  const kept = Math.min(suffix, before.length - start, text.length - start)
  const [removed, added] = [before, text].map(some => some.slice(start, some.length - kept).trim()) as [string, string]
  const isKey = (some: string): boolean => some.length <= 1 || closedPairs.includes(some)
  const isTyped = isKey(added) && (added === '' ? isKey(removed) : removed.length !== 1)
  return isTyped ? [start, text.length - kept].map(offset => offsetToPosition({ path: '', text }, offset).line) : []
}
/** Leaves out the diagnostics that are new in the lines that are being typed, or in a file that is not edited. */
export function holdBack(
  { typing }: LanguageServerSession,
  uri: string,
  diagnostics: readonly Diagnostic[],
  shown: readonly Diagnostic[] = [],
): readonly Diagnostic[] {
  if (!typing) return diagnostics
  const lines = typing.lines?.uri === canonicalizeUri(uri) ? typing.lines : undefined
  if (!lines && typing.uris.has(canonicalizeUri(uri))) return diagnostics
  const getKey = ({ code, range }: Diagnostic): string => `${code} ${range.start.line}`
  const known = new Set(shown.map(getKey))
  // Enter moves a diagnostic to another line.
  const isUntouched = ({ range, message }: Diagnostic): boolean =>
    !!lines &&
    (range.end.line < lines.first ||
      range.start.line > lines.last ||
      shown.some(old => old.message === message && Math.abs(old.range.start.line - range.start.line) === 1))
  const kept = diagnostics.filter(diagnostic => known.has(getKey(diagnostic)) || isUntouched(diagnostic))
  const holder = lines ?? typing
  holder.holdsBack ||= kept.length < diagnostics.length
  return kept
}

const getLine = ({ range }: ListedLens): number => range.start.line

/** Returns the lenses to show: while the user types, a line that has lost some gets its earlier ones. */
export function keepLenses(
  { typing, shownLenses }: LanguageServerSession,
  uri: string,
  file: SourceFile,
  lenses: readonly ListedLens[],
): readonly ListedLens[] {
  const earlier = typing && shownLenses.get(uri)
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
  shownLenses.set(uri, { file, lenses: shown })
  return shown
}
