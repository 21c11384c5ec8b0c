/** Tests that `plan --write` makes the edits of one step, all or none, and shows no secret. */
import { expect, test } from 'vitest'
import { createKey } from '../../../support/file-editor.ts'
import { isFullSize } from '../../../support/test-size.ts'
import { commitNewCluster } from '../memory-repository.ts'

const addNode = 'plan add-node --dc east --new db4=10.1.0.14,r1,198.51.100.4 --write'.split(' ')

/** These follow a plan of many steps to its end. */
const longTest = test.runIf(isFullSize)

test('each call writes one step, once the one before is committed and filled in', async () => {
  const repository = await commitNewCluster('east:3')
  expect((await repository.foretell(...addNode)).output).toMatch(
    /Wrote the edits of step 1 to 4 files[\s\S]*DB4_PUBLIC_KEY/,
  )
  expect((await repository.foretell(...addNode)).output).toContain('First commit your edits')
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toMatch(/Nothing was written.*not filled in/)

  repository.replace(/wg0\.conf/, '${DB4_PUBLIC_KEY}', createKey('db4'))
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toMatch(
    /step 2 to 2 files[\s\S]*Step 1, on host db4: .*wg genkey/,
  )
  repository.commit()
  expect((await repository.foretell(...addNode)).output).toContain('No step has edits left')
  expect((await repository.foretell('check')).status).toBe(0)
})

longTest('a new datacenter is written to its end, past the step that removes its mark', async () => {
  const repository = await commitNewCluster('east:3', '--network', 'none')
  const command = 'plan add-datacenter --dc west --new db4=10.2.0.11,r1 --write'.split(' ')
  for (const step of [2, 3, 4, 5]) {
    expect((await repository.foretell(...command)).output).toContain(`Wrote the edits of step ${step} `)
    repository.commit()
  }
  expect((await repository.foretell(...command)).output).toContain('No step has edits left')
})

test('an assertion that a written step fails does not stop the plan halfway', async () => {
  const repository = await commitNewCluster('east:5', '--network', 'none')
  repository.replace(/foretell\.yaml/, /$/, 'assertions:\n  - every keyspace survives any 1 rack\n')
  repository.commit()

  const command = 'plan change-factor --keyspace app --dc east --to 5 --write'.split(' ')
  for (const step of [1, 2]) {
    const { output } = await repository.foretell(...command)
    expect(output).toMatch(/✗ .*Assertion "every keyspace\s+survives any 1 rack" failed/s)
    expect(output).toContain(`Wrote the edits of step ${step} `)
    repository.commit()
  }
})

test('a new tunnel file is private, and its filled-in key is neither shown nor asked to be committed', async () => {
  const repository = await commitNewCluster('east:3')
  await repository.foretell(...addNode)
  expect(repository.privatePaths).toEqual(['hosts/db4/wg0.conf'])

  const key = 'foretellExampleKeyOfDb4///////////////////A='
  repository.replace(/db4\/wg0\.conf/, /^PostUp.*/m, `PrivateKey = ${key}`)
  const { output } = await repository.foretell(...addNode)
  expect(output).toContain('A secret is new in hosts/db4/wg0.conf, and must stay out of Git')
  expect(output).not.toContain(key)
})

test.each([
  ['it is read-only', { readOnlyPath: 'hosts/db3/wg0.conf' }],
  ['Git does not track it', { ignoredPath: 'hosts/db4/wg0.conf' }],
  ['the disk is full', { failingPath: 'hosts/db4/wg0.conf' }],
  ['the disk is full', { failingPath: 'hosts/db3/wg0.conf' }],
])('nothing stays written if one file is refused because %s', async (reason, options) => {
  const repository = await commitNewCluster('east:3')
  Object.assign(repository.options, options)
  expect(await repository.foretell(...addNode)).toEqual({ status: 2, output: expect.stringContaining(reason) })
  expect(repository.listEdits()).toEqual([])
})

test.each([
  ['plan decommission --node db4 --write', 'deletes files'],
  ['plan --write', 'needs a procedure'],
])('%s is refused', async (command, reason) => {
  const repository = await commitNewCluster('east:4')
  expect((await repository.foretell(...command.split(' '))).output).toContain(reason)
  expect(repository.listEdits()).toEqual([])
})

test('the last edit of a replacement names the start of the node, which has no command', async () => {
  const { foretell, commit } = await commitNewCluster('east:4', '--network', 'none')
  const command = 'plan replace-node --node db2 --write'.split(' ')
  expect((await foretell(...command)).output).not.toContain('No later step')
  commit()
  expect((await foretell(...command)).output).toMatch(
    /Wrote the edits of step 4 [\s\S]*No later step\s+has\s+edits[\s\S]*Step 2: Start an empty node in place of db2/,
  )
})

longTest('a dead seed is replaced at a new address to the end, and neither command objects to a step', async () => {
  const repository = await commitNewCluster('east:4', '--network', 'none')
  const command = 'plan replace-node --node db2 --to 10.1.0.22 --write'.split(' ')

  let steps = 0
  while ((await repository.foretell(...command)).status === 0) {
    for (const view of ['diff', 'plan']) expect(await repository.foretell(view)).toMatchObject({ status: 0 })
    repository.commit()
    expect(++steps).toBeLessThan(5)
  }
  expect((await repository.foretell(...command)).output).toContain('No step has edits left')
  expect(repository.read('hosts/db1/cassandra.yaml')).toContain('seeds: "10.1.0.11,10.1.0.22"')
  expect(repository.listFiles().filter(({ text }) => /10\.1\.0\.12|replace_address/.test(text))).toEqual([])
})
