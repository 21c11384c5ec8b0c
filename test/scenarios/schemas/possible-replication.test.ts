/** Which replication maps may be in effect, and what answers, gates, assertions and comparisons make of several. */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { formatHelp } from '../../../server/src/core/findings/finding.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { healthyCluster } from '../../support/fixture.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

type Files = Readonly<Record<string, string>>

const toMap = (factors: string): string => `WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const create = (factors: string): string => `CREATE KEYSPACE IF NOT EXISTS fair ${toMap(factors)}`
const alter = (factors: string, name = 'fair'): string => `ALTER KEYSPACE ${name} ${toMap(factors)}`
const [one, two, three, both] = ["'dc1': 1", "'dc1': 2", "'dc1': 3", "'dc1': 3, 'dc2': 3"]
const nodes: Files = Object.fromEntries(healthyCluster(2, 3))
const residency = { 'foretell.yaml': 'assertions:\n  - fair is stored only in dc1\n' }

const run = (command: string, files: Files) => runCommand(command.split(' '), Object.entries(files))

async function askGate(files: Files): Promise<string> {
  if ((await run('simulate --lose db1 --all-up --fail-on-outage', files)).status === 0) return 'passes'
  return /^(?:OK|FAIL|UNKNOWN)/m.exec((await run('simulate --lose db1', files)).output)![0]
}

const listFindings = (files: Files, group: string) =>
  createSnapshot(Object.entries(files).map(([path, text]) => ({ path, text }))).findings.filter(({ rule }) =>
    rule.startsWith(group),
  )
const askAssertion = (files: Files): string => listFindings(files, 'assertions/')[0]?.rule ?? 'holds'

const describeCluster = (factors: string): Files => ({
  'describecluster.txt': `Cluster Information:
