/** Tests that `diff` gives no all-clear for edits of files that act on a node without configuring it. */
import { expect, test } from 'vitest'
import {
  createProject,
  mainTasks,
  template,
  writeYaml,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { runCommand } from '../cli/run-command.ts'

type Files = Readonly<Record<string, string | undefined>>

const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};\n"
const services = `services:
  db:
    image: cassandra:\${DB_TAG}
    volumes: ["data:/var/lib/cassandra"]
  api:
    image: example/api:\${API_TAG}
    env_file: .env
`
const compose = { 'compose.yaml': services, '.env': 'DB_TAG=5.0\nAPI_TAG=1\n', 'schema/001.cql': schema }
const object = (kind: string, name: string, spec: string, apiVersion = 'v1') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: ${spec}\n`
const service = (app: string) => object('Service', 'peers', `{ selector: { app: ${app} } }`)
const autoscaler = (name: string) =>
  object('HorizontalPodAutoscaler', 'auto', `{ scaleTargetRef: { kind: StatefulSet, name: ${name} } }`)
const pod = '{ metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: "cassandra:5.0" }] } }'
const kubernetes = {
  'db.yaml': object('StatefulSet', 'db', `{ replicas: 2, template: ${pod} }`, 'apps/v1'),
  'service.yaml': service('db'),
}
const firewall = (rule: string) => `- ufw: { rule: ${rule}, port: "7000" }\n`
const ansible = Object.fromEntries(
  createProject({
    'site.yml': '- hosts: cassandra\n  roles: [firewall, cassandra]\n- hosts: web\n  roles: [proxy]\n',
    'roles/firewall/tasks/main.yml': firewall('allow'),
    'roles/proxy/tasks/main.yml': firewall('allow'),
  }).map(({ path, text }) => [path, text]),
)

const inFolder = (folder: string, files: Files) =>
  Object.entries(files).flatMap(([path, text]) => (text === undefined ? [] : [[`${folder}/${path}`, text] as const]))

async function diff(files: Files, changes: Files): Promise<string> {
  const workspace = [...inFolder('old', files), ...inFolder('new', { ...files, ...changes })]
  const { output, errorOutput } = await runCommand(['diff', '--base', 'old', 'new'], workspace)
  return `${output}${errorOutput}`.replace(/\s+/g, ' ')
}

const withUnknownName = { [template]: 'cluster_name: {{ ansible_domain }}\nnum_tokens: {{ tokens }}\n' }

test.each<readonly [string, Files, Files, string]>([
  ['a .sql migration beside the schema', compose, { 'schema/002.sql': 'TRUNCATE orders;\n' }, '(TRUNCATE) was added'],
  ['a .sql migration of a known keyspace', compose, { 'db/002.sql': 'DROP TABLE shop.orders;\n' }, '(DROP TABLE)'],
  ['a keyspace dropped in a .sql file', compose, { 'db/002.sql': 'DROP KEYSPACE shop;\n' }, '(DROP KEYSPACE)'],
  ['a script that only names cqlsh', compose, { 'reset.sh': 'cqlsh -e "DROP KEYSPACE shop"\n' }, 'change/data-dropped'],
  ['a dropped role', compose, { 'schema/002.cql': 'DROP ROLE app;\n' }, '(DROP ROLE) was added'],
  ['a new project name', compose, { '.env': `${compose['.env']}COMPOSE_PROJECT_NAME=b\n` }, 'the project as `b`'],
  [
    'a key beside a listed change in a new override',
    compose,
    { 'compose.override.yaml': 'services:\n  db:\n    environment: { CASSANDRA_NUM_TOKENS: 4 }\n    mem_limit: 1m\n' },
    '`mem_limit` was added',
  ],
  [
    'a service that mounts the data of a node',
    compose,
    { 'compose.yaml': `${services}  cleaner: { image: alpine, volumes: ["data:/old"] }\n` },
    'cleaner` was added',
  ],
  ['a removed service', kubernetes, { 'service.yaml': undefined }, '`Service peers` was removed'],
  ['a service that no longer selects the pods', kubernetes, { 'service.yaml': service('web') }, 'app` was changed'],
  ['a policy for all pods', kubernetes, { 'a.yaml': object('NetworkPolicy', 'deny', '{ podSelector: {} }') }, 'deny`'],
  ['an autoscaler', kubernetes, { 'a.yaml': autoscaler('db') }, 'adds and removes Cassandra nodes at run time'],
  [
    'a task for the operator',
    kubernetes,
    { 'a.yaml': object('MedusaRestoreJob', 'restore', '{ backup: old }', 'medusa.k8ssandra.io/v1alpha1') },
    '`MedusaRestoreJob restore` was added',
  ],
  ['a cluster that loses all its nodes', kubernetes, { 'db.yaml': undefined }, 'has no nodes after this edit'],
  ['the firewall of the nodes', ansible, { 'roles/firewall/tasks/main.yml': firewall('deny') }, 'rule` was changed'],
  ['a setting that becomes unknown', ansible, withUnknownName, 'The new value of `cluster_name` is unknown'],
])('reports %s', async (_, files, changes, expected) => {
  expect(await diff(files, changes)).toContain(expected)
})

test.each<readonly [string, Files, Files]>([
  ['a migration of another database', compose, { 'billing/002.sql': 'DROP TABLE invoices;\n' }],
  ['a variable of another service', compose, { '.env': 'DB_TAG=5.0\nAPI_TAG=2\n' }],
  ['an override of another service', compose, { 'compose.override.yaml': 'services:\n  api: { mem_limit: 1g }\n' }],
  ['a service that moves to another file', kubernetes, { 'service.yaml': undefined, 'peers.yaml': service('db') }],
  ['the autoscaler of another workload', kubernetes, { 'a.yaml': autoscaler('web') }],
  ['the firewall of other hosts', ansible, { 'roles/proxy/tasks/main.yml': firewall('deny') }],
  ['the name of a task', ansible, { [mainTasks]: `${writeYaml}  name: Write the configuration\n` }],
])('reports nothing for %s', async (_, files, changes) => {
  expect(await diff(files, changes)).toContain('No changes to cluster configuration.')
})

test('a floating tag in .env is a change, and is not listed again', async () => {
  const output = await diff(compose, { '.env': 'DB_TAG=latest\nAPI_TAG=1\n' })
  expect(output).toContain('cassandra:latest')
  expect(output).not.toContain('Not analyzed')
})

test.each([
  ['scripts/teardown.sh', 'cqlsh -e "DROP KEYSPACE shop"\n'],
  ['schema/reset.cql', 'DROP KEYSPACE shop;\n'],
])('%s does not hide the keyspace from the checks', async (path, text) => {
  const { output } = await runCommand(['nodes'], Object.entries({ ...compose, [path]: text }))
  expect(output).toContain('schema/001.cql:1')
})

test('an unknown cluster name is not shown as the default, but baselines keep that name', async () => {
  const files = inFolder('.', { ...ansible, ...withUnknownName, 'group_vars/all.yml': 'tokens: many\n' }).map(
    ([path, text]) => [path.slice(2), text] as const,
  )
  expect((await runCommand(['nodes'], files)).output).toContain('Cluster unnamed')
  expect((await runCommand(['check', '--format', 'json'], files)).output).toContain(
    'setting:Test Cluster/db1/num_tokens',
  )
})
