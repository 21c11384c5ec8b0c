/** Keyspace statements in `.sql` and `.txt` files that are not CQL scripts: notes, tutorials and cqlsh transcripts. */

import { emptyMappedText, type MappedText, mapWholeFile } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isOtherDatabaseDump } from '../../syntax/cql/schema-candidates.ts'
import { extractKeyspaceStatements, maxStatementsPerFile } from './keyspace-statement.ts'
import { replaceInMappedText } from './placeholders.ts'

/** cqlsh prints `...` before each further line of a statement. */
const continuationPromptPattern = /^[ \t]*\.\.\. /gm
const commentStartPattern = /^[ \t]*(?:--|\/\/|#)/

export function findCqlInNotes(file: SourceFile): readonly MappedText[] {
  if (isOtherDatabaseDump(file.text)) return []
  const notes = replaceInMappedText(mapWholeFile(file), continuationPromptPattern, () => emptyMappedText)
  const { text } = notes
  const starts: number[] = []
  let isInBlockComment = false
  let attempts = 0
  // `/*` after other text is more likely a path such as `data/*` than a comment.
  for (const { 0: match, index } of text.matchAll(/(?<!\S)\/\*|\*\/|\b(?:create|alter)\s+keyspace\b/gi)) {
    if (match.length === 2) isInBlockComment = match === '/*'
    if (match.length === 2 || isInBlockComment) continue
    if (++attempts > maxStatementsPerFile) break
    if (!commentStartPattern.test(text.slice(text.lastIndexOf('\n', index) + 1, index))) starts.push(index)
  }
  return extractKeyspaceStatements(notes, starts)
}
