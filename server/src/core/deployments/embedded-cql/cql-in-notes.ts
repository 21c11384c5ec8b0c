/** Keyspace statements in `.sql` and `.txt` files that are not CQL scripts: notes, tutorials and cqlsh transcripts. */

import { emptyMappedText, type MappedText, mapWholeFile, sliceMappedText } from '../../source/mapped-text.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { maxSchemaSearchLength } from '../../syntax/cql/schema-candidates.ts'
import { extractKeyspaceStatement, maxStatementsPerFile } from './keyspace-statement.ts'
import { replaceInMappedText } from './placeholders.ts'

/** cqlsh prints `...` before each further line of a statement. */
const continuationPromptPattern = /^[ \t]{0,99}\.\.\. /gm
const commentStartPattern = /^[ \t]*(?:--|\/\/|#)/

export function findCqlInNotes(file: SourceFile): readonly MappedText[] {
  const prefix = sliceMappedText(mapWholeFile(file), 0, Math.min(file.text.length, maxSchemaSearchLength))
  const notes = replaceInMappedText(prefix, continuationPromptPattern, () => emptyMappedText)
  const { text } = notes
  const statements: MappedText[] = []
  let isInBlockComment = false
  let attempts = 0
  // `/*` after other text is more likely a path such as `data/*` than a comment.
  for (const { 0: match, index } of text.matchAll(/(?<!\S)\/\*|\*\/|\b(?:create|alter)[ \t]{1,9}keyspace\b/gi)) {
    if (match.length === 2) isInBlockComment = match === '/*'
    if (match.length === 2 || isInBlockComment) continue
    if (++attempts > maxStatementsPerFile) break
    const lineBefore = text.slice(text.lastIndexOf('\n', index) + 1, index)
    const statement = commentStartPattern.test(lineBefore) ? undefined : extractKeyspaceStatement(notes, index)
    if (statement) statements.push(statement)
  }
  return statements
}
