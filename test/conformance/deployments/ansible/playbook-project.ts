/** A small Ansible project with one role, for tests that replace or add a few of its files. */
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { readDeployments } from '../../../unit/deployments/deployment-case.ts'

export type ProjectFiles = Readonly<Record<string, string | undefined>>

export const yamlPath = '/etc/cassandra/cassandra.yaml'
export const writeYaml = `- template: { src: cassandra.yaml.j2, dest: ${yamlPath} }\n`
export const mainTasks = 'roles/cassandra/tasks/main.yml'
export const template = 'roles/cassandra/templates/cassandra.yaml.j2'

const baseProject: ProjectFiles = {
  hosts: '[cassandra]\ndb1 site=east\ndb2 site=west\n[all:vars]\nstage=prod\n',
  'site.yml': '- hosts: cassandra\n  roles: [cassandra]\n',
  'roles/cassandra/defaults/main.yml': 'tokens: 16\n',
  [mainTasks]: writeYaml,
  [template]: 'cluster_name: shop\nnum_tokens: {{ tokens }}\n',
}

/** Returns the files of the project. A change to undefined removes a file. */
export function createProject(changes: ProjectFiles): readonly SourceFile[] {
  return Object.entries({ ...baseProject, ...changes }).flatMap(([path, text]) =>
    text === undefined ? [] : [{ path, text }],
  )
}

/** Returns the `num_tokens` of each node, with `?` for an unknown one, and the locations that were not analyzed. */
export function summarizeProject(files: readonly SourceFile[]): { tokens: string; notAnalyzed: readonly string[] } {
  const deployments = readDeployments(files)
  const texts = deployments.flatMap(({ nodes }) => nodes).map(({ cassandraYaml }) => cassandraYaml?.text ?? '')
  const readTokens = (text: string) => {
    const value = [...text.matchAll(/^num_tokens: (.*)$/gm)].at(-1)?.[1]
    if (value === undefined) return text.includes('{{') ? '?' : 'unset'
    return value.includes('{') ? '?' : value
  }
  return {
    tokens: texts.map(readTokens).join(' '),
    notAnalyzed: deployments.flatMap(({ notAnalyzed = [] }) => notAnalyzed.map(({ file, line }) => `${file}:${line}`)),
  }
}

export const play = (body: string) => ({ 'site.yml': `- hosts: cassandra\n${body}\n` })
export const afterTemplate = (tasks: string) => ({ [mainTasks]: `${writeYaml}${tasks}\n` })
export const beforeTemplate = (tasks: string) => ({ [mainTasks]: `${tasks}\n${writeYaml}` })
export const tokensFrom = (expression: string) => ({
  [template]: `cluster_name: shop\nnum_tokens: {{ ${expression} }}\n`,
})
export const otherTemplate = { 'roles/cassandra/templates/other.j2': 'cluster_name: shop\nnum_tokens: 256\n' }
export const writeOther = `template: { src: other.j2, dest: ${yamlPath} }`
export const vault = '$ANSIBLE_VAULT;1.1;AES256\n6162\n'

