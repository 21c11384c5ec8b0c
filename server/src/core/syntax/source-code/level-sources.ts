/**
 * Finds the environment variable behind a consistency level that code converts by itself, as in
 * `getattr(ConsistencyLevel, os.getenv("LEVEL", "QUORUM").upper())`.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { type Code, createCode, findLastGroup, joinTokens, listItems, type TokenRange } from './call-arguments.ts'
import { findAssignment, resolveValue } from './constants.ts'
import { detectProgrammingLanguage } from './languages.ts'
import { readLevelName } from './level-names.ts'
import { tokenizeSourceCode } from './source-lexer.ts'

export interface LevelSource {
  readonly variable?: string | undefined
  /** The default of the variable, as CQL spells it. */
  readonly level?: string | undefined
  /** Set instead if another file has the value: `read_consistency` for `settings.read_consistency`. */
  readonly name?: string
}

const caseChangePattern = /\.(?:upper|lower|strip|trim|to(?:Upper|Lower)Case)$/
const conversionPattern = /consistenc|level|^strings\.To/i
const maxConversions = 4

export function findLevelSource(code: Code, range: TokenRange, depth = 0): LevelSource | undefined {
  const value = resolveValue(code, range)
  if (value.variable !== undefined) return { variable: value.variable, level: readLevelName(code, value) }
  const open = findLastGroup(code, value)
  if (open === undefined) {
    const name = /^(?:settings|config|conf|cfg)\.(\w{1,99})$/i.exec(joinTokens(code, value))?.[1]
    return name === undefined ? undefined : { name }
  }
  const argument = depth < maxConversions ? findConverted(code, value.first, open) : undefined
  return argument && findLevelSource(code, argument, depth + 1)
}

function findConverted(code: Code, first: number, open: number): TokenRange | undefined {
  const callee = joinTokens(code, { first, end: open })
  if (caseChangePattern.test(callee)) return { first, end: open - 2 }
  const items = listItems(code, open)
  if (callee === 'getattr') return items[1]
  const isPath = /^[\w.]{1,99}$/.test(joinTokens(code, { first, end: open }, ' ').replaceAll(' . ', '.'))
  const isConversion = isPath && conversionPattern.test(callee)
  return isConversion && (items.length === 1 || callee.endsWith('.get')) ? items[0] : undefined
}

/** Lists where each value comes from that a file assigns to a name. An entry is undefined if that is no variable. */
export function listAssignedSources(file: SourceFile, name: string): readonly (LevelSource | undefined)[] {
  const language = file.text.includes(name) ? detectProgrammingLanguage(file.path) : undefined
  if (!language) return []
  const code = createCode(file.text, tokenizeSourceCode(file.text, language))
  return code.tokens
    .flatMap(({ text }, index) => (text === name && findAssignment(code, index)) || [])
    .map(value => findLevelSource(code, value))
    .filter(source => source?.name !== name)
}
