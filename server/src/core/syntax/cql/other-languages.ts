/**
 * Recognizes the statements of other databases and languages. Each test looks at a place in a statement where no name
 * of a table or column can stand.
 */

import { nonCassandraTableClasses, nonCassandraTableOptions } from '../../catalog/cql-table-options.ts'
import { tokenizeCql } from './lexer.ts'

/** The form of a statement in any language with SQL's punctuation. Words are in lower case. */
export interface StatementOutline {
  /** The tokens, each followed by one space. A string keeps only a class name, and a quoted name becomes `_`. */
  readonly text: string
  /** The tokens of each column definition of CREATE TABLE or ALTER TABLE … ADD, in the form of `text`. */
  readonly columns: readonly string[]
  /** The options after WITH, by name. Each value has the form of `text`. */
  readonly options: ReadonlyMap<string, string>
}

export function outlineStatement(source: string, start: number, end: number): StatementOutline {
  const words = tokenizeCql(source, start, end).map(({ kind, start, end }) => {
    const word = source.slice(start, end).toLowerCase()
    if (kind === 'string') return /^'[\w.]{1,200}'$/.test(word) ? `'${word.slice(1).split('.').at(-1)}` : "''"
    return kind === 'quoted-name' ? '_' : word
  })
  const text = joinWords(words)
  const [head = [], ...tail] = /^(?:create|alter) /.test(text) ? splitAt(words, 'with') : []
  const options = splitAt(tail.flat(), 'and').map(([name = '', ...value]) => [name, joinWords(value)] as const)
  return { text, columns: listColumns(head).map(joinWords), options: new Map(options) }
}

const joinWords = (words: readonly string[]): string => `${words.join(' ')} `

/** Splits at a word outside all parentheses and braces. */
function splitAt(words: readonly string[], separator: string): readonly string[][] {
  const parts: string[][] = [[]]
  let depth = 0
  for (const word of words) {
    depth += Number(word === '(' || word === '{') - Number(word === ')' || word === '}')
    if (word === separator && depth <= 0) parts.push([])
    else parts.at(-1)!.push(word)
  }
  return parts
}

function listColumns(words: readonly string[]): readonly (readonly string[])[] {
  if (words[1] !== 'table') return []
  if (words[0] === 'create') return splitAt(words.slice(words.indexOf('(') + 1, words.lastIndexOf(')')), ',')
  const added = words.includes('add') ? words.slice(words.indexOf('add') + 1) : []
  return splitAt(added[0] === 'column' && added.length > 3 ? added.slice(1) : added, ',')
}

interface DatabaseSyntax {
  readonly program: string
  /** The start of a statement that Apache Cassandra does not have. */
  readonly statement?: RegExp
  /** Options of keyspaces and tables that it does not have, and those that it has but not as a map. */
  readonly options?: Iterable<string>
  readonly mapOptions?: readonly string[]
  /** Classes in the value of an option. */
  readonly classes?: Iterable<string>
}

const databases: readonly DatabaseSyntax[] = [
  {
    program: 'Amazon Keyspaces',
    statement: /^restore table /,
    options: ['tags', 'custom_properties', 'autoscaling_settings'],
    classes: ['SingleRegionStrategy'],
  },
  { program: 'cassandra-cli', statement: /^(?:create|update) column family /, options: ['placement_strategy'] },
  { program: 'YugabyteDB', options: ['transactions'] },
  { program: 'DataStax Enterprise', statement: /^create search index /, options: ['graph_engine'] },
  { program: 'ScyllaDB', statement: /^create service[ _]level /, options: ['tablets'], mapOptions: ['cdc'] },
  { program: 'ScyllaDB or DataStax Enterprise', options: nonCassandraTableOptions, classes: nonCassandraTableClasses },
]

/** Returns the database, other than Apache Cassandra, whose CQL a statement is written in. */
export function findOtherDatabase({ text, options: own }: StatementOutline): string | undefined {
  const values = [...own.values()].join()
  return databases.find(
    ({ statement, options = [], mapOptions = [], classes = [] }) =>
      statement?.test(text) ||
      [...options].some(name => own.get(name)?.startsWith('= ')) ||
      mapOptions.some(name => own.get(name)?.startsWith('= {')) ||
      [...classes].some(name => values.includes(`'${name.toLowerCase()}'`)),
  )?.program
}

const cqlOptions: readonly string[] = [
  'gc_grace_seconds',
  'default_time_to_live',
  'compaction',
  'caching',
  'clustering',
]

/** Checks for a statement that no language but CQL has. */
export function isOnlyCql({ text, columns, options }: StatementOutline): boolean {
  return (
    /^(?:create|alter|drop) (?:keyspaces?|columnfamily|column family) /.test(text) ||
    cqlOptions.some(name => options.has(name)) ||
    columns.some(column => /^(?:primary key \( \(|\w{1,200} (?:frozen|list|set|map) <)/.test(column))
  )
}

const cypherStatements: readonly RegExp[] = [
  /^(?:optional )?(?:match|merge) (?:\w{1,99} = )?\( /,
  /^create \( (?:\w{1,99} )?[:{)]/,
  /^(?:create|drop) (?:constraint |(?:\w{1,99} )?index (?:\w{1,99} )?(?:if not exists )?(?:on :|for \())/,
  /^(?:load csv|using periodic commit) /,
]

export const isCypher = ({ text }: StatementOutline): boolean => cypherStatements.some(pattern => pattern.test(text))

const sqlStatements: readonly RegExp[] = [
  /^create (?:or replace )?(?:proc|procedure|package|sequence|view|extension|database) \w/,
  /^(?:delimiter|pragma) /,
  / for each row | language plpgsql /,
]

/** Each matches a column definition without its name. People who write CQL use them by habit. */
const sqlHabits: readonly RegExp[] = [
  /^ \w{1,99} \( \d/,
  /^ (?:integer|datetime|real|money|number|nvarchar|clob|bytea|jsonb|serial|bigserial|smallserial) /,
  /^ \w[^()]{0,99}(?:\([\d ,]{1,20}\)[^()]{0,99})? not null /,
  /^ \w[^()]{0,99}(?:\([\d ,]{1,20}\)[^()]{0,99})? (?:unique|auto_?increment) /,
  /^ \w[^()]{0,99}(?:\([\d ,]{1,20}\)[^()]{0,99})? default /,
  /[\w)] references \w/,
]

/** Counts the kinds of SQL in a statement. One alone can be a mistake in CQL, so a statement of SQL counts as two. */
export function countSqlSigns({ text, columns }: StatementOutline): number {
  if (sqlStatements.some(pattern => pattern.test(text))) return 2
  const definitions = columns.map(column => column.slice(column.indexOf(' ')))
  const hasEngine = columns.length > 0 && text.includes(') engine = ')
  return sqlHabits.filter(pattern => definitions.some(column => pattern.test(column))).length + Number(hasEngine)
}
