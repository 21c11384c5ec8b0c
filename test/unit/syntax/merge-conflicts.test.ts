/** Tests that a file with a whole merge conflict gets that one finding, and that no other file is blamed for it. */
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { formatHelp } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const fixture = parseFixture(`
#- cassandra: 5.0
#- cluster: 1x3
#- mesh: 3
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (
  id uuid PRIMARY KEY,
  note1 text
);
#- auth.cql
ALTER KEYSPACE system_auth WITH replication =
  {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- queries.cql
SELECT note1 FROM shop.orders WHERE id = ?;
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }
assertions:
  - shop LOCAL_QUORUM survives any 1 node
  - shop LOCAL_QUORUM survives any 1 rack
  - shop LOCAL_ONE survives any 1 node
`)
const base = buildSnapshot(fixture)
const knownRules = new Set(base.findings.map(({ rule }) => rule))

function addConflict(path: string, index: number, isOursWrong: boolean) {
  const lines = base.parsed.get(path)!.file.text.split('\n')
  const sides = [lines[index]!, lines[index]!.replaceAll('1', '7').replace(': 3', ': 1').replace('shop', 'store')]
  const [ours, theirs] = isOursWrong ? sides.reverse() : sides
  lines[index] = `<<<<<<< HEAD\n${ours}\n=======\n${theirs}\n>>>>>>> feature`
  return base.withTexts(new Map([[path, lines.join('\n')]]))
}

const paths = [...base.parsed.keys()].filter(path => path.includes('db1/') || !path.includes('/'))

describe.each(paths)('a conflict in any line of %s', path => {
  const lines = base.parsed.get(path)!.file.text.split('\n')
  const indexes = [...lines.keys()].filter(index => lines[index] !== '')

  test.each([false, true])('blames no other file (our side is the wrong one: %s)', isOursWrong => {
    for (const index of indexes) {
      const { findings } = addConflict(path, index, isOursWrong)
      const added = findings.filter(({ rule }) => !knownRules.has(rule) && rule !== 'assertions/undecidable')
      expect(
        added.map(({ rule, span }) => `${rule} ${span.file.path}`),
        lines[index],
      ).toEqual([`syntax/merge-conflict ${path}`])
    }
  })

  test('is all that a comparison reports', () => {
    const { added } = buildChangeReport(base, addConflict(path, indexes.at(-1)!, false), '2026-06-01')
    expect(added.map(({ rule }) => rule)).toEqual(['syntax/merge-conflict'])
  })
})

test('each assertion that cannot be checked says what to do', () => {
  const { findings } = addConflict('dc1/db1/wg0.conf', 1, false)
  const undecided = findings.filter(({ rule }) => rule === 'assertions/undecidable')
  expect(undecided.map(finding => formatHelp(finding))).toEqual(
    Array(3).fill(
      'Correct what Foretell could not analyze, or describe it in foretell.yaml with the lines from `foretell init`',
    ),
  )
})
