/**
 * Finds the statements that the splitter cannot see, because no `;` ends the text before them. They follow a `cqlsh>`
 * prompt, pasted output, a line of prose, or a statement without its `;`.
 */

import { memoize } from '../../cache/memoize.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { cqlshPrompt } from '../../strings/cqlsh-prompt.ts'
import { tokenizeCql } from './lexer.ts'
import type { CqlStatement, ParsedCql } from './syntax-tree.ts'

const displayCommand = 'desc|show|list|help|expand|paging|tracing|exit|quit'
const statementStarts = [
  String.raw`(?:create|alter|drop)\s+(?:keyspace|table|columnfamily|type|index|custom|materialized|role|user|function|aggregate|or)\b`,
  String.raw`insert\s+into\b`,
  String.raw`update\s+[\w."]+\s+(?:set|using)\b`,
  String.raw`(?:select|delete)\s+(?:[*"]|from\b|distinct\b|json\b|\w+\s*(?:[,([]|\s(?:from|as)\b))`,
  String.raw`(?:truncate|use|consistency|serial[ \t]+consistency)[ \t]+(?:table[ \t]+)?[\w."]+[ \t]*(?:;|$)`,
]
const statementLinePattern = new RegExp(
  String.raw`^([ \t]*)(?:${cqlshPrompt}(?!${displayCommand})\w|${statementStarts.join('|')})`,
  'gim',
)
const promptLinePattern = new RegExp(String.raw`^[ \t]*${cqlshPrompt}\w`, 'm')

export const hasCqlshPrompt = (text: string): boolean => promptLinePattern.test(text)

/** Returns the text from the first hidden statement to the end of the one that hides it. */
export const findHiddenStatement = memoize(({ kind, span }: Pick<CqlStatement, 'kind' | 'span'>): Span | undefined => {
  const { file, start, end } = span
  const text = file.text.slice(start, end)
  // A batch has statements inside, and GRANT and REVOKE name them.
  if (kind === 'cqlsh' || /^(?:begin|grant|revoke|list)\b/i.test(text)) return undefined
  let offsets = Array.from(text.matchAll(statementLinePattern), match => start + match.index + match[1]!.length)
  // Prose and output have stray quotes, so their tokens mean nothing.
  if (kind !== 'broken') offsets = offsets.filter(offset => offset > start)
  if (kind !== 'broken' && offsets.length > 0) {
    const tokens = tokenizeCql(file.text, start, end)
    const query = kind === 'create-view' ? tokens.find(token => token.text === 'select') : undefined
    const starts = new Set(tokens.flatMap(token => (token === query ? [] : token.start)))
    offsets = offsets.filter(offset => starts.has(offset))
  }
  return offsets.length > 0 ? createSpan(file, offsets[0]!, end) : undefined
})

export const listHiddenStatements = memoize(({ file, statements, dataExtents }: ParsedCql): readonly Span[] => {
  const hidden = statements.flatMap(statement => findHiddenStatement(statement) ?? [])
  let lineEnd = 0
  for (let i = 0; i < dataExtents.length; i += 3) {
    const [start, end] = [dataExtents[i + 1]!, dataExtents[i + 2]!]
    if (lineEnd < start) lineEnd = file.text.indexOf('\n', start) >>> 0
    // Most statements of a dump have one line.
    const span = lineEnd < end && findHiddenStatement({ kind: 'other', span: createSpan(file, start, end) })
    if (span) hidden.push(span)
  }
  return hidden
})
