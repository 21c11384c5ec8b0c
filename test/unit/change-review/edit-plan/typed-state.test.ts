/** Tests where the plan of a typed edit ends, when it has no steps, and what it is for a single node. */
import { expect, test } from 'vitest'
import { toSourceFiles } from '../../../support/ansible-site.ts'
import { commitFiles, commitNewCluster } from '../../cli/memory-repository.ts'
import { askForPlan, copyHost, encryptNodes, expectInOrder, setReplication, yamls } from './typed-edits.ts'

const createCluster = () => commitNewCluster('east:3', '--network', 'none')

function createCompose(version: string, count: number) {
  const services = [1, 2, 3].slice(0, count).map(
    number => `  db${number}:
    image: cassandra:${version}
    environment: { CASSANDRA_SEEDS: db1 }
    volumes: ["./data${number}:/var/lib/cassandra"]
`,
  )
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${count}};\n`
  return commitFiles(toSourceFiles({ 'compose.yaml': `services:\n${services.join('')}`, 'cql/001_init.cql': schema }))
}

test('a typed stage of TLS is the last, and resumes the repairs', async () => {
  const repository = await createCluster()
  encryptNodes(repository)
  repository.replace(yamls, /$/, '  optional: true\n')

  const plan = await askForPlan(repository)
  expect(plan.report.steps).toHaveLength(2)
  expect(plan.work.at(-1)).toMatch(/^Resume the repairs/)
  expect(plan.text).toContain('still accept peers without TLS. The next stage is "Require TLS".')
  expect((await askForPlan(repository, 'internode-encryption', '--to', 'all')).report.steps).toHaveLength(3)
})

test('a typed upgrade ends before the storage mode changes, and says when to delete its snapshot', async () => {
  const repository = createCompose('4.1.5', 3)
  repository.replace(/compose/, /4\.1\.5/g, '5.0.4')

  const plan = await askForPlan(repository)
  expectInOrder(
    plan,
    /nodetool snapshot/,
    /^restart/,
    /^Resume the repairs/,
    /^Keep the snapshot until .*clearsnapshot/,
  )
  expect(plan.work.join()).not.toMatch(/UPGRADING|upgradesstables/)
  expect(plan.text).toContain('The next stage is "Set storage_compatibility_mode to UPGRADING".')
})

test('after a typed canary, repairs stay paused, and a statement waits for the other nodes', async () => {
  const repository = createCompose('4.1.5', 3)
  repository.replace(/compose/, /(?<=db3:\n {4}image: cassandra:).*/, '5.0.4')

  const plan = await askForPlan(repository)
  expect(plan.work.filter(line => line.startsWith('restart'))).toEqual(['restart db3'])
  expect(plan.work.join()).not.toMatch(/Resume|clearsnapshot/)
  expect(plan.text).toMatch(/db1 and db2 still run the old version.* within gc_grace_seconds/)

  repository.write('cql/002_items.cql', 'CREATE TABLE shop.items (id int PRIMARY KEY);\n')
  expectInOrder(await askForPlan(repository), /^restart db1/, /^restart .*db3/, /002_items/)
})

test('a typed datacenter gets no seeds that nobody typed, and still loses auto_bootstrap', async () => {
  const repository = await createCluster()
  for (const n of [1, 2, 3])
    copyHost(repository, { from: `db${n}`, name: `db${n + 3}`, address: `10.2.0.1${n}`, dc: 'west' })
  setReplication(repository, "'east': 3, 'west': 3")

  const plan = await askForPlan(repository)
  expectInOrder(plan, /nodetool rebuild/, /^Remove auto_bootstrap/)
  expect(plan.work.join()).not.toContain('reloadseeds')
  expect(plan.text).toContain('datacenter west has no seed')
})

test('the only node has no canary, and a snapshot only before a new series', async () => {
  const repository = createCompose('4.1.5', 1)
  repository.replace(/compose/, '4.1.5', '4.1.7')

  const patch = await askForPlan(repository)
  expect(patch.report.summary).toEqual([
    { kind: 'to do', text: 'Requests fail while node db1 restarts, because it is the only node.' },
  ])
  expect(patch.report.steps).toHaveLength(1)
  expect(JSON.stringify(patch.report.steps)).toContain('nodetool drain')

  repository.replace(/compose/, '4.1.7', '5.0.4')
  expectInOrder(await askForPlan(repository), /nodetool snapshot/, /^Upgrade node db1$/)
})

test('an upgrade after which no node starts has no steps', async () => {
  const repository = createCompose('3.11.16', 3)
  repository.replace(/compose/, /3\.11\.16/g, '4.1.5')

  const plan = await askForPlan(repository)
  expect(plan).toMatchObject({ status: 1, work: [] })
  expect(plan.text).toContain('256 tokens')
})

test('a check that several steps share is described once', async () => {
  const repository = await createCluster()
  encryptNodes(repository)

  const { output } = await repository.foretell('plan')
  expect(output.match(/Every node is up/g)).toHaveLength(1)
  expect(output.match(/Check `nodetool status` again, as in step 1/g)).toHaveLength(2)
})

const writeStatefulSet = (replicas: number) => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: cassandra
          image: registry.example.org/team/cassandra:v7
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
`

test('a StatefulSet of an unknown image shrinks by decommission in both commands', async () => {
  const repository = commitFiles([{ path: 'db.yaml', text: writeStatefulSet(5) }])
  repository.write('db.yaml', writeStatefulSet(3))

  const [review, plan] = [await repository.foretell('diff'), await askForPlan(repository)]
  expect(review.output).toContain('nodetool decommission')
  expect([review.status, plan.status]).toEqual([0, 0])
  expectInOrder(plan, /decommission on node db-4/, /decommission on node db-3/)
})

test('a review says so if a procedure refuses the edit', async () => {
  const resource = (authorizer: string) => `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: "4.1.5"
  size: 3
  config:
    cassandra-yaml:
      authenticator: PasswordAuthenticator
      authorizer: ${authorizer}
`
  const repository = commitFiles([{ path: 'db.yaml', text: resource('AllowAllAuthorizer') }])
  repository.write('db.yaml', resource('CassandraAuthorizer'))

  const { output } = await repository.foretell('diff', '--format', 'json')
  expect(JSON.parse(output).changes).toMatchObject([{ key: 'authorizer', action: 'manual' }])
  expect((await repository.foretell('diff')).output).not.toContain('No new errors')
  expect((await askForPlan(repository)).text).toContain('No step deploys your edit of `authorizer`')
})
