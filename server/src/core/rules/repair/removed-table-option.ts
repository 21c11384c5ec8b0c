/**
 * Options of tables that the release does not take: those of read repair that 4.0 removed, and any other that it
 * refuses.
 */

import {
  foreignTableClasses,
  foreignTableOptions,
  tableOptionNames,
  takesTableOption,
} from '../../catalog/cql-table-options.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { statementIn } from '../../model/thing.ts'
import { spanOf } from '../../source/span.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import type { CqlTableStatement, ParsedCql } from '../../syntax/cql/file.ts'
import { judgeSyntax } from '../../validation/cql/grammar/statement.ts'
import { mapValue } from '../../validation/cql/replication-map.ts'
import { judgeTableStatement, type TableRefusal } from '../../validation/cql/table-statement.ts'
import { sayRelease } from '../replication/replication-words.ts'
import { type Fix, rule } from '../rule.ts'
import { optionMeant, tableRefusalWords } from './table-refusal-words.ts'

export default rule({
  id: 'repair/removed-table-option',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'table option that the release refuses',
  why: 'Cassandra refuses a table statement with an option or a value that it does not know, also inside of compaction, compression and caching. The table is then missing, or keeps its options. Releases differ: 4.0 removed read_repair_chance and dclocal_read_repair_chance, 5.0 the old names in compression.',
  remedy:
    'Write what the release takes, or remove the option. Nothing takes the place of the chances: repair regularly.',
  sources: [
    'CASSANDRA-13910',
    'Answers of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Cassandra: TableAttributes, TableParams, CompactionParams, CompressionParams, CachingParams',
  ],
  bad: `
#- cassandra: 4.1
#- schema.cql
CREATE TABLE shop.carts (id int PRIMARY KEY)
  WITH gc_grace_seconds = 864000 AND read_repair_chance = 0.1;
--                                   ^^^^^^^^^^^^^^^^^^ 💡 error[repair/removed-table-option]: 4.0
CREATE TABLE shop.orders (id int PRIMARY KEY)
  WITH compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': 60};
--                                              ^^^^^^^^^^^^^^^^^^^^^^^^ error[repair/removed-table-option]: 64
`,
  good: `
#- cassandra: 4.1
#- schema.cql
CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 864000 AND read_repair = 'BLOCKING';
`,
  *check({ parsed, release }) {
    if (parsed.kind !== 'cql' || isForAnotherProduct(parsed)) return
    for (const statement of parsed.statements) {
      if (!/^(?:create|alter)-(?:table|view)$/.test(statement.kind)) continue
      const table = statement as CqlTableStatement
      if (release.candidates.every(line => judgeSyntax(table, line).accepted === false)) continue
      const others = release.candidates
        .filter(line => line !== release.line)
        .map(line => judgeTableStatement(table, line))
      for (const refusal of judgeTableStatement(table, release.line)) {
        if (!others.every(list => list.some(({ at }) => at.start === refusal.at.start))) continue
        yield {
          at: refusal.at,
          message: tableRefusalWords(refusal, sayRelease(release), table, release.line),
          ...(table.name ? { about: [statementIn(parsed, `table ${table.name.text} ${refusal.option}`)] } : {}),
          fixes: () => fixesOf(refusal, table, release.line),
        }
      }
    }
  },
})

/** Some table has an option that only ScyllaDB or DataStax Enterprise take. */
function isForAnotherProduct({ statements }: ParsedCql): boolean {
  return statements.some(statement => {
    if (!('properties' in statement) || !/-(?:table|view)$/.test(statement.kind)) return false
    return statement.properties.some(({ name, value }) => {
      if (foreignTableOptions.has(name.value)) return true
      if (value?.kind !== 'map' || !/^comp(?:action|ression)$/.test(name.value)) return false
      const written = mapValue(value, 'class') ?? mapValue(value, 'sstable_compression')
      return written !== undefined && foreignTableClasses.has(written.text.split('.').at(-1)!)
    })
  })
}

function fixesOf(refusal: TableRefusal, { properties, span }: CqlTableStatement, line: ReleaseLine): readonly Fix[] {
  const { kind, option, property, at, keyAt } = refusal
  const key = optionMeant(refusal)
  if (key && keyAt && !takesTableOption(refusal.key!, line))
    return [{ title: `Write '${key}'`, safe: false, edits: [{ at: keyAt, newText: `'${key}'` }] }]
  if (kind === 'unknown-option') {
    const name = nearestName(option, tableOptionNames(line))
    if (name) return [{ title: `Write ${name}`, safe: false, edits: [{ at, newText: name }] }]
  }
  if (!property || kind === 'bad-value' || kind === 'unknown-map-option') return []
  const { text } = span.file
  const index = properties.indexOf(property)
  let { start, end } = property.span
  const after = /^\s*and\s+/i.exec(text.slice(end, span.end))
  const written = text.slice(Math.max(span.start, start - 200), start)
  const before = lengthOfLast('and', written)
  const opening = lengthOfLast('with', written)
  if (before > 0) start -= before
  else if (after) end += after[0].length
  else if (opening > 0 && properties.length === 1) {
    if (!/^(?:create)/i.test(text.slice(span.start, span.end))) return []
    start -= opening
  } else if (index < 0) return []
  return [
    {
      title: `Remove ${option}`,
      safe: kind === 'removed-option',
      edits: [{ at: spanOf(span.file, start, end), newText: '' }],
    },
  ]
}

/** How long a word at the end of a text is, with the blanks around it; 0 where the text ends otherwise. */
function lengthOfLast(word: string, text: string): number {
  const end = text.trimEnd()
  const before = end.slice(0, -word.length)
  if (end === text || end.slice(before.length).toLowerCase() !== word || /\w$/.test(before)) return 0
  return text.length - before.trimEnd().length
}
