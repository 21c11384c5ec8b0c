/**
 * Texts of many files, each part kept once: a thousand hosts have the same comments. A text is put together again when
 * somebody reads it, and of the last ones that were read there is a copy.
 */
import { answersByText, recentAnswers } from '../cache/recent.ts'
import { baseName, type SourceFile } from './source-file.ts'
import { piecesOf } from './text-pieces.ts'

export interface SharedTexts {
  /** The same file; its text is not held by the object itself. */
  keep(file: SourceFile): SourceFile
}

/** Shorter ones weigh less than what would have to be remembered of their parts. */
const worthSharing = 1000
const mostWhole = 12
/** More than one host has files; names come and go. */
const mostNames = 100
/** Parts that no file has any more are forgotten together with all others: then files share from there on. */
const mostCharacters = 1_500_000

export function sharedTexts(): SharedTexts {
  /** Of the last file of each name: the next one most likely has the same, which is told sooner than by searching. */
  const before = new Map<string, readonly string[]>()
  const whole = recentAnswers(mostWhole, (pieces: readonly string[]) => pieces.join(''))
  const keepPart = answersByText(mostCharacters, part => part)
  return {
    keep(file) {
      const { text, ...others } = file
      if (text.length < worthSharing) return file
      const name = baseName(file.path)
      const last = before.get(name) ?? []
      const pieces = piecesOf(text).map((piece, i) => (last[i] === piece ? last[i] : keepPart(piece)))
      if (before.size > mostNames) before.clear()
      before.set(name, pieces)
      // Whoever reads files parses them next.
      whole.know(pieces, text)
      return {
        ...others,
        get text() {
          return whole.ask(pieces)
        },
      }
    },
  }
}
