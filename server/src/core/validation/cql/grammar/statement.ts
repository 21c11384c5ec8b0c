/**
 * The grammar of keyspace and table statements as the parser of each release has it: whether a statement is taken, else
 * at which token it is refused. Judged are CREATE, ALTER and DROP of KEYSPACE, SCHEMA, TABLE and COLUMNFAMILY, and USE.
 * Semantic reasons that the parser itself raises (a property twice, a bind variable, `frozen<int>`) count as syntax, as
 * they do there.
 */
import { memoByKey } from '../../../cache/memo.ts'
import { definedObjects, grammarHas } from '../../../catalog/cql-grammar-changes.ts'
import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import { holdsPlaceholder } from '../../../source/placeholder.ts'
import { nearestName } from '../../../strings/nearest-name.ts'
import { isSymbol, isWord, peek, takeSymbol, takeTwoWords, takeWord } from '../../../syntax/cql/cursor.ts'
import type { CqlStatement } from '../../../syntax/cql/file.ts'
import type { CqlToken } from '../../../syntax/cql/lexer.ts'
import { type CqlTokenTree, tokenTree } from '../../../syntax/cql/token-tree.ts'
import { comparatorType } from './column-types.ts'
import { type ColumnRegister, columnConstraints, columnDefinitions, columnMask, columnWithType } from './columns.ts'
import {
  andSeparated,
  commaSeparated,
  consumed,
  expectColumn,
  expectName,
  expectSymbol,
  expectTable,
  expectWord,
  fail,
  type GrammarCursor,
} from './expectations.ts'
import { properties, property } from './properties.ts'

export type SyntaxVerdict =
  | { readonly accepted: true }
  /** A template's placeholder stands in it, or it is none of the statements that are judged. */
  | { readonly accepted: undefined }
  | {
      readonly accepted: false
      /** `duplicate-property`, `duplicate-key`: also a matter of meaning; anything else is `grammar`. */
      readonly reason: 'grammar' | 'duplicate-property' | 'duplicate-key'
      /** Offsets of the token at which it is refused; empty at the end of the statement. */
      readonly start: number
      readonly end: number
      /** What would be taken there, in words. */
      readonly expected: string
    }

const unjudged: SyntaxVerdict = { accepted: undefined }

/** Judges a statement of a file. */
export const judgeSyntax = memoByKey(
  (statement: CqlStatement, line: ReleaseLine): SyntaxVerdict =>
    'tree' in statement ? judgeTree(statement.span.file.text, statement.tree, line) : judgeUnread(statement),
)

/** Statements without a tree are not judged, but for two slips that no other statement explains. */
function judgeUnread(statement: CqlStatement): SyntaxVerdict {
  const { file, start, end } = statement.span
  const text = file.text.slice(start, Math.min(end, start + 1000))
  if (holdsPlaceholder(text)) return unjudged
  if (statement.kind === 'broken') return judgeRemainder(text, file.text.slice(statement.from, start), start)
  return statement.kind === 'other' ? judgeObject(text, start) : unjudged
}

/**
 * What stands behind a `;` on the same line and begins no statement: the `;` was typed too early. Other text without a
 * statement may be anything, prose among it.
 */
function judgeRemainder(text: string, before: string, start: number): SyntaxVerdict {
  const word = /^[A-Za-z]\w*/.exec(text)?.[0]
  if (word === undefined || start === before.length || !/^[ \t;]*$/.test(before)) return unjudged
  return { accepted: false, reason: 'grammar', start, end: start + word.length, expected: 'no `;` before it' }
}

/** `CREATE TABEL`: a word that is nearly the one for a keyspace or table. Shorter ones would be found in prose. */
function judgeObject(text: string, start: number): SyntaxVerdict {
  const [verbAndBlanks, word] = /^(?:create|alter|drop)\s+(?=([a-z]\w*))/i.exec(text) ?? []
  if (word === undefined || definedObjects.has(word.toLowerCase())) return unjudged
  const meant = nearestName(word, ['table', 'keyspace', 'columnfamily'])
  if (meant === undefined) return unjudged
  const at = start + verbAndBlanks!.length
  return {
    accepted: false,
    reason: 'grammar',
    start: at,
    end: at + word.length,
    expected: `\`${meant.toUpperCase()}\``,
  }
}

/** Judges a text that holds one statement, as the server does: comments before it, `;` after it. */
export function judgeCqlText(text: string, line: ReleaseLine): SyntaxVerdict {
  return judgeTree(text, tokenTree(text, { from: 0, start: 0, end: text.length }), line)
}

