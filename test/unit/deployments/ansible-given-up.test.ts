/** What the reader of Ansible gives up on is listed as not analyzed. */
import { expect, test } from 'vitest'
import { ansibleSite, toSourceFiles } from '../../support/ansible-site.ts'
import { load } from '../../support/ask-panel.ts'

const tasks = 'roles/tuning/tasks/main.yml'
const endless = 'slow: "x{{ slow }}"\n'
const writeTo = (dest: string) => `- template: { src: settings.j2, dest: "${dest}" }\n`

const loadWithTasks = (text: string, variables: string) =>
  load(
    toSourceFiles({
      ...ansibleSite,
      'cassandra.yml': '- hosts: cassandra\n  roles: [base, cassandra, tuning]\n',
      'roles/tuning/defaults/main.yml': variables,
      'roles/tuning/templates/settings.j2': '# For Cassandra\nconcurrent_reds: 32\n',
      [tasks]: text,
    }),
  )

test.each([
  ['its destination', writeTo('{{ settings_file }}')],
  ['a fact that holds a destination', `- set_fact: { target: "{{ settings_file }}" }\n${writeTo('{{ target }}')}`],
  ['the name of a fact', `- set_fact: { "{{ slow }}": 1 }\n${writeTo('/etc/{{ product }}.yaml')}`],
  ['the name of a role', '- include_role: { name: "{{ slow }}" }\n'],
  ['the name of a task file', '- include_tasks: "{{ slow }}.yml"\n'],
  ['the name of a group', `- group_by: { key: "{{ slow }}" }\n${writeTo('/etc/{{ product }}.yaml')}`],
  ['the command of a job', '- cron: { name: repair, job: "{{ slow }}" }\n'],
])('a task that runs out of steps for %s', (_, text) => {
  const variables = `${endless}product: cassandra\nsettings_file: "/etc/db/{{ slow }}/cassandra.yaml"\n`
  expect(loadWithTasks(text, variables).coverage.notAnalyzed).toContainEqual(
    expect.objectContaining({ file: tasks, line: 1, reason: expect.stringContaining('too large') }),
  )
})

test.each(['table.db.file', "table['db'][key]", 'alias.db.file'])('reading %s renders no other entry', expression => {
  const db = `{ file: "/etc/{{ product }}.yaml", notes: "{{ slow }}" }`
  const variables = `${endless}product: cassandra\nkey: file\nalias: "{{ table }}"\ntable: { other: "{{ slow }}", db: ${db} }\n`
  const { coverage, findings } = loadWithTasks(writeTo(`{{ ${expression} }}`), variables)
  expect(coverage.notAnalyzed.map(({ file }) => file)).not.toContain(tasks)
  expect(findings.map(({ rule }) => rule)).toContain('settings/unknown-key')
})
