/** Tests a cassandra.yaml with so many findings of one rule that their help lines are not assessed. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'

test('a fix keeps its condition among many findings of its rule', () => {
  const findFix = (count: number) => {
    const others = Array.from({ length: count }, (_, i) => `stray_key_${i}: 1\n`).join('')
    const fixture = `#- cluster: 1x3\n#- dc1/db3/cassandra.yaml (patch, without cluster_name)\ncluster_nam: other\n${others}`
    const fixes = buildSnapshot(parseFixture(fixture))
      .findings.flatMap(({ occurrences }) => occurrences)
      .flatMap(finding => finding.fixes())
    const { title, safe } = fixes.find(({ edits }) => edits[0]!.newText === 'cluster_name')!
    return { title, safe }
  }
  expect(findFix(60)).toEqual({ title: expect.stringContaining('only if'), safe: false })
  expect(findFix(60)).toEqual(findFix(0))
})
