/**
 * Tests that the diff is empty for edits that do not affect a running cluster, on every sample and on whole
 * repositories.
 */
import { describe, expect, test } from 'vitest'
import { buildChangeReport } from '../../../server/src/core/change-review/change-report.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'
import { share } from '../../support/test-size.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { noOpEdits } from './no-op-edits.ts'

describe('reports nothing for any no-op edit', () => {
  // Skips `stolen-prefix`, because the order of peers matters when two of them claim the same prefix.
  test.each(share(sampleNames))('samples/%s', name =>
    expectNoChanges(
      readFolder(`samples/${name}`).filter(
        ({ path }) => !path.includes('stolen-prefix') && !path.endsWith('expected.txt'),
      ),
      true,
    ),
  )
  test('JVM files with a mistake and without a node', () =>
    expectNoChanges(['east', 'west'].map(site => ({ path: `${site}/jvm-server.options`, text: '-Xmx4G\n' }))))
  describeFixturesAndCorpus('repositories', collection => {
    test.each(share(collection.readRepositories()))('$name', ({ files }) => expectNoChanges(nameProject(files)))
  })
})

/** A Compose project that leaves the root gets other volumes. One in a folder keeps them, because its folder moves along. */
function nameProject(files: readonly SourceFile[]): readonly SourceFile[] {
  const hasProjectAtRoot = files.some(({ path }) => /^[^/]*compose[^/]*\.ya?ml$/.test(path))
  return hasProjectAtRoot ? files.map(file => ({ ...file, path: `project/${file.path}` })) : files
}

function expectNoChanges(files: readonly SourceFile[], isFullyModeled = false): void {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  const before = workspace.snapshot()
  const reported = Object.entries(noOpEdits).flatMap(([name, edit]) => {
    const edited = files.map(edit)
    if (edited.every((file, index) => file === files[index])) return []
    const moved = files.filter((file, index) => edited[index]!.path !== file.path).map(({ path }) => path)
    workspace.apply({ set: edited, remove: moved })
    const { changes, added, fixed, resilience, coverage } = buildChangeReport(
      before,
      workspace.snapshot(),
      '2026-06-01',
    )
    workspace.apply({
      set: files,
      remove: edited.filter((file, index) => file.path !== files[index]!.path).map(({ path }) => path),
    })
    return [
      ...changes.map(({ key, before: oldValue, after: newValue }) => `${name}: ${key} ${oldValue} → ${newValue}`),
      ...[...added, ...fixed].map(wordFinding).map(({ rule, message }) => `${name}: ${rule} ${message}`),
      ...(isFullyModeled ? coverage.notAnalyzed : []).map(({ file, reason }) => `${name}: ${file} ${reason}`),
      ...resilience.map(({ keyspace, level }) => `${name}: ${keyspace} ${level}`),
    ]
  })
  expect(reported).toEqual([])
}
