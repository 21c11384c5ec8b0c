/** Tests a cassandra.yaml with so many findings of one rule that parsing it again for each would be slow. */

import { expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../../server/src/core/findings/finding.ts'
import { buildSnapshot, getFindings } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

test('a fix keeps its condition among many findings of its rule', () => {
  const findFix = (count: number) => {
    const others = Array.from({ length: count }, (_, i) => `stray_key_${i}: 1\n`).join('')
    const fixture = `#- cluster: 1x3\n#- dc1/db3/cassandra.yaml (patch, without cluster_name)\ncluster_nam: other\n${others}`
    const fixes = buildSnapshot(parseFixture(fixture))
      .findings.flatMap(({ occurrences }) => occurrences)
      .flatMap(finding => listFixes(finding))
    const { title, safe } = fixes.find(({ edits }) => edits[0]!.newText === 'cluster_name')!
    return { title, safe }
  }
  expect(findFix(60)).toEqual({ title: expect.stringContaining('only if'), safe: false })
  expect(findFix(60)).toEqual(findFix(0))
})

const listHelps = (rule: string, lines: string): readonly string[] =>
  getFindings(rule, `#- cluster: 1x3\n#- dc1/db3/cassandra.yaml (patch, without cluster_name)\n${lines}`)
    .flatMap(({ occurrences }) => occurrences)
    .map(finding => formatHelp(finding))

test('a help keeps its condition among many findings of its rule, and the others get none', () => {
  const listConditional = (count: number) => {
    const others = Array.from({ length: count }, (_, i) => `stray_key_${i}: 1\n`).join('')
    return listHelps('settings/unknown-key', `cluster_nam: other\n${others}`).filter(help => help.includes('only if'))
  }
  expect(listConditional(60)).toHaveLength(1)
  expect(listConditional(60)).toEqual(listConditional(0))
})

test('every help has a condition if all of many fixes change what the node stores', () => {
  const typos = Array.from({ length: 60 }, (_, i) => `cluster_name${i}: other\n`).join('')
  const helps = listHelps('settings/unknown-key', typos)
  expect(helps.filter(help => help.includes('or its data directory is empty'))).toHaveLength(60)
})
