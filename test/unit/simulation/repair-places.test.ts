/** After an outage, the advice names the nodes to repair, and an order only if there are several. */
import { expect, test } from 'vitest'
import { configure, patch, run, withKeyspaces } from '../../scenarios/closed-gate/workspaces.ts'

const cluster = `#- cluster: 2x3${withKeyspaces("'dc1': 3, 'dc2': 3")}${configure()}`

test.each([
  ['db1', 'it', 'db1'],
  ['db1,db2', 'each of them, one at a time', 'db1 and db2, one at a time'],
  ['dc:dc2', 'each of them, one at a time', 'db4, db5 and db6, one at a time, before clients return to dc2'],
  ['link:dc1/dc2', 'every node, one at a time', 'each node of both sides, one at a time'],
])('without %s', async (target, inGeneral, afterSixHours) => {
  const findPlace = async (options: string) =>
    /`nodetool repair -full` on ([^.]*)\./.exec(await run(`simulate --lose ${target}${options}`, cluster))![1]

  expect([await findPlace(''), await findPlace(' --for 6h')]).toEqual([inGeneral, afterSixHours])
})

test('a crash can lose the writes of the longest sync period', async () => {
  expect(
    await run('simulate --lose db1,db2 --verbose', cluster + patch('db2', 'commitlog_sync_period: 30s')),
  ).toContain('the last 30 s of writes may not be on disk')
})
