/** What following plans on real nodes has taught (`npm run lab:changes`). */
import { expect, test } from 'vitest'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { loadTwoDatacenters, requirePlan } from './plan-of.ts'

test.each([
  ['4.1', true],
  ['5.0', false],
])('%s: TLS with optional: true as the first step is warned of: %s', (version, expectsWarning) => {
  const start = loadTwoDatacenters(version, [['storage_compatibility_mode: NONE', '']])
  const { after } = requirePlan('internode-encryption', { to: 'all' }, start).steps[1]!
  const { added, procedures } = buildChangeReport(start.snapshot, after.snapshot, undefined)
  expect(added.some(({ rule }) => rule === 'change/encryption-at-once')).toBe(expectsWarning)
  expect(procedures.some(({ isOutOfOrder }) => isOutOfOrder)).toBe(expectsWarning)
})

test.each(['', 'server_encryption_options: { keystore: conf/.keystore }\n'])(
  'no keystore is put where the side of clients opens it without a password: %j',
  existingOptions => {
    const start = loadTwoDatacenters('5.0', [['num_tokens', `${existingOptions}num_tokens`]])
    const [first] = requirePlan('internode-encryption', { to: 'all' }, start).steps
    expect(first!.files[0]!.text).toContain('keystore: conf/internode.keystore')
  },
)

test('permissions are granted on a node that asks for them, before all do', () => {
  const { steps } = requirePlan('login', {}, loadTwoDatacenters('5.0', [['CassandraAuthorizer', 'AllowAllAuthorizer']]))
  const grantStep = steps.find(({ actions }) => JSON.stringify(actions).includes('GRANT'))
  expect(grantStep?.files.map(({ text }) => text?.includes('CassandraAuthorizer'))).toEqual([true])
})
