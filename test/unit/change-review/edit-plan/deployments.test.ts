/** Tests that each step says what to deploy in terms of the user's own files, on each kind of deployment. */
import { expect, test } from 'vitest'
import { createKey } from '../../../support/file-editor.ts'
import { commitFiles, commitNewCluster, commitSample } from '../../cli/memory-repository.ts'
import {
  askForPlan,
  copyHost,
  encryptNodes,
  expectInOrder,
  hasCheckMark,
  setReplication,
  yamls,
} from './typed-edits.ts'

const createCluster = (datacenters = 'east:3') => commitNewCluster(datacenters, '--network', 'none')

test('TLS between nodes passes through its stages with the keystore of the user', async () => {
  const repository = await createCluster()
  encryptNodes(repository)
  const plan = await askForPlan(repository)

  expectInOrder(
    plan,
    /^Deploy your files, but with `internode_encryption: none`.* `optional: true`/,
    /^restart/,
    /^Deploy your files, but with `optional: true` in `server_encryption_options`\.$/,
    /^restart/,
    /^Deploy your files as they are/,
    /^restart/,
  )
  expect(JSON.stringify(plan.report.steps.map(({ edits }) => edits))).not.toContain('/etc/cassandra/tls')
  expect(hasCheckMark(plan), plan.text).toBe(true)
})

test('logins get the credentials of the client between the first node and the others', async () => {
  const repository = await createCluster()
  const points = 'basic.contact-points = ["10.1.0.11:9042", "10.1.0.12:9042"]'
  const driver = `datastax-java-driver {\n  ${points}\n  basic.load-balancing-policy.local-datacenter = east\n}\n`
  repository.write('shop/application.conf', driver)
  repository.replace(yamls, /^auth(?:enticato|orize)r:.*\n/gm, '')
  repository.commit()
  repository.replace(yamls, /$/, 'authenticator: PasswordAuthenticator\n')
  repository.replace(
    /application/,
    /}\n$/,
    '  advanced.auth-provider { class = PlainTextAuthProvider, username = shop, password = x }\n}\n',
  )

  const plan = await askForPlan(repository)
  expectInOrder(
    plan,
    /^Deploy your files to db1\./,
    /your edit of the credentials/,
    /^Deploy your files to db2 and db3/,
  )
  expect(plan.text).toMatch(/The next stage is "Enable authorization on one node/)
  expect(JSON.stringify(plan.report.steps.flatMap(({ holds }) => holds))).toContain('Every node is up')
  expect(plan.report.coverage.notAnalyzed).toEqual([])
})

test('the files of a new host have no exception for an edit of another host', async () => {
  const repository = await createCluster('east:4')
  copyHost(repository, { from: 'db2', name: 'db5', address: '10.1.0.15' })
  repository.replace(/db1\/cassandra\.yaml/, '/var/lib/cassandra/data', '/mnt/data')
  expectInOrder(await askForPlan(repository), /^Deploy your files to db5\.$/, /cleanup/, /^restart db1$/)
})

test('a new datacenter is rebuilt, and its nodes do not bootstrap one by one', async () => {
  const repository = await createCluster()
  for (const n of [1, 2, 3])
    copyHost(repository, { from: `db${n}`, name: `db${n + 3}`, address: `10.2.0.1${n}`, dc: 'west' })
  setReplication(repository, "'east': 3, 'west': 3")
  const plan = await askForPlan(repository)
  expect(plan.report.name).toBe('add-datacenter')
  expectInOrder(plan, /to db4, db5 and db6, but with `auto_bootstrap: false`/, /'west': 3/, /nodetool rebuild/)
})

test('an RF of 0 for one of two keyspaces gets no plan, and above all no decommission', async () => {
  const repository = await createCluster('east:3,west:3')
  repository.write('logs.cql', /^CREATE KEYSPACE[^;]*;/m.exec(repository.read('schema.cql'))![0].replace('app', 'logs'))
  repository.commit()
  setReplication(repository, "'east': 3, 'west': 0")
  const { status, work, text } = await askForPlan(repository)
  expect([status, work]).toEqual([1, []])
  expect(text).not.toMatch(/decommission|--to/i)
})

test('an edit that was not analyzed must be checked before a restart loads its file', async () => {
  const repository = commitSample('compose-two-datacenters')
  repository.replace(/compose/, /(?<=MAX_HEAP_SIZE: ).*/, '2G\n  FAVORITE_COLOR: blue')
  const plan = await askForPlan(repository)
  expect(plan.report.steps[0]!.holds.map(({ says }) => says)).toContainEqual(
    expect.stringMatching(/^You have checked your edit of compose\.yaml:\d+ yourself/),
  )
  expect(hasCheckMark(plan)).toBe(false)
})

