/** How the most used Cassandra roles turn their variables into the files of a node. */
import type { RoleDefinition } from './role-definition.ts'

/** Writes each setting from the variable `cassandra_SETTING`, if that is defined. */
const settingLines = (names: string, separator = ': '): string =>
  names
    .split(' ')
    .map(name => `{% if cassandra_${name} is defined %}\n${name}${separator}{{ cassandra_${name} }}\n{% endif %}\n`)
    .join('')

/** Defines a size that the role computes from the memory of the host, unless the project sets it. */
const memorySizeTask = (name: string): string =>
  `- set_fact: { cassandra_${name}_mb: "{{ cassandra_${name}_mb | default(ansible_memtotal_mb) }}" }\n`

const locationTask = (key: 'dc' | 'rack'): string =>
  `- lineinfile: { path: cassandra-rackdc.properties, regexp: ^${key}=, line: "${key}={{ cassandra_${key} }}" }
  when: cassandra_${key} is defined`

/** Describes version 1.18. It writes cassandra.yaml from one dictionary, and edits the files of the package. */
const locp: RoleDefinition = {
  pattern: /locp[./](?:ansible-role-)?cassandra/,
  prefix: 'cassandra_',
  defaults: 'cassandra_regex_replacements: []',
  tasks: `
${['memtotal', 'max_heapsize', 'heap_new_size', 'cms_max_heapsize', 'cms_heap_new_size'].map(memorySizeTask).join('')}
- template: { src: cassandra.yaml, dest: /etc/cassandra/cassandra.yaml }
- template: { src: rackdc, dest: /etc/cassandra/cassandra-rackdc.properties }
- lineinfile: { path: "/etc/cassandra/{{ item.path }}", regexp: "{{ item.regexp }}", line: "{{ item.line }}" }
  loop: "{{ cassandra_regex_replacements }}"
${locationTask('dc')}
${locationTask('rack')}`,
  templates: { 'cassandra.yaml': '{{ cassandra_configuration | to_nice_yaml }}\n', rackdc: 'dc=dc1\nrack=rack1\n' },
  inertPattern:
    /^(?:\d+_workaround|configuration_(?:file|directory)|configure_apache_repo|directories|install_packages|join_cluster|package|path|processor_vcpus|repo_apache_release)$|^(?:service|systemd|task)_/,
  unsupported: ['cassandra_configuration_templ'],
}

/**
 * Describes version 0.6 of the collection, for the settings that decide the topology and the availability of a cluster.
 * The role has a template for each Cassandra version, and hundreds of variables.
 */
const axonops: RoleDefinition = {
  pattern: /^axonops\.axonops\.cassandra$/,
  prefix: 'cassandra_',
  defaults: `
cassandra_version: 5.0.8
cassandra_cluster_name: default
cassandra_dc: default
cassandra_rack: rack1
cassandra_seeds: 127.0.0.1
cassandra_num_tokens: 16
cassandra_allocate_tokens_for_local_replication_factor: 3
cassandra_partitioner: org.apache.cassandra.dht.Murmur3Partitioner
cassandra_endpoint_snitch: GossipingPropertyFileSnitch
cassandra_listen_address: "{{ ansible_default_ipv4.address }}"
cassandra_rpc_address: "{{ ansible_default_ipv4.address }}"
cassandra_storage_port: 7000
cassandra_native_transport_port: 9042
cassandra_hinted_handoff_enabled: true
cassandra_phi_convict_threshold: 12
cassandra_disk_failure_policy: die
cassandra_commit_failure_policy: die
cassandra_authenticator: PasswordAuthenticator
cassandra_authenticator_class_name: PasswordAuthenticator
cassandra_authorizer: CassandraAuthorizer
cassandra_ssl_internode_encryption: none`,
  tasks: `
- template: { src: cassandra.yaml, dest: /etc/cassandra/cassandra.yaml }
- template: { src: rackdc, dest: /etc/cassandra/cassandra-rackdc.properties }`,
  templates: {
    'cassandra.yaml': `cluster_name: '{{ cassandra_cluster_name }}'
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ cassandra_seeds }}"
${settingLines('num_tokens partitioner endpoint_snitch hinted_handoff_enabled phi_convict_threshold authorizer')}
${settingLines('listen_address broadcast_address listen_on_broadcast_address rpc_address broadcast_rpc_address')}
${settingLines('storage_port native_transport_port disk_failure_policy commit_failure_policy')}
{% set series = (cassandra_version | string)[:2] %}
authenticator: {{ cassandra_authenticator_class_name if series == '5.' else cassandra_authenticator }}
{% if series == '5.' %}
${settingLines('allocate_tokens_for_local_replication_factor allocate_tokens_for_keyspace initial_token')}
{% endif %}
{% if series != '3.' %}
{% set window = cassandra_max_hint_window | default(3) %}
max_hint_window: {{ window }}{{ '' if window | string is search('[0-9][smh]$') else 'h' }}
{% endif %}
{% if cassandra_ssl_internode_encryption == 'none' %}
server_encryption_options:
  internode_encryption: {{ cassandra_ssl_internode_encryption }}
{% endif %}
{{ '{{ other settings }}' }}
`,
    rackdc: `${settingLines('dc rack', '=')}{% if not (cassandra_version | string).startswith('3.') %}
${settingLines('dc_suffix prefer_local', '=')}{% endif %}
`,
  },
  inertPattern: /^(?:install_|download_url|archive_url|binary_|cqlai_|cqlsh_|start_on_|bash_|log_|jmx_|system_log_)/,
  hasOtherDefaults: true,
}

/** The roles of community.cassandra prepare a host and install the packages. They write no configuration. */
const communityRoles: readonly RoleDefinition[] = [
  { pattern: /^community\.cassandra\.cassandra_repository$/, prefix: 'cassandra_', defaults: 'cassandra_version: 41x' },
  { pattern: /^community\.cassandra\.cassandra_(?:install|linux|firewall)$/, prefix: 'cassandra_', defaults: '' },
]

export const cassandraRoles: readonly RoleDefinition[] = [locp, axonops, ...communityRoles]
