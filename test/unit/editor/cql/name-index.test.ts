/** Definitions, references, highlights and symbols of CQL names, across migrations, code and shell scripts. */
import { describe, expect, test } from 'vitest'
import { findDefinition, findReferences } from '../../../../server/src/core/editor/definition.ts'
import { getDocumentSymbols } from '../../../../server/src/core/editor/document-symbols.ts'
import { getDocumentHighlights } from '../../../../server/src/core/editor/highlights.ts'
import { getWorkspaceSymbols } from '../../../../server/src/core/editor/workspace-symbols.ts'
import { offsetToPosition } from '../../../../server/src/core/source/line-index.ts'
import { baseName } from '../../../../server/src/core/source/source-file.ts'
import { getSpanText, type Span } from '../../../../server/src/core/source/span.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const library = buildSnapshot(
  parseFixture(`#- db/V1__init.cql
CREATE KEYSPACE library WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
USE library;
CREATE TYPE shelf (room text, slot int);
CREATE TABLE loans (reader uuid, due date, state text, "Note" text, fee int,
  places map<text, frozen<library.shelf>>,
  PRIMARY KEY ((reader), due))
  WITH CLUSTERING ORDER BY (due DESC);
CREATE TABLE books (isbn text PRIMARY KEY, state text, home frozen<shelf>);
CREATE TABLE drafts (id int PRIMARY KEY, body text);
#- db/V2__views.cql
CREATE INDEX by_state ON library.loans (state);
CREATE MATERIALIZED VIEW library.loans_by_state AS SELECT reader, due, state FROM library.loans
  WHERE state IS NOT NULL AND reader IS NOT NULL AND due IS NOT NULL
  PRIMARY KEY (state, reader, due);
GRANT SELECT ON library.loans TO clerk;
#- db/V3__changes.cql
ALTER TABLE library.books ADD pages int;
ALTER TYPE library.shelf ADD floor int;
ALTER TYPE library.shelf RENAME slot TO place;
ALTER TABLE library.books DROP state;
DROP INDEX library.by_state;
DROP TABLE library.drafts;
#- app/loans.py
from cassandra.cluster import Cluster
session = Cluster(["db"]).connect("library")
session.execute("SELECT state, \\"Note\\" FROM loans WHERE reader = %s", (1,))
session.execute("SELECT pages FROM library.books")
session.execute("TRUNCATE library.loans")
#- app/Loans.java
import com.datastax.oss.driver.api.core.CqlSession;
class Loans { void run(CqlSession s) { s.execute("SELECT due FROM library.loans_by_state " +
  "WHERE state = ?"); } }
#- report.sh
#!/bin/sh
cqlsh db -e "SELECT state FROM library.loans LIMIT 5"
cqlsh db -e "COPY library.books (isbn, pages) TO 'books.csv'"
`),
)

/** Finds the place of `‸` in the first file that has the text around it. */
function at(context: string, snapshot = library): [Snapshot, string, number] {
  const text = context.replace('‸', '')
  const { file } = [...snapshot.parsed.values()].find(({ file }) => file.text.includes(text))!
  return [snapshot, file.path, file.text.indexOf(text) + context.indexOf('‸')]
}

const formatPlace = ({ file, start }: Span) =>
  `${baseName(file.path).split(/[._]/)[0]}:${offsetToPosition(file, start).line + 1}`
const listPlaces = (spans: readonly Span[] = []) => spans.map(formatPlace).sort().join(' ')

describe('go to definition', () => {
  test.each([
    ['PRIMARY KEY ((‸reader)', 'V1:4'],
    ['ORDER BY (‸due', 'V1:4'],
    ['frozen<‸shelf', 'V1:3'],
    ['frozen<library.‸shelf', 'V1:3'],
    ['frozen<‸library.shelf', 'V1:1'],
    ['ON library.‸loans (state)', 'V1:4'],
    ['loans (‸state)', 'V1:4'],
    ['AS SELECT reader, ‸due', 'V1:4'],
    ['PRIMARY KEY (‸state', 'V1:4'],
    ['library.‸loans TO', 'V1:4'],
    ['DROP ‸state', 'V1:8'],
    ['RENAME ‸slot', 'V1:3'],
    ['INDEX library.‸by_state', 'V2:1'],
    ['TABLE library.‸drafts', 'V1:9'],
    ['SELECT ‸pages', 'V3:1'],
    ['\\"‸Note', 'V1:4'],
    ['FROM ‸library.books', 'V1:1'],
    ['TRUNCATE library.‸loans', 'V1:4'],
    ['due FROM library.‸loans_by_state', 'V2:2'],
    ['"WHERE ‸state', 'V1:4'],
    ['SELECT ‸state FROM library.loans LIMIT', 'V1:4'],
    ['(isbn, ‸pages)', 'V3:1'],
  ])('%s is declared in %s', (context, place) => {
    const { originSpan, targets } = findDefinition(...at(context))!
    expect(listPlaces(targets)).toBe(place)
    expect(getSpanText(targets[0]!)).toBe(getSpanText(originSpan))
  })
})

