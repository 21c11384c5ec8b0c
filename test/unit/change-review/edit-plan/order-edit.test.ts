/** Tests that an edit with several changes becomes one plan in a safe order, or gets no check mark. */
import { expect, test } from 'vitest'
import { createKey } from '../../../support/file-editor.ts'
import { commitNewCluster } from '../../cli/memory-repository.ts'
import {
  askForPlan,
  copyHost,
  dropHost,
  encryptNodes,
  expectInOrder,
  hasCheckMark,
  setReplication,
  yamls,
} from './typed-edits.ts'

test('a copied host joins before the RF that needs it, and both come before the restart', async () => {
  const repository = await commitNewCluster('east:3,west:3')
  copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.14' })
  setReplication(repository, "'east': 4, 'west': 3")
  repository.replace(/db5\/cassandra\.yaml/, /$/, 'memtable_flush_writers: 4\n')

  const plan = await askForPlan(repository)
  expectInOrder(plan, /wg genkey/, /Bootstrap node db7/, /cleanup/, /'east': 4/, /repair -full/, /restart db5$/)
  expect(plan.text).toMatch(/Do not deploy schema\.cql before step 4/)
  expect(hasCheckMark(plan)).toBe(true)
})

test('one RF is raised in steps before another is lowered', async () => {
  const repository = await commitNewCluster('east:6,west:3')
  setReplication(repository, "'east': 5, 'west': 2")
  const plan = await askForPlan(repository)
  expectInOrder(plan, /'east': 4/, /repair/, /'east': 5, 'west': 3/, /repair/, /'west': 2/, /cleanup/)
})

test('a new datacenter gets the typed RF and its rebuild, beside a higher RF elsewhere', async () => {
  const repository = await commitNewCluster('east:4,west:3')
  for (const number of [1, 2, 3])
    copyHost(repository, { from: `db${number}`, name: `db1${number}`, address: `10.3.0.1${number}`, dc: 'north' })
  setReplication(repository, "'east': 4, 'west': 3, 'north': 2")

  const plan = await askForPlan(repository)
  expectInOrder(plan, /repair/, /app .*'east': 3.*'north': 2/, /rebuild/, /app .*'east': 4.*'north': 2/, /repair/)
  expect(plan.text).toMatch(/Do not deploy your files as they are before step 7/)
})

test('a node joins before another leaves', async () => {
  const repository = await commitNewCluster('east:3,west:3')
  copyHost(repository, { from: 'db3', name: 'db7', address: '10.1.0.14' })
  dropHost(repository, 'db3')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /Bootstrap node db7/, /nodetool decommission on .*db3/)
  expect(plan.text).toContain('foretell plan remove-node --node db3')
})

test('a new node becomes a seed only after it has joined', async () => {
  const repository = await commitNewCluster('east:3,west:3')
  copyHost(repository, { from: 'db1', name: 'db7', address: '10.1.0.14' })
  repository.replace(yamls, '10.1.0.12,', '10.1.0.14,')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /Bootstrap node db7/, /reloadseeds/)
  expect(plan.text).toMatch(/Do not deploy the Cassandra files of [^.]*db7/)
})

test('a datacenter loses its replicas before its nodes, while the other gains one', async () => {
  const repository = await commitNewCluster('east:4,west:3')
  for (const name of ['db5', 'db6', 'db7']) dropHost(repository, name)
  setReplication(repository, "'east': 4")
  repository.replace(/system-keyspaces/, /, 'west': \d/g, '')
  repository.replace(yamls, ',10.2.0.11,10.2.0.12', '')
  repository.replace(/foretell\.yaml/, /\[east, west\]/g, '[east]')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /app .*'east': 4, 'west': 3/, /repair/, /app .*'east': 4}/, /decommission/)
})

