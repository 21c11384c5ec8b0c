/** Tests the steps for edits of seeds and directories. `npm run lab:changes` follows them on real nodes. */
import { expect, test } from 'vitest'
import { planReplacement } from './review-fixture.ts'
import { threeHosts } from './workspaces.ts'

test.each([
  ['10.0.0.1,10.0.0.2', '10.0.0.1,10.0.0.3', ['nodetool reloadseeds on each node']],
  ['10.0.0.1,10.0.0.2', '10.0.0.1', ['nodetool reloadseeds on nodes db2 and db3', 'restart db1']],
  ['org.apache.cassandra.locator.SimpleSeedProvider', 'com.example.CloudSeedProvider', ['restart db1,db2,db3']],
])('seeds are reloaded only where that loads them: %s to %s', (from, to, expected) => {
  const work = planReplacement(threeHosts, [from, to])
    .steps.flatMap(({ actions }) => actions)
    .flatMap(action =>
      'restart' in action ? `restart ${action.restart}` : action.run ? `${action.run} on ${action.on}` : [],
    )
  expect(work).toEqual(expected)
})

const planDirectories = (directories: string) => planReplacement(threeHosts, ['/srv/data', directories]).steps[0]!

test('a move keeps the hard links of snapshots', () => {
  expect(planDirectories('/mnt/data').actions[0]!.do).toContain(
    'sudo rsync -aH --no-inc-recursive --remove-source-files /srv/data/ /mnt/data`',
  )
})

test('a node that fails after a move does not start on the emptied directory', () => {
  for (const directories of ['/mnt/data', '/srv/data, /mnt/data']) {
    const { retry, undo } = planDirectories(directories).actions[0]!
    expect(retry).toContain('follow the Undo on it')
    expect(undo).toMatch(/stop Cassandra if it runs.* \/mnt\/data\/ \/srv\/data`\. Then start the node\.$/)
  }
})

test('an added directory must be writable, and nothing moves', () => {
  const { holds, actions } = planDirectories('/srv/data, /mnt/data')
  expect(holds.map(({ says }) => says)).toContain('The user that runs Cassandra can write to /mnt/data.')
  expect(actions[0]!.do).toBeUndefined()
})
