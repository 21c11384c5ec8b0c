/** Tests plans for nodes with rendered files. A plan edits the source that a user maintains, if it can. */
import { expect, test } from 'vitest'
import type { Plan } from '../../../../server/src/core/plans/generate-plan.ts'
import { getRfIn } from '../../../../server/src/core/plans/replication/replication-edits.ts'
import { createClusterState, readSampleFiles, requirePlan } from '../plan-fixtures.ts'

const ansible = createClusterState(readSampleFiles('ansible-mesh'))
const compose = createClusterState(readSampleFiles('compose-two-datacenters'))
const listEdits = ({ steps }: Plan) =>
  steps.map(({ files }) => files.flatMap(({ path, edits }) => edits.map(({ newText }) => `${path}: ${newText.trim()}`)))

test('writes a value to its variable', () => {
  expect(listEdits(requirePlan('change-mtu', { to: '1380' }, ansible))).toEqual([
    [expect.stringMatching(/^group_vars.*: wireguard_mtu: 1380$/)],
  ])
})

test('adds new settings to the template once', () => {
  expect(listEdits(requirePlan('internode-encryption', { to: 'all' }, ansible))).toEqual([
    [expect.stringContaining('templates/cassandra.yaml.j2: server_encryption_options:')],
    ['templates/cassandra.yaml.j2: internode_encryption: all'],
    ['templates/cassandra.yaml.j2: optional: false'],
  ])
})

test('writes a replication factor to a new script, because the command that holds the schema has run', () => {
  const plan = requirePlan('change-factor', { keyspace: 'orders', datacenter: 'amsterdam', to: '2' }, compose)
  expect(plan.steps[1]!.files).toMatchObject([{ path: 'schema_001_alter_replication.cql' }])
  expect(getRfIn(plan.steps[1]!.after.cluster.keyspaces[0], 'amsterdam')).toBe(2)
})

test('new pods of a StatefulSet that spans racks get different numbers', () => {
  const statefulSet = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  replicas: 2
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env:
            - { name: CASSANDRA_SEEDS, value: store-0.store }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: Ec2Snitch }
`
  const racks = 'nodes:\n  store-0: { datacenter: eu, rack: a }\n  store-1: { datacenter: eu, rack: b }\n'
  const state = createClusterState([
    { path: 'store.yaml', text: statefulSet },
    { path: 'foretell.yaml', text: racks },
  ])
  const hosts = ['a', 'b'].map(rack => ({ name: `new-${rack}`, address: '', rack }))
  expect(requirePlan('add-node', { datacenter: 'eu', hosts }, state).title).toContain('store-2 and store-3')
})
