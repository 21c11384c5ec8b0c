/** Tests what is assumed about the files of an Ansible project that cannot be read: vaults and the package's files. */
import { describe, expect, test } from 'vitest'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import {
  createProject,
  mainTasks,
  type ProjectFiles,
  play,
  summarizeProject,
  template,
  tokensFrom,
  vault,
  writeYaml,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { analyzeProject, listGaps } from '../../conformance/deployments/ansible/snapshot.ts'

const analyze = (changes: ProjectFiles) =>
  analyzeProject(Object.fromEntries(createProject(changes).map(({ path, text }) => [path, text])))

describe('a vault', () => {
  const plain = { 'group_vars/all/vars.yml': 'tokens: 8\nlogin: "{{ vault_login }}"\n' }
  const ofGroup = { ...plain, 'group_vars/cassandra/vault.yml': vault }

  test.each<readonly [string, ProjectFiles]>([
    ['group_vars/all/vault.yml', {}],
    ['group_vars/all/x.yml', {}],
    ['group_vars/cassandra/vault', {}],
    ['host_vars/db1/secrets.yml', {}],
    ['vault.yml', play('  vars_files: [vault.yml]\n  roles: [cassandra]')],
    ['vars/vault.yml', play('  pre_tasks: [include_vars: vault.yml]\n  roles: [cassandra]')],
  ])('%s hides no plain variable, and the reports say so', (path, changes) => {
    const files = { ...plain, ...changes, [path]: vault }
    expect(summarizeProject(createProject(files))).toEqual({ tokens: '8 8', notAnalyzed: [] })
    const { omitted, clusters } = analyze(files)
    expect(omitted.assumptions).toEqual([expect.stringContaining(`in ${path} are assumed to start with`)])
    expect(buildScenario(clusters[0]!).assuming).toContain(omitted.assumptions![0])
  })

  test.each<readonly [string, ProjectFiles]>([
    ['nothing refers to it', { ...ofGroup, 'group_vars/all/vars.yml': 'tokens: 8 \n# a: "{{ vault_login }}"\n' }],
    ['the variables are those of HashiCorp Vault', { ...ofGroup, 'group_vars/all/a.yml': 'vault_login: a\n' }],
    ['it is the only file of its group', { ...plain, 'group_vars/cassandra.yml': vault }],
    ['another file is the vault', { ...plain, 'group_vars/all/vault.yml': vault, 'group_vars/all/x.yml': vault }],
    [
      'a later vault follows the convention',
      { ...ofGroup, 'group_vars/all/x.yml': vault, 'group_vars/all/a_vault': vault },
    ],
    [
      'the variable has the prefix',
      { ...ofGroup, ...tokensFrom('vault_tokens'), 'group_vars/all/a.yml': 'vault_tokens: 4\n' },
    ],
  ])('hides a variable if %s', (_, changes) => {
    expect(summarizeProject(createProject(changes)).tokens).toBe('? ?')
  })

  test('is not mentioned for the hosts of other groups', () => {
    expect(analyze({ ...plain, 'group_vars/web/vault.yml': vault }).omitted.assumptions).toBeUndefined()
  })

  test('keeps an undefined variable from being a finding', () => {
    const snapshot = analyze({ ...ofGroup, ...tokensFrom('vnodes') })
    expect(snapshot.findings.map(({ rule }) => rule)).not.toContain('deploy/undefined-variable')
    expect(listGaps(snapshot)).toEqual([`${template}:2`])
  })

  test('hides everything again when an edit removes the last reference', () => {
    const workspace = createWorkspace()
    const loadsVault = play('  pre_tasks: [include_vars: vault.yml]\n  roles: [cassandra]')
    workspace.apply({ set: createProject({ ...plain, ...loadsVault, 'vars/vault.yml': vault }) })
    expect(workspace.snapshot().coverage.complete).toBe(true)
    workspace.apply({ set: [{ path: 'group_vars/all/vars.yml', text: 'tokens: 8\n' }] })
    expect(listGaps(workspace.snapshot())).toEqual(['vars/vault.yml:1'])
  })
})

describe('the stock cassandra-rackdc.properties', () => {
  const install = '- apt: { name: cassandra }\n'
  const path = 'path: /etc/cassandra/cassandra-rackdc.properties'
  const setDatacenter = `- lineinfile: { ${path}, regexp: ^dc=, line: "dc={{ site }}" }\n`
  const project = (tasks: string, snitch = 'GossipingPropertyFileSnitch') => ({
    [template]: `cluster_name: shop\n# See cassandra-rackdc.properties\nendpoint_snitch: ${snitch}\n`,
    [mainTasks]: writeYaml + tasks,
  })

  test.each<readonly [string, ProjectFiles, string]>([
    ['an installed package', project(install), 'dc1/rack1, assumed'],
    ['an archive', project('- unarchive: { src: apache-cassandra.tar.gz, dest: /opt }\n'), 'dc1/rack1, assumed'],
    ['an edit of one line', project(setDatacenter), 'east/rack1, assumed'],
    ['a replacement', project(`- replace: { ${path}, regexp: dc1, replace: "{{ site }}" }\n`), 'east/rack1, assumed'],
    [
      'edits of both lines',
      project(`${setDatacenter}- lineinfile: { ${path}, regexp: ^rack=, line: rack=a }\n`),
      'east/a',
    ],
    [
      'an edit by another playbook',
      {
        ...project('- copy: { content: "dc=east\\nrack=a", dest: /etc/cassandra/cassandra-rackdc.properties }\n'),
        'move.yml': `- hosts: cassandra\n  tasks:\n    ${setDatacenter}`,
      },
      'east/a',
    ],
    ['a replacement for another file', project(`- replace: { ${path}, regexp: DC1, replace: east }\n`), '?/?'],
    ['no installation', project(''), '?/?'],
    ['a missing role', { ...project(install), ...play('  roles: [cassandra, acme.topology]') }, '?/?'],
    ['a template that no task writes', { ...project(install), 'templates/rackdc.j2': 'dc=a\n' }, '?/?'],
    ['another snitch', project(install, 'SimpleSnitch'), 'datacenter1/rack1'],
  ])('with %s', (_, changes, expected) => {
    const { nodes, omitted } = analyze(changes)
    const { datacenter, rack } = nodes[0]!.location
    const location = `${knownValue(datacenter) ?? '?'}/${knownValue(rack) ?? '?'}`
    expect(location + (omitted.assumptions ? ', assumed' : '')).toBe(expected)
  })
})