describe('references', () => {
  test.each([
    ['date, ‸state', 'Loans:3 V1:4 V2:1 V2:2 V2:3 V2:4 loans:3 report:2'],
    ['KEY, ‸state', 'V1:8 V3:4'],
    ['uuid, ‸due', 'Loans:2 V1:4 V1:6 V1:7 V2:2 V2:3 V2:4'],
    ['(‸isbn text', 'V1:8 report:3'],
    ['TYPE ‸shelf', 'V1:3 V1:5 V1:8 V3:2 V3:3'],
    ['TABLE ‸loans', 'V1:4 V2:1 V2:2 V2:5 loans:3 loans:5 report:2'],
    ['TABLE ‸drafts', 'V1:9 V3:6'],
  ])('of %s are the same from each of them', (context, places) => {
    const references = findReferences(...at(context))
    expect(listPlaces(references)).toBe(places)
    for (const { file, start } of references) expect(listPlaces(findReferences(library, file.path, start))).toBe(places)
  })

  test('highlights are the references in one file', () => {
    expect(listPlaces(getDocumentHighlights(...at('loans (‸state)')))).toBe('V2:1 V2:2 V2:3 V2:4')
    expect(listPlaces(getDocumentHighlights(...at('FROM ‸library.books')))).toBe('loans:2 loans:4 loans:5')
  })

  test('the same names in another keyspace or another case are other things', () => {
    const snapshot = buildSnapshot(
      parseFixture(`#- schema.cql
CREATE TYPE a.point (x int);
CREATE TYPE b.point (x int);
CREATE TABLE a.t (id int PRIMARY KEY, "ID" int, p frozen<point>);
CREATE TABLE b.t (id int PRIMARY KEY, p frozen<point>);
USE b;
SELECT ID FROM t;
SELECT "ID" FROM a.t;
`),
    )
    expect(listPlaces(findReferences(...at('a.‸point', snapshot)))).toBe('schema:1 schema:3')
    expect(listPlaces(findReferences(...at('SELECT ‸ID', snapshot)))).toBe('schema:4 schema:6')
    expect(listPlaces(findReferences(...at('SELECT "‸ID', snapshot)))).toBe('schema:3 schema:7')
  })
})

test('the outline has types, views, indexes and the columns that each statement defines', () => {
  const outline = (path: string) =>
    getDocumentSymbols(library, path).map(
      ({ kind, name, children }) =>
        `${kind} ${name}(${children.map(({ name, detail = '' }) => `${name} ${detail}`.trim()).join(', ')})`,
    )
  expect(outline('db/V1__init.cql')).toContain('table library.books(isbn text, state text, home frozen<shelf>)')
  expect(outline('db/V2__views.cql')).toEqual(['index library.by_state()', 'table library.loans_by_state()'])
  expect(outline('db/V3__changes.cql')).toEqual([
    'table library.books(pages int)',
    'type library.shelf(floor int)',
    'type library.shelf(place)',
    'table library.books()',
  ])
})

test.each([
  ['shelf', ['type shelf in library, V1:3']],
  ['pages', ['column pages in library.books, V3:1']],
  ['books.isbn', ['column isbn in library.books, V1:8']],
  ['loans', ['table loans in library, V1:4', 'table loans_by_state in library, V2:2']],
])('the workspace symbols for %s', (query, symbols) => {
  expect(
    getWorkspaceSymbols(library, query).map(
      ({ kind, name, container, span }) => `${kind} ${name} in ${container}, ${formatPlace(span)}`,
    ),
  ).toEqual(symbols)
})
