/** Tests that the editor leaves out outage results for one node, unless foretell.yaml states a goal. */
import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'

function openProject({ rf = 1, config = '' } = {}) {
  const snapshot = buildSnapshot(
    parseFixture(`#- compose.yaml
services:
  db:
    image: cassandra:5.0
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}};
CREATE TABLE shop.carts (id int PRIMARY KEY);
SELECT * FROM shop.carts WHERE id = 1;
#- src/main/resources/application.conf
datastax-java-driver.basic {
  contact-points = ["db:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = datacenter1
  request.consistency = QUORUM
}
#- foretell.yaml
${config}
`),
  )
  const hover = (path: string, word: string) =>
    getHover(snapshot, path, snapshot.parsed.get(path)!.file.text.indexOf(word) + 1, { toUri: ({ name }) => name })!
  return {
    lenses: getCodeLenses(snapshot, 'schema.cql'),
    keyspace: hover('schema.cql', 'shop').markdown,
    statement: hover('schema.cql', 'SELECT'),
    level: hover('src/main/resources/application.conf', 'QUORUM').markdown,
  }
}

describe('a single node', () => {
  test('has the quorum math of a statement, with the replicas that are missing', () => {
    expect(openProject({ rf: 3 }).statement.markdown).toContain(
      'LOCAL_QUORUM needs a majority of the 3 replicas: ⌊3/2⌋ + 1 = 2, but only 1 exists. The level is assumed.',
    )
  })

  test('has no outage lens, table or link', () => {
    const { lenses, keyspace, statement, level } = openProject()
    expect(lenses).toEqual([])
    expect(statement.markdown).not.toContain('foretell.simulate')
    expect(statement.markdown).not.toContain('FAIL')
    for (const markdown of [keyspace, level]) {
      expect(markdown).toContain('The cluster has one node.')
      expect(markdown).not.toContain('|')
    }
  })

  test('names the levels that need more replicas than it has', () => {
    const { keyspace, level } = openProject({ rf: 3 })
    expect(keyspace).toMatch(/requests at .*QUORUM.* \*\*fail\*\*/)
    expect(level).toContain('requests at QUORUM **fail**')
  })

  test.each(['assertions:\n  - shop survives any 1 node', 'workloads:\n  - keyspace: shop\n    read: QUORUM'])(
    'keeps them with a goal: %s',
    config => {
      const { lenses, keyspace, statement } = openProject({ config })
      expect(lenses).not.toEqual([])
      expect(statement.markdown).toContain('foretell.simulate')
      expect(keyspace).toContain('|')
    },
  )
})

test.each([
  ['SimpleSnitch', true],
  ['GossipingPropertyFileSnitch', false],
])('the hover of CASSANDRA_DC says whether %s ignores it', (snitch, isIgnored) => {
  const fixture = parseFixture(`#- compose.yaml
services:
  db:
    image: cassandra:5.0
    environment:
      CASSANDRA_$0DC: east
      CASSANDRA_ENDPOINT_SNITCH: ${snitch}
`)
  const { markdown } = getHover(buildSnapshot(fixture), 'compose.yaml', fixture.cursor!.offset)!
  expect(markdown.includes(`**${snitch} ignores it** on db. The datacenter is always \`datacenter1\``)).toBe(isIgnored)
})
