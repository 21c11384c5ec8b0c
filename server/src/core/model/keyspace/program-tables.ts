/** The tables that a program creates itself. Unless it repeats a script's definition, the script may be outdated. */
import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { classifySourceCodeFile } from '../../syntax/source-code/source-role.ts'

export interface ProgramTable {
  /** The text after CREATE TABLE. */
  readonly text: string
  readonly columns: string | undefined
}

/** A longer definition counts as a different one, so the queries on its table are not checked. */
const maxDefinitionLength = 5000

/** Returns the words and brackets of the first list in a text, without comments and the quotes of a program. */
export function summarizeColumnList(text: string): string | undefined {
  const words: string[] = []
  let depth = 0
  for (const [word] of text.slice(0, maxDefinitionLength).matchAll(/--.*|\/\/.*|\\[nrt]|\w+|[(),{%$]/g)) {
    if (word === '(') depth++
    if (depth > 0 && !/^[-/\\]/.test(word)) words.push(word.toLowerCase())
    if (word === ')' && --depth === 0) return words.join(' ')
  }
  return undefined
}

/** A test creates its tables in a cluster of its own. */
export const listProgramTables = memoize((file: SourceFile): readonly ProgramTable[] => {
  if (!findDriverUse(file) || classifySourceCodeFile(file, '') === 'test') return []
  return [...file.text.matchAll(/\bcreate\s{1,99}table\s/gi)].map(({ index, 0: keywords }) => {
    const text = file.text.slice(index + keywords.length, index + maxDefinitionLength)
    return { text, columns: summarizeColumnList(text) }
  })
})
