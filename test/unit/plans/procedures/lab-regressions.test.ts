/** Regression tests for problems that were found by running plans on real nodes (`npm run lab:changes`). */
import { expect, test } from 'vitest'
import { buildChangeReport } from '../../../../server/src/core/change-review/change-report.ts'
import { loadTwoDatacenters, requirePlan } from '../plan-fixtures.ts'

test.each([
  ['4.1', true],
  ['5.0', false],
])('Cassandra %s: warns about enabling TLS with optional: true as the first step: %s', (version, expectsWarning) => {
  const start = loadTwoDatacenters(version, [['storage_compatibility_mode: NONE', '']])
  const { after } = requirePlan('internode-encryption', { to: 'all' }, start).steps[1]!
  const { added, procedures } = buildChangeReport(start.snapshot, after.snapshot, undefined)
  expect(added.some(({ rule }) => rule === 'change/encryption-at-once')).toBe(expectsWarning)
  expect(procedures.some(({ isOutOfOrder }) => isOutOfOrder)).toBe(expectsWarning)
})

test.each(['', 'server_encryption_options: { keystore: conf/.keystore }\n'])(
  'avoids the keystore path that client encryption would open without a password: %j',
  existingOptions => {
    const start = loadTwoDatacenters('5.0', [['num_tokens', `${existingOptions}num_tokens`]])
    const [first] = requirePlan('internode-encryption', { to: 'all' }, start).steps
    expect(first!.files[0]!.text).toContain('keystore: /etc/cassandra/tls/internode.keystore')
  },
)

test('grants permissions on one node with authorization enabled before enabling it on all', () => {
  const { steps } = requirePlan('login', {}, loadTwoDatacenters('5.0', [['CassandraAuthorizer', 'AllowAllAuthorizer']]))
  const grantStep = steps.find(({ actions }) => JSON.stringify(actions).includes('GRANT'))
  expect(grantStep?.files.map(({ text }) => text?.includes('CassandraAuthorizer'))).toEqual([true])
})
