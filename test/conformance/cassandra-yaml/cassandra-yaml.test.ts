/**
 * Conformance tests for cassandra.yaml validation against five versions of Cassandra. The committed results were
 * recorded from Cassandra itself.
 */

import { describe, expect, test } from 'vitest'
import { allVersionSeries, type VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { parseCassandraYaml } from '../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { findSettingLoadErrors } from '../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { describeCorpus } from '../../support/corpus-suites.ts'
import { share } from '../../support/test-size.ts'
import { validateStartup } from '../../unit/validation/validators.ts'
import {
  loadCommittedFiles,
  loadCorpusFiles,
  loadPropertyCases,
  loadRetryCases,
  type RecordedCase,
  selectFileCases,
} from './recorded-cases.ts'

/** Returns the predicted result: L (rejected while loading), S (rejected at startup) or A (accepted). */
function predictVerdict(text: string, series: VersionSeries): string {
  const yaml = parseCassandraYaml({ path: 'cassandra.yaml', text })
  if (yaml.problems.length > 0 || findSettingLoadErrors(yaml, series).length > 0) return 'L'
  return validateStartup(yaml, series).some(error => !error.isLateCheck) ? 'S' : 'A'
}

/** Checks whether Foretell reports the file as rejected when run like `check --isolated --cassandra`. */
function isRejectedByFindings(text: string, series: VersionSeries): boolean {
  const workspace = createWorkspace({
    today: '2026-06-01',
    isolated: true,
    // Cassandra loaded each file as its whole configuration.
    wholePaths: new Set(['cassandra.yaml']),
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

/** Checks both the predicted result and the findings: Foretell reports exactly the files that Cassandra rejects. */
function expectAgreement(cases: readonly RecordedCase[], series: VersionSeries): void {
  expect(findMismatches(cases, yaml => predictVerdict(yaml, series)).mismatches).toEqual([])
  expect(findMismatches(share(cases), yaml => (isRejectedByFindings(yaml, series) ? 'R' : 'A')).mismatches).toEqual([])
}

describe.each(allVersionSeries)('Cassandra %s', series => {
  test('agrees on every property with every test value', () => {
    const cases = [...loadPropertyCases(series)]
    expect(findMismatches(share(cases), yaml => predictVerdict(yaml, series)).mismatches).toEqual([])
    expect(cases.length).toBeGreaterThan(3000)
  })

  test('agrees on combinations of settings', () => {
    const cases = selectFileCases(loadCommittedFiles('combinations.jsonl'), series)
    expectAgreement(cases, series)
    expect(cases.length).toBeGreaterThan(100)
  })

  test('agrees on whole files that were written for different versions', () => {
    const cases = selectFileCases(loadCommittedFiles('whole-files.jsonl'), series)
    expectAgreement(cases, series)
    expect(new Set(cases.map(({ verdict }) => verdict))).toEqual(new Set(['A', 'R']))
  })
})

describeCorpus('files from public repositories', () => {
  test.for(allVersionSeries)('agrees with Cassandra %s', (series, { skip }) => {
    const files = loadCorpusFiles()
    skip(files.length === 0, 'the corpus has no cassandra-yaml-verdicts.jsonl')
    const cases = selectFileCases(files, series)
    expectAgreement(cases, series)
    expect(cases.length).toBeGreaterThan(30)
  })
})

test('agrees with Cassandra 6.0 on retry strategies', () => {
  const { total, mismatches } = findMismatches(loadRetryCases(), yaml => predictVerdict(yaml, '6.0'))
  expect(mismatches).toEqual([])
  expect(total).toBeGreaterThan(180)
})
