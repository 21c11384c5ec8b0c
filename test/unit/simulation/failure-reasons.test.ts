/** A FAIL says why directly below its headline, and an UNKNOWN names its doubt. */

import { describe, expect, test } from 'vitest'
import { createCluster, createKeyspace, type Files, runText, simulate } from './simulation-fixtures.ts'

const createFiles = (
  racks: Record<string, string>,
  factors: Record<string, number> | number,
  workload = '',
): Files => ({
  ...createCluster(racks),
  'schema.cql': createKeyspace('shop', factors),
  ...(workload && { 'foretell.yaml': `workloads:\n  - { keyspace: shop, ${workload} }\n` }),
})
const twoSites = { east: 'abc', west: 'abc' }
const runFlat = async (files: Files, command: string): Promise<string> =>
  (await runText(files, command)).replace(/\s+/g, ' ')

describe('the reason of a verdict', () => {
  test.each([
    [
      createFiles(twoSites, { east: 2, west: 2 }),
      'east1',
      'LOCAL_QUORUM needs both replicas in east, and about 67 % of the data has one on east1.',
    ],
    [
      createFiles({ east: 'abc' }, { east: 1 }),
      'east1',
      'LOCAL_QUORUM needs the only replica, and that part of the data has it on east1.',
    ],
    [
      createFiles({ east: 'abc' }, { east: 3 }),
      'east1,east2',
      'LOCAL_QUORUM needs 2 of the 3 replicas, but only 1 is up.',
    ],
    [
      createFiles(twoSites, { east: 3, west: 3 }, 'read: QUORUM, clients: [east]'),
      'link:east/west',
      'QUORUM needs 4 of the 6 replicas, but only 3 are reachable.',
    ],
    [
      createFiles(twoSites, { east: 3, west: 1 }, 'read: TWO, clients: [east], failover: [west]'),
      'dc:east',
      'The clients fail over to west. Level TWO needs 2 of the 4 replicas, but only 1 is up.',
    ],
    [
      createFiles(twoSites, { east: 3, west: 3 }, 'read: LOCAL_QUORUM, clients: [east]'),
      'dc:east',
      'They cannot reach keyspace shop. They connect only to east, where no node is up.',
    ],
  ])('counts the replicas or names the clients (%#)', async (files, target, reason) => {
    expect(await simulate(files, `--lose ${target}`)).toMatchObject({ result: 'fails', reason })
    expect((await runText(files, `simulate --lose ${target}`)).split('\n\n')[0]!.replace(/\s+/g, ' ')).toContain(reason)
  })

  test('names only the setting that keeps a node out of the ring', async () => {
    const files = createFiles(twoSites, { east: 3, west: 3 })
    const path = Object.keys(files).find(name => /west2.*cassandra\.yaml/.test(name))!
    const renamed = { ...files, [path]: files[path]!.replace(/cluster_name: .*/, 'cluster_name: prodd') }

    const text = await runFlat(renamed, 'simulate --lose east1')
    expect(text).toContain('Node west2 may be outside the ring, because its cluster_name differs')
    expect(text).not.toContain('partitioner')
    expect(text).toContain('Run `foretell check`')
  })
})

describe('a line of the scorecard', () => {
  test('blames the racks only if there are too few', async () => {
    expect(await runFlat(createFiles({ east: 'aabb' }, { east: 3 }), 'resilience')).toContain(
      'There are only 2 racks, so one of them can hold 2 of the 3 replicas of a row, and LOCAL_QUORUM needs 2.',
    )
    expect(await runFlat(createFiles({ east: 'abc' }, { east: 2 }), 'resilience')).toContain(
      'If any node or rack is lost, LOCAL_QUORUM on keyspace shop fails. Keyspace shop has 2 replicas, and LOCAL_QUORUM needs both.',
    )
  })

  test('stands for all failures with the same doubt, and names it', async () => {
    const files = {
      ...createCluster(twoSites, 'authenticator: PasswordAuthenticator'),
      'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
    }
    const text = await runFlat(files, 'resilience')
    expect(text.match(/UNKNOWN/g)).toHaveLength(1)
    expect(text).toMatch(/UNKNOWN If a node, a rack, a datacenter or a link is lost, .*, but logins may fail\./)
    expect(text).toContain('Clients whose own datacenter is down must connect to another one.')
  })
})

test('an assumption says why it was made, and how to replace it', async () => {
  const files = createFiles({ east: 'abc' }, { east: 3 })
  const assumption = 'Your files name no consistency level, so Foretell assumed that clients use LOCAL_QUORUM.'
  expect(await runFlat(files, 'simulate --lose east1')).toContain(assumption)

  // `init --write` refuses to replace an existing file.
  const { 'foretell.yaml': _, ...withoutConfig } = files
  expect(await runFlat(withoutConfig, 'simulate --lose east1')).toContain('run `foretell init --write`')
  expect(await runFlat({ ...files, 'foretell.yaml': 'cassandra: "5.0"\n' }, 'simulate --lose east1')).not.toContain(
    '--write',
  )
})

test('lost writes are called acknowledged', async () => {
  expect(await runFlat(createFiles(twoSites, { east: 3, west: 3 }), 'simulate --lose dc:west')).toContain(
    'If west never returns, writes that it acknowledged but had not yet sent to east are lost.',
  )
})
