/** Tests that a secret next to a finding is not quoted, even if nothing in its own line identifies it. */
import { expect, test } from 'vitest'
import { printFixesAsUnifiedDiff } from '../../../server/src/cli/formats/print-diff.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const secret = 'Tr0ubador9'
const compose = (environment: string) => `services:\n  db:\n    image: cassandra:4.1\n    environment:${environment}\n`
const keyspace = "CREATE KEYSPACE b WITH replication = {'class': 'Nowhere'};"
const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  template:
    spec:
      containers:
        - name: db
          image: cassandra:4.1
          env:
            - name: ADMIN
              value: ${secret}
            - { name: CASSANDRA_NUM_TOKENS, value: many }
`

test.each([
  ['compose.yaml', compose(`\n      - CQLSH_ARGS=-u admin -p ${secret}\n      - CASSANDRA_NUM_TOKENS=many`), 'many'],
  ['compose.yaml', compose(`\n      ADMIN: ${secret}\n      CASSANDRA_NUM_TOKENS: many`), 'many'],
  ['compose.yaml', compose(` { ADMIN: "a ${secret}", CASSANDRA_NUM_TOKENS: many, B: ${secret} }`), 'many'],
  ['cassandra.yaml', statefulSet, 'CASSANDRA_NUM_TOKENS, value: many'],
  ['schema.cql', `CREATE ROLE app WITH PASSWORD =\n  '${secret}';\n${keyspace}\n`, 'Nowhere'],
  ['schema.cql', `CREATE ROLE app WITH PASSWORD\n  = 'a''${secret}'; ${keyspace}\n`, 'Nowhere'],
  ['schema.cql', `CREATE ROLE app WITH PASSWORD\n  $$${secret}$$;\n${keyspace}\n`, 'Nowhere'],
  ['schema.cql', `INSERT INTO b.logins (a, b) VALUES ('admin', '${secret}');\n${keyspace}\n`, 'Nowhere'],
  ['jvm-server.options', `-Dagent.license=${secret}\nXss256k\n`, 'Xss256k'],
])('%s, case %#', async (path, text, shown) => {
  const { output } = await runCommand(['check'], [[path, text]], { columns: 160 })
  expect(output).toMatch(new RegExp(`│.*${shown}`))
  expect(output).not.toContain(secret)
})

const cronJob = (container: string) => `apiVersion: batch/v1
kind: CronJob
metadata: { name: repair }
spec:
  schedule: "0 2 * * 0"
  jobTemplate:
    spec:
      template:
        spec:
          containers:
            - name: repair
              ${container.replaceAll('\n', '\n              ')}
`
const node = ['db1/cassandra.yaml', 'cluster_name: shop\nlisten_address: 10.0.0.1\nnum_tokens: 16\n'] as const

test.each(
  [
    ['job.yaml', cronJob('command: [nodetool, -u, ops, -pw, «», repair, -par]')],
    ['job.yaml', cronJob('command: ["nodetool", "-pw", "«»", "repair", "-par"]')],
    ['job.yaml', cronJob('command: ["nodetool", "-pw",\n  "«»", "repair", "-par"]')],
    ['job.yaml', cronJob("command: [nodetool]\nargs: ['--password' , '«»', repair, -par]")],
    ['job.yaml', cronJob('command: [nodetool]\nargs:\n- -pw\n- «»\n- repair\n- -par')],
    ['job.yaml', cronJob('command:\n- sh\n- -c\n- |\n  nodetool -pw \\\n    «» repair -par')],
    ['job.yaml', cronJob('command:\n- sh\n- -c\n- >\n  nodetool -pw\n  «» repair -par')],
    ['job.yaml', cronJob('command: [sh, -c, "login «»; nodetool repair -par"]')],
    ['crontab', '@daily nodetool -pw «» repair -par'],
    ['crontab', '@daily with-login ops «» nodetool repair -par'],
    ['cron.weekly/repair', 'nodetool -u ops -pw \\\n  «» repair -par\n'],
    ['repair.yml', '- hosts: db\n  tasks:\n    - cron:\n        job: nodetool -pw\n          «» repair -par'],
  ].flatMap(([path, text]) => [secret, 'hunter', '-hunter', '48151'].map(password => [path!, text!, password])),
)('the excerpt of a job in %s hides its password, case %#', async (path, text, password) => {
  const files = [node, [path, text.replace('«»', password)] as const]
  const { output } = await runCommand(['check', '--select', 'repair/command-rejected'], files, { columns: 160 })
  expect(output).toMatch(/│.* "?repair\b/)
  expect(output).not.toContain(password)
})

test('the excerpt of a command shows the statement that the finding is about', async () => {
  const loader = `  init:\n    image: cassandra:4.1\n    command:\n      - sh\n      - -c\n      - |\n        run ${secret} && cqlsh db -e "${keyspace}"\n`
  const { output } = await runCommand(['check'], [['compose.yaml', compose(' {}') + loader]], { columns: 160 })
  expect(output).toContain(keyspace.slice(16))
  expect(output).not.toContain(secret)
})

test('the context of a patch stops before the value of a variable', () => {
  const [path, text] = ['group_vars/all.yml', `admin: ${secret}\nport: 7000\nold: 1\n`]
  const change = { before: { path, text }, after: { path, text: text.replace('old', 'new') } }
  expect(printFixesAsUnifiedDiff([change], String)).toContain('@@ -2,2 +2,2 @@\n port: 7000\n-old: 1\n+new: 1\n')
})

test.each(['cassandra:4.1', 'bitnami/cassandra:4.1'])('%s shows its defaults beside a hidden password', async image => {
  const environment = `\n      CASSANDRA_KEYSTORE_PASSWORD: ${secret}`
  const password = 'server_encryption_options.keystore_password'
  const { output } = await runCommand(
    ['nodes', '--format', 'json', '--settings', `authenticator,endpoint_snitch,${password}`],
    [['compose.yaml', compose(environment).replace('cassandra:4.1', image)]],
  )

  const { settings } = JSON.parse(output).clusters[0].nodes[0]
  expect(settings.authenticator.value).toMatch(/Authenticator$/)
  expect(settings.endpoint_snitch.value).toBe('SimpleSnitch')
  expect(output).not.toContain(secret)
})
