/** Tests that CREATE KEYSPACE cannot set the replication of a keyspace that Cassandra creates itself. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { applyEachFix, findAll, listProblems } from './rule-results.ts'

const rule = 'replication/statement-refused'
const node = {
  authenticator: 'PasswordAuthenticator',
  commitlog_sync_period: undefined,
  commitlog_sync_period_in_ms: '10000',
}
const replication = (factors = "'dc1': 3") => `WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}}`

const workspace = (schema: string, version = '5.0') =>
  `#- cassandra: ${version}\n${exampleCluster('1x3', { 'dc1/db1': node, 'dc1/db2': node, 'dc1/db3': node }, `#- schema.cql\n${schema}\n`)}`

const getModeledStrategy = (text: string, name = 'system_auth') =>
  buildSnapshot(parseFixture(text)).keyspaces.find(keyspace => keyspace.name === name)?.replication.kind

describe.each(['system_auth', 'system_distributed', 'system_traces'])('%s', name => {
  test.each(['3.11', '4.0', '4.1', '5.0', '6.0'])('CREATE is rejected by %s', version => {
    const text = workspace(`CREATE KEYSPACE ${name} ${replication()};`, version)
    expect(listProblems(findAll(text))).toEqual([`error ${rule}`])
    expect(getModeledStrategy(text, name)).toBe('unrecognised')
  })

  test.each([
    ['CREATE KEYSPACE', 'error'],
    ['create keyspace if not exists', 'warning'],
  ])('%s is fixed with ALTER', (create, severity) => {
    const text = workspace(`-- Replicate it.\n${create} ${name} ${replication()};`)
    expect(listProblems(findAll(text))).toEqual([`${severity} ${rule}`])
    expect(getModeledStrategy(text, name)).toBe('unrecognised')
    const [fixed] = applyEachFix(rule, text)
    expect(fixed!.text).toContain(`-- Replicate it.\nALTER KEYSPACE ${name} WITH`)
    expect(listProblems(fixed!.findings)).toEqual([])
  })
})

test('the default replication of system_auth is not a second finding', () => {
  const text = workspace(`CREATE KEYSPACE shop ${replication()};\nCREATE KEYSPACE system_auth ${replication()};`)
  expect(
    findAll(text)
      .map(wordFinding)
      .filter(({ message }) => message.includes('system_auth')),
  ).toHaveLength(1)
})

test('a later ALTER sets the replication', () => {
  const alter = `ALTER KEYSPACE system_auth ${replication()};`
  const conditional = workspace(`CREATE KEYSPACE IF NOT EXISTS system_auth ${replication("'dc1': 1")};\n${alter}`)
  expect(listProblems(findAll(conditional))).toEqual([])
  expect(getModeledStrategy(conditional)).toBe('network-topology')
  const plain = workspace(`CREATE KEYSPACE system_auth ${replication()};\n${alter}`)
  expect(formatMessage(findAll(plain).find(finding => finding.rule === rule)!)).toContain('Remove the statement.')
})

test.each(["'dc1': 2", "'dc9': 3"])('no ALTER is offered for %s', factors => {
  const text = workspace(`CREATE KEYSPACE system_auth ${replication(factors)};`)
  expect(listProblems(findAll(text))).toEqual([`error ${rule}`])
  expect(applyEachFix(rule, text)).toEqual([])
})

test('the output of DESCRIBE FULL SCHEMA states the real replication', () => {
  const text = workspace(
    ['system_auth', 'system_traces', 'shop']
      .map(name => `CREATE KEYSPACE ${name} ${replication("'dc1': '3'")}  AND durable_writes = true;`)
      .join('\n\n'),
  )
  expect(listProblems(findAll(text))).toEqual([])
  expect(getModeledStrategy(text)).toBe('network-topology')
})