test('a host of an inventory that its template makes a seed joins first', async () => {
  const repository = commitSample('ansible-mesh')
  const host = `        n4: { tunnel: 10.80.0.14, public: 198.51.100.14, rack: r1, key: "${createKey('n4')}" }\n`
  repository.replace(/hosts\.yml/, /(?= {6}vars: { datacenter: north)/, host)
  const plan = await askForPlan(repository)
  expectInOrder(plan, /Bootstrap node n4/, /reloadseeds/)
  expect(plan.report.summary.filter(({ kind }) => kind === 'bad')).toEqual([])
})

test('a new node that only its own file makes a seed gets no check mark, because no step deploys that list', async () => {
  const repository = await createCluster('east:4')
  copyHost(repository, { from: 'db2', name: 'db5', address: '10.1.0.15' })
  repository.replace(/db5\/cassandra\.yaml/, /(?<=seeds: ")/, '10.1.0.15,')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /but with `seeds: 10\.1\.0\.11,10\.1\.0\.12`/)
  expect(plan.text).toMatch(/^No step deploys your seeds of node db5\./)

  repository.replace(/db[1-4]\/cassandra\.yaml/, /(?<=seeds: ")/, '10.1.0.15,')
  const withAllLists = await askForPlan(repository)
  expectInOrder(withAllLists, /Bootstrap node db5/, /reloadseeds/)
  expect(hasCheckMark(withAllLists), withAllLists.text).toBe(true)
})

test('a playbook runs for a host while it is stopped, or else host by host', async () => {
  const repository = commitSample('ansible-mesh')
  repository.replace(/cassandra\.yaml\.j2/, /$/, 'compaction_throughput: 128MiB/s\n')
  expectInOrder(await askForPlan(repository), /If the playbook restarts .*--limit/, /setcompactionthroughput/)

  repository.replace(/cassandra\.yaml\.j2/, /$/, 'memtable_flush_writers: 4\n')
  expectInOrder(await askForPlan(repository), /^Deploy your files\. Do that for each node only after it stops/)
})

const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ledger }
spec:
  serviceName: ledger
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1.9
          readinessProbe: { tcpSocket: { port: 9042 } }
          env:
            - { name: CASSANDRA_SEEDS, value: "ledger-0.ledger,ledger-1.ledger" }
            - { name: MAX_HEAP_SIZE, value: 4G }
            - { name: HEAP_NEWSIZE, value: 800M }
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates:
    - metadata: { name: data }
`
const commitPods = () =>
  commitFiles([
    { path: 'ledger.yaml', text: statefulSet },
    {
      path: 'schema.cql',
      text: "CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
    },
  ])

test('pods join one at a time, before the heap that would restart the others', async () => {
  const repository = commitPods()
  repository.replace(/ledger/, 'replicas: 3', 'replicas: 5')
  repository.replace(/ledger/, '4G', '6G')

  expectInOrder(
    await askForPlan(repository),
    /^Deploy your files, but (?=.*`-Xmx` at 4 GiB)(?=.*without node ledger-4)/,
    /^Deploy your files, but with `-Xmx` at 4 GiB\.$/,
    /cleanup/,
    /^Deploy your files\.$/,
    /^restart .*ledger-4/,
  )
})

test('an upgrade of pods ends OnDelete before the rollouts that need it ended', async () => {
  const repository = commitPods()
  repository.replace(/ledger/, '4.1.9', '5.0.9')
  expectInOrder(await askForPlan(repository), /canary/, /^Resume repairs/, /^Restore the update strategy/)
  expectInOrder(
    await askForPlan(repository, 'upgrade', '--to', '5.0.9'),
    /canary/,
    /^Restore the update strategy/,
    /^Set storage_compatibility_mode to UPGRADING/,
  )
})

test('an operator removes pods in its own order, and restarts them by itself', async () => {
  const repository = commitSample('k8ssandra-two-datacenters')
  repository.replace(/cluster\.yaml/, 'size: 6', 'size: 4')
  repository.replace(/cluster\.yaml/, '5s', '6s')
  const plan = await askForPlan(repository)
  expectInOrder(plan, /Decommission node .*r3-sts-1/, /Decommission node .*r2-sts-1/, /do not restart them yourself/)
})
