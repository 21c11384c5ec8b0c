/** Ansible projects with features that are not modeled: those that cannot affect a node, and those that may. */
import {
  afterTemplate,
  beforeTemplate,
  mainTasks,
  otherTemplate,
  type ProjectFiles,
  play,
  template,
  tokensFrom,
  vault,
  writeOther,
  writeYaml,
  yamlPath,
} from './playbook-project.ts'

/** Projects with input that cannot affect a node, or with values that are unknown by nature. */
export const quietProjects: readonly (readonly [string, ProjectFiles, string])[] = [
  [
    'unrelated roles and modules',
    play(
      '  roles: [vendor.java, cassandra, cassandra_exporter]\n  tasks:\n    - apt: name=cassandra\n    - vendor.tools.tune: { level: 3 }\n    - command: nodetool status\n    - include_tasks: motd.yml',
    ),
    '16 16',
  ],
  [
    'the file of another program',
    { ...afterTemplate('- template: { src: other.j2, dest: /etc/jmx_exporter/cassandra.yml }'), ...otherTemplate },
    '16 16',
  ],
  ['a role without a playbook', { 'site.yml': undefined, ...beforeTemplate('- set_fact: { tokens: 8 }') }, '8 8'],
  ['a list of `vars`', play('  vars: [{ tokens: 8 }]\n  roles: [cassandra]'), '8 8'],
  ['a fact', tokensFrom('ansible_processor_vcpus | some_filter'), '? ?'],
  [
    'a registered result',
    { ...beforeTemplate('- command: nproc\n  register: cores'), ...tokensFrom('hostvars.db1.cores.stdout') },
    '? ?',
  ],
  ['a secret', { [template]: `num_tokens: 8\nkeystore_password: {{ lookup('file', 'a') }}\n# {{ now() }}\n` }, '8 8'],
  ['an unsupported filter that does not matter', tokensFrom('8 if true or (1 | some_filter) else 4'), '8 8'],
  [
    'a condition on the operating system',
    { [mainTasks]: `${writeYaml}  when: ansible_os_family == 'Debian'\n` },
    '16 16',
  ],
  [
    'variables for each operating system',
    {
      ...beforeTemplate('- include_vars: "{{ ansible_os_family }}.yml"'),
      'roles/cassandra/vars/Debian.yml': 'package: cassandra\n',
    },
    '16 16',
  ],
]

