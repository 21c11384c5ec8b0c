/**
 * Tests that files which resemble Cassandra or WireGuard configuration, but are not or may not be, have no findings.
 */
import { expect, test } from 'vitest'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { describeFixturesAndCorpus } from '../../../support/corpus-suites.ts'
import { wordFinding } from '../../../support/worded-finding.ts'

describeFixturesAndCorpus('look-alikes', collection => {
  test.each(collection.read('negative'))('$path', file => {
    const workspace = createWorkspace()
    workspace.apply({ set: [file] })
    expect(
      workspace
        .snapshot()
        .findings.map(wordFinding)
        .map(({ rule, message }) => `${rule}: ${message}`),
    ).toEqual([])
  })
})
