/** Tests that the text of `foretell diff` folds consequences as `check` does. */
import { expect, test } from 'vitest'
import { createTwoDcFiles } from '../../lsp/two-datacenters.ts'
import { runCommand } from '../run-command.ts'

/** Lowers an RF from 3 to 2, in a cluster with two assertions. */
async function diff(create: string, ...options: string[]): Promise<string> {
  const files = Object.entries({
    ...createTwoDcFiles(),
    'foretell.yaml': 'assertions:\n  - shop survives any 1 node\n  - shop survives any 1 rack\n',
  }).map(([path, text]) => [path, text.replace('CREATE KEYSPACE', create)] as const)
  const revisions = files.flatMap(([path, text]) => [
    [`before/${path}`, text] as const,
    [`after/${path}`, text.replace("'dc1': 3", "'dc1': 2")] as const,
  ])
  const { output, status } = await runCommand(['diff', '--base', 'before', 'after', ...options], revisions)
  expect(status).toBe(1)
  return output.replace(/\s+/g, ' ')
}

test('failed assertions are folded under the RF that fails them', async () => {
  const text = await diff('CREATE KEYSPACE')
  expect(text).toMatch(/^This edit causes 1 new error\./)
  expect(text).toMatch(/error failure\/lost-with-one-node: .* Fixing this also clears 2 failed assertions/)
  expect(text).not.toContain('assertions/failed')
  expect(text).toContain('warning change/replicas-dropped')
})

test('what an ignored edit would do is a note, and still a finding for programs', async () => {
  const create = 'CREATE KEYSPACE IF NOT EXISTS'
  const text = await diff(create)
  expect(text).toMatch(/change\/schema-edit-ignored: .* If you apply it with ALTER, .* can lose unrepaired writes/)
  expect(text).not.toContain('change/replicas-dropped')
  const json = await diff(create, '--format', 'json')
  for (const rule of ['change/replicas-dropped', 'assertions/failed']) expect(json).toContain(`"rule": "${rule}"`)
})
