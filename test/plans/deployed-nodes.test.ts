/** Tests plans for nodes with rendered files. A plan edits the source that a user maintains, if it can. */
import { expect, test } from 'vitest'
import type { Plan } from '../../server/src/core/plans/generate-plan.ts'
import { createClusterState, readSampleFiles, requirePlan } from './plan-fixtures.ts'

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

test('writes a replication factor to the command that holds the schema and to the CQL statement', () => {
  const plan = requirePlan('change-factor', { keyspace: 'orders', datacenter: 'amsterdam', to: '2' }, compose)
  expect(listEdits(plan)).toEqual([[expect.stringMatching(/^compose.yaml: .*'amsterdam': 2, 'frankfurt': 3/)]])
  expect(plan.steps[0]!.actions).toContainEqual({ kind: 'cql', statement: expect.stringContaining("'amsterdam': 2") })
})