/** Projects that cannot be analyzed completely, each with its `num_tokens` and the location that is listed. */
export const incompleteProjects: readonly (readonly [string, ProjectFiles, string, string])[] = [
  ['a command that names the file', afterTemplate(`- shell: sed -i s/16/8/ ${yamlPath}`), '? ?', `${mainTasks}:2`],
  [
    'a command that names it through a variable',
    afterTemplate(`- command: tune {{ file }}\n  vars: { file: ${yamlPath} }`),
    '? ?',
    `${mainTasks}:2`,
  ],
  [
    'an unknown module',
    afterTemplate(`- vendor.tools.yedit: { path: ${yamlPath}, key: num_tokens }`),
    '? ?',
    `${mainTasks}:2`,
  ],
  [
    'an unsupported argument',
    afterTemplate(`- replace: { path: ${yamlPath}, after: shop, regexp: '16', replace: '8' }`),
    '? ?',
    `${mainTasks}:2`,
  ],
  [
    'a delegated task',
    { ...afterTemplate(`- ${writeOther}\n  delegate_to: db1`), ...otherTemplate },
    '? ?',
    `${mainTasks}:3`,
  ],
  [
    'a template under a run-time condition',
    { ...afterTemplate(`- ${writeOther}\n  when: ansible_memtotal_mb > 9`), ...otherTemplate },
    '? ?',
    `${mainTasks}:2`,
  ],
  [
    'a node under a run-time condition',
    { [mainTasks]: `${writeYaml}  when: ansible_memtotal_mb > 9\n` },
    '16 16',
    `${mainTasks}:1`,
  ],
  ['a missing template', { [mainTasks]: `- ${writeOther}\n` }, '? ?', `${mainTasks}:1`],
  [
    'edits of a packaged file',
    {
      [template]: undefined,
      [mainTasks]: `- lineinfile: { path: ${yamlPath}, regexp: ^num_tokens, line: "num_tokens: 8" }\n`,
    },
    '8 8',
    `${mainTasks}:1`,
  ],
  ['a missing role', { ...play('  roles: [vendor.cassandra]'), [template]: undefined }, '', 'site.yml:2'],
  ['a missing WireGuard role', play('  roles: [cassandra, vendor.wireguard]'), '16 16', 'site.yml:2'],
  ['a missing task file', afterTemplate('- import_tasks: tune.yml'), '? ?', `${mainTasks}:2`],
  ['a missing variables file', play('  vars_files: [local.yml]\n  roles: [cassandra]'), '? ?', 'site.yml:2'],
  [
    'a variables file chosen on the command line',
    { ...play('  vars_files: ["vars/{{ size }}.yml"]\n  roles: [cassandra]'), 'vars/small.yml': 'tokens: 8\n' },
    '? ?',
    'site.yml:2',
  ],
  ['a vault', { 'group_vars/all.yml': vault, 'host_vars/db2.yml': 'tokens: 8\n' }, '? 8', 'group_vars/all.yml:1'],
  [
    'a variable of a vault',
    { 'group_vars/all/vault.yml': vault, 'group_vars/all/vars.yml': 'tokens: "{{ vault_tokens }}"\n' },
    '? ?',
    'group_vars/all/vault.yml:1',
  ],
  ['an undefined variable', tokensFrom('token_count'), '? ?', `${template}:2`],
  ['an unsupported filter', tokensFrom('tokens | some_filter'), '? ?', `${template}:2`],
  [
    'an unsupported lookup in a fact',
    beforeTemplate(`- set_fact: { tokens: "{{ lookup('env', 'TOKENS') }}" }`),
    '? ?',
    `${mainTasks}:1`,
  ],
  ['an unsupported statement', { [template]: '{% include "base.j2" %}\nnum_tokens: 8\n' }, '8 8', `${template}:1`],
  ['other delimiters', { [template]: '#jinja2:variable_start_string:"[%"\nnum_tokens: 8\n' }, '? ?', `${mainTasks}:1`],
  ['a recursive variable', { 'group_vars/all.yml': 'tokens: "{{ tokens }}"\n' }, '? ?', `${mainTasks}:1`],
  [
    'a rack from a fact',
    {
      ...afterTemplate(
        '- copy: { content: "rack={{ ansible_hostname }}", dest: /etc/cassandra/cassandra-rackdc.properties }',
      ),
    },
    '16 16',
    `${mainTasks}:2`,
  ],
  [
    'playbooks that disagree',
    { 'upgrade.yml': '- hosts: all\n  vars: { tokens: 8 }\n  roles: [cassandra]\n' },
    '? ?',
    `${mainTasks}:1`,
  ],
  [
    'merged dictionaries',
    {
      'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
      'group_vars/all.yml': 'db: { heap: 1 }\n',
      ...tokensFrom('db.tokens | default(4)'),
    },
    '? ?',
    'ansible.cfg:2',
  ],
  ['another precedence', { 'ansible.cfg': '[defaults]\nprecedence = all_plugins_play\n' }, '? ?', 'ansible.cfg:2'],
  [
    'an inventory plugin',
    { hosts: undefined, 'prod.aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n' },
    '',
    'prod.aws_ec2.yml:1',
  ],
  ['no inventory', { hosts: undefined }, '', 'site.yml:1'],
  [
    'hosts from the command line',
    { 'site.yml': '- hosts: "{{ target }}"\n  roles: [cassandra]\n' },
    '16 16',
    'site.yml:1',
  ],
  ['added hosts', beforeTemplate('- add_host: { name: db3, groups: cassandra }'), '16 16', `${mainTasks}:1`],
  ['an invalid host range', { hosts: '[cassandra]\ndb[01:6]\n' }, '', 'hosts:2'],
]
