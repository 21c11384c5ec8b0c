/** Outlines of CQL files, with one part per statement. Case, whitespace and the order of options are ignored. */
import { createSpan, type Span } from '../../source/span.ts'
import { type CqlToken, tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { createLeafPart, type Outline, type OutlinePart } from './outline.ts'

export function outlineCql(files: readonly ParsedCql[]): Outline {
  return { parts: files.flatMap(listStatementParts), isOrdered: false }
}

function listStatementParts({ file, statements, dataExtents }: ParsedCql): readonly OutlinePart[] {
  const spans: Span[] = statements.map(({ span }) => span)
  for (let index = 0; index < dataExtents.length; index += 3)
    spans.push(createSpan(file, dataExtents[index + 1]!, dataExtents[index + 2]!))
  let keyspace = ''
  return spans
    .sort((a, b) => a.start - b.start)
    .flatMap(span => {
      const words = tokenizeCql(file.text, span.start, span.end)
        .map(formatToken)
        .filter(word => word !== ';')
      if (words[0] === 'use') keyspace = words[1] ?? ''
      if (words.length === 0 || words[0] === 'use' || words[0] === 'select') return []
      // The condition only decides whether an object that already exists is an error.
      if (words[0] === 'create' && words.slice(2, 5).join(' ') === 'if not exists') words.splice(2, 3)
      const nameEnd = words.findIndex(word => word === '(' || word === 'with')
      const key = words.slice(0, nameEnd < 0 ? undefined : nameEnd).join(' ')
      const isQualified = words[1] === 'keyspace' || key.includes(' . ')
      return createLeafPart(key, `${isQualified ? '' : keyspace} ${sortOptions(words)}`, span)
    })
}

function formatToken({ kind, text }: CqlToken): string {
  return kind === 'string' || kind === 'quoted-name' ? `${kind}:${text}` : text
}

/** Joins the words of a statement. The options after WITH, and the entries of their maps, are sorted. */
function sortOptions(words: readonly string[]): string {
  const start = words.indexOf('with')
  if (start < 0) return words.join(' ')
  const options = splitWords(words.slice(start + 1), 'and').map(option => {
    const open = option.indexOf('{')
    if (open < 0 || option.at(-1) !== '}') return option.join(' ')
    const entries = splitWords(option.slice(open + 1, -1), ',').map(entry =>
      entry.join(' ').replace(/ string:(\d+)$/, ' $1'),
    )
    return `${option.slice(0, open).join(' ')} {${entries.sort().join()}}`
  })
  return `${words.slice(0, start).join(' ')} with ${options.sort().join(' and ')}`
}

function splitWords(words: readonly string[], separator: string): readonly string[][] {
  const groups: string[][] = [[]]
  for (const word of words) {
    if (word === separator) groups.push([])
    else groups.at(-1)!.push(word)
  }
  return groups
}