\tName: ${/cluster_name: *['"]?([^'"\n]+)/.exec(nodes['dc1/db1/cassandra.yaml']!)![1]}
\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
\tSchema versions:
\t\t2207c2a9-f598-3971-986b-2926e09e239d: [10.20.1.11, 10.20.1.12, 10.20.1.13, 10.20.2.11, 10.20.2.12, 10.20.2.13]

Keyspaces:
\tfair -> Replication class: NetworkTopologyStrategy {${factors}}
`,
})

describe('the gate', () => {
  test.each<[string, Files, string]>([
    ['one ALTER follows the CREATE', { 'a.cql': alter(three) }, 'passes'],
    ['maps that disagree', { 'a.cql': alter(two), 'b.cql': alter(three) }, 'UNKNOWN'],
    ['maps that all work', { 'a.cql': alter(both), 'b.cql': alter(three) }, 'passes'],
    ['maps that all fail', { 'a.cql': alter(two), 'b.cql': alter(one) }, 'FAIL'],
    ['an unknown map', { 'a.cql': alter("'dc1': {{ rf }}"), 'b.cql': alter(three) }, 'UNKNOWN'],
    ['numbered scripts', { 'm/9_a.cql': alter(two), 'm/10_b.cql': alter(three) }, 'passes'],
    ['the scripts of a plan', { 'a.cql': alter(two), 'a_001_alter_replication.cql': alter(three) }, 'passes'],
    ['factors in the names', { 'rf_2.cql': alter(two), 'rf_3.cql': alter(three) }, 'UNKNOWN'],
    ['a script beside a history', { 'hotfix.cql': alter(two), 'm/1_b.cql': alter(three) }, 'UNKNOWN'],
    ['a rollback', { 'raise.cql': alter(three), 'raise_rollback.cql': alter(one) }, 'passes'],
    ['a script named like a cleanup', { 'a.cql': alter(three), 'drop_replica.cql': alter(two) }, 'UNKNOWN'],
    ['a script that scales down', { 'a.cql': alter(three), 'scale_down.cql': alter(two) }, 'UNKNOWN'],
    ['weak production', { 'prod/rf.cql': alter(two), 'staging/rf.cql': alter(three) }, 'FAIL'],
    ['weak staging', { 'prod/rf.cql': alter(three), 'staging/rf.cql': alter(two) }, 'passes'],
    ['only staging is raised', { 'staging/rf.cql': alter(three) }, 'FAIL'],
    ['a skipped raise', { 'm/V1__a.cql': alter(two), 'm/V2_b.cql': alter(three) }, 'UNKNOWN'],
    ['a skipped cut', { 'm/V1__a.cql': alter(three), 'm/V2_b.cql': alter(two) }, 'UNKNOWN'],
    ['a skipped script that is replaced', { 'm/V1_a.cql': alter(two), 'm/V2__b.cql': alter(three) }, 'passes'],
    [
      'a script that its tool cannot send',
      {
        Makefile: 'up:\n\tmigrate -path m -database cassandra://db1/fair up\n',
        'm/1_a.up.cql': `USE fair;\n${alter(three)}`,
      },
      'UNKNOWN',
    ],
  ])('%s', async (_, scripts, expected) => {
    expect(await askGate({ ...nodes, 'schema.cql': create(one), ...scripts })).toBe(expected)
  })

  test('says how to order the scripts, and check warns about the weak map', async () => {
    const files = { ...nodes, 'schema.cql': create(one), 'a.cql': alter(two), 'b.cql': alter(three) }
    expect((await run('simulate --lose db1', files)).output).toMatch(/Number\s+the\s+scripts/)
    expect(listFindings(files, 'failure/lost-with-one-node')).toMatchObject([
      { severity: 'warning', span: { file: { path: 'a.cql' } } },
    ])
  })
})

describe.each([
  ['with nodes', nodes],
  ['without nodes', {}],
])('residency %s', (_, hosts) => {
  const base = { ...hosts, ...residency, 'schema.cql': create(two), 'raise.cql': alter(three) }

  test.each<[string, Files, string]>([
    ['another allowed map', { 'a.cql': alter(two) }, 'holds'],
    ['a script that sorts first', { 'a.cql': alter(both) }, 'assertions/failed'],
    ['a placeholder for the keyspace', { 'm/1_a.cql': alter(both, '{{ keyspace }}') }, 'assertions/failed'],
    ['a program', { 'grow.py': `import cassandra\nsession.execute("${alter(both).trim()}")\n` }, 'assertions/failed'],
    ['an unknown factor', { 'a.cql': alter("'dc1': 3, 'dc2': {{ rf }}") }, 'assertions/undecidable'],
  ])('%s', (_, scripts, expected) => {
    expect(askAssertion({ ...base, ...scripts })).toBe(expected)
  })
})

test('a literal script for staging does not answer for an unknown one for production', () => {
  const scripts = { 'prod/schema.cql': create("'dc2': {{ rf }}"), 'staging/schema.cql': create(three) }
  expect(askAssertion({ ...residency, ...scripts })).toBe('assertions/undecidable')
})

test('saved output settles the map, but a script that a change adds is still to run', async () => {
  const before = {
    ...nodes,
    ...residency,
    ...describeCluster('dc1=3'),
    'schema.cql': create(one),
    'b.cql': alter(three),
  }
  const after = { ...before, 'a.cql': alter(both) }
  expect(askAssertion(after)).toBe('holds')
  const files = Object.entries({ before, after }).flatMap(([folder, own]) =>
    Object.entries(own).map(([path, text]) => [`${folder}/${path}`, text]),
  )
  expect((await run('diff --base before after', Object.fromEntries(files))).output).toMatch(
    /3\s+replicas\s+are\s+in\s+dc2/,
  )
})

test.each([
  ['db/tables.cql', '', true],
  ['db/tables.cql', '--liquibase formatted sql\n--changeset ann:1\n', false],
  ['db/changelog/tables.cql', '', false],
  ['db/R__tables.cql', '', false],
])('--fix on %s with the header %j', async (path, header, isEdited) => {
  const text = `${header}${create(three)}CREATE TABLE fair.t (id int PRIMARY KEY) WITH read_repair_chance = 0.1;\n`
  const { files } = await run('check --fix --cassandra 5.0', { [path]: text })
  expect(files.get(path) !== text).toBe(isEdited)
})

test('renaming unnumbered scripts changes no verdict', async () => {
  const maps = fc.constantFrom(one, two, three, both)
  const recreate = (factors: string): string => `DROP KEYSPACE IF EXISTS fair;\n${create(factors)}`
  const creation = fc.oneof(maps.map(create), maps.map(recreate))
  const others = fc.array(fc.oneof(maps.map(alter), maps.map(alter), creation), { minLength: 1, maxLength: 3 })
  const names = ['birch', 'elm', 'oak', 'yew']
  await fc.assert(
    fc.asyncProperty(
      fc.record({ creation, others, renamed: fc.shuffledSubarray(names, { minLength: 4 }), hasNodes: fc.boolean() }),
      async ({ creation, others, renamed, hasNodes }) => {
        const ask = async (stems: readonly string[]) => {
          const scripts = [creation, ...others].map((text, index) => [`cql/${stems[index]}.cql`, text])
          const files = { ...(hasNodes && nodes), ...residency, ...Object.fromEntries(scripts) }
          return [await askGate(files), askAssertion(files)]
        }
        expect(await ask(renamed)).toEqual(await ask(names))
      },
    ),
    { seed: 1, numRuns: 60 },
  )
})

test('the question which script took effect gets no conditions of an edit', () => {
  const scripts = { 'db/V1__fair.cql': create("'dc1': 2, 'dc2': 2"), 'db/V2_raise.cql': alter(both) }
  const [finding] = listFindings({ ...nodes, ...scripts }, 'failure/lost-with-one-node')
  expect(formatHelp(finding!)).toBe(
    'To show whether db/V2_raise.cql took effect, add the output of `nodetool describecluster`',
  )
})
