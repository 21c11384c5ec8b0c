/** Tests the recovery advice that `simulate` gives for an outage. */
import { expect, test } from 'vitest'
import { createCluster, createKeyspace, runText } from './simulation-fixtures.ts'

const twoDatacenters = (settings = '') => ({
  ...createCluster({ east: 'abca', west: 'abc' }, settings),
  'schema.cql': createKeyspace('shop', { east: 3, west: 3 }),
})

async function getAdvice(files: Record<string, string>, options: string) {
  return /What to do\n(.*?)\n\n/s.exec(`${await runText(files, `simulate ${options}`)}\n`)![1]!
}

test('a crash with periodic commit log sync needs a repair inside the hint window', async () => {
  const periodic = await getAdvice(twoDatacenters(), '--lose east2 --for 1h')
  expect(periodic).toContain('after a clean shutdown no repair is needed')
  expect(periodic).toContain('After a crash or power loss, the last 10 s of writes')
  const batch = await getAdvice(twoDatacenters('commitlog_sync: batch'), '--lose east2 --for 1h')
  expect(batch).toContain('Hints are stored for 3 hours, so no repair is needed.')
  expect(batch).not.toContain('crash')
})

test('repair advice includes the deadline', async () => {
  const files = twoDatacenters()
  files['schema.cql'] += 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 259200;'
  const output = await getAdvice(files, '--lose east2 --for 2d')
  expect(output).toContain('Run `nodetool repair -full` on east2.')
  expect(output).toContain('Finish the repair within 3 days of the start of the outage')
})

test('a datacenter is repaired before its clients return, and rebuilt after gc_grace_seconds', async () => {
  expect(await getAdvice(twoDatacenters(), '--lose west --for 6h')).toContain('before clients return to west')
  expect(await getAdvice(twoDatacenters(), '--lose west --for 11d')).toContain(
    '`nodetool rebuild -ks KEYSPACE -- east`',
  )
})

test('the replace flag has the address, and only a seed needs the extra step', async () => {
  const nonSeed = await getAdvice(twoDatacenters(), '--lose east2 --for 11d')
  expect(nonSeed).toContain('`-Dcassandra.replace_address_first_boot=10.0.0.2`')
  expect(nonSeed).not.toContain('seed')
  expect(await getAdvice(twoDatacenters(), '--lose east1 --for 11d')).toContain(
    'First remove east1 from the seed lists',
  )
})

test('several nodes are replaced with the address of each', async () => {
  expect(await getAdvice(twoDatacenters(), '--lose east2 --lose west1 --for 11d')).toContain(
    'ADDRESS is 10.0.0.2 for east2 and 10.0.1.1 for west1.',
  )
})

test.each<[string, Record<string, number> | number]>([
  ['--lose east', { east: 3 }],
  ['--lose east1', 1],
  ['--lose east1 --lose east2', { east: 2 }],
])('%s with replication %j: nodes that may hold the last replica are never replaced', async (down, replication) => {
  const output = await getAdvice(
    { ...twoDatacenters(), 'schema.cql': createKeyspace('shop', replication) },
    `${down} --for 11d`,
  )
  expect(output).toMatch(/Do not replace or remove .*, which can lose part of keyspace shop\./)
  expect(output).not.toMatch(/replace_address|rebuild/)
})

test('only the keyspaces that have no other copy restart with their old files', async () => {
  const files = twoDatacenters()
  files['schema.cql'] += createKeyspace('audit', { west: 3 })
  const output = await getAdvice(files, '--lose west --for 12d')
  expect(output).toContain('move the data folders of keyspace shop')
  expect(output).toContain('deleted data of audit')
})

test('without a schema the old disks are kept', async () => {
  expect(await getAdvice(createCluster({ east: 'abc' }), '--lose east2 --for 11d')).toContain('Keep the disks')
})
