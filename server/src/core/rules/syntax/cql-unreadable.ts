/** Statements about keyspaces and tables that are not CQL to the server. */

import { statementIn } from '../../model/thing.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { consistencyClauses } from '../../syntax/cql/consistency.ts'
import type { CqlStatement } from '../../syntax/cql/file.ts'
import { judgeSyntax, type SyntaxVerdict } from '../../validation/cql/grammar/statement.ts'
import { type Fix, rule } from '../rule.ts'

type Refused = Extract<SyntaxVerdict, { accepted: false }>

export default rule({
  id: 'syntax/cql-unreadable',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'CQL statement that the parser refuses',
  why: 'The server answers with a syntax error and changes nothing. In a schema script everything after it is missing too, or runs against a keyspace that is not there.',
  remedy:
    'Write the statement by the grammar: map keys and texts in single quotes, a comma between entries and none after the last, WITH before the first property, AND before the next.',
  sources: [
    'asked of the jars of 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Apache Cassandra documentation: CQL, data definition',
  ],
  bad: `
#- schema.cql
CREATE KEYSPACE shop
  WITH replication = {'class': 'NetworkTopologyStrategy', dc1: 3};
--                                                        ^^^ 💡 error[syntax/cql-unreadable]: single quotes
CREATE KEYSPACE carts
  WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3,};
--                                                                ^ 💡 error[syntax/cql-unreadable]: comma
CREATE KEYSPACE logs replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                   ^^^^^^^^^^^ 💡 error[syntax/cql-unreadable]: WITH
`,
  good: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  *check({ parsed, release }) {
    if (parsed.kind !== 'cql') return
    for (const statement of parsed.statements) {
      const verdict = judgeSyntax(statement, release.line)
      if (verdict.accepted !== false) continue
      if (/keyspace/.test(statement.kind) && verdict.reason !== 'grammar') continue
      if (!release.candidates.every(line => judgeSyntax(statement, line).accepted === false)) continue
      if (consistencyClauses(parsed.file.text, statement.span.start, statement.span.end).length > 0) continue
      const { text } = parsed.file
      const shown = verdict.start === verdict.end ? 'its end' : `\`${shorten(text.slice(verdict.start, verdict.end))}\``
      const at = placeOf(statement, verdict)
      const only = release.candidates.length === 1 ? ` ${release.line}` : ''
      yield {
        at,
        message: `Cassandra${only} rejects this statement at ${shown}: expected ${verdict.expected}.`,
        about: [statementIn(parsed, nameOfStatement(statement))],
        fixes: () => fixesOf(statement, verdict, at),
      }
    }
  },
})

