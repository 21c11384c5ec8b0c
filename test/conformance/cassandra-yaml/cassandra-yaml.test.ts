/**
 * Agreement with five releases of Cassandra on what they refuse of a cassandra.yaml. The committed answers are
 * Cassandra's own.
 */
import { describe, expect, test } from 'vitest'
import { allVersionSeries, type VersionSeries } from '../../../server/src/core/catalog/releases/release-lines.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { findLoadErrors } from '../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import { validateStartup } from '../../../server/src/core/validation/cassandra-yaml/start/start-validation.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { loadFileCases, loadPropertyCases, loadRetryCases, type RecordedCase } from './questions.ts'

/** L, S or A, as Cassandra would say. */
function predictVerdict(text: string, series: VersionSeries): string {
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text })
  if (yaml.problems.length > 0 || findLoadErrors(yaml, series).length > 0) return 'L'
  return validateStartup(yaml, series).some(error => !error.isLateCheck) ? 'S' : 'A'
}

/** Whether the product, asked as `check --isolated --cassandra` asks it, says that the file is refused. */
function isRejectedByFindings(text: string, series: VersionSeries): boolean {
  const workspace = createWorkspace({
    today: '2026-06-01',
    isolated: true,
    versionOverride: { stated: true, series, candidates: [series] },
  })
  workspace.apply({ set: [{ path: 'cassandra.yaml', text }] })
  return workspace.snapshot().findings.some(finding => finding.effect === 'refuses')
}

function findMismatches(
  cases: Iterable<RecordedCase>,
  predict: (yaml: string) => string,
): { readonly total: number; readonly mismatches: string[] } {
  const mismatches: string[] = []
  let total = 0
  for (const { name, yaml, verdict } of cases) {
    total++
    const predicted = predict(yaml)
    if (predicted !== verdict && !(verdict === 'R' && predicted !== 'A'))
      mismatches.push(`${name}: Cassandra ${verdict}, Foretell ${predicted}`)
  }
  return { total, mismatches }
}

describe.each(allVersionSeries)('Cassandra %s', series => {
  test('every property with every value', () => {
    const { total, mismatches } = findMismatches(loadPropertyCases(series), yaml => predictVerdict(yaml, series))
    expect(mismatches).toEqual([])
    expect(total).toBeGreaterThan(3000)
  })

  test('combinations of settings', () => {
    const { total, mismatches } = findMismatches(loadFileCases('combinations.jsonl', series), yaml =>
      predictVerdict(yaml, series),
    )
    expect(mismatches).toEqual([])
    expect(total).toBeGreaterThan(100)
  })

  test('files of real repositories', () => {
    const { total, mismatches } = findMismatches(loadFileCases('corpus.jsonl', series), yaml =>
      predictVerdict(yaml, series),
    )
    expect(mismatches).toEqual([])
    expect(total).toBeGreaterThan(30)
  })

  test('findings say so too', () => {
    const cases = [...loadFileCases('combinations.jsonl', series), ...loadFileCases('corpus.jsonl', series)]
    const { mismatches } = findMismatches(cases, yaml => (isRejectedByFindings(yaml, series) ? 'R' : 'A'))
    expect(mismatches).toEqual([])
  })
})

test('strategies of retries in 6.0', () => {
  const { total, mismatches } = findMismatches(loadRetryCases(), yaml => predictVerdict(yaml, '6.0'))
  expect(mismatches).toEqual([])
  expect(total).toBeGreaterThan(180)
})
