/** Tests that moving a whole workspace into a subfolder does not change its clusters, nodes or findings. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readFolder } from '../../read-corpus.ts'
import { summarizeAtDepth } from './grouping-fixtures.ts'

const deploymentKinds = ['ansible', 'compose', 'kubernetes']
const parents = [
  'samples',
  'test/corpus/multi-node',
  'test/cases',
  ...deploymentKinds.map(kind => `test/deployments/cases/${kind}`),
]
const workspaces = parents.flatMap(parent =>
  readdirSync(parent, { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(({ name }) => (existsSync(join(parent, name, 'files')) ? join(parent, name, 'files') : join(parent, name))),
)

describe('a workspace in a subfolder', () => {
  test.each(workspaces)('%s', folder => {
    const files = readFolder(folder)
    const atRoot = summarizeAtDepth(files, '')
    expect(summarizeAtDepth(files, 'infra/')).toEqual(atRoot)
    expect(summarizeAtDepth(files, 'deploy/cassandra/')).toEqual(atRoot)
  })
})
