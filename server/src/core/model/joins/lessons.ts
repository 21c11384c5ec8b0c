/** Recognizes CQL that is written for a reader, who pastes one statement at a time. Some are meant to fail. */

import { baseName, type SourceFile } from '../../source/source-file.ts'
import { isDocumentation } from '../../syntax/cql/script-mentions.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { isTrackedMigration } from '../keyspace/schema-scripts.ts'

const instructionPattern = /\bpast(?:e|ing)\b|\bone (?:\w{1,20} )?at a time\b|\bone by one\b/i
const lessonPathPattern =
  /(?<![a-z])(?:lesson|tutorial|exercise|workshop|homework|assignment|practice|walkthrough|cheat-?sheet|scratch|notes)/i

/** An instruction to paste it is enough. Otherwise it takes two signs, because a schema can have any one by mistake. */
export function isLesson(script: ParsedCql, files: readonly SourceFile[]): boolean {
  const { path, text } = script.file
  if (isTrackedMigration(path)) return false
  const instructions = [
    ...(text.match(/^(?:#|--|\/\/).*/gm) ?? []),
    ...files.flatMap(file =>
      isDocumentation(file.path) ? file.text.split('\n').filter(line => line.includes(baseName(path))) : [],
    ),
  ]
  if (instructions.some(line => instructionPattern.test(line))) return true
  return [lessonPathPattern.test(path), hasTextForReaders(script), explores(script)].filter(Boolean).length > 1
}

/** Headings, prompts, prose and pasted results would all stop `cqlsh -f`. */
function hasTextForReaders({ file, statements }: ParsedCql): boolean {
  return /^(?:#|cqlsh[:>]|```)/m.test(file.text) || statements.some(({ kind }) => kind === 'broken')
}

/**
 * Checks for statements that only make sense to someone who watches: showing data, or dropping what was just created.
 */
function explores({ file, statements }: ParsedCql): boolean {
  const created = new Set<string | undefined>()
  for (const statement of statements) {
    if (statement.kind === 'create-table') created.add(statement.name?.text)
    if (statement.kind === 'drop-table' && created.has(statement.name?.text)) return true
  }
  return /^(?:cqlsh\S{0,60} )?(?:select|desc|describe)\s/im.test(file.text) && statements.length > 0
}
