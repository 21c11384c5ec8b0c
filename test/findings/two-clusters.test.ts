/**
 * What is found in one cluster can neither hide nor change what is found in another: every rule's example beside a
 * healthy cluster, and beside a broken one with equal names, gives what it gives alone. Many files in one `--isolated`
 * run give what each gives alone.
 */
import { describe, expect, test } from 'vitest'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { buildSnapshot } from '../check.ts'
import { type Fixture, healthyCluster, parseFixture } from '../fixture.ts'
import { listFindingsInFolder, moveIntoFolder } from './side-by-side.ts'

/** As `#- cluster: 1x3`, at other addresses and under another name. */
const healthy: readonly SourceFile[] = [...healthyCluster(1, 3)].map(([path, text]) => ({
  path: path.replace(/\bdb(\d)/, 'n$1'),
  text: text.replaceAll('10.20.', '10.99.').replaceAll('cluster_name: prod', 'cluster_name: staging'),
}))

/** Two nodes whose snitch ignores their rackdc files: a wrong cluster with the usual names. */
const broken: readonly SourceFile[] = [1, 2].flatMap(n => [
  {
    path: `n${n}/cassandra.yaml`,
    text: `cluster_name: staging\nnum_tokens: 16\nlisten_address: 10.99.0.${n}\nrpc_address: 10.99.0.${n}\nendpoint_snitch: SimpleSnitch\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.99.0.1"\n`,
  },
  { path: `n${n}/cassandra-rackdc.properties`, text: `dc=dc${n}\nrack=r1\n` },
])
const schema: SourceFile = {
  path: 'schema.cql',
  text: "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};\n",
}
const neighbors = { 'a healthy cluster': healthy, 'a broken cluster with equal names': [...broken, schema] }

describe.each(Object.entries(neighbors))('beside %s', (_name, neighbor) => {
  test.each(allRules.map(rule => [rule.id, rule] as const))('%s is found as alone', (_id, { invalid }) => {
    const fixture = parseFixture(invalid)
    // A schema without a cluster of its own is taken as the neighbour's.
    const hasOwnCluster = buildSnapshot(fixture).clusters.length > 0
    const exampleFiles = hasOwnCluster ? fixture.files : fixture.files.filter(({ path }) => !path.endsWith('.cql'))
    const alone = listFindingsInFolder('example', { ...fixture, files: moveIntoFolder('example', exampleFiles) })
    for (const folder of ['a', 'z']) {
      const files = [...moveIntoFolder('example', exampleFiles), ...moveIntoFolder(folder, neighbor)]
      expect(listFindingsInFolder('example', { ...fixture, files }), `${folder} beside it`).toEqual(alone)
    }
  })
})

test('many files in one isolated run give what each gives alone', () => {
  const fixtures = allRules.map(({ id, invalid }) => ({ id, fixture: parseFixture(invalid) }))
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

function formatFinding({
  rule,
  severity,
  span,
  message,
}: ReturnType<typeof buildSnapshot>['findings'][number]): string {
  return `${severity} ${rule} ${span.file.path} ${span.start}-${span.end} ${message}`
}
