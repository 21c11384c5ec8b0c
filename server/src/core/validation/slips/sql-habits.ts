/** Recognizes the habit from SQL behind a syntax error in a schema statement, and rewrites it as CQL. */

import { tokenizeCql } from '../../syntax/cql/lexer.ts'
import type { Correction, HabitMatcher } from './habit.ts'

/** The match must cover the rejected token. `rewrite` replaces its first group, if CQL has an equivalent. */
type SqlHabit = readonly [pattern: RegExp, reason: string, help: string, rewrite?: (part: string) => string]

const remove = (): string => ''
function parenthesize(text: string): string {
  const [, condition = '', list = ''] = /^(?:column\s{1,99})?(if\s{1,9}(?:not\s{1,9})?exists\s)?([\s\S]*)/i.exec(text)!
  return `${condition}(${list.replace(/,\s{0,99}(?:add|drop)\b(?:\s{1,99}column\b)?/gi, ',').trim()})`
}

/** The first that applies decides. */
const habits: readonly SqlHabit[] = [
  [/\brename {1,99}(?:to|as) {1,99}\w/dg, 'a table cannot be renamed', 'Create a new table, and copy the data'],
  [
    /^create {1,99}(?:or {1,99}replace {1,99})?view/dg,
    'CQL has only materialized views',
    'Write the data to a second table with the key that the query needs',
  ],
  [
    /^create {1,99}(unique {1,99})/dg,
    'CQL has no unique indexes',
    'Remove UNIQUE. Only a primary key is unique',
    remove,
  ],
  [
    /^(?:create|alter|drop) {1,99}(database)/dg,
    'CQL has keyspaces instead of databases',
    'Write KEYSPACE',
    () => 'KEYSPACE',
  ],
  [
    /^create {1,99}(or {1,99}replace {1,99})(?:table|type|index|materialized)/dg,
    'OR REPLACE is only for functions',
    'Remove OR REPLACE',
    remove,
  ],
  [
    /(?:\badd {1,99}primary {1,99}key|(?:\badd|,) {1,99}(?:constraint {1,99}\w{1,99} {1,99}(?:primary|unique|foreign|check)|foreign|unique|index|key)(?: {1,99}key)?(?: {1,99}[a-z_]{1,99})?) {0,99}\( {0,99}[a-z]/dg,
    'CQL has no keys or constraints except the PRIMARY KEY of CREATE TABLE',
    'Remove it. For an index, use CREATE INDEX',
  ],
  [
    /\b(?:modify|change|alter) {1,99}(?:column {1,99})?\w{1,99} {1,99}(?:set|drop {1,99}(?:not|default)|type)|\b(?:modify|change) {1,99}\w/dg,
    'the definition of a column cannot be changed',
    'Add a new column, and copy the data',
  ],
  [
    /^alter {1,99}table {1,99}[\w."]{1,200} {1,99}(?:add|drop) {1,99}([a-z"][^;,]{0,300},[^;]{1,2000})/dg,
    'several columns need parentheses',
    'List them as in `ADD (a int, b int)` or `DROP (a, b)`',
    parenthesize,
  ],
  [
    /\b(?:add|drop|rename) {1,99}(column {1,99})[\w"]{1,99}(?: {1,99}\w)?/dg,
    'CQL has no keyword COLUMN',
    'Remove COLUMN',
    remove,
  ],
  [
    /\b((?:not {1,99})?null\b)/dg,
    'a column cannot be marked NULL or NOT NULL',
    'Remove it, and check the value in the application',
    remove,
  ],
  [
    /\b(default {1,99}(?:' {0,99}'|[\w.+-]{1,99}(?: {0,99}\([^()]{0,99}\))?|\{ {0,99}\}|\[ {0,99}\]))/dg,
    'CQL has no default values for columns',
    'Remove the default, and set the value in the application',
    remove,
  ],
  [
    /\b(unique\b(?: {1,99}key\b)?)/dg,
    'only a primary key is unique in CQL',
    'Remove UNIQUE, or make the column the key of a table',
    remove,
  ],
  [
    /\b((?:auto_?increment|generated {1,99}\w[\w ]{0,20} as {1,99}identity)\b)/dg,
    'CQL generates no values',
    'Remove it, and use a `uuid` or `timeuuid`',
    remove,
  ],
  [
    /\b(references {1,99}[\w."]{1,99}(?: {0,99}\([^()]{0,99}\))?(?: {1,99}on {1,99}(?:delete|update) {1,99}\w{1,20})?)/dg,
    'CQL has no foreign keys',
    'Remove it, and check the reference in the application',
    remove,
  ],
  [
    /\b(character {1,99}varying|double {1,99}precision|timestamp {1,99}with(?:out)? {1,99}time {1,99}zone)/dg,
    'CQL has another name for this type',
    'Use `text`, `double` or `timestamp`',
    type => (/^c/i.test(type) ? 'text' : /\w+/.exec(type)![0]),
  ],
  [
    /\b(n?char {0,99}\( {0,99}\d{1,9} {0,99}\)|nvarchar {0,99}\( {0,99}\d{1,9} {0,99}\)|string {0,99}\( {0,99}\d{1,9} {0,99}\))/dg,
    'CQL types have no length',
    'Use `text`',
    () => 'text',
  ],
  [
    /\b((?:numeric|number) {0,99}\( {0,99}\d[\d, ]{0,20}\))/dg,
    'CQL types have no precision',
    'Use `decimal`',
    () => 'decimal',
  ],
  [
    /\w( {0,99}\( {0,99}\d[\d, ]{0,20}\))/dg,
    'CQL types have no length or precision',
    'Remove the parentheses and their numbers',
    remove,
  ],
  [
    /^alter {1,99}table {1,99}[\w."]{1,200} {1,99}add {1,99}(\w[^;]{1,200}? if not exists)/dg,
    'the condition must follow ADD',
    'Write `ADD IF NOT EXISTS`, which needs Cassandra 4.1, or remove the condition',
    part => `IF NOT EXISTS ${part.slice(0, part.search(/\sif\s/i)).trimEnd()}`,
  ],
  [/\b(unsigned\b)/dg, 'CQL has no unsigned types', 'Remove UNSIGNED, and use a type that is large enough', remove],
  [
    /\b(\w{1,48} {0,99}\[ {0,99}\])/dg,
    'CQL has lists instead of arrays',
    'Use `list<…>`',
    type => `list<${/\w+/.exec(type)![0]}>`,
  ],
  [/\b((?:after {1,99}[\w"]{1,99}|first\b))/dg, 'columns have no position', 'Remove it', remove],
  [
    /\b((?:cascade|restrict)\b)/dg,
    'CQL has no CASCADE or RESTRICT',
    'Remove it, and drop any view or index first',
    remove,
  ],
  [/\)( {0,99}engine {0,99}= {0,99}\w{1,99})/dg, 'CQL has no storage engines', 'Remove it', remove],
]

/**
 * Returns the text before the options in lower case, with the same offsets. Line breaks, comments, the contents of
 * strings and the commas inside a column's definition are spaces.
 */
function toPattern(text: string): string {
  let [result, depth] = ['', 0]
  const [opening, closing] = /^create/i.test(text) ? ['<', '>'] : ['<({', '>)}']
  for (const { kind, start, end, text: value } of tokenizeCql(text, 0, text.length)) {
    if (kind === 'word' && value === 'with' && !/\b(?:timestamp|masked)$/.test(result.slice(-10))) break
    if (kind === 'symbol') depth += Number(opening.includes(value)) - Number(closing.includes(value))
    if (depth > 0 && value === ',') continue
    const token = kind === 'word' ? value : text.slice(start, end)
    result = result.padEnd(start) + (kind === 'string' ? `${"'".padEnd(end - start - 1)}'` : token)
  }
  return result
}

export const matchSqlHabit: HabitMatcher = ({ text, query, syntaxError }, { start: offset }) => {
  if (query) return false
  const searched = toPattern(text)
  for (const [pattern, reason, help, rewrite] of habits)
    for (const { 0: whole, index, indices } of searched.matchAll(pattern)) {
      if (offset < index || offset >= index + whole.length) continue
      const [start, end] = indices![1] ?? [0, 0]
      // A column may be called `default` or `null` by mistake.
      if (syntaxError?.mistake === 'reserved-word' && start === offset) continue
      const newText = start < end ? rewrite?.(text.slice(start, end)) : undefined
      const corrections = newText === undefined ? [] : [includeSpace(text, { start, end, newText })]
      return { reason, help, corrections, mayBeColumn: true }
    }
  return false
}

/** What is removed takes the space before it along, unless it ends with one or starts a line. */
function includeSpace(text: string, correction: Correction): Correction {
  const { start, end, newText } = correction
  const spaceStart = text.slice(0, start).trimEnd().length
  const isTrimmed = newText === '' && /\S/.test(text[end - 1]!) && !/[\r\n]/.test(text.slice(spaceStart, start))
  return isTrimmed ? { ...correction, start: spaceStart } : correction
}
