/** Tests the consistency level and keyspace that logins depend on, by version and setting. */
import { expect, test } from 'vitest'
import { findLoginWorkload } from '../../../../server/src/core/model/keyspace/logins.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { exampleCluster } from '../../../support/example-cluster.ts'
import { parseFixture } from '../../../support/fixture.ts'

function analyzeLogins(version: string, settings: Record<string, string> = {}, schema = '') {
  const node = { authenticator: 'PasswordAuthenticator', ...settings }
  const files = exampleCluster('1x2', { 'dc1/db1': node, 'dc1/db2': node }, schema && `#- schema.cql\n${schema}\n`)
  return findLoginWorkload(buildSnapshot(parseFixture(`#- cassandra: ${version}\n${files}`)).clusters[0]!)
}

test('there are no logins without authentication', () => {
  expect(analyzeLogins('5.0', { authenticator: 'AllowAllAuthenticator' })).toBeUndefined()
})

test.each([
  ['4.0', 'LOCAL_ONE', Number.POSITIVE_INFINITY],
  ['4.1', 'LOCAL_QUORUM', 2000],
  ['5.0', 'LOCAL_QUORUM', 2000],
])('Cassandra %s reads roles at %s', (version, level, cacheMillis) => {
  expect(analyzeLogins(version)).toEqual({
    level,
    isLevelAssumed: false,
    keyspace: undefined,
    defaultRf: 1,
    cacheMillis,
  })
})

test('auth_read_consistency_level and default_keyspace_rf are applied', () => {
  expect(analyzeLogins('5.0', { auth_read_consistency_level: 'ONE', default_keyspace_rf: '2' })).toMatchObject({
    level: 'ONE',
    defaultRf: 2,
  })
})

test('an ALTER KEYSPACE statement sets the replication of system_auth', () => {
  const alter = "ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2};"
  expect(analyzeLogins('5.0', {}, alter)?.keyspace?.name).toBe('system_auth')
})