/** Projects whose result is fully known, each with the `num_tokens` that ansible-core 2.19 writes to its hosts. */
export const modeledProjects: readonly (readonly [string, ProjectFiles, string])[] = [
  ['role parameters', play('  roles: [{ role: cassandra, tokens: 8 }]'), '8 8'],
  ['vars beside a role', play('  vars: { tokens: 4 }\n  roles: [{ role: cassandra, vars: { tokens: 8 } }]'), '8 8'],
  ['a role with a condition', play(`  roles: [{ role: cassandra, when: "site == 'east'" }]`), '16'],
  ['a role whose condition excludes all hosts', play('  roles: [{ role: cassandra, when: tokens == 1 }]'), ''],
  [
    'a role that runs twice',
    play(`  roles:\n    - cassandra\n    - { role: cassandra, tokens: 8, when: "site == 'west'" }`),
    '16 8',
  ],
  [
    'the parameters of a dependency',
    {
      ...play('  roles: [database]'),
      'roles/database/meta/main.yml': 'dependencies: [{ role: cassandra, tokens: 8 }]\n',
    },
    '8 8',
  ],
  [
    'the vars of a dependency against those of its parent',
    {
      ...play('  roles: [{ role: database, vars: { tokens: 2 } }]'),
      'roles/database/meta/main.yml': 'dependencies: [cassandra]\n',
      'roles/database/vars/main.yml': 'tokens: 4\n',
      'roles/cassandra/vars/main.yml': 'tokens: 8\n',
    },
    '8 8',
  ],
  [
    'the vars of a later role',
    { ...play('  roles: [cassandra, tuning]'), 'roles/tuning/vars/main.yml': 'tokens: 8\n' },
    '8 8',
  ],
  [
    'the vars of an included role',
    {
      ...play('  pre_tasks: [include_role: { name: tuning }]\n  roles: [cassandra]'),
      'roles/tuning/vars/main.yml': 'tokens: 8\n',
    },
    '16 16',
  ],
  [
    'a role by path',
    { 'site.yml': undefined, 'plays/site.yml': '- hosts: all\n  vars: { tokens: 8 }\n  roles: [../roles/cassandra]\n' },
    '8 8',
  ],
  [
    'tasks_from',
    {
      ...play('  tasks:\n    - include_role: { name: cassandra, tasks_from: write }\n      vars: { tokens: 8 }'),
      [mainTasks]: '[]\n',
      'roles/cassandra/tasks/write.yml': writeYaml,
    },
    '8 8',
  ],
  [
    'the vars of an imported playbook',
    {
      'site.yml': '- import_playbook: db.yml\n  vars: { tokens: 8 }\n',
      'db.yml': '- hosts: all\n  vars: { tokens: 4 }\n  roles: [cassandra]\n',
    },
    '8 8',
  ],
  [
    'nested imports',
    {
      [mainTasks]: '- import_tasks: conf/a.yml\n',
      'roles/cassandra/tasks/conf/a.yml': '- import_tasks: b.yml\n  vars: { tokens: 8 }\n',
      'roles/cassandra/tasks/conf/b.yml': writeYaml,
    },
    '8 8',
  ],
  [
    'an include for each host',
    {
      [mainTasks]: '- include_tasks: "{{ site }}.yml"\n',
      ...otherTemplate,
      'roles/cassandra/tasks/east.yml': writeYaml,
      'roles/cassandra/tasks/west.yml': `- ${writeOther}\n`,
    },
    '16 256',
  ],
  [
    'an include in a loop',
    {
      [mainTasks]: '- include_tasks: write.yml\n  loop: [4, 8]\n  loop_control: { loop_var: tokens }\n',
      'roles/cassandra/tasks/write.yml': writeYaml,
    },
    '8 8',
  ],
  [
    'vars_files by variable',
    { ...play('  vars_files: "vars/{{ stage }}.yml"\n  roles: [cassandra]'), 'vars/prod.yml': 'tokens: 8\n' },
    '8 8',
  ],
  [
    'the first of several vars_files',
    {
      ...play('  vars_files: [["vars/{{ site }}.yml", vars/other.yml]]\n  roles: [cassandra]'),
      'vars/east.yml': 'tokens: 8\n',
      'vars/other.yml': 'tokens: 4\n',
    },
    '8 4',
  ],
  [
    'include_vars with a condition',
    {
      ...beforeTemplate(`- include_vars: small.yml\n  when: site == 'east'`),
      'roles/cassandra/vars/small.yml': 'tokens: 8\n',
    },
    '8 16',
  ],
  [
    'include_vars of a folder',
    {
      ...beforeTemplate('- include_vars: { dir: extra }'),
      'roles/cassandra/vars/extra/a.yml': 'tokens: 4\n',
      'roles/cassandra/vars/extra/b.yml': 'tokens: 8\n',
    },
    '8 8',
  ],
  [
    'include_vars under a name',
    {
      ...beforeTemplate('- include_vars: { file: old.yml, name: old }'),
      ...tokensFrom('tokens + old.tokens'),
      'roles/cassandra/vars/old.yml': 'tokens: 4\n',
    },
    '20 20',
  ],
  [
    'include_vars of the first file found',
    {
      ...beforeTemplate('- include_vars: "{{ item }}"\n  with_first_found: ["{{ site }}.yml", other.yml]'),
      'roles/cassandra/vars/west.yml': 'tokens: 8\n',
      'roles/cassandra/vars/other.yml': 'tokens: 4\n',
    },
    '4 8',
  ],
  [
    'a fact from an earlier play',
    { 'site.yml': '- hosts: db2\n  tasks: [set_fact: { tokens: 8 }]\n- hosts: all\n  roles: [cassandra]\n' },
    '16 8',
  ],
  ['a fact that is set too late', play('  roles: [cassandra]\n  post_tasks: [set_fact: { tokens: 8 }]'), '16 16'],
  [
    'a fact against task vars',
    { [mainTasks]: `- set_fact: { tokens: 8 }\n${writeYaml}  vars: { tokens: 4 }\n` },
    '8 8',
  ],
  [
    'a fact that a loop builds',
    beforeTemplate('- set_fact: { tokens: "{{ tokens + item }}" }\n  loop: [1, 2]'),
    '19 19',
  ],
  [
    'a fact of another host',
    { ...beforeTemplate('- set_fact: { size: "{{ inventory_hostname[-1] }}" }'), ...tokensFrom('hostvars.db2.size') },
    '2 2',
  ],
  [
    'a fact that is set once',
    beforeTemplate('- set_fact: { tokens: "{{ inventory_hostname[-1] }}" }\n  run_once: true'),
    '1 1',
  ],
  [
    'group_by',
    { ...beforeTemplate('- group_by: { key: "dc_{{ site }}" }'), 'group_vars/dc_west.yml': 'tokens: 8\n' },
    '16 8',
  ],
  ['end_host', beforeTemplate(`- meta: end_host\n  when: site == 'east'`), '16'],
  ['rescue', { [mainTasks]: `- block:\n    ${writeYaml}  rescue:\n    - ${writeOther}\n`, ...otherTemplate }, '16 16'],
  ['the tag never', { ...afterTemplate(`- ${writeOther}\n  tags: [never, reset]`), ...otherTemplate }, '16 16'],
  ['args', { [mainTasks]: `- template:\n  args: { src: other.j2, dest: ${yamlPath} }\n`, ...otherTemplate }, '256 256'],
  [
    'with_fileglob',
    {
      [mainTasks]: `- template: { src: "{{ item }}", dest: "/etc/cassandra/{{ item | basename | replace('.j2', '') }}" }\n  with_fileglob: "{{ role_path }}/templates/*.j2"\n  vars: { tokens: 8 }\n`,
    },
    '8 8',
  ],
  [
    'copy with content',
    { [mainTasks]: `- copy: { content: "{{ {'num_tokens': tokens} | to_nice_yaml }}", dest: ${yamlPath} }\n` },
    '16 16',
  ],
  [
    'a copied folder',
    {
      [mainTasks]: '- copy: src=conf/ dest=/etc/cassandra/\n',
      'roles/cassandra/files/conf/cassandra.yaml': 'num_tokens: 8\n',
    },
    '8 8',
  ],
  [
    'lstrip_blocks',
    {
      [mainTasks]: writeYaml.replace(' }', ', lstrip_blocks: true }'),
      [template]: '  {% if true %}\nnum_tokens: 8\n  {% endif %}\n',
    },
    '8 8',
  ],
  [
    'lineinfile',
    afterTemplate(`- lineinfile: "path=${yamlPath} regexp='^num_tokens:' line='num_tokens: {{ tokens // 2 }}'"`),
    '8 8',
  ],
  [
    'lineinfile in a loop',
    afterTemplate(
      `- lineinfile: { path: ${yamlPath}, regexp: "^{{ item.key }}:", line: "{{ item.key }}: {{ item.value }}" }\n  with_dict: { num_tokens: 8, auto_snapshot: true }`,
    ),
    '8 8',
  ],
  [
    'lineinfile with backrefs',
    afterTemplate(`- lineinfile: { path: ${yamlPath}, regexp: '^(num_tokens: 1)6', line: '\\g<1>2', backrefs: true }`),
    '12 12',
  ],
  ['a removed line', afterTemplate(`- lineinfile: { path: ${yamlPath}, regexp: ^num_, state: absent }`), 'unset unset'],
  ['replace', afterTemplate(`- replace: { path: ${yamlPath}, regexp: '^(num_tokens:).*$', replace: '\\1 8' }`), '8 8'],
  [
    'blockinfile',
    afterTemplate(
      [4, 8].map(count => `- blockinfile: { path: ${yamlPath}, block: "num_tokens: ${count}" }`).join('\n'),
    ),
    '8 8',
  ],
  ['a command before the template', beforeTemplate(`- shell: echo x > ${yamlPath}`), '16 16'],
  [
    'commands that only read',
    afterTemplate(
      `- shell: grep num_tokens ${yamlPath} > /dev/null && cp ${yamlPath} ${yamlPath}.bak\n- stat: { path: ${yamlPath} }`,
    ),
    '16 16',
  ],
  [
    '`in` on the variables of a host',
    { ...tokensFrom(`8 if 'site' in hostvars[inventory_hostname] and 'rack' not in hostvars.db1 else 4`) },
    '8 8',
  ],
  ['`get` on the variables of a host', tokensFrom(`hostvars.db1.get('size', 4)`), '4 4'],
  [
    'the inventories that ansible.cfg names',
    {
      hosts: undefined,
      'ansible.cfg': '[defaults]\ninventory = east, west\n',
      east: '[cassandra]\ndb1\n',
      west: '[cassandra]\ndb2\n',
      ...tokensFrom('groups.cassandra | length'),
    },
    '2 2',
  ],
]
