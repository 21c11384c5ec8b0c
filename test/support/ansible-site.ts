/** An Ansible repository with two inventories, a playbook for Cassandra, and two for other software. */

import type { SourceFile } from '../../server/src/core/source/source-file.ts'

export const templatePath = 'roles/cassandra/templates/cassandra.yaml.j2'

const writeInventory = (network: number): string =>
  `[cassandra]\n${[1, 2, 3].map(host => `db${host} ansible_host=10.${network}.0.${host}\n`).join('')}[web]\nweb1\n`

export const ansibleSite: Readonly<Record<string, string>> = {
  'inventories/prod/hosts': writeInventory(1),
  'inventories/staging/hosts': writeInventory(2),
  'inventories/prod/group_vars/cassandra.yml': 'cluster: prod\nseeds: 10.1.0.1,10.1.0.2\n',
  'inventories/staging/group_vars/cassandra.yml': 'cluster: staging\nseeds: 10.2.0.1,10.2.0.2\n',
  'cassandra.yml': '- hosts: cassandra\n  roles: [base, cassandra]\n',
  'web.yml': '- hosts: web\n  roles: [web]\n',
  'mail.yml': '- hosts: web\n  roles: [mail]\n',
  'roles/base/tasks/main.yml': '- set_fact: { data_root: /srv }\n',
  'roles/web/tasks/main.yml': '- debug: { msg: web }\n',
  'roles/mail/tasks/main.yml': '- debug: { msg: mail }\n',
  'roles/cassandra/defaults/main.yml': 'snitch: SimpleSnitch\nreads: 32\n',
  'roles/cassandra/tasks/main.yml': '- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }\n',
  [templatePath]: `cluster_name: {{ cluster }}
listen_address: {{ ansible_host }}
endpoint_snitch: {{ snitch }}
concurrent_reads: {{ reads }}
hints_directory: {{ data_root }}/hints
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ seeds }}"
`,
}

export const toSourceFiles = (texts: Readonly<Record<string, string>>): SourceFile[] =>
  Object.entries(texts).map(([path, text]) => ({ path, text }))
