/** Where the workspace of a path ends. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { resolveWorkspaceRoot } from '../../../server/src/entry/workspace-boundary.ts'

test.each([
  ['nothing', 'shop'],
  ['.git', ''],
  ['foretell.yaml', ''],
])('a checkout in a folder with %s is in the workspace "%s"', (marker, expected) => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'checkouts-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'shop/.git'), { recursive: true })
  writeFileSync(join(folder, marker), '')
  for (const path of ['shop', 'shop/schema.cql'])
    expect(resolveWorkspaceRoot(folder, path)).toBe(join(folder, expected))
})
