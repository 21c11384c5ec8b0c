/** Plans for nodes whose files are made from others: written where an operator edits, or not at all. */
import { expect, test } from 'vitest'
import type { Plan } from '../../server/src/core/plans/write-plan.ts'
import { createClusterState, readSampleFiles, requestPlan, requirePlan } from './plan-of.ts'

const ansible = createClusterState(readSampleFiles('ansible-mesh'))
const compose = createClusterState(readSampleFiles('compose-two-datacenters'))
const listEdits = ({ steps }: Plan) =>
  steps.map(({ files }) => files.flatMap(({ path, edits }) => edits.map(({ newText }) => `${path}: ${newText.trim()}`)))

test('a value is written at its variable', () => {
  expect(listEdits(requirePlan('change-mtu', { to: '1380' }, ansible))).toEqual([
    [expect.stringMatching(/^group_vars.*: wireguard_mtu: 1380$/)],
  ])
})

test('new settings are written into the template, once', () => {
  expect(listEdits(requirePlan('internode-encryption', { to: 'all' }, ansible))).toEqual([
    [expect.stringContaining('templates/cassandra.yaml.j2: server_encryption_options:')],
    ['templates/cassandra.yaml.j2: internode_encryption: all'],
    ['templates/cassandra.yaml.j2: optional: false'],
  ])
})

test('a factor is written into the command that holds the schema, and the statement to run has it', () => {
  const plan = requirePlan('change-factor', { keyspace: 'orders', datacenter: 'amsterdam', to: '2' }, compose)
  expect(listEdits(plan)).toEqual([[expect.stringMatching(/^compose.yaml: .*'amsterdam': 2, 'frankfurt': 3/)]])
  expect(plan.steps[0]!.actions).toContainEqual({ kind: 'cql', statement: expect.stringContaining("'amsterdam': 2") })
})

test('what only the image has cannot be written', () => {
  expect(requestPlan('internode-encryption', { to: 'all' }, compose)).toEqual({
    ok: false,
    error: expect.stringContaining('cassandra.yaml is made from compose.yaml'),
  })
})
