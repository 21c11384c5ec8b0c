/** One small workspace for each kind of deployment, as a fixture. */

export const schema = (datacenter: string): string => `#- schema/V1__init.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', '${datacenter}': 3};
CREATE TABLE shop.orders (id int PRIMARY KEY, total int, note text);
CREATE TABLE shop.carts (id int PRIMARY KEY) WITH default_time_to_live = 3600;
`

const service = (name: string) => `  ${name}:
    image: cassandra:4.1.8
    environment: { CASSANDRA_SEEDS: "db1,db2", MAX_HEAP_SIZE: 2G, HEAP_NEWSIZE: 400M }
    volumes: [${name}-data:/var/lib/cassandra]
`
export const compose = `${schema('datacenter1')}#- compose.yaml
services:
${['db1', 'db2', 'db3'].map(service).join('')}  reaper:
    image: thelastpickle/cassandra-reaper:3.7.0
`

export const statefulSet = `${schema('datacenter1')}#- k8s/db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata:
      labels: { app: db, tier: data }
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1.8
          env: [{ name: CASSANDRA_SEEDS, value: "db-0.db,db-1.db" }]
          resources: { requests: { cpu: 2, memory: 8Gi } }
          readinessProbe: { tcpSocket: { port: 9042 }, periodSeconds: 15 }
          livenessProbe: { tcpSocket: { port: 7000 }, initialDelaySeconds: 90, periodSeconds: 30 }
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
#- k8s/service.yaml
apiVersion: v1
kind: Service
metadata: { name: db }
spec: { clusterIP: None, selector: { app: db, tier: data } }
#- k8s/repair.yaml
apiVersion: batch/v1
kind: CronJob
metadata: { name: repair }
spec:
  schedule: "0 2 * * 0"
  jobTemplate:
    spec:
      template:
        spec:
          containers: [{ name: repair, image: "cassandra:4.1.8", command: [nodetool, -h, db, repair, --full] }]
`

export const bitnamiValues = `${schema('dc1')}#- helm/values.yaml
image: { repository: bitnami/cassandra, tag: 4.1.7 }
replicaCount: 3
cluster: { name: shop, seedCount: 2, endpointSnitch: GossipingPropertyFileSnitch }
persistence: { enabled: true }
resources: { requests: { cpu: 2 }, limits: { memory: 8Gi } }
`

export const k8ssandraValues = `${schema('dc1')}#- helm/k8ssandra-values.yaml
cassandra:
  version: "4.0.1"
  cassandraLibDirVolume: { size: 100Gi }
  datacenters: [{ name: dc1, size: 3 }]
`

export const k8ssandra = `${schema('west')}#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata:
  name: shop
spec:
  reaper: { autoScheduling: { enabled: true } }
  cassandra:
    serverVersion: 4.1.8
    resources: { requests: { cpu: 2 } }
    datacenters:
      - metadata: { name: east }
        size: 3
      - metadata: { name: west }
        size: 4
`

export const cassOperator = `${schema('dc1')}#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata:
  name: dc1
  annotations: { cassandra.datastax.com/delete-pvc: "false" }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.8
  size: 3
`

export const ansible = `${schema('datacenter1')}#- inventory.ini
[cassandra]
db1 ansible_host=10.0.0.1
db2 ansible_host=10.0.0.2
db3 ansible_host=10.0.0.3
#- site.yml
- hosts: cassandra
  roles: [cassandra]
  tasks:
    - name: Install tools
      apt: { name: htop }
#- roles/monitoring/tasks/main.yml
- apt: { name: prometheus-node-exporter }
#- roles/cassandra/templates/cassandra.yaml.j2
cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10000ms
data_file_directories: [/srv/db/tables]
listen_address: {{ ansible_host }}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1,10.0.0.2"
#- roles/cassandra/tasks/main.yml
- name: Write the configuration
  template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
- name: Repair every week
  cron: { name: repair, special_time: weekly, job: nodetool repair -pr }
`

const host = (number: number) => `#- db${number}/cassandra.yaml
cluster_name: shop
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10000ms
endpoint_snitch: SimpleSnitch
listen_address: 10.0.0.${number}
rpc_address: 10.0.0.${number}
data_file_directories: [/srv/data]
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1,10.0.0.2"
`

export const threeHosts = `${schema('datacenter1')}#- foretell.yaml\ncassandra: "5.0"\n${[1, 2, 3].map(host).join('')}`
