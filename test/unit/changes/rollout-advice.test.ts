/** Tests that the advice and the fixes of the change rules fit the edit and the cluster. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { getFindings } from '../../support/check.ts'
import { reviewFixture } from './review-fixture.ts'

const patchAll = (settings: string) => `#- */*/cassandra.yaml (patch)\n${settings}\n`
const seeds = (list: string) =>
  `seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: "${list}" }] }]`

describe('a bootstrap in a new datacenter', () => {
  const simple = "replication = {'class': 'SimpleStrategy', 'replication_factor': 3};"
  const topology = "replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"

  test.each([
    ['AllowAllAuthenticator', `CREATE KEYSPACE shop WITH ${topology}`, 1],
    ['AllowAllAuthenticator', `CREATE KEYSPACE shop WITH ${simple}`, 0],
    ['PasswordAuthenticator', `CREATE KEYSPACE shop WITH ${topology}`, 0],
    ['PasswordAuthenticator', `ALTER KEYSPACE system_auth WITH ${simple}`, 0],
    ['PasswordAuthenticator', `ALTER KEYSPACE system_auth WITH ${topology}`, 1],
  ])('with %s and %s has %i findings', (authenticator, statement, count) => {
    const cluster = `#- cluster: 2x3\n${patchAll(`authenticator: ${authenticator}\n${seeds('10.20.1.11,10.20.1.12')}`)}`
    const fixture = `${cluster}#- removed: dc2\n#- schema.cql\n${statement}\n#- edit\n${cluster}`
    expect(getFindings('change/bootstraps-in-new-datacenter', fixture)).toHaveLength(count)
  })
})

test.each([
  ['none', 'dc', /three steps.* keep `internode_encryption: none`\. Second, set `internode_encryption: dc` and `opt/],
  ['none', 'rack', /three steps.* `internode_encryption: rack` and `optional: true`\. Third, set `optional: false`\.$/],
  ['none', 'all', /three steps.* `internode_encryption: all` and `optional: true`\. Third, set `optional: false`\.$/],
  ['none, optional: false', 'dc', /First add the keystores, set `optional: true` and keep/],
  [
    'dc',
    'all',
    /It will reject .* without TLS\. The change needs two steps.* First set `internode_encryption: all` and/,
  ],
  ['all', 'dc', /three steps.* First set `optional: true` and keep .* Second, set `internode_encryption: dc` and/],
  ['all', 'none', /three steps.* Second, set `internode_encryption: none` and `optional: true`\. Third/],
])('lists the steps from internode_encryption %s to %s', (from, to, steps) => {
  const setMode = (mode: string) =>
    patchAll(
      `server_encryption_options: { internode_encryption: ${mode}${mode.startsWith('none') ? '' : ', keystore: k.jks'} }`,
    )
  const fixture = `#- cluster: 2x3\n#- cassandra: 4.1\n${setMode(from)}#- edit\n${setMode(to)}`
  const [finding] = getFindings('change/encryption-at-once', fixture)
  expect(finding?.detail).toMatch(steps)
  expect(finding?.help).toContain('follow `foretell plan`')
  expect(finding?.plan).toMatchObject({ procedure: 'internode-encryption', options: { to } })
})

test.each([
  ['10.20.1.13:7000', '10.20.1.31', '10.20.1.31:7000'],
  ['10.20.1.13:7000', 'fd00::31', '[fd00::31]:7000'],
  ['10.20.1.13', '10.20.1.31', '10.20.1.31'],
])('replaces seed %s when its node moves to %s', (seed, address, newSeed) => {
  const fixture = `#- cluster: 1x3\n${patchAll(seeds(`10.20.1.11, ${seed}, 10.20.9.9`))}#- edit
#- dc1/db3/cassandra.yaml (patch)\nlisten_address: "${address}"\nrpc_address: "${address}"\n`
  const edits = listFixes(getFindings('change/address-moved', fixture)[0]!)[0]?.edits
  expect(edits?.map(({ span, newText }) => [getSpanText(span), newText])).toEqual(Array(3).fill([seed, newSeed]))
})

test.each([
  ['concurrent_reads: &count 32\nconcurrent_writes: *count', '32', '64', ['concurrent_reads', 'concurrent_writes']],
  ['saved_caches_directory: null', 'null', '"null"', ['saved_caches_directory']],
])('a setting changes with its meaning, although its value reads the same: %j', (settings, from, to, keys) => {
  const { report } = reviewFixture(
    `#- cluster: 1x1\n${patchAll(settings)}#- edit\n${patchAll(settings.replace(from, to))}`,
  )
  expect(report.changes.map(({ key }) => key)).toEqual(keys)
})
