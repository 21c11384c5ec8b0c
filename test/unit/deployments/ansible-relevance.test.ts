/** Tests that unrelated plays and roles are not evaluated, and that no way to reach a file of a node is missed. */
import { expect, test } from 'vitest'
import {
  createProject,
  mainTasks,
  type ProjectFiles,
  summarizeProject,
  tokensFrom,
  yamlPath,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { readDeployments } from './deployment-case.ts'

const settings = 'cluster_name: shop\nnum_tokens: 4\n'
const hosts = '[db]\ndb1\n[web]\nweb1\n'

/** Neither the playbook nor its role says what they set up. */
const generic = (tasks: string, changes: ProjectFiles): ProjectFiles => ({
  'roles/cassandra/defaults/main.yml': undefined,
  'roles/cassandra/tasks/main.yml': undefined,
  'roles/cassandra/templates/cassandra.yaml.j2': undefined,
  'group_vars/other.yml': 'comment: cassandra\n',
  hosts,
  'site.yml': '- hosts: db\n  roles: [service]\n',
  'roles/service/tasks/main.yml': tasks,
  'roles/service/templates/config.j2': settings,
  ...changes,
})
const write = (dest: string) => `- template:\n    src: config.j2\n    dest: "${dest}"\n`
const writeTarget = write('{{ target }}')
const target = `target: ${yamlPath}\n`

test.each<readonly [string, ProjectFiles]>([
  ['a variable of a group', generic(writeTarget, { 'group_vars/db.yml': target })],
  ['a variable in the inventory', generic(writeTarget, { hosts: `[db]\ndb1 target=${yamlPath}\n` })],
  [
    'a variable in a YAML inventory',
    generic(writeTarget, { hosts: undefined, 'hosts.yml': `db:\n  hosts:\n    db1:\n      ${target}` }),
  ],
  [
    'a variable of the play',
    generic(write('/etc/{{ name }}.yaml'), {
      'site.yml': '- hosts: db\n  vars:\n    name: cassandra\n  roles: [service]\n',
    }),
  ],
  [
    'a parameter of the role',
    generic(writeTarget, { 'site.yml': `- hosts: db\n  roles:\n    - role: service\n      ${target}` }),
  ],
  ['a JSON file', generic(writeTarget, { 'group_vars/db.json': `{\n  "target": "${yamlPath}"\n}\n` })],
  ['a default', generic(writeTarget, { 'roles/service/defaults/main.yml': target })],
  [
    'a chain of variables',
    generic(writeTarget, {
      'group_vars/db.yml': 'target: "/etc/{{ file }}"\nfile: "{{ app }}.yaml"\napp: cassandra\n',
    }),
  ],
  [
    'an expression over several lines',
    generic(writeTarget, { 'group_vars/db.yml': `target: "{{\n  file\n  }}"\nfile: ${yamlPath}\n` }),
  ],
  ['an alias', generic(writeTarget, { 'group_vars/db.yml': `paths:\n  - &main ${yamlPath}\ntarget: *main\n` })],
  [
    'a nested value',
    generic(write('{{ app.files[0] }}'), { 'group_vars/db.yml': `app:\n  files:\n  - ${yamlPath}\n` }),
  ],
  [
    'the items of a loop',
    generic(`${write('{{ item }}')}  loop: "{{ targets }}"\n`, { 'group_vars/db.yml': `targets: [${yamlPath}]\n` }),
  ],
  [
    'the loop of an include',
    generic(`- include_tasks: one.yml\n  loop: [${yamlPath}]\n`, {
      'roles/service/tasks/one.yml': write('{{ item }}'),
    }),
  ],
  [
    'a fact of an earlier play',
    generic(writeTarget, {
      'site.yml': `- hosts: all\n  tasks:\n    - set_fact:\n        ${target}- hosts: db\n  roles: [service]\n`,
    }),
  ],
  [
    'a file of variables in any folder',
    generic(writeTarget, {
      'site.yml': '- hosts: db\n  vars_files: ["config/{{ stage }}.yml"]\n  roles: [service]\n',
      'group_vars/db.yml': 'stage: prod\n',
      'config/prod.yml': target,
    }),
  ],
  [
    'the name of a role in the inventory',
    generic(write(yamlPath), {
      'site.yml': '- hosts: db\n  roles: ["{{ kind }}"]\n',
      'group_vars/db.yml': 'kind: service\n',
    }),
  ],
  [
    'a folder that is copied',
    generic('- copy: { src: conf/, dest: /opt/db/ }\n', { 'roles/service/files/conf/cassandra.yaml': settings }),
  ],
])('finds a file whose name comes from %s', (_, changes) => {
  expect(summarizeProject(createProject(changes))).toEqual({ tokens: '4', notAnalyzed: [] })
})

test.each([
  ['a fact', '- set_fact: { count: 8 }\n', '8 8'],
  ['a registered result', '- command: nproc\n  register: count\n', '? ?'],
])('%s of an unrelated play reaches the nodes', (_, tasks, tokens) => {
  const files = createProject({
    'site.yml': '- hosts: all\n  roles: [common]\n- hosts: cassandra\n  roles: [cassandra]\n',
    'roles/common/tasks/main.yml': tasks,
    ...tokensFrom('count | default(1)'),
  })
  expect(summarizeProject(files).tokens).toBe(tokens)
})

/** Parsing these exceeds a limit. */
const millionTasks = [
  '- &t0 { template: { src: a.j2, dest: "{{ root }}" } }',
  ...[0, 1, 2, 3, 4, 5].map(level => `- &t${level + 1} { block: [${Array(10).fill(`*t${level}`).join(', ')}] }`),
].join('\n')

test('a million tasks that concern the nodes exceed a limit', () => {
  expect(() => summarizeProject(createProject({ [mainTasks]: millionTasks }))).toThrow('more than')
})

test.each([
  ['a playbook of its own', 'web.yml', ''],
  ['the playbook of the nodes', 'site.yml', '- hosts: cassandra\n  roles: [cassandra]\n'],
])('an unrelated role in %s is not even parsed', (_, playbook, rest) => {
  const files = createProject({
    [playbook]: `- hosts: all\n  roles: [web]\n${rest}`,
    'roles/web/tasks/main.yml': millionTasks,
  })
  expect(summarizeProject(files)).toEqual({ tokens: '16 16', notAnalyzed: [] })
})

test('finds the options of a Java version in a role that does not name Cassandra', () => {
  const files = createProject({
    'site.yml': '- hosts: cassandra\n  roles: [cassandra, tuning]\n',
    'roles/tuning/defaults/main.yml': 'java: 17\n',
    'roles/tuning/tasks/main.yml': '- copy: { content: "-Xmx8g", dest: "/opt/db/jvm{{ java }}-server.options" }\n',
  })
  expect(readDeployments(files)[0]!.nodes[0]!.jvmOptions).toMatchObject([{ text: '-Xmx8g' }])
})

test('a role for monitoring may edit a file of a node through a variable', () => {
  const files = createProject({
    'site.yml': '- hosts: cassandra\n  roles: [cassandra, jmx_exporter]\n',
    'group_vars/all.yml': target,
    'roles/jmx_exporter/tasks/main.yml': '- replace: { path: "{{ target }}", regexp: "16", replace: "8" }\n',
  })
  expect(summarizeProject(files).tokens).toBe('8 8')
})

test("the jvm.options of Elasticsearch on the same host is not the node's", () => {
  const files = createProject({
    'search.yml': '- hosts: all\n  roles: [elasticsearch]\n',
    'roles/elasticsearch/tasks/main.yml': '- copy: { content: "-Xmx1g", dest: "{{ conf_dir }}/jvm.options" }\n',
  })
  expect(readDeployments(files).flatMap(({ nodes }) => nodes.map(node => node.jvmOptions))).toEqual([[], []])
})