function judgeTree(text: string, { tokens, end }: CqlTokenTree, line: ReleaseLine): SyntaxVerdict {
  if (tokens.some(token => token.kind === 'placeholder')) return unjudged
  const lexical = tokens.find(token => token.kind === 'refused')
  const readable = lexical ? tokens.filter(token => token.kind !== 'refused' || token.end >= end) : tokens
  const cursor: GrammarCursor = { text, tokens: readable, at: 0, line, end, problem: undefined, depth: 0 }
  const taken = statement(cursor)
  if (taken === undefined) return unjudged
  if (taken && !cursor.problem) {
    while (takeSymbol(cursor, ';'));
    if (peek(cursor)) fail(cursor, 'the end of the statement; a `;` is missing')
  }
  const problem = cursor.problem
  if (lexical && (!problem || lexical.start <= problem.start))
    return {
      accepted: false,
      reason: 'grammar',
      start: lexical.start,
      end: lexical.end,
      expected: lexicalWords(lexical),
    }
  return problem ? { accepted: false, ...problem } : { accepted: true }
}

function lexicalWords(token: CqlToken): string {
  if (token.text === "'" || token.text === '"' || token.text === '$$') return `a closing \`${token.text}\``
  if (token.text === '--' || token.text === '//') return 'a line break after the comment'
  if (token.text === '/*') return 'a closing `*/`'
  if (token.text === '*/') return 'no comment inside of a comment'
  if (token.text === '#') return 'a comment that begins with `--`, `//` or `/*`'
  return 'no such character outside quotes'
}

/** True: taken so far; false: refused; undefined: none of the statements that are judged. */
function statement(cursor: GrammarCursor): boolean | undefined {
  const verb = peek(cursor)
  const object = peek(cursor, 1)
  if (takeWord(cursor, 'use')) return expectKeyspace(cursor)
  if (!verb || !isWord(verb, 'create', 'alter', 'drop') || object?.kind !== 'word') return undefined
  cursor.at++
  switch (object.text) {
    case 'schema':
      if (!grammarHas('schema-for-keyspace', cursor.line)) return fail(cursor, '`KEYSPACE`')
      return consumed(cursor) && aboutKeyspace(cursor, verb.text)
    case 'keyspace':
      return consumed(cursor) && aboutKeyspace(cursor, verb.text)
    case 'table':
    case 'columnfamily':
      return consumed(cursor) && aboutTable(cursor, verb.text)
    case 'keyspaces':
    case 'schemas':
      return fail(cursor, '`KEYSPACE`')
    case 'tables':
    case 'columnfamilies':
      return fail(cursor, '`TABLE`')
    default:
      return undefined
  }
}

function aboutKeyspace(cursor: GrammarCursor, verb: string): boolean {
  if (verb === 'drop') return ifExists(cursor, true) && expectKeyspace(cursor)
  const condition = verb === 'create' ? ifNotExists(cursor) : ifExists(cursor, hasIfExists(cursor))
  return condition && expectKeyspace(cursor) && expectWord(cursor, 'with') && properties(cursor)
}

function aboutTable(cursor: GrammarCursor, verb: string): boolean {
  if (verb === 'create') return createTable(cursor)
  return verb === 'alter' ? alterTable(cursor) : ifExists(cursor, true) && expectTable(cursor)
}

function expectKeyspace(cursor: GrammarCursor): boolean {
  return expectName(cursor, 'the name of a keyspace')
}

function ifNotExists(cursor: GrammarCursor): boolean {
  return !takeWord(cursor, 'if') || (expectWord(cursor, 'not') && expectWord(cursor, 'exists'))
}

function ifExists(cursor: GrammarCursor, isThere: boolean): boolean {
  if (!isWord(peek(cursor), 'if')) return true
  if (!isThere) return fail(cursor, 'a name; `IF EXISTS` came with Cassandra 4.1')
  cursor.at++
  return expectWord(cursor, 'exists')
}

/** Whether ALTER and what it does may be conditional in this release. */
function hasIfExists(cursor: GrammarCursor): boolean {
  return grammarHas('alter-if-exists', cursor.line)
}

function createTable(cursor: GrammarCursor): boolean {
  if (!ifNotExists(cursor) || !expectTable(cursor)) return false
  if (grammarHas('create-table-like', cursor.line) && takeWord(cursor, 'like')) {
    if (!expectTable(cursor)) return false
    return !takeWord(cursor, 'with') || likeProperties(cursor)
  }
  const register: ColumnRegister = { columns: new Set(), orders: new Set(), hasPrimaryKey: false }
  if (!expectSymbol(cursor, '(') || !columnDefinitions(cursor, register)) return false
  return !takeWord(cursor, 'with') || tableProperties(cursor, register)
}

