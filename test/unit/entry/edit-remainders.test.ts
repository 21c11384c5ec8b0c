/** Tests what the plan of an edit says about the parts that its steps cover, and about those that they do not. */
import { expect, test } from 'vitest'
import { createRepository, type Repository } from './repository.ts'
import { askForPlan, copyHost, expectInOrder, hasCheckMark, setReplication, yamls } from './typed-edits.ts'

async function createCluster(datacenters = 'east:4'): Promise<Repository> {
  const repository = await createRepository(datacenters, '--network', 'none')
  repository.replace(/foretell\.yaml/, /# `foretell check` fails[\s\S]*/, '')
  repository.write('tables.cql', 'CREATE TABLE IF NOT EXISTS app.users (id int PRIMARY KEY);\n')
  repository.commit()
  return repository
}

const encryptNodes = ({ replace }: Repository): void =>
  replace(
    yamls,
    /$/,
    `server_encryption_options:
  internode_encryption: all
  keystore: /srv/tls/node.p12
  keystore_password: tangerine
  truststore: /srv/tls/authority.p12
  truststore_password: tangerine
`,
  )

test('the ALTER of a keyspace does not excuse an ignored edit in another script', async () => {
  const repository = await createCluster()
  setReplication(repository, "'east': 4")
  expect((await askForPlan(repository)).text).not.toContain('Your edit brings')

  repository.replace(/tables/, 'KEY', 'KEY, name text')
  expect((await askForPlan(repository)).text).toContain('Your edit brings a warning in tables.cql')
})

test('an edit that needs no step but has an error is refused', async () => {
  const repository = await createCluster()
  repository.write('orders.cql', 'CREATE TABLE app.orders (id int, PRIMARY KEY (number));\n')
  const { status, output } = await repository.foretell('plan')
  expect([status, output]).toEqual([2, expect.stringContaining('Your edit brings an error in orders.cql')])
})

test('keystores of the user take the place of the examples', async () => {
  const repository = await createCluster()
  encryptNodes(repository)
  const plan = await askForPlan(repository)
  expect(hasCheckMark(plan), plan.text).toBe(true)
})

test('a new datacenter is rebuilt, and its nodes do not bootstrap one by one', async () => {
  const repository = await createCluster('east:3')
  for (const n of [1, 2, 3])
    copyHost(repository, { from: `db${n}`, name: `db${n + 3}`, address: `10.2.0.1${n}`, dc: 'west' })
  setReplication(repository, "'east': 3, 'west': 3")
  const plan = await askForPlan(repository)
  expect(plan.report!.name).toBe('add-datacenter')
  expectInOrder(plan, /'west': 3/, /nodetool rebuild/)
})

test('an RF of 0 for one of two keyspaces gets no plan, and above all no decommission', async () => {
  const repository = await createCluster('east:3,west:3')
  repository.write('logs.cql', /^CREATE KEYSPACE[^;]*;/m.exec(repository.read('schema.cql'))![0].replace('app', 'logs'))
  repository.commit()
  setReplication(repository, "'east': 3, 'west': 0")
  const { report, text } = await askForPlan(repository)
  expect([report, text]).toEqual([undefined, expect.stringContaining('No procedure covers your edit')])
  expect(text).not.toMatch(/decommission|--to/i)
})

test('a new node may have the logins that a later step turns on for all nodes', async () => {
  const repository = await createCluster('east:5')
  repository.replace(yamls, /^authenticator:.*/m, 'authenticator: AllowAllAuthenticator')
  repository.replace(yamls, /^authorizer:.*\n/m, '')
  repository.commit()
  repository.replace(yamls, 'AllowAllAuthenticator', 'PasswordAuthenticator')
  copyHost(repository, { from: 'db3', name: 'db6', address: '10.1.0.16' })
  const plan = await askForPlan(repository)
  expectInOrder(plan, /Bootstrap node db6/)
  expect(plan.text).not.toMatch(/no step (?:has|covers)/i)
})
