/** Tests what `diff` says about a migration that comes with a new release of the application. */
import { describe, expect, test } from 'vitest'
import { wordFinding } from '../../support/worded-finding.ts'
import { baseSchema, writeCode } from '../../unit/changes/release-fixtures.ts'
import { reviewFixture } from '../../unit/changes/review-fixture.ts'

const byId = 'SELECT leg FROM trips WHERE id = ?'

function review(oldQuery: string, statements: string, newQuery = byId, path = 'db/V2__next.cql') {
  const edit = `#- edit\n#- ${path}\n${statements}\n${writeCode(newQuery)}`
  return reviewFixture(`${baseSchema}${writeCode(oldQuery)}${edit}`).report.added.map(wordFinding)
}

describe('a removal', () => {
  const findWarnings = (...args: Parameters<typeof review>) =>
    review(...args).filter(({ rule }) => rule === 'change/breaks-running-release')

  test('names the old query, although the loss of data is confirmed', () => {
    const statements = '-- foretell: ignore change/data-dropped unused\nALTER TABLE trips DROP (seat, origin);'
    expect(review('SELECT seat FROM trips WHERE id = ?', statements)).toMatchObject([
      {
        severity: 'warning',
        headline: 'This will break the running release, which uses column seat at app/store.py:3',
        help: expect.stringMatching(/^Move this statement to a later release/),
      },
    ])
  })

  test.each([
    ['SELECT leg FROM trips', 'ALTER TABLE trips RENAME leg TO hop;', 'Keep the old name'],
    ['SELECT cents FROM fares', 'DROP TABLE fares;\nCREATE TABLE fares (id int PRIMARY KEY);', 'Give the new table'],
    [
      'SELECT id FROM trips WHERE route = ?',
      'DROP INDEX trips_route_idx;\nALTER TABLE trips DROP route;',
      'Move this statement and the DROP INDEX',
    ],
  ])('has one help for %s and %j', (query, statements, help) => {
    expect(findWarnings(query, statements, 'SELECT id FROM trips')).toMatchObject([
      { help: expect.stringContaining(help) },
    ])
  })

  test('gets only the error while the new code still has the query', () => {
    const query = 'SELECT seat FROM trips WHERE id = ?'
    const rules = review(query, 'ALTER TABLE trips DROP seat;', query).map(({ rule }) => rule)
    expect(rules.sort()).toEqual(['change/data-dropped', 'client/query-rejected'])
  })

  test.each([
    ['db/patch-seats.cql', 'ALTER TABLE trips DROP seat;', 1],
    ['db/uninstall.cql', 'DROP TABLE trips;', 0],
    ['db/U2__next.cql', 'ALTER TABLE trips DROP seat;', 0],
    ['db/V1__start.cql', `${baseSchema.slice(baseSchema.indexOf('\n'))}ALTER TABLE trips DROP seat;`, 0],
  ])('in %s', (path, statements, count) => {
    expect(findWarnings('SELECT seat FROM trips', statements, byId, path)).toHaveLength(count)
  })
})

describe('a new query', () => {
  const bySeat = 'SELECT id FROM trips WHERE seat = ?'
  const index = 'CREATE INDEX by_seat ON trips (seat);'

  test.each([bySeat, `${bySeat} ALLOW FILTERING`])('%s waits for the build of its index', query => {
    expect(review(byId, index, query).filter(({ rule }) => rule.startsWith('change/'))).toMatchObject([
      {
        headline: 'The query at app/store.py:3 will fail until this index is built',
        help: expect.stringContaining('only after every node has built the index'),
      },
    ])
  })

  test.each(['', `${index}\n`])('waits beside a script with the whole schema that gains %j', added => {
    const snapshot = baseSchema.replace('db/V1__start.cql', 'all.cql')
    const edit = `#- edit\n#- db/V2__next.cql\n${index}\n${snapshot}${added}${writeCode(bySeat)}`
    const { report } = reviewFixture(snapshot + baseSchema + writeCode(byId) + edit)
    const paths = report.added.flatMap(({ rule, span }) => (rule === 'change/index-stops-query' ? span.file.path : []))
    expect(paths).toEqual(['db/V2__next.cql'])
  })

  test.each([
    [
      'SELECT id FROM stops WHERE name = ?',
      'CREATE TABLE stops (id int PRIMARY KEY, name text);\nCREATE INDEX ON stops (name);',
    ],
    ['SELECT gate FROM trips WHERE id = ?', 'ALTER TABLE trips ADD gate text;'],
  ])('%s gets no finding for %j', (query, statements) => {
    expect(review(byId, statements, query).filter(({ rule }) => rule.startsWith('change/'))).toEqual([])
  })
})
