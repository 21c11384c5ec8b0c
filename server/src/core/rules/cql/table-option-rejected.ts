import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { acceptsTableOption, listTableOptionNames } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { createSpan } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlTableStatement } from '../../syntax/cql/syntax-tree.ts'
import type { CqlTableError } from '../../validation/cql/validate-table.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { suggestTableMapOption } from '../shared/table-error-messages.ts'
import { isAboutPrimaryKey, listTableErrors } from '../shared/table-errors.ts'

export default defineRule({
  id: 'cql/table-option-rejected',
  formerId: 'repair/removed-table-option',
  scope: 'file',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  affects: 'nothing',
  fixGround: 'repair',
  title: 'table option that Cassandra rejects',
  description: joinParagraphs(
    joinSentences(
      'Reports option names and values that your Cassandra version rejects for a table or materialized view.',
      'This includes the options inside `compaction`, `compression` and `caching`.',
    ),
    'Also reports a table name that is too long.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra rejects the statement, so the table is not created or keeps its old options.',
      'The valid options depend on the version:',
    ),
    bulletList(
      'Cassandra 4.0 removed read_repair_chance and dclocal_read_repair_chance.',
      'Cassandra 5.0 removed the old option names in `compression`.',
    ),
  ),
  remedy: joinParagraphs(
    'Use an option and value that your Cassandra version accepts, or remove the option.',
    joinSentences(
      `If you remove read_repair_chance or dclocal_read_repair_chance, regularly run ${formatRepair()}.`,
      'These two options have no replacement.',
    ),
  ),
  errorMessages: [
    "Unknown property '…'",
    'Unknown compression options …',
    'Properties specified … are not understood by …',
    'Invalid caching sub-options …',
  ],
  sources: [
    'CASSANDRA-13910',
    'Measured with Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Cassandra: TableAttributes, TableParams, CompactionParams, CompressionParams, CachingParams',
  ],
  invalid: `
#- cassandra: 4.1
#- schema.cql
CREATE TABLE shop.carts (id int PRIMARY KEY)
  WITH gc_grace_seconds = 864000 AND read_repair_chance = 0.1;
--                                   ^^^^^^^^^^^^^^^^^^ 💡 error[cql/table-option-rejected]: 4.0
CREATE TABLE shop.orders (id int PRIMARY KEY)
  WITH compression = {'class': 'LZ4Compressor', 'chunk_length_in_kb': 60};
--                                              ^^^^^^^^^^^^^^^^^^^^^^^^ error[cql/table-option-rejected]: 64
`,
  moreInvalid: [
    `
#- schema.cql
CREATE TABLE shop.carts (id int PRIMARY KEY)
  WITH caching = 'KEYS_ONLY';
--               ^^^^^^^^^^^ warning[cql/table-option-rejected]
`,
  ],
  valid: `
#- cassandra: 4.1
#- schema.cql
CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 864000 AND read_repair = 'BLOCKING';
`,
  fixed: { replace: ' AND read_repair_chance = 0.1', with: '' },
  *check(subject) {
    for (const { error, table, violation } of listTableErrors(subject))
      if (!isAboutPrimaryKey(error))
        yield {
          ...violation,
          ...classifyError(error, subject.version),
          fixes: () => buildFixes(error, table, subject.version.series),
        }
  },
})

function classifyError(error: CqlTableError, version: CassandraVersion): Pick<Violation, 'effect' | 'cause'> {
  // Only Cassandra 2 takes a string for `caching`. Unless a newer version is stated, the schema may be meant for it.
  if (error.option !== 'caching' || error.expected?.kind !== 'map') return { effect: 'refuses' }
  return { effect: version.stated && !version.olderVersion ? 'refuses' : 'breaks-later', cause: 'caching as a string' }
}

function buildFixes(
  error: CqlTableError,
  { properties, span }: CqlTableStatement,
  series: VersionSeries,
): readonly Fix[] {
  const { kind, option, property, span: errorSpan, keySpan } = error
  // `'enabled': false` must be the only entry.
  if (error.expected?.kind === 'disabled') return offerReplacement(property!.value!.span, "{'enabled': false}")

  const key = suggestTableMapOption(error)
  // A key that is itself a table option, such as `gc_grace_seconds` in `compaction`, is misplaced, not misspelled.
  if (key && keySpan && !acceptsTableOption(error.key!, series))
    return [{ title: `Replace with '${key}'`, safe: false, edits: [{ span: keySpan, newText: `'${key}'` }] }]

  if (kind === 'unknown-option') {
    const name = findClosestName(option, listTableOptionNames(series))
    if (name) return offerReplacement(errorSpan, name)
  }

  if (!property || kind === 'bad-value' || kind === 'unknown-map-option') return []
  const { text } = span.file
  let { start, end } = property.span
  const followingAnd = /^\s*and\s+/i.exec(text.slice(end, span.end))
  const precedingText = text.slice(Math.max(span.start, start - 200), start)
  const andLength = measureTrailingWord('and', precedingText)
  const withLength = measureTrailingWord('with', precedingText)

  // One keyword must go with the property. If a comment stands between them, there is no fix.
  if (andLength > 0) start -= andLength
  else if (followingAnd) end += followingAnd[0].length
  else if (withLength > 0 && properties.length === 1) {
    // An ALTER statement is not valid without an option.
    if (!/^(?:create)/i.test(text.slice(span.start, span.end))) return []
    start -= withLength
  } else return []

  // After `comment = 'x' -- why`, the line break must stay, or the comment would swallow the `;`. An "and" that ends
  // such a comment is no keyword.
  const keywordStart = end - text.slice(start, end).trimStart().length
  if (mayBeInComment(text, keywordStart)) return []
  if (mayBeInComment(text, start)) start = keywordStart

  return [
    {
      title: `Remove ${option}`,
      safe: kind === 'removed-option',
      edits: [{ span: createSpan(span.file, start, end), newText: '' }],
    },
  ]
}

/**
 * Returns the length of `word` and its surrounding whitespace at the end of `text`, or 0 if the text does not end with
 * the word followed by whitespace.
 */
function measureTrailingWord(word: string, text: string): number {
  const trimmed = text.trimEnd()
  const prefix = trimmed.slice(0, -word.length)
  if (trimmed === text || trimmed.slice(prefix.length).toLowerCase() !== word || /\w$/.test(prefix)) return 0
  return text.length - prefix.trimEnd().length
}

/** A string with `--` on the same line counts too, which at worst withholds the fix. */
function mayBeInComment(text: string, offset: number): boolean {
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset)
  return line.includes('--') || line.includes('//')
}