test('a new key and a new MTU each get their steps', async () => {
  const repository = await commitNewCluster('east:3')
  repository.replace(/wg0\.conf/, /(?<=# db3\n\[Peer\]\nPublicKey = ).*/, createKey('new'))
  repository.replace(/wg0\.conf/, 'MTU = 1420', 'MTU = 1380')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /wg genkey/, /but with `wg0 MTU` at 1420/, /wg set wg0 private-key/, /mtu 1380/)
})

test('a setting that needs more than a restart takes the check mark from a higher RF', async () => {
  const repository = await commitNewCluster('east:6')
  setReplication(repository, "'east': 4")
  repository.replace(yamls, /$/, 'storage_port: 7005\n')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /'east': 4/, /repair/)
  expect(plan.text).toContain('No step deploys your edit of `storage_port`')
  expect(hasCheckMark(plan)).toBe(false)
})

test('a refused upgrade fails the plan with its reason, also beside a procedure that has steps', async () => {
  const repository = await commitNewCluster('east:6')
  repository.replace(/foretell\.yaml/, /cassandra: .*/, 'cassandra: 3.11.19')
  repository.commit()
  repository.replace(/foretell\.yaml/, /cassandra: .*/, 'cassandra: 5.0.9')
  setReplication(repository, "'east': 4")

  const plan = await askForPlan(repository)
  expectInOrder(plan, /'east': 4/, /repair/)
  expect(plan.text).toMatch(/No step deploys your edit of the Cassandra version\..* Upgrade to 4\.1 first/)
  expect([plan.status, hasCheckMark(plan)]).toEqual([1, false])
})

test('the keystores of a refused encryption get no restart of their own', async () => {
  const repository = await commitNewCluster('east:3', '--cassandra', '3.11')
  encryptNodes(repository)

  const plan = await askForPlan(repository)
  expect(plan.text).toMatch(/No step deploys your edit of .*keystore.* Before 4\.0/)
  expect([plan.status, plan.work]).toEqual([1, []])
})

test('a keyspace that gains a datacenter is rebuilt there, and one that loses it gets no check mark', async () => {
  const repository = await commitNewCluster('east:3,west:3')
  const create = (name: string, map: string) =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`
  repository.write('more.cql', create('logs', "'east': 3") + create('carts', "'east': 3, 'west': 3"))
  repository.commit()
  repository.write('more.cql', create('logs', "'east': 3, 'west': 3") + create('carts', "'east': 3"))

  const plan = await askForPlan(repository)
  expectInOrder(plan, /logs .*'west': 3/, /rebuild/)
  expect(plan.text).toContain('the replication of `carts`')
  expect(hasCheckMark(plan)).toBe(false)
})

test('a new address with a new key is no change of address, even beside a harmless edit', async () => {
  const repository = await commitNewCluster('east:4')
  repository.replace(/hosts\//, /10\.1\.0\.14/g, '10.1.0.44')
  repository.replace(/wg0\.conf/, /(?<=# db4\n\[Peer\]\nPublicKey = ).*/, createKey('new'))
  repository.replace(yamls, /$/, 'memtable_flush_writers: 4\n')
  const plan = await askForPlan(repository)
  expect([plan.status, plan.text]).toEqual([1, expect.stringContaining('no replace option')])
  expect(plan.work.join()).not.toMatch(/wg syncconf|wg-quick/)
})

test('a restart has an action for each datacenter, which the text prints as one', async () => {
  const repository = await commitNewCluster('east:3,west:3', '--network', 'none')
  repository.replace(yamls, /$/, 'memtable_flush_writers: 4\n')

  const [step] = JSON.parse((await repository.foretell('plan', '--format', 'json')).output).steps
  const restarts = step.actions.flatMap(({ restart }: { restart?: string[][] }) => restart?.flat().join() ?? [])
  expect(restarts).toEqual(['db1,db2,db3', 'db4,db5,db6'])
  expect((await repository.foretell('plan')).output.match(/^ +Restart +Nodes.*/gm)).toEqual([
    expect.stringMatching(/db3, then db4/),
  ])
})
