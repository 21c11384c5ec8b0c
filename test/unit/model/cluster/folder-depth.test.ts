/** Tests that moving a whole workspace into a subfolder does not change its clusters, nodes or findings. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { describeFixturesAndCorpus } from '../../../support/corpus-suites.ts'
import { readFolder } from '../../../support/read-corpus.ts'
import { share } from '../../../support/test-size.ts'
import { summarizeAtDepth } from './grouping-fixtures.ts'

const deploymentKinds = ['ansible', 'compose', 'kubernetes']
const parents = [
  'samples',
  'test/scenarios/cases',
  ...deploymentKinds.map(kind => `test/unit/deployments/cases/${kind}`),
]
const workspaces = parents.flatMap(parent =>
  readdirSync(parent, { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(({ name }) => (existsSync(join(parent, name, 'files')) ? join(parent, name, 'files') : join(parent, name))),
)

function expectSameAtAnyDepth(files: readonly SourceFile[]): void {
  const atRoot = summarizeAtDepth(files, '')
  expect(summarizeAtDepth(files, 'infra/')).toEqual(atRoot)
  expect(summarizeAtDepth(files, 'deploy/cassandra/')).toEqual(atRoot)
}

describe('a workspace in a subfolder', () => {
  test.each(share(workspaces))('%s', folder => expectSameAtAnyDepth(readFolder(folder)))
  describeFixturesAndCorpus('repositories', collection => {
    test.each(share(collection.readRepositories()))('$name', ({ files }) => expectSameAtAnyDepth(files))
  })
})
