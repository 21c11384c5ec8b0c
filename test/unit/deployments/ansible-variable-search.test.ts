/** Tests the tasks that search for their files, and task files that include themselves. */
import { expect, test } from 'vitest'
import {
  createProject,
  mainTasks,
  summarizeProject,
  writeYaml,
  yamlPath,
} from '../../conformance/deployments/ansible/playbook-project.ts'

const firstFound = (name: string) =>
  `- include_vars: "{{ item }}"\n  with_first_found:\n    - files: ["${name}.yml", default.yml]\n      paths: ["{{ playbook_dir }}/env"]\n${writeYaml}`
const environments = { 'env/prod.yml': 'tokens: 8\n', 'env/default.yml': 'tokens: 4\n' }

test('include_vars loads a folder at any depth', () => {
  const files = createProject({
    [mainTasks]: `- include_vars: { dir: all }\n${writeYaml}`,
    'roles/cassandra/vars/all/z.yml': 'tokens: 4\n',
    'roles/cassandra/vars/all/a/b/c/d.yml': 'tokens: 8\n',
  })
  expect(summarizeProject(files)).toEqual({ tokens: '8 8', notAnalyzed: [] })
})

test('with_first_found searches its paths', () => {
  const files = createProject({ [mainTasks]: firstFound('{{ stage }}'), ...environments })
  expect(summarizeProject(files)).toEqual({ tokens: '8 8', notAnalyzed: [] })
})

test.each([
  ['a name that is only known at run time', { [mainTasks]: firstFound('{{ ansible_domain }}'), ...environments }],
  ['no file in the workspace', { [mainTasks]: firstFound('prod') }],
])('with_first_found with %s is listed', (_, changes) => {
  expect(summarizeProject(createProject(changes))).toEqual({ tokens: '? ?', notAnalyzed: [`${mainTasks}:1`] })
})

test.each([
  [`lineinfile: { path: ${yamlPath}, line: "a: 1" }`, ['roles/cassandra/tasks/again.yml:2']],
  ['command: nodetool status', []],
])('a file that includes itself after `%s`', (task, notAnalyzed) => {
  const files = createProject({
    [mainTasks]: `${writeYaml}- include_tasks: again.yml\n`,
    'roles/cassandra/tasks/again.yml': `- ${task}\n- include_tasks: again.yml\n  when: result is failed\n`,
  })
  expect(summarizeProject(files).notAnalyzed).toEqual(notAnalyzed)
})
