/** Workspaces that only their content identifies: no file or folder has "cassandra" in its name. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const writeFiles = (files: Readonly<Record<string, string>>) => (folder: string) => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

const schema = "CREATE KEYSPACE orders WITH replication = {'class': 'NetworkTopologyStrategy', 'london': 3};\n"

const formatService = (index: number) => `  lon${index}:
    image: cassandra:4.1.8
    environment:
      <<: *environment
      CASSANDRA_RACK: r${index}
    volumes: [./data/lon${index}:/var/lib/cassandra]
`

/** The schema is inside the Compose file, so that no `.cql` file starts the server. */
export const writeCompose = writeFiles({
  'deploy/stack.yml': `x-environment: &environment
  CASSANDRA_CLUSTER_NAME: shop
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
  CASSANDRA_SEEDS: lon1,lon2
  CASSANDRA_DC: london
  CASSANDRA_NUM_TOKEN: 16

services:
${[1, 2, 3].map(formatService).join('')}  schema:
    image: cassandra:4.1.8
    command: >
      cqlsh lon1 -e "${schema.trim()}"
`,
})

export const writeK8ssandra = writeFiles({
  'deploy/cluster.yaml': `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: shop
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
        num_tokens: 16
        concurrent_reeds: 64
    datacenters:
      - metadata:
          name: london
        size: 3
        racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
`,
})

export const writeAnsible = writeFiles({
  'site.yml': `- hosts: db
  tasks:
    - ansible.builtin.template: { src: node.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
    - ansible.builtin.template: { src: rack.j2, dest: /etc/cassandra/cassandra-rackdc.properties }
`,
  'inventory/hosts': `[db]
lon1 ansible_host=10.0.0.11 rack=r1
lon2 ansible_host=10.0.0.12 rack=r2
lon3 ansible_host=10.0.0.13 rack=r3
`,
  'inventory/group_vars/db.yml': `cassandra_version: 4.1.8
datacenter: london
snitch: GossipingPropertyFileSnitch
tokens: 16
`,
  'templates/rack.j2': 'dc={{ datacenter }}\nrack={{ rack }}\n',
  'templates/node.yaml.j2': `cluster_name: shop
num_tokens: {{ tokens }}
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: {{ snitch }}
listen_address: {{ ansible_host }}
rpc_address: {{ ansible_host }}
authenticator: PasswordAuthenticator
disk_failure_policy: stop
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.11,10.0.0.12
`,
})

export const unrelatedFiles = {
  'compose.yaml': 'services:\n  web:\n    image: nginx:1.29\n  db:\n    image: postgres:17\n',
  'src/main/resources/application.yml': 'spring:\n  datasource:\n    url: jdbc:postgresql://db/clinic\n',
  'db/schema.ddl': 'CREATE TABLE patients (id serial PRIMARY KEY, name text);\n',
  'conf/jvm.options': '-Xms1g\n-Xmx1g\n-XX:+UseG1GC\n',
  'measures/asthma.cql':
    "library Asthma version '1'\nusing FHIR version '4.0.1'\n\ndefine Adults:\n  AgeInYears() >= 18\n",
}

export const writeUnrelatedProject = writeFiles(unrelatedFiles)
