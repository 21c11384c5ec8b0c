/**
 * Tests that files which resemble Cassandra or WireGuard configuration, but are not or may not be, have no findings.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

const folder = join(import.meta.dirname, '../corpus/negative')

test.each(readdirSync(folder))('%s', path => {
  const workspace = createWorkspace()
  workspace.apply({ set: [{ path, text: readFileSync(join(folder, path), 'utf8') }] })
  expect(workspace.snapshot().findings.map(({ rule, message }) => `${rule}: ${message}`)).toEqual([])
})