/** Its first words: what it makes or changes. */
function nameOfStatement({ span }: CqlStatement): string {
  const words = span.file.text.slice(span.start, Math.min(span.end, span.start + 200)).split(/[\s(]+/)
  const plain = words.findIndex(word => !/^[\w."]{1,48}$/.test(word))
  return words.slice(0, plain < 0 ? 4 : Math.min(plain, 4)).join(' ')
}

function shorten(token: string): string {
  const line = token.split(/[\r\n]/)[0]!
  return line.length > 40 ? `${line.slice(0, 39)}…` : line
}

/** The token; where the statement ends too early, its last character. */
function placeOf(statement: CqlStatement, verdict: Refused): Span {
  const { file, start, end } = statement.span
  if (verdict.start < verdict.end && verdict.end <= end) return spanOf(file, verdict.start, verdict.end)
  let last = end
  while (last > start + 1 && /\s/.test(file.text[last - 1]!)) last--
  return spanOf(file, Math.max(start, last - 1), last)
}

function fixesOf(statement: CqlStatement, verdict: Refused, at: Span): readonly Fix[] {
  const { text } = at.file
  const token = text.slice(at.start, at.end)
  const isAtEnd = verdict.start === verdict.end
  if (/in single quotes, '/.test(verdict.expected)) {
    if (!/^\s*[:,}]/.test(text.slice(at.end, at.end + 50))) return []
    const newText = inSingleQuotes(token)
    return [withRestOfMap(statement, `Write ${newText}`, { at, newText })]
  }
  if (verdict.expected.startsWith('no comma'))
    return [{ title: 'Remove the comma', safe: true, edits: [{ at, newText: '' }] }]
  if (token.startsWith('#'))
    return [{ title: 'Write --', safe: true, edits: [{ at: spanOf(at.file, at.start, at.start + 1), newText: '--' }] }]
  const before = spanOf(at.file, at.start, at.start)
  if (verdict.expected === '`WITH`' && !isAtEnd && /^\w/.test(token))
    return [{ title: 'Insert WITH', safe: false, edits: [{ at: before, newText: 'WITH ' }] }]
  if (verdict.expected.startsWith('`:`') && token === '=')
    return [withRestOfMap(statement, 'Write a colon', { at, newText: ':' })]
  if (verdict.expected === '`,` or `}`') return insideOfMap(statement, verdict, at)
  if (/reserved word/.test(verdict.expected) && /^\w+$/.test(token))
    return [
      { title: `Write "${token.toLowerCase()}"`, safe: false, edits: [{ at, newText: `"${token.toLowerCase()}"` }] },
    ]
  if (verdict.expected === '`KEYSPACE`' && /^(?:create|alter|drop)$/i.test(token)) {
    const object = /^\w+\s+(\w+)/.exec(text.slice(at.start, statement.span.end))
    if (!object) return []
    const end = at.start + object[0].length
    return [
      {
        title: 'Write KEYSPACE',
        safe: true,
        edits: [{ at: spanOf(at.file, end - object[1]!.length, end), newText: 'KEYSPACE' }],
      },
    ]
  }
  return []
}

/** Another entry wants a comma; where the map ends without its brace, nothing but the brace is missing. */
function insideOfMap(statement: CqlStatement, verdict: Refused, at: Span): readonly Fix[] {
  const { text } = at.file
  const isCutOff = verdict.start === verdict.end
  if (isCutOff || /^(?:;|and\b)/i.test(text.slice(at.start, at.start + 4))) {
    const end = isCutOff && text[at.start] !== ';' ? at.end : at.start
    const brace = isCutOff || text[at.start] === ';' ? '}' : '} '
    return [{ title: 'Insert }', safe: false, edits: [{ at: spanOf(at.file, end, end), newText: brace }] }]
  }
  const isEntry = /^(?:'[^']*'|\w+)\s*:/.test(text.slice(at.start, at.start + 200))
  if (!isEntry) return []
  return [withRestOfMap(statement, 'Insert a comma', { at: spanOf(at.file, at.start, at.start), newText: ', ' })]
}

/** The parser tells of the first slip in a map alone: its fix mends the keys, colons and commas behind it too. */
function withRestOfMap(statement: CqlStatement, title: string, first: TextEdit): Fix {
  const { file } = first.at
  const tokens = 'tree' in statement ? statement.tree.tokens.filter(({ start }) => start >= first.at.start) : []
  const signs = tokens.map(({ kind, text }) => (kind === 'symbol' ? text.replace('=', ':') : '_'))
  const edits = [first]
  // Entry by entry, from the first value on: a value, perhaps a comma, a key, a colon.
  for (let value = signs.slice(0, 2).indexOf(':') + 1; signs[value] === '_'; ) {
    const at = value + (signs[value + 1] === ',' ? 2 : 1)
    if (signs[at] !== '_' || signs[at + 1] !== ':') break
    const [key, colon] = [tokens[at]!, tokens[at + 1]!]
    const written = file.text.slice(key.start, key.end)
    const right =
      (at === value + 1 ? ', ' : '') +
      (key.kind === 'word' || key.kind === 'quoted-name' ? inSingleQuotes(written) : written)
    if (right !== written) edits.push({ at: spanOf(file, key.start, key.end), newText: right })
    if (colon.text !== ':') edits.push({ at: spanOf(file, colon.start, colon.end), newText: ':' })
    value = at + 2
  }
  return { title: edits.length === 1 ? title : `${title}, and mend the entries behind`, safe: true, edits }
}

const inSingleQuotes = (token: string) => `'${token.replace(/^"|"$/g, '').replaceAll('""', '"').replaceAll("'", "''")}'`
