/**
 * Tests that the findings of one cluster neither hide nor change those of another.
 *
 * Every rule example must have the same findings alone, next to a healthy cluster, and next to a broken cluster with
 * the same names. Likewise, many files in one `--isolated` run must have the findings that each has alone.
 */
import { describe, expect, test } from 'vitest'
import { type Finding, formatMessage } from '../../../server/src/core/findings/finding.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { buildSnapshot } from '../../support/check.ts'
import { type Fixture, healthyCluster, parseFixture } from '../../support/fixture.ts'
import { listFindingsInFolder, moveIntoFolder } from '../../support/side-by-side.ts'
import { share, sparse } from '../../support/test-size.ts'

/** The same as `#- cluster: 1x3`, with different addresses and names. */
const healthy: readonly SourceFile[] = [...healthyCluster(1, 3)].map(([path, text]) => ({
  path: path.replace(/\bdb(\d)/, 'n$1'),
  text: text.replaceAll('10.20.', '10.77.').replaceAll('cluster_name: prod', 'cluster_name: staging'),
}))

/** A misconfigured cluster with commonly used names: two nodes whose snitch ignores their rackdc files. */
const broken: readonly SourceFile[] = [1, 2].flatMap(n => [
  {
    path: `n${n}/cassandra.yaml`,
    text: `cluster_name: staging\nnum_tokens: 16\nlisten_address: 10.77.0.${n}\nrpc_address: 10.77.0.${n}\nendpoint_snitch: SimpleSnitch\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.77.0.1"\n`,
  },
  { path: `n${n}/cassandra-rackdc.properties`, text: `dc=dc${n}\nrack=r1\n` },
])
const schema: SourceFile = {
  path: 'schema.cql',
  text: "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};\n",
}
const neighbors = { 'a healthy cluster': healthy, 'a broken cluster with equal names': [...broken, schema] }

describe.each(Object.entries(neighbors))('next to %s', (_name, neighbor) => {
  test.each(share(allRules, sparse).map(rule => [rule.id, rule] as const))(
    'the example of %s has the same findings as alone',
    (_id, { invalid }) => {
      const fixture = parseFixture(invalid)
      // A schema without its own cluster would be assigned to the neighbor.
      const hasOwnCluster = buildSnapshot(fixture).clusters.some(({ nodes }) => nodes.length > 0)
      const exampleFiles = hasOwnCluster ? fixture.files : fixture.files.filter(({ path }) => !path.endsWith('.cql'))
      const alone = listFindingsInFolder('example', { ...fixture, files: moveIntoFolder('example', exampleFiles) })
      for (const folder of ['a', 'z']) {
        const files = [...moveIntoFolder('example', exampleFiles), ...moveIntoFolder(folder, neighbor)]
        expect(listFindingsInFolder('example', { ...fixture, files }), `${folder} beside it`).toEqual(alone)
      }
    },
  )
})

test('many files in one isolated run have the same findings as each alone', () => {
  const fixtures = share(allRules).map(({ id, invalid }) => ({ id, fixture: parseFixture(invalid) }))
  const unversioned = fixtures.filter(({ fixture }) => !fixture.version)
  const files = unversioned.flatMap(({ id, fixture }) =>
    moveIntoFolder(
      id,
      fixture.files.filter(file => !/foretell\.ya?ml$/.test(file.path)),
    ),
  )
  const toIsolatedFixture = (subset: readonly SourceFile[]): Fixture => ({
    ...unversioned[0]!.fixture,
    files: subset,
    isolated: true,
  })
  const together = buildSnapshot(toIsolatedFixture(files)).findings.map(formatFinding)
  const alone = files.flatMap(file => buildSnapshot(toIsolatedFixture([file])).findings.map(formatFinding))
  expect(together.sort()).toEqual(alone.sort())
})

function formatFinding(finding: Finding): string {
  const { rule, severity, span } = finding
  return `${severity} ${rule} ${span.file.path} ${span.start}-${span.end} ${formatMessage(finding)}`
}
