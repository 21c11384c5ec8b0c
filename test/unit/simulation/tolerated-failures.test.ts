/** Tests that a search skips a failure only if it is like one that was tolerated. */
import { expect, test } from 'vitest'
import { createCluster, createKeyspace, runCheck } from './simulation-fixtures.ts'

/** Three racks of two nodes each, which differ only in their places on the ring. */
async function listFailedAssertions(tokens: readonly number[]): Promise<readonly string[]> {
  const files = createCluster({ east: 'aabbcc' })
  for (const [index, token] of tokens.entries()) {
    const path = `east${index + 1}/cassandra.yaml`
    files[path] = files[path]!.replace('num_tokens: 16', `num_tokens: 1\ninitial_token: ${token}000000000000000000`)
  }
  files['schema.cql'] = createKeyspace('notes', 2)
  files['foretell.yaml'] += 'assertions:\n  - notes read at ONE survives any 1 rack\n'
  return (await runCheck(files)).filter(({ rule }) => rule.startsWith('assertions/')).map(({ message }) => message)
}

test('racks of one size are not alike once their tokens are known', async () => {
  expect(await listFailedAssertions([1, 4, 2, 5, 3, 6])).toEqual([])
  expect(await listFailedAssertions([1, 3, 2, 4, 5, 6])).toEqual([expect.stringMatching(/rack (?:east\/)?c\b/)])
})
