/** Tests Kustomize support: a base is declared once for each overlay that uses it, with that overlay's changes. */
import { expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'

const base = `#- base/kustomization.yaml
resources: [db.yaml]
#- base/db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 1
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env:
            - {name: CASSANDRA_CLUSTER_NAME, value: orders}
            - {name: CASSANDRA_DC, value: dc1}
            - {name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch}
---
apiVersion: v1
kind: Service
metadata: {name: db}
`

/** Describes each node as `scope: node version cluster datacenter`. */
const describeNodes = (text: string) =>
  readDeployments(parseFixture(text).files).flatMap(({ scope, nodes }) =>
    nodes.map(({ name, version, cassandraYaml, rackdc }) => {
      const cluster = /^cluster_name: (.*)$/m.exec(cassandraYaml?.text ?? '')?.[1]
      const datacenter = /^dc=\s*(.*)$/m.exec(rackdc?.text ?? '')?.[1]
      return `${scope.split(':')[1]}: ${name} ${version?.value} ${cluster} ${datacenter}`
    }),
  )

test('declares a base without overlays once', () => {
  expect(describeNodes(base)).toEqual([': db-0 4.1 orders dc1'])
})

test('declares the patched base once per overlay, but not the base itself', () => {
  const overlay = (name: string, replicas: number) => `#- overlays/${name}/kustomization.yaml
resources: [../../base]
namePrefix: ${name}-
patches:
  - path: site.yaml
images:
  - {name: cassandra, newTag: 5.0.2}
#- overlays/${name}/site.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: cassandra
          env: [{name: CASSANDRA_DC, value: ${name}}]
`
  expect(describeNodes(base + overlay('north', 2) + overlay('south', 1))).toEqual([
    'overlays/north: north-db-0 5.0.2 orders north',
    'overlays/north: north-db-1 5.0.2 orders north',
    'overlays/south: south-db-0 5.0.2 orders south',
  ])
})

test('merges overlays that list each other as seeds into one cluster', () => {
  const overlay = (name: string) => `#- ${name}/kustomization.yaml
resources: [../base]
namePrefix: ${name}-
patches:
  - target: {kind: StatefulSet}
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: CASSANDRA_SEEDS, value: "north-db-0.north-db,south-db-0.south-db"}
`
  expect(describeNodes(base + overlay('north') + overlay('south'))).toEqual([
    'south: north-db-0 4.1 orders dc1',
    'south: south-db-0 4.1 orders dc1',
  ])
})

test('applies JSON Patch operations', () => {
  const overlay = `#- prod/kustomization.yaml
resources: [../base]
patches:
  - target: {kind: StatefulSet, name: d.*}
    patch: |-
      - {op: replace, path: /spec/replicas, value: 2}
      - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: CASSANDRA_RACK, value: r9}}
      - {op: remove, path: /spec/template/spec/containers/0/env/0}
`
  expect(describeNodes(base + overlay)).toEqual([": db-0 4.1 'Test Cluster' dc1", ": db-1 4.1 'Test Cluster' dc1"])
})

test('does not treat a patch of an operator resource as a separate cluster', () => {
  const cluster = `#- base/kustomization.yaml
resources: [k8c.yaml]
#- base/k8c.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: orders}
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters: [{metadata: {name: dc1}, size: 1}]
#- prod/kustomization.yaml
resources: [../base]
patchesStrategicMerge: [size.yaml]
#- prod/size.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: orders}
spec:
  cassandra:
    datacenters: [{metadata: {name: dc1}, size: 2}]
`
  expect(describeNodes(cluster)).toEqual([
    ': orders-dc1-default-sts-0 4.1.8 orders dc1',
    ': orders-dc1-default-sts-1 4.1.8 orders dc1',
  ])
})

test('treats files of a generated ConfigMap as pod configuration, not as nodes', () => {
  const files = `#- k8s/kustomization.yaml
resources: [db.yaml]
configMapGenerator:
  - name: settings
    files: [cassandra.yaml]
    literals: [CASSANDRA_CLUSTER_NAME=ledger]
#- k8s/cassandra.yaml
cluster_name: base
num_tokens: 8
endpoint_snitch: GossipingPropertyFileSnitch
#- k8s/db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          envFrom: [{configMapRef: {name: settings}}]
          volumeMounts: [{name: conf, mountPath: /etc/cassandra/cassandra.yaml, subPath: cassandra.yaml}]
      volumes: [{name: conf, configMap: {name: settings}}]
`
  const [deployment] = readDeployments(parseFixture(files).files)
  expect(deployment?.nodes.map(({ cassandraYaml }) => cassandraYaml?.text)).toEqual([
    'cluster_name: ledger\nnum_tokens: 8\nendpoint_snitch: GossipingPropertyFileSnitch\n',
  ])
  expect(deployment?.usedPaths.has('k8s/cassandra.yaml')).toBe(true)
})

test('a strategic merge removes duplicate variables, which shifts the indexes of a later JSON patch', () => {
  const overlay = `#- prod/kustomization.yaml
resources: [../base]
patches:
  - target: {kind: StatefulSet}
    patch: '[{op: add, path: /spec/template/spec/containers/0/env/-, value: {name: CASSANDRA_DC, value: east}}]'
  - patch: '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1}}'
  - target: {kind: StatefulSet}
    patch: '[{op: remove, path: /spec/template/spec/containers/0/env/1}]'
`
  expect(describeNodes(base + overlay)).toEqual([expect.stringMatching(/ dc1$/)])
})
