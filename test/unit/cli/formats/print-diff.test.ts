/** Tests that fixes printed as a patch do not reveal secrets in changed lines or context lines. */
import { expect, test } from 'vitest'
import { printFixesAsUnifiedDiff } from '../../../../server/src/cli/formats/print-diff.ts'

const path = 'cassandra.yaml'
const createPatch = (before: string, after: string) =>
  printFixesAsUnifiedDiff([{ before: { path, text: before }, after: { path, text: after } }], filePath => filePath)

test('context lines stop before a secret', () => {
  const text =
    'num_tokens: 1\nkeystore_password: hunter2hunter2\nb: 1\nold: 1\nc: 1\ntruststore_password: hunter3hunter3\n'
  expect(createPatch(text, text.replace('old: 1', 'new: 1'))).toBe(
    '--- a/cassandra.yaml\n+++ b/cassandra.yaml\n@@ -3,3 +3,3 @@\n b: 1\n-old: 1\n+new: 1\n c: 1\n',
  )
})

test('a change to a line with a secret is mentioned but not shown', () => {
  const text = 'keystore_pasword: hunter2hunter2\n'
  const output = createPatch(text, text.replace('pasword', 'password'))
  expect(output).toContain('# line 1: a change of a line with a secret is not shown')
  expect(output).not.toContain('hunter2')
})
