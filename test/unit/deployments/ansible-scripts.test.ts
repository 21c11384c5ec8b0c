/** Tests the CQL scripts that Ansible renders from templates. */
import { expect, test } from 'vitest'
import { ansibleSite, toSourceFiles } from '../../support/ansible-site.ts'
import { askForPlan, expectInOrder } from '../change-review/edit-plan/typed-edits.ts'
import { commitFiles } from '../cli/memory-repository.ts'

const tasksPath = 'roles/cassandra/tasks/main.yml'
const variablesPath = 'inventories/prod/group_vars/all.yml'
const create = (map: string) => `CREATE KEYSPACE IF NOT EXISTS shop WITH replication = ${map};\n`
const plain = create("{'class': 'NetworkTopologyStrategy', 'datacenter1': {{ copies }} }")

const commitSite = (template: string, variables: string, task = '') =>
  commitFiles(
    toSourceFiles({
      ...ansibleSite,
      [tasksPath]: `${ansibleSite[tasksPath]}- template: { src: schema.cql.j2, dest: /tmp/schema.cql }\n${task}`,
      'roles/cassandra/templates/schema.cql.j2': template,
      'inventories/staging/group_vars/all.yml': 'copies: 3\nphrase: other\n',
      [variablesPath]: variables,
    }),
  )

const loop =
  "{'class': 'NetworkTopologyStrategy'{% for name in ['datacenter1'] %}, '{{ name }}': {{ copies }}{% endfor %}}"
const templates = [
  plain,
  `{% set count = copies %}\n${plain.replace('copies', 'count')}`,
  `{% set map %}${loop}{% endset %}\n${create('{{ map }}')}`,
  `{% set map = {'class': 'NetworkTopologyStrategy', 'datacenter1': copies} %}\n${create('{{ map }}')}`,
  create(
    "{'class': 'NetworkTopologyStrategy'{% for count in [copies | int] | select %}, 'datacenter1': {{ count }}{% endfor %}}",
  ),
]

test('each inventory gets its own replication', async () => {
  const { output } = await commitSite(plain, 'copies: 2\n').foretell('nodes')
  expect(output.match(/RF datacenter1: \d/g)).toEqual(['RF datacenter1: 2', 'RF datacenter1: 3'])
})

test.each(templates)('an edited variable is planned as a typed RF is: %s', async template => {
  const repository = commitSite(template, 'copies: 2\n')
  repository.write(variablesPath, 'copies: 3\n')

  const plan = await askForPlan(repository)
  expectInOrder(plan, /^ALTER KEYSPACE shop .*'datacenter1': 3/, /^nodetool repair/)
})

test('a variable whose effect is compared needs no review', async () => {
  const repository = commitSite(plain, 'copies: 2\n')
  repository.write(variablesPath, 'copies: 3\n')
  expect((await repository.foretell('diff', '--require-complete')).status).toBe(0)
})

test.each(templates)('what cannot be rendered is unknown: %s', async template => {
  const repository = commitSite(template, 'copies: 2\n')
  repository.write(variablesPath, `copies: "{{ lookup('env', 'COPIES') }}"\n`)

  const plan = await askForPlan(repository)
  expect([plan.status, plan.work], plan.text).toEqual([1, []])
  expect(plan.text).toContain('the new replication, which is unknown')
  expect((await repository.foretell('diff')).output).not.toMatch(/lost|lose data|no longer defined/)
})

test('a script that is written again with other values is unknown', async () => {
  const again = '- template: { src: schema.cql.j2, dest: /tmp/schema.cql }\n  vars: { copies: 1 }\n'
  const { output } = await commitSite(plain, 'copies: 2\n', again).foretell('nodes')
  expect(output).toContain('shop')
  expect(output).not.toMatch(/RF datacenter1: \d/)
})

test.each([
  "CREATE ROLE app WITH LOGIN = true AND PASSWORD = '{{ phrase }}';",
  "ALTER USER app WITH PASSWORD\n  '{{ phrase }}' oops;",
  'ALTER ROLE app WITH PASSWORD = {{ phrase }};',
  "INSERT INTO shop.logins (name, word) VALUES ('app', '{{ phrase }}') oops;",
])('no output shows the password of %s', async statement => {
  const repository = commitSite(`${plain}${statement}\n`, `copies: 3\nphrase: "quince'old"\n`)
  repository.write(variablesPath, `copies: 3\nphrase: "quince'new"\n`)

  for (const words of [
    ['check', '--verbose'],
    ['check', '--format', 'json'],
    ['diff', '--verbose'],
    ['plan'],
    ['nodes'],
  ])
    expect((await repository.foretell(...words)).output).not.toContain('quince')
  expect((await repository.foretell('diff')).output).toContain('Review this edit')
})
