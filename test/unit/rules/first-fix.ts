/** Helpers for tests of what a rule advises. */

import { expect } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { analyse } from '../../../server/src/library/analyse.ts'
import { getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

/** Returns the first fix of a rule's first finding, with the lines that it writes. */
export function tryFirstFix(rule: string, fixture: string) {
  const [finding] = getFindings(rule, fixture)
  expect(finding, `a finding of ${rule}`).toBeDefined()
  const [fix] = listFixes(finding!)
  if (!fix) return undefined
  const files = new Map(fix.edits.map(({ span }) => [span.file.path, span.file]))
  const lines = [...files.values()].flatMap(file =>
    applyEdits(file, fix.edits)
      .split('\n')
      .filter(line => !file.text.split('\n').includes(line)),
  )
  return { ...fix, paths: [...files.keys()], lines: [...new Set(lines.map(line => line.trim()))] }
}

export const listHelps = (rule: string, fixture: string) => getFindings(rule, fixture).map(({ help }) => help)

/** Returns the findings of a rule for a cluster that has never run. */
export const listFirstStartFindings = (rule: string, fixture: string) =>
  analyse(parseFixture(fixture).files, { notDeployed: true }).check.findings.filter(finding => finding.rule === rule)

export const patchNodes = (lines: string, folder = '*/*') => `#- ${folder}/cassandra.yaml (patch)\n${lines}\n`

export const writeSeeds = (seeds: string) =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${seeds}"`

export const topology = "'class': 'NetworkTopologyStrategy'"
export const simple = (rf: number | string) => `'class': 'SimpleStrategy', 'replication_factor': ${rf}`
export const createKeyspace = (map: string, name = 'shop') => `CREATE KEYSPACE ${name} WITH replication = {${map}};\n`
