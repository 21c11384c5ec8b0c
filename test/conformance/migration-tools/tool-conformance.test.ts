/** Compares Foretell with what the real migration tools did. `run.ts` records their answers. */
import { expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import { isErrorOrWarning } from '../../../server/src/core/findings/finding.ts'
import { analyzeFiles } from '../../support/gateway-networks.ts'
import { createCluster, createKeyspace, runText } from '../../unit/simulation/simulation-fixtures.ts'
import recording from './answers.json' with { type: 'json' }
import { type Files, keyspaceProjects, outageProjects, type Project, projects } from './folders.ts'

const answers: Readonly<Record<string, string>> = recording

const analyze = (files: Files) =>
  analyzeFiles(new Map(Object.entries({ ...files, 'foretell.yaml': 'cassandra: "5.0"' })))

function listRules({ base, files }: Project): readonly string[] {
  const findings = base ? buildChangeReport(analyze(base), analyze(files), undefined).added : analyze(files).findings
  return findings.filter(isErrorOrWarning).map(({ rule }) => rule)
}

test('no project that works is reported', () => {
  const working = projects.filter(({ name }) => answers[name] === 'works')
  expect(working.length).toBeGreaterThan(50)
  expect(working.flatMap(project => listRules(project).map(rule => `${project.name}: ${rule}`))).toEqual([])
})

test('nine in ten of the projects that fail or lose a script are reported', () => {
  const broken = projects.filter(({ name }) => answers[name] !== 'works')
  const missed = broken.filter(project => listRules(project).length === 0).map(({ name }) => name)
  expect(projects.filter(({ name }) => !answers[name])).toEqual([])
  // A `.sql` file that is valid in both languages may be for another database.
  expect(missed).toEqual(['Flyway: V2__total.sql', 'cassandra-migration: 2_total.sql'])
  expect(missed.length).toBeLessThanOrEqual(broken.length / 10)
})

test.each(keyspaceProjects)('$name, which gets RF 1', project => {
  expect(answers[project.name]).toBe('SimpleStrategy 1')
  expect(listRules(project)).toEqual(['cql/keyspace-created-by-tool'])
})

test.each(outageProjects)('$name', async ({ name, keyspace, files }) => {
  const workspace = { ...createCluster({ dc1: 'aa' }), 'schema.cql': createKeyspace(keyspace, 2), ...files }
  const isPredicted = (await runText(workspace, 'simulate --lose dc12')).includes('cannot migrate')
  expect(answers[name]).toBe(isPredicted ? 'Cannot achieve consistency level ALL' : 'works')
})
