/** Edits that no running cluster notices, on every sample and on real repositories: the diff says nothing. */
import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { changeReport } from '../../server/src/core/change-review/change-report.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { corpusFolders, readCorpus, readFolder } from '../read-corpus.ts'
import { healthyEdits } from './healthy-edits.ts'

const trees: ReadonlyMap<string, () => readonly SourceFile[]> = new Map([
  // Where two peers claim one prefix, their order is a change.
  ...readdirSync('samples').map(
    name =>
      [
        `samples/${name}`,
        () => readFolder(`samples/${name}`).filter(({ path }) => !path.includes('stolen-prefix')),
      ] as const,
  ),
  ...corpusFolders('multi-node').map(name => [name, () => readCorpus(`multi-node/${name}`)] as const),
])

describe.each([...trees])('%s', (_, read) => {
  test('no healthy edit is worth a word', () => {
    const files = read().filter(({ path }) => !path.endsWith('expected.txt'))
    const workspace = createWorkspace({ today: '2026-06-01' })
    workspace.apply({ set: files })
    const before = workspace.snapshot()
    const said = Object.entries(healthyEdits).flatMap(([name, edit]) => {
      const edited = files.map(edit)
      if (edited.every((file, at) => file === files[at])) return []
      const moved = files.filter((file, at) => edited[at]!.path !== file.path).map(({ path }) => path)
      workspace.apply({ set: edited, remove: moved })
      const { changes, added, fixed, resilience } = changeReport(before, workspace.snapshot(), '2026-06-01')
      workspace.apply({
        set: files,
        remove: edited.filter((file, at) => file.path !== files[at]!.path).map(({ path }) => path),
      })
      return [
        ...changes.map(({ key, before: was, after: is }) => `${name}: ${key} ${was} → ${is}`),
        ...[...added, ...fixed].map(({ rule, message }) => `${name}: ${rule} ${message}`),
        ...resilience.map(({ keyspace, level }) => `${name}: ${keyspace} ${level}`),
      ]
    })
    expect(said).toEqual([])
  })
})
