/** A setting that a YAML file has only as a comment, as the shipped cassandra.yaml has `# phi_convict_threshold: 8`. */

import { memoizeByKey } from '../cache/memoize.ts'
import { hasText } from './file-interner.ts'
import type { SourceFile } from './source-file.ts'
import type { Span } from './span.ts'
import { createSpan } from './span.ts'

export interface CommentedSetting {
  readonly key: Span
  readonly line: Span
}

/** Prose has several words after its colon. Inside an indented block, no top-level setting can take the line. */
export const findCommentedSetting = memoizeByKey((file: SourceFile, name: string): CommentedSetting | undefined => {
  if (!hasText(file, `${name}:`)) return undefined

  const { text } = file
  for (let key = text.indexOf(`${name}:`); key >= 0; key = text.indexOf(`${name}:`, key + 1)) {
    const start = key - (text[key - 1] === ' ' ? 2 : 1)
    if (text[start] !== '#' || (start > 0 && text[start - 1] !== '\n')) continue
    const end = key + text.slice(key).search(/\r?\n|$/)
    if (
      text
        .slice(key + name.length + 1, end)
        .trim()
        .includes(' ')
    )
      continue
    const next = /^[ \t]*[^\s#]/m.exec(text.slice(end))?.[0] ?? 'a'
    return /^\w/.test(next)
      ? { key: createSpan(file, key, key + name.length), line: createSpan(file, start, end) }
      : undefined
  }
  return undefined
})
