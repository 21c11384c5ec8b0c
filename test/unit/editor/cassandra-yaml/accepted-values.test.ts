/** Tests that a hover shows what a node accepts and uses, where that differs from Cassandra's `Config` class. */
import { expect, test } from 'vitest'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

function hover(line: string): string | undefined {
  const fixture = parseFixture(`#- cassandra: 5.0\n#- cassandra.yaml\n${line}\ncluster_name: prod\nnum_tokens: 16\n`)
  return getHover(buildSnapshot(fixture), 'cassandra.yaml', 1)?.markdown
}

test('disk_access_mode does not list direct, with which a node does not start', () => {
  expect(hover('disk_access_mode: auto')).toContain('one of auto, mmap, mmap_index_only, standard, legacy\n')
  expect(hover('commitlog_disk_access_mode: auto')).toMatch(/one of .*direct/)
})

test('paxos_state_purging has the default legacy', () => {
  expect(hover('paxos_state_purging: repaired')).toContain('Default in 5.0: `legacy`')
})
