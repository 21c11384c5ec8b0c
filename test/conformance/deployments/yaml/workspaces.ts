/** Small, valid workspaces for each deployment tool, as a map from path to text. */

export type Files = Readonly<Record<string, string>>

const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 1, 'west': 1};\n"

const createService = (name: string, datacenter: string) => `  ${name}:
    image: cassandra:5.0
    environment:
      CASSANDRA_CLUSTER_NAME: "orders"
      CASSANDRA_SEEDS: db1,db2
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
      CASSANDRA_DC: ${datacenter}
`

export const composeWorkspace: Files = {
  'compose.yaml': `services:\n${createService('db1', 'east')}${createService('db2', 'west')}`,
  'compose.override.yaml': 'services:\n  db2:\n    environment:\n      MAX_HEAP_SIZE: "4G"\n',
  'schema.cql': schema,
}

const createStatefulSet = (datacenter: string) => `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-${datacenter}
spec:
  serviceName: db
  replicas: 1
  template:
    spec:
      containers:
        - name: server
          image: cassandra:5.0
          envFrom:
            - configMapRef: { name: db-settings }
          env:
            - { name: CASSANDRA_DC, value: ${datacenter} }
            - { name: CASSANDRA_SEEDS, value: "db-east-0.db,db-west-0.db" }
            - { name: CASSANDRA_CLUSTER_NAME, value: orders }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch }
`

const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: db-settings\ndata:\n  MAX_HEAP_SIZE: "4G"\n'

export const manifestWorkspace: Files = {
  'k8s/east.yaml': createStatefulSet('east'),
  'k8s/west.yaml': createStatefulSet('west'),
  'k8s/settings.yaml': configMap,
  'schema.cql': schema,
}

export const kustomizeWorkspace: Files = {
  'base/kustomization.yaml': 'resources:\n  - east.yaml\n  - west.yaml\n  - settings.yaml\n',
  'base/east.yaml': createStatefulSet('east'),
  'base/west.yaml': createStatefulSet('west'),
  'base/settings.yaml': configMap,
  'production/kustomization.yaml': `resources:
  - ../base
patches:
  - path: size.yaml
  - path: west.yaml
    target: { kind: StatefulSet, name: db-west }
  - target: { kind: StatefulSet }
    patch: |-
      - op: add
        path: /metadata/labels
        value: { tier: "data" }
`,
  'production/size.yaml': 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db-east\nspec:\n  replicas: 3\n',
  'production/west.yaml': '- op: replace\n  path: /spec/replicas\n  value: 3\n',
  'schema.cql': schema,
}

export const operatorWorkspace: Files = {
  'cassandra.yaml': `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: orders
spec:
  cassandra:
    serverVersion: "5.0.3"
    config:
      cassandraYaml:
        num_tokens: 16
    datacenters:
      - metadata: { name: east }
        size: 3
      - metadata: { name: west }
        size: 3
`,
  'schema.cql': schema,
}

const ansibleProject: Files = {
  'site.yml': '- hosts: database\n  roles:\n    - node\n',
  'group_vars/all.yml': 'ring_name: "orders"\nring_seeds: [10.0.0.1, 10.0.1.1]\n',
  'host_vars/db2.yml': 'ring_rack: r2\nring_tokens: 16\n',
  'roles/node/defaults/main.yml': 'ring_name: Test Cluster\nring_rack: r1\n',
  'roles/node/tasks/main.yml': `- template:
    src: cassandra.yaml.j2
    dest: /etc/cassandra/cassandra.yaml
- template:
    src: cassandra-rackdc.properties.j2
    dest: /etc/cassandra/cassandra-rackdc.properties
`,
  'roles/node/templates/cassandra-rackdc.properties.j2': 'dc={{ dc }}\nrack={{ ring_rack }}\n',
  'roles/node/templates/cassandra.yaml.j2': `cluster_name: {{ ring_name }}
num_tokens: 16
listen_address: {{ ansible_host }}
commitlog_sync: periodic
commitlog_sync_period: 10000ms
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ ring_seeds | join(',') }}"
`,
  'schema.cql': schema,
}

export const ansibleWorkspace: Files = {
  ...ansibleProject,
  'hosts.yml': `all:
  children:
    database:
      hosts:
        db1: { ansible_host: 10.0.0.1, dc: east }
        db2:
          ansible_host: 10.0.1.1
          dc: west
`,
}

export const iniWorkspace: Files = {
  ...ansibleProject,
  hosts: `[east]
db1 ansible_host=10.0.0.1 dc=east

[west]
db2 ansible_host=10.0.1.1 dc="west"

[database:children]
east
west

[database:vars]
ansible_user=deploy
`,
}
