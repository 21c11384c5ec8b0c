/** Tests for the roles from Ansible Galaxy that are read from a table. */
import { describe, expect, test } from 'vitest'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import {
  analyzeProject,
  describeMeshes,
  listGaps,
  listProblems,
} from '../../conformance/deployments/ansible/snapshot.ts'

const useRoles = (roles: string) => `- hosts: all\n  roles: [${roles}]\n`

describe('githubixx.ansible_role_wireguard', () => {
  const project = {
    'site.yml': useRoles('githubixx.ansible_role_wireguard'),
    hosts: `[vpn]
hub wireguard_address=10.4.0.1/24 wireguard_endpoint=198.51.100.1
left wireguard_address=10.4.0.2/24
right wireguard_address=10.4.0.3/24
`,
  }
  const pin = (version: string) => ({
    'requirements.yml': `- { src: githubixx.ansible_role_wireguard, version: ${version} }\n`,
  })

  test('does not connect two hosts without an endpoint', () => {
    const snapshot = analyzeProject(project)
    expect(describeMeshes(snapshot)).toEqual(['hub>left,right left>hub right>hub'])
    expect(listGaps(snapshot)).toEqual([])
  })

  test('connects all hosts before version 17.1', () => {
    expect(describeMeshes(analyzeProject({ ...project, ...pin('16.0.2') }))).toEqual([
      'hub>left,right left>hub,right right>hub,left',
    ])
  })

  test('is not analyzed before version 10', () => {
    const snapshot = analyzeProject({ ...project, ...pin('7.12.0') })
    expect([describeMeshes(snapshot), listGaps(snapshot)]).toEqual([[], ['site.yml:2']])
  })

  test('is recognized under the name that requirements.yml gives it', () => {
    const requirements = 'roles:\n  - { src: "https://github.com/githubixx/ansible-role-wireguard.git", name: vpn }\n'
    const snapshot = analyzeProject({ ...project, 'site.yml': useRoles('vpn'), 'requirements.yml': requirements })
    expect(describeMeshes(snapshot)).toHaveLength(1)
  })

  test('reports a mistake at the variable', () => {
    const snapshot = analyzeProject({ ...project, 'host_vars/left.yml': 'wireguard_allowed_ips: 10.5.0.2/32\n' })
    expect(listProblems(snapshot)).toContain('mesh/address-not-allowed host_vars/left.yml')
  })

  test('reports a host without an address', () => {
    const snapshot = analyzeProject({
      ...project,
      hosts: project.hosts.replace('left wireguard_add', 'left wireguard_ad'),
    })
    expect(listProblems(snapshot)).toContain('deploy/undefined-variable site.yml')
  })

  test('lists the variables that the table lacks, unless they are inert or read by the project', () => {
    const variables = 'wireguard_conf_mode: "0600"\nwireguard_new_option: 1\nwireguard_size: 1400\n'
    const snapshot = analyzeProject({
      ...project,
      'group_vars/all.yml': `${variables}wireguard_mtu: "{{ wireguard_size }}"\n`,
    })
    expect(listGaps(snapshot)).toEqual(['group_vars/all.yml:2'])
  })

  test('is not analyzed with netplan', () => {
    const snapshot = analyzeProject({ ...project, 'group_vars/all.yml': 'wireguard_ubuntu_use_netplan: true\n' })
    expect([describeMeshes(snapshot), listGaps(snapshot)]).toEqual([[], ['group_vars/all.yml:1']])
  })

  test('gives way to a copy of the role in the workspace', () => {
    const tasks = { 'roles/githubixx.ansible_role_wireguard/tasks/main.yml': '[]\n' }
    expect(describeMeshes(analyzeProject({ ...project, ...tasks }))).toEqual([])
  })
})

test('mawalu.wireguard_private_networking connects all hosts', () => {
  const snapshot = analyzeProject({
    'site.yml': useRoles('mawalu.wireguard_private_networking'),
    hosts: '[vpn]\na vpn_ip=10.4.0.1/32 public_addr=198.51.100.1\nb vpn_ip=10.4.0.2/32 ansible_host=198.51.100.2\n',
  })
  expect(describeMeshes(snapshot)).toEqual(['a>b b>a'])
  expect(snapshot.meshes[0]!.interfaces.map(({ peers }) => peers[0]!.endpoint)).toMatchObject([
    { host: '198.51.100.2', port: 5888 },
    { host: '198.51.100.1', port: 5888 },
  ])
  expect([...listProblems(snapshot), ...listGaps(snapshot)]).toEqual([])
})

describe('Cassandra roles', () => {
  const hosts = '[db]\ndb1 cassandra_dc=north cassandra_rack=r1\ndb2 cassandra_dc=north\n'
  const describeNodes = ({ nodes }: ReturnType<typeof analyzeProject>) =>
    nodes.map(node => [knownValue(node.clusterName), node.version.series, node.rackdc?.file.text].join(' '))

  test('locp.cassandra writes its dictionary and applies its replacements', () => {
    const snapshot = analyzeProject({
      hosts,
      'site.yml': useRoles('locp.cassandra'),
      'group_vars/db.yml': `cassandra_repo_apache_release: 40x
cassandra_configuration: { cluster_name: old, endpoint_snitch: GossipingPropertyFileSnitch }
cassandra_regex_replacements: [{ path: cassandra.yaml, regexp: ^cluster_name, line: "cluster_name: shop" }]
`,
    })
    expect(describeNodes(snapshot)).toEqual(['shop 4.0 dc=north\nrack=r1\n', 'shop 4.0 dc=north\nrack=rack1\n'])
    expect(listGaps(snapshot)).toEqual([])
  })

  test('axonops.axonops.cassandra has defaults, and lists a variable that the table lacks', () => {
    const snapshot = analyzeProject({
      hosts,
      'site.yml': useRoles('axonops.axonops.cassandra'),
      'group_vars/db.yml': 'cassandra_seeds: db1,db2\ncassandra_concurrent_reads: 1\ncassandra_install_format: pkg\n',
    })
    expect(describeNodes(snapshot)).toEqual(['default 5.0 dc=north\nrack=r1\n', 'default 5.0 dc=north\nrack=rack1\n'])
    expect(listGaps(snapshot)).toEqual(['group_vars/db.yml:2', 'site.yml:2'])
    expect(listProblems(snapshot)).toEqual([])
  })

  test('the roles of community.cassandra only choose the version', () => {
    const snapshot = analyzeProject({
      hosts,
      'site.yml': `${useRoles('community.cassandra.cassandra_repository, community.cassandra.cassandra_install')}  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }\n`,
      'templates/cassandra.yaml.j2': `cluster_name: {{ title | default('shop') }}\nnum_tokens: 16\n`,
    })
    expect(describeNodes(snapshot)).toEqual(['shop 4.1 ', 'shop 4.1 '])
    expect(listGaps(snapshot)).toEqual([])
  })
})