function likeProperties(cursor: GrammarCursor): boolean {
  const seen = new Set<string>()
  return andSeparated(cursor, () => {
    const copies = isWord(peek(cursor), 'indexes', 'comments') && !isSymbol(peek(cursor, 1), '=')
    if (copies) return consumed(cursor)
    return takeTwoWords(cursor, 'security', 'labels') || property(cursor, seen)
  })
}

function tableProperties(cursor: GrammarCursor, register: ColumnRegister): boolean {
  const seen = new Set<string>()
  return andSeparated(cursor, () => {
    if (takeTwoWords(cursor, 'compact', 'storage')) return true
    if (!takeTwoWords(cursor, 'clustering', 'order')) return property(cursor, seen)
    return expectWord(cursor, 'by') && expectSymbol(cursor, '(') && clusteringOrder(cursor, register)
  })
}

/** After the opening parenthesis. */
function clusteringOrder(cursor: GrammarCursor, register: ColumnRegister): boolean {
  return commaSeparated(cursor, ')', () => {
    const column = peek(cursor)
    if (!expectColumn(cursor)) return false
    if (!takeWord(cursor, 'asc', 'desc')) return fail(cursor, '`ASC` or `DESC`')
    if (column && grammarHas('refuses-repeated-columns', cursor.line)) {
      if (register.orders.has(column.text)) return fail(cursor, `\`${column.text}\` once`, column)
      register.orders.add(column.text)
    }
    return true
  })
}

function alterTable(cursor: GrammarCursor): boolean {
  if (!ifExists(cursor, hasIfExists(cursor)) || !expectTable(cursor)) return false
  if (takeWord(cursor, 'with')) return properties(cursor)
  if (takeWord(cursor, 'alter')) return alterColumn(cursor)
  if (takeWord(cursor, 'add')) return addColumns(cursor)
  if (takeWord(cursor, 'drop')) return dropColumns(cursor)
  if (takeWord(cursor, 'rename')) return renameColumns(cursor)
  return fail(cursor, '`WITH`, `ADD`, `DROP`, `RENAME` or `ALTER`')
}

function alteredColumn(cursor: GrammarCursor): boolean {
  if (peek(cursor)?.kind === 'empty-quoted-name' && grammarHas('altering-the-empty-column', cursor.line))
    return consumed(cursor)
  return expectColumn(cursor)
}

function alterColumn(cursor: GrammarCursor): boolean {
  const masks = grammarHas('masked-column', cursor.line)
  const checks = grammarHas('check-constraint', cursor.line)
  const conditional = masks && takeWord(cursor, 'if')
  if (conditional && !expectWord(cursor, 'exists')) return false
  const column = peek(cursor)
  if (!alteredColumn(cursor)) return false
  if (!conditional && takeWord(cursor, 'type')) return comparatorType(cursor)
  if (masks && isWord(peek(cursor), 'masked')) return columnMask(cursor)
  if (masks && takeWord(cursor, 'drop')) return (checks && takeWord(cursor, 'check')) || expectWord(cursor, 'masked')
  if (checks && isWord(peek(cursor), 'check')) return columnConstraints(cursor, column!.text)
  return fail(cursor, masks ? '`TYPE`, `MASKED` or `DROP MASKED`' : '`TYPE`')
}

/** `(x, y)` or one alone. */
function oneOrSeveral(cursor: GrammarCursor, part: (cursor: GrammarCursor) => boolean): boolean {
  return takeSymbol(cursor, '(') ? commaSeparated(cursor, ')', part) : part(cursor)
}

function addColumns(cursor: GrammarCursor): boolean {
  return (!hasIfExists(cursor) || ifNotExists(cursor)) && oneOrSeveral(cursor, columnWithType)
}

function dropColumns(cursor: GrammarCursor): boolean {
  if (takeTwoWords(cursor, 'compact', 'storage')) return true
  if (!ifExists(cursor, hasIfExists(cursor)) || !oneOrSeveral(cursor, expectColumn)) return false
  if (!takeWord(cursor, 'using')) return true
  if (!expectWord(cursor, 'timestamp')) return false
  const time = peek(cursor)
  if (time?.kind !== 'integer') return fail(cursor, 'a whole number')
  const value = BigInt(time.text)
  if (value > 9223372036854775807n || value < -9223372036854775808n) return fail(cursor, 'a number of 64 bits')
  return consumed(cursor)
}

function renameColumns(cursor: GrammarCursor): boolean {
  if (!ifExists(cursor, hasIfExists(cursor))) return false
  return andSeparated(cursor, () => expectColumn(cursor) && expectWord(cursor, 'to') && expectColumn(cursor))
}
