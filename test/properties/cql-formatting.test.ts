/** Formatting CQL keeps every token and comment, and a second run changes nothing. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { getCqlKeywords } from '../../server/src/core/catalog/cql-keywords.ts'
import { latestSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import { formatSchemaStatements } from '../../server/src/core/editor/cql/formatting.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { createCqlLexer, scanCqlToOffset, tokenizeCql } from '../../server/src/core/syntax/cql/lexer.ts'
import { parseCql } from '../../server/src/core/syntax/cql/parser.ts'
import { corpus } from '../support/read-corpus.ts'
import { shareOfRuns } from '../support/test-size.ts'

const seed = Number(process.env.SEED ?? 1)

function format(text: string, indent: string): string {
  const script = parseCql({ path: 'schema.cql', text })
  return applyEdits(script.file, formatSchemaStatements(script, latestSeries, indent))
}

/** Lists the tokens and comments in order. Only a keyword loses its case. */
function listParts(text: string): readonly string[] {
  const lexer = createCqlLexer(text, 0, text.length)
  scanCqlToOffset(lexer, text.length)

  const keywords = getCqlKeywords(latestSeries)
  const tokens = lexer.tokens.map(({ kind, start, end, text: word }) => ({
    start,
    part: `${kind} ${kind === 'word' && keywords.has(word) ? word : text.slice(start, end)}`,
  }))
  const comments = lexer.comments.map(({ start, end }) => ({
    start,
    part: text.slice(start, end).replace(/[\r\n]$/, ''),
  }))
  return [...tokens, ...comments].sort((a, b) => a.start - b.start).map(({ part }) => part)
}

/** Returns whether the text changed. */
function checkLaws(text: string, indent: string, name?: string): boolean {
  const formatted = format(text, indent)
  expect(listParts(formatted), name).toEqual(listParts(text))
  expect(format(formatted, indent), name).toBe(formatted)
  return formatted !== text
}

const statements = [
  "create keyspace if not exists Zoo with replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} and durable_writes = true;",
  "alter keyspace zoo with replication = {'class': 'SimpleStrategy', 'replication_factor': '1'};",
  `create table zoo."Meals" (key text, petName varchar static, at timestamp, m map<text, frozen<list<zoo.cage>>>, v vector<float, 3>,
    primary key ((key, petName), at),) with clustering order by (at desc) and comment = 'it''s -- no; comment' and caching = {};`,
  'create table t (a int primary key, b text masked with mask_inner(1, null), c int check c > -1 and c < 9, d tuple<int, int>);',
  "alter table t with compaction = {'class': 'LeveledCompactionStrategy', 'enabled': false} and crc_check_chance = 0.5;",
  'alter table t add (a int, b set<int>);',
  'alter table t drop (a, b);',
  'alter table t rename a to b and c to d;',
  'create type zoo.cage (wing text, type frozen<pond>);',
  'alter type cage add door int;',
  "create custom index i on zoo.t (entries(m)) using 'sai' with options = {'ascii': $$true$$};",
  `create materialized view v as select a, b from t where a is not null and b = - -1 and c = { {1}, {2} } and d in (1, 2)
    primary key (b, a) with clustering order by (a asc) and cdc = false;`,
  'drop materialized view if exists zoo.v;',
  'select a, b from t where a = 1;',
].map(text => tokenizeCql(text, 0, text.length).map(({ start, end }) => text.slice(start, end)))

const blanks = fc.constantFrom(' ', ' ', '  ', '\t', '\n', '\n    ', '\n\n\n')
const comments = fc.constantFrom(
  ' -- a; b\n',
  "\n// it's\n",
  ' /* c */ ',
  '\n/* d\n e */',
  '/**/',
  ' /* f */ -- g \n\n',
)
const gap = fc.oneof({ weight: 12, arbitrary: blanks }, { weight: 2, arbitrary: comments }, fc.constant(''))

/** A statement with random gaps. A missing one may join two tokens, which gives statements with mistakes too. */
const statement = fc
  .constantFrom(...statements)
  .chain(tokens =>
    fc
      .array(gap, { minLength: tokens.length, maxLength: tokens.length })
      .map(gaps => tokens.map((token, index) => token + gaps[index]).join('')),
  )

test('random scripts keep their tokens and comments, and are formatted in one run', () => {
  const scripts = fc.array(statement, { minLength: 1, maxLength: 3 })
  const numRuns = shareOfRuns(2400)
  let changed = 0
  fc.assert(
    fc.property(
      scripts,
      fc.constantFrom('  ', '    ', '\t'),
      fc.constantFrom('\n', '\r\n'),
      (parts, indent, lineBreak) => {
        if (checkLaws(`\n${parts.join('')}`.replaceAll('\n', lineBreak), indent)) changed++
      },
    ),
    { seed, numRuns },
  )
  expect(changed).toBeGreaterThan(numRuns / 2)
})

test.skipIf(!corpus)('so do the scripts of the corpus', () => {
  const changed = corpus!.read('cql').filter(({ path, text }) => checkLaws(text, '  ', path))
  expect(changed.length).toBeGreaterThan(0)
})
