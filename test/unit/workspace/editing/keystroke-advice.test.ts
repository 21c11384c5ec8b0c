/** The check after a keystroke takes a finding through the same phases as the full check, so both advise the same. */
import { expect, test } from 'vitest'
import type { RawFinding } from '../../../../server/src/core/findings/finding.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { wordFinding } from '../../../support/worded-finding.ts'
import { readSampleFiles } from '../../plans/plan-fixtures.ts'

const misplaced = parseFixture(`#- cluster: 2x3
#- dc2/db5/cassandra-rackdc.properties
dc=DC2
rack=r2
#- schema.cql
CREATE KEYSPACE depot WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 3};
`).files

const listAdvice = (findings: readonly RawFinding[]) =>
  findings
    .map(wordFinding)
    .map(({ rule, help }) => `${rule}: ${help}`)
    .toSorted()

test.each([
  ['a node in a misspelled datacenter', misplaced, true],
  ['simple-snitch', readSampleFiles('simple-snitch'), true],
  ['lost-quorum', readSampleFiles('lost-quorum'), false],
  ['single-seed', readSampleFiles('single-seed'), false],
])('%s gets the same advice after a keystroke', (_, files, waits) => {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files.map(({ path, text }) => ({ path, text })) })
  const marked = files.filter(({ path }) => workspace.snapshot().getFileFindings(path).length > 0).slice(0, 4)

  const advice = marked.flatMap(({ path, text }) => {
    workspace.apply({ set: [{ path, text: `${text}\n` }] })
    const quick = workspace.checkEdits()?.get(path)
    const full = listAdvice(workspace.snapshot().getFileFindings(path))
    if (!quick) return []
    expect(listAdvice(quick)).toEqual(full)
    return full
  })
  expect(advice).not.toEqual([])
  expect(advice.some(help => help.includes('First fix'))).toBe(waits)
})
