/** Runs the library on a fixture, and reduces its answers to what the tests of joins compare. */
import { analyse } from '../../server/src/library/analyse.ts'
import { parseFixture } from './fixture.ts'

export function run(fixture: string) {
  const analysis = analyse(parseFixture(fixture).files)
  const { findings, coverage } = analysis.check
  const serious = findings.filter(({ severity }) => severity === 'error' || severity === 'warning')
  return {
    analysis,
    findings,
    coverage,
    problems: serious.map(({ severity, rule }) => `${severity} ${rule}`),
    getVerdicts: () =>
      analysis.resilience().clusters.map(({ scorecard }) => scorecard.map(row => `${row.failure} ${row.result}`)),
  }
}

export const keyspace = (name: string, replication = "'dc1': 3") =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${replication}};\n`

export const healthy = `#- cluster: 1x3\n#- schema.cql\n${keyspace('shop')}`
