/** What following plans on real nodes has taught (`npm run lab:changes`). */
import { expect, test } from 'vitest'
import { changeReport } from '../../server/src/core/change-review/change-report.ts'
import { planFor, twoDatacenters } from './plan-of.ts'

test.each([
  ['4.1', true],
  ['5.0', false],
])('%s: TLS with optional: true as the first step is warned of: %s', (release, isWarnedOf) => {
  const start = twoDatacenters(release, [['storage_compatibility_mode: NONE', '']])
  const { after } = planFor('internode-encryption', { to: 'all' }, start).steps[1]!
  const { added, procedures } = changeReport(start.snapshot, after.snapshot, undefined)
  expect(added.some(({ rule }) => rule === 'change/encryption-at-once')).toBe(isWarnedOf)
  expect(procedures.some(({ isOutOfOrder }) => isOutOfOrder)).toBe(isWarnedOf)
})

test.each(['', 'server_encryption_options: { keystore: conf/.keystore }\n'])(
  'no keystore is put where the side of clients opens it without a password: %j',
  written => {
    const start = twoDatacenters('5.0', [['num_tokens', `${written}num_tokens`]])
    const [first] = planFor('internode-encryption', { to: 'all' }, start).steps
    expect(first!.files[0]!.text).toContain('keystore: conf/internode.keystore')
  },
)

test('permissions are granted on a node that asks for them, before all do', () => {
  const { steps } = planFor('login', {}, twoDatacenters('5.0', [['CassandraAuthorizer', 'AllowAllAuthorizer']]))
  const granting = steps.find(({ actions }) => JSON.stringify(actions).includes('GRANT'))
  expect(granting?.files.map(({ text }) => text?.includes('CassandraAuthorizer'))).toEqual([true])
})
