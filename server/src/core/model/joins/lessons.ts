/** Recognizes CQL that is written for a reader, who pastes one statement at a time. Some are meant to fail. */

import { stripCqlCommentsAndStrings } from '../../syntax/cql/detection.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

const lessonPathPattern =
  /(?<![a-z])(?:lesson|tutorial|exercise|workshop|homework|assignment|practice|walkthrough|cheat-?sheet|scratch|notes)/i

/** It takes two signs, because a schema can have any one by mistake. What a comment says is no sign. */
export function isLesson({ file, statements }: ParsedCql): boolean {
  const script = { text: stripCqlCommentsAndStrings(file.text), statements }
  return [lessonPathPattern.test(file.path), hasTextForReaders(script), explores(script)].filter(Boolean).length > 1
}

type Script = Pick<ParsedCql, 'statements'> & { readonly text: string }

/** Headings, prompts, prose and pasted results would all stop `cqlsh -f`. */
function hasTextForReaders({ text, statements }: Script): boolean {
  return /^(?:#|cqlsh[:>]|```)/m.test(text) || statements.some(({ kind }) => kind === 'broken')
}

/**
 * Checks for statements that only make sense to someone who watches: showing data, or dropping what was just created.
 */
function explores({ text, statements }: Script): boolean {
  const created = new Set<string | undefined>()
  for (const statement of statements) {
    if (statement.kind === 'create-table') created.add(statement.name?.text)
    if (statement.kind === 'drop-table' && created.has(statement.name?.text)) return true
  }
  return /^(?:cqlsh\S{0,60} )?(?:select|desc|describe)\s/im.test(text) && statements.length > 0
}
