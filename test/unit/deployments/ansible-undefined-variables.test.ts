/** Tests for when deploy/undefined-variable reports a variable, and when the variable may have another source. */

import { expect, test } from 'vitest'
import { formatMessage, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import {
  beforeTemplate,
  createProject,
  mainTasks,
  type ProjectFiles,
  play,
  template,
  tokensFrom,
  vault,
  writeYaml,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { analyzeProject } from '../../conformance/deployments/ansible/snapshot.ts'

function findUndefined(changes: ProjectFiles) {
  const files = createProject({ ...tokensFrom('vnodes'), ...changes })
  const { findings } = analyzeProject(Object.fromEntries(files.map(({ path, text }) => [path, text])))
  return findings.filter(({ rule }) => rule === 'deploy/undefined-variable')
}

const oneHostHasIt = { 'host_vars/db1.yml': 'vnodes: 8\n' }

test.each<readonly [string, ProjectFiles, string]>([
  ['a variable that no host has', {}, 'No file defines variable vnodes for hosts db1 and db2.'],
  ['a variable that one host lacks', oneHostHasIt, 'not defined for host db2, although'],
  ['a variable of another host', { ...oneHostHasIt, ...tokensFrom('hostvars.db2.vnodes') }, 'for host db2'],
  [
    'a variable that is extracted from all hosts',
    { ...oneHostHasIt, ...tokensFrom(`groups.all | map('extract', hostvars, 'vnodes') | join`) },
    'for host db2',
  ],
  [
    'a variable in a variable',
    { ...tokensFrom('size'), 'group_vars/all.yml': 'size: "{{ vnodes }}"\n' },
    'variable vnodes ',
  ],
  ['a comparison', tokensFrom('vnodes is eq 1'), 'variable vnodes '],
  ['a condition', { ...tokensFrom('tokens'), [mainTasks]: `${writeYaml}  when: vnodes\n` }, 'variable vnodes '],
  [
    'a variable beside other extra variables',
    { Makefile: 'all:\n\tansible-playbook -e size=1 site.yml\n' },
    'variable vnodes ',
  ],
  ['a variable that only a comment defines', { 'roles/cassandra/vars/main.yml': '# vnodes: 8\n' }, 'variable vnodes '],
])('reports %s', (_, changes, message) => {
  expect(findUndefined(changes).map(finding => formatMessage(finding))).toEqual([expect.stringContaining(message)])
})

const inTemplate = (lines: string) => ({ [template]: `cluster_name: shop\nnum_tokens: 16\n${lines}\n` })

test.each<readonly [string, ProjectFiles]>([
  ['a default', tokensFrom('vnodes | default(8)')],
  ['an outer default', { ...tokensFrom('size | default(8)'), 'group_vars/all.yml': 'size: "1{{ vnodes }}"\n' }],
  ['a fallback that may not be used', tokensFrom('ansible_processor_vcpus | default(vnodes)')],
  ['a guard', inTemplate('{% if vnodes is defined %}\na: {{ vnodes }}\n{% endif %}')],
  ['a test of identity', inTemplate('{% if vnodes is sameas true %}\n{% endif %}')],
  ['a test of type', inTemplate('{% if vnodes is string or vnodes is none %}\n{% endif %}')],
  ['a branch that may not be taken', inTemplate('{% if ansible_memtotal_mb > 1 %}\na: {{ vnodes }}\n{% endif %}')],
  ['an operand that may not be evaluated', inTemplate('{% if ansible_memtotal_mb > 1 and vnodes %}\n{% endif %}')],
  ['an assignment that is never read', inTemplate('{% set size = vnodes %}')],
  [
    'a filtered list',
    tokensFrom(`groups.all | map('extract', hostvars, 'vnodes') | select('defined') | list | length`),
  ],
  ['a task that may not run', { [mainTasks]: `${writeYaml}  when: ansible_memtotal_mb > 1\n` }],
  ['a fact', tokensFrom('ansible_processor_vcpus')],
  ['a variable named like those of a vault', tokensFrom('vault_vnodes')],
  ['a vault', { 'group_vars/all.yml': vault }],
  ['a prompt', play('  vars_prompt: [{ name: vnodes }]\n  roles: [cassandra]')],
  ['a missing role', play('  roles: [vendor.tuning, cassandra]')],
  ['a missing task file', beforeTemplate('- include_tasks: local.yml')],
  ['a missing variables file', play('  vars_files: [local.yml]\n  roles: [cassandra]')],
  ['a missing playbook', { 'site.yml': undefined }],
  ['a module that returns facts', beforeTemplate('- acme.tuning_facts: {}')],
  ['a dynamic inventory', { 'prod.aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n' }],
  ['the variables of a group that no inventory has', { 'group_vars/tag_large.yml': 'vnodes: 8\n' }],
  ['a fact of another playbook', { 'prepare.yml': '- hosts: all\n  tasks:\n    - set_fact: { vnodes: 8 }\n' }],
  ['the filter `mandatory`', tokensFrom('vnodes | mandatory')],
  ['an assertion', beforeTemplate('- assert: { that: vnodes is defined }')],
  ['extra variables in a Makefile', { Makefile: 'all:\n\tansible-playbook -e vnodes=8 site.yml\n' }],
  ['extra variables in a README', { 'README.md': 'ansible-playbook site.yml --extra-vars "a=1 vnodes=8"\n' }],
  ['a file of extra variables in a script', { 'deploy.sh': 'ansible-playbook -e @local.yml site.yml\n' }],
  ['extra variables in a comment', play('  # ansible-playbook site.yml -e vnodes=8\n  roles: [cassandra]')],
])('does not report a variable with %s', (_, changes) => {
  expect(findUndefined(changes)).toEqual([])
})

function listFixedTexts(changes: ProjectFiles): readonly string[] {
  return listFixes(findUndefined(changes)[0]!).map(({ edits }) => applyEdits(edits[0]!.span.file, edits))
}

test('offers to change either spelling if no host has the variable', () => {
  expect(listFixedTexts({ 'group_vars/all.yml': 'vnode: 8\n' })).toEqual([
    'cluster_name: shop\nnum_tokens: {{ vnode }}\n',
    'vnodes: 8\n',
  ])
})

test('offers to correct the one host that misspells the variable', () => {
  expect(listFixedTexts({ hosts: '[cassandra]\ndb1 vnodes=8\ndb2 vnodse=8\n' })).toEqual([
    '[cassandra]\ndb1 vnodes=8\ndb2 vnodes=8\n',
  ])
})

test('does not suggest a similar variable that has its own use', () => {
  const changes = {
    ...inTemplate('hints_directory: /{{ cassandra_dc }}/{{ cassandra_rack }}'),
    'group_vars/all.yml': 'cassandra_dc: a\n',
  }
  expect(listFixedTexts(changes)).toEqual([])
})
