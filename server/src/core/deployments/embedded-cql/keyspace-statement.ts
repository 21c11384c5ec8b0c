/**
 * Extracts one CREATE or ALTER KEYSPACE statement from surrounding text. The statement ends with its last property,
 * with or without a semicolon, so that nothing that follows it is parsed or shown.
 */

import { inputLimits } from '../../source/limits.ts'
import {
  concatMappedText,
  createComputedMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import { isCqlSymbol, isCqlWord } from '../../syntax/cql/cursor.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'

/** Enough for a hundred datacenters. More text is tokenized only if this much has no `;`. */
const usualLength = 4000
/** `CREATE KEYSPACE IF NOT EXISTS name WITH`, where the name may consist of several tokens. More words are prose. */
const maxHeaderTokens = 14
export const maxStatementsPerFile = inputLimits.embeddedStatements.max

/**
 * Extracts the statements at `starts` that set the replication of a keyspace. A replication map that is incomplete, as
 * when a loop appends the datacenters, becomes a placeholder.
 */
export function extractKeyspaceStatements(source: MappedText, starts: readonly number[]): readonly MappedText[] {
  return starts.flatMap((start, index) => {
    // No statement reaches far into the next one, which keeps the work linear.
    const lastEnd = Math.min(source.text.length, (starts[index + 1] ?? source.text.length) + usualLength)
    for (let length = usualLength; ; length *= 4) {
      const text = sliceMappedText(source, start, Math.min(lastEnd, start + length))
      const tokens = tokenizeCql(text.text, 0, text.text.length)
      if (start + length >= lastEnd || tokens.some(token => isCqlSymbol(token, ';')))
        return extractStatement(text, tokens) ?? []
    }
  })
}

function extractStatement(text: MappedText, tokens: readonly CqlToken[]): MappedText | undefined {
  const withIndex = tokens
    .slice(0, maxHeaderTokens)
    .findIndex(token => isCqlWord(token, 'with') || isCqlSymbol(token, ';'))
  if (!isCqlWord(tokens[1], 'keyspace') || !isCqlWord(tokens[withIndex], 'with') || withIndex < 3) return undefined
  let end = 0
  let hasReplication = false
  for (let i = withIndex; isCqlWord(tokens[i], 'with', 'and') && isCqlSymbol(tokens[i + 2], '='); ) {
    const isReplication = isCqlWord(tokens[i + 1], 'replication')
    const last = findValueEnd(tokens, i + 3, isReplication)
    if (last === undefined && isReplication) return appendUnknownValue(sliceMappedText(text, 0, tokens[i + 2]!.end))
    if (last === undefined) break
    hasReplication ||= isReplication
    end = tokens[last]!.end
    i = last + 1
  }
  return hasReplication ? sliceMappedText(text, 0, end) : undefined
}

/** Returns the index of the last token of a property value, or undefined if the value is incomplete. */
function findValueEnd(tokens: readonly CqlToken[], first: number, mustBeMap: boolean): number | undefined {
  const token = tokens[first]
  if (!token || token.kind === 'refused') return undefined
  if (token.kind === 'placeholder') return first
  if (!isCqlSymbol(token, '{')) return mustBeMap || token.kind === 'symbol' ? undefined : first
  for (let i = first + 1; i < tokens.length; i++) {
    if (isCqlSymbol(tokens[i], '}')) return i
    if (tokens[i]!.kind === 'refused' || isCqlSymbol(tokens[i], ';') || isCqlSymbol(tokens[i], '{')) break
  }
  return undefined
}

function appendUnknownValue(beginning: MappedText): MappedText {
  const equalsSign = findMappedSpan(sliceMappedText(beginning, beginning.text.length - 1))!
  return concatMappedText([beginning, createComputedMappedText(` \${value}`, equalsSign)])
}
