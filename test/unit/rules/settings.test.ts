/** Tests edge cases of the settings rules: exact fixes, inferred versions, templates, secrets and default files. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { checkFix, checkOnly, getFindings } from '../../support/check.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { readDefaultYamlFiles } from '../../support/read-corpus.ts'

const requiredSettings = `endpoint_snitch: SimpleSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: 10.0.0.1
`
const syncPeriod = (version: string): string =>
  version === '3.11' || version === '4.0' ? 'commitlog_sync_period_in_ms: 10000\n' : 'commitlog_sync_period: 10s\n'
const withVersion = (version: string, settings: string): string =>
  `#- cassandra: ${version}\n#- cassandra.yaml\n${settings}${syncPeriod(version)}${requiredSettings}`

describe('renaming a setting converts its value', () => {
  test.each([
    ['read_request_timeout_in_ms: 5000', 'read_request_timeout: 5000ms'],
    ['commitlog_segment_size_in_mb: 32', 'commitlog_segment_size: 32MiB'],
    ['stream_throughput_outbound_megabits_per_sec: 200', 'stream_throughput_outbound: 25000000B/s'],
    ['compaction_throughput_mb_per_sec: 64', 'compaction_throughput: 64MiB/s'],
    ['enable_materialized_views: true', 'materialized_views_enabled: true'],
    ['cache_load_timeout_seconds: -1', 'cache_load_timeout: 0s'],
    ['cross_node_timeout: yes', 'internode_timeout: yes'],
  ])('%s', (before, after) => {
    checkFix('settings/renamed-key', withVersion('4.1', `${before}\n`), withVersion('4.1', `${after}\n`))
  })
  test('removes the line for -1, which means unset', () => {
    checkFix(
      'settings/renamed-key',
      withVersion('4.1', 'permissions_update_interval_in_ms: -1\n'),
      withVersion('4.1', ''),
    )
  })
})

describe('fixes', () => {
  test.each([
    ['settings/unknown-key', 'concurent_reads: 32\n', 'concurrent_reads: 32\n'],
    ['settings/unknown-key', 'Num-Tokens: 16\n', 'num_tokens: 16\n'],
    ['settings/wrong-unit', 'read_request_timeout: 5000\n', 'read_request_timeout: 5s\n'],
    ['settings/wrong-unit', 'max_hint_window: 3 hours\n', 'max_hint_window: 3h\n'],
    ['settings/wrong-unit', 'commitlog_segment_size: 32mb\n', 'commitlog_segment_size: 32MiB\n'],
    ['settings/wrong-unit', 'compaction_throughput: 64MB/s\n', 'compaction_throughput: 64MiB/s\n'],
    ['settings/wrong-unit', 'stream_throughput_outbound: 200Mb/s\n', 'stream_throughput_outbound: 25000000B/s\n'],
    ['settings/wrong-unit', 'stream_throughput_outbound: 1Gbps\n', 'stream_throughput_outbound: 125000000B/s\n'],
    ['settings/unknown-key', 'stream_throughput: 8mbit/s\n', 'stream_throughput_outbound: 1000000B/s\n'],
    [
      'settings/startup-conflict',
      'authenticator: AllowAllAuthenticator\nauthorizer: CassandraAuthorizer\n',
      'authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer\n',
    ],
    ['settings/old-and-new-name', 'cross_node_timeout: true\ninternode_timeout: true\n', 'internode_timeout: true\n'],
    ['settings/wrong-type', 'disk_failure_policy: Stop\n', 'disk_failure_policy: stop\n'],
    ['settings/out-of-range', 'phi_convict_threshold: 3\n', 'phi_convict_threshold: 5\n'],
    ['settings/null-value', 'native_transport_port:\n', ''],
    ['settings/repeated-key', 'num_tokens: 8\nnum_tokens: 16\n', 'num_tokens: 16\n'],
  ])('%s %j', (rule, before, after) => {
    checkFix(rule, withVersion('4.1', before), withVersion('4.1', after))
  })
})

test.each([
  ['5.0', 'dynamic_snitch_update_interval: 0ms\n', 1],
  ['5.0', 'dynamic_snitch_update_interval: 0ms\ndynamic_snitch: false\n', 0],
  ['3.11', 'dynamic_snitch_reset_interval_in_ms: 0\n', 1],
  ['4.1', 'audit_logging_options:\n  enabled: false\n  included_categories: NOPE\n', 1],
  ['4.0', 'audit_logging_options:\n  enabled: false\n  included_categories: NOPE\n', 0],
  ['6.0', 'repair:\n  retries:\n    max_attempts: 0\n', 1],
  ['6.0', 'repair:\n  retries:\n    max_attempts: 3\n', 0],
  ['5.0', 'internode_authenticator:\n  class_name: org.apache.cassandra.auth.MutualTlsInternodeAuthenticator\n', 1],
  ['4.1', 'internode_authenticator: org.apache.cassandra.auth.AllowAllInternodeAuthenticator\n', 0],
  ['3.11', 'back_pressure_strategy:\n  - class_name: org.apache.cassandra.net.RateBasedBackPressure\n', 1],
])('startup errors in %s with %j: %i', (version, settings, errorCount) => {
  const errors = getFindings('settings', withVersion(version, settings)).filter(({ severity }) => severity === 'error')
  expect(errors.map(({ message }) => message)).toHaveLength(errorCount)
})

test('offers no fix for a unit that may mean bits or bytes', () => {
  const [finding] = getFindings('settings/wrong-unit', withVersion('4.1', 'stream_throughput_outbound: 24mb/s\n'))
  expect(listFixes(finding!)).toEqual([])
})

test('takes missing settings from the other nodes of the cluster', () => {
  const [finding] = getFindings(
    'settings/missing-key',
    `#- cluster: 1x3
#- dc1/db3/cassandra.yaml
cluster_name: prod
listen_address: 10.20.1.13
commitlog_sync: periodic
commitlog_sync_period: 10s
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
`,
  )
  expect(finding?.message).toContain('endpoint_snitch and seed_provider')
  const [edit] = listFixes(finding!)[0]!.edits
  expect(edit?.newText).toContain('- seeds: "10.20.1.11,10.20.1.12"')
})

describe('an inferred version', () => {
  const withoutVersion = (settings: string): string => `#- cassandra.yaml\n${settings}${requiredSettings}`
  test('reports only what every candidate version rejects', () => {
    expect(
      getFindings(
        'settings',
        withoutVersion('commitlog_sync_period: 10s\nread_request_timeout: 5s\nfrobnicate: 1\n'),
      ).map(({ rule }) => rule),
    ).toEqual(['settings/unknown-key'])
    expect(
      getFindings(
        'settings/startup-conflict',
        withoutVersion('commitlog_sync_period: 10s\nscripted_user_defined_functions_enabled: true\n'),
      ),
    ).toEqual([])
  })
  test('can be specified by a comment', () => {
    const findings = getFindings(
      'settings/startup-conflict',
      withoutVersion(
        '# foretell: cassandra 5.0\ncommitlog_sync_period: 10s\nscripted_user_defined_functions_enabled: true\n',
      ),
    )
    expect(findings).toHaveLength(1)
  })
  test('is taken from the folder name if the keys are compatible', () => {
    const findings = getFindings(
      'settings/startup-conflict',
      `#- cassandra-5.0.3/cassandra.yaml\ncommitlog_sync_period: 10s\nscripted_user_defined_functions_enabled: true\n${requiredSettings}`,
    )
    expect(findings).toHaveLength(1)
  })
})

describe('patch versions', () => {
  test('rejects a key that was added in a later patch version', () => {
    const text = 'cluster_name: prod\nallow_insecure_udfs: false\n'
    expect(
      getFindings(
        'settings/key-from-another-version',
        withVersion('4.0.1', text).replace(syncPeriod('4.0.1'), syncPeriod('4.0')),
      ),
    ).toHaveLength(1)
    expect(
      getFindings(
        'settings/key-from-another-version',
        withVersion('4.0.19', text).replace(syncPeriod('4.0.19'), syncPeriod('4.0')),
      ),
    ).toEqual([])
  })
})

test('reports a setting under its name from another version only once', () => {
  const findings = getFindings(
    'settings',
    `#- cassandra: 3.11\n#- cassandra.yaml\ncommitlog_sync_period: 10s\n${requiredSettings}`,
  )
  expect(findings.map(({ rule }) => rule)).toEqual(['settings/key-from-another-version'])
})

describe('templates', () => {
  test('placeholders satisfy every type, unit and range', () => {
    checkOnly(
      'settings',
      `#- cassandra: 4.1\n#- cassandra.yaml.j2\nread_request_timeout: {{ t }}\nphi_convict_threshold: \${PHI}\ndisk_failure_policy: "{{ p }}"\nserver_encryption_options:\n  internode_encryption: $MODE\n`,
    )
  })
  test('checks literal values', () => {
    expect(
      getFindings(
        'settings',
        '#- cassandra: 4.1\n#- cassandra.yaml.j2\ncluster_name: {{ c }}\nnum_tokens: 16\nphi_convict_threshold: 30\n',
      ).map(({ rule }) => rule),
    ).toEqual(['settings/out-of-range'])
  })
  test('does not report a key in alternative branches as repeated', () => {
    checkOnly(
      'settings',
      '#- cassandra: 4.1\n#- cassandra.yaml.j2\ncluster_name: x\n{% if a %}\nnum_tokens: 8\n{% else %}\nnum_tokens: 16\n{% endif %}\n',
    )
  })
})

test('does not show the values of secrets', () => {
  const settings = 'server_encryption_options:\n  keystore_password: [hunter2, x]\n  keystore_password: {hunter3: 1}\n'
  const findings = getFindings('settings', withVersion('4.1', settings))
  expect(findings.length).toBeGreaterThan(0)
  expect(JSON.stringify(findings.map(({ message }) => message))).not.toMatch(/hunter/)
})

describe('JVM flags that affect validation', () => {
  const bothNames = 'read_request_timeout_in_ms: 5000\nread_request_timeout: 5s\n'
  test('can allow the old and new name together', () => {
    expect(getFindings('settings/old-and-new-name', withVersion('4.1', bothNames))).toHaveLength(1)
    expect(
      getFindings(
        'settings/old-and-new-name',
        `${withVersion('4.1', bothNames)}#- jvm-server.options\n-Dcassandra.allow_new_old_config_keys=true\n`,
      ),
    ).toEqual([])
  })
  test('can make a repeated key an error', () => {
    const repeatedKey = withVersion('4.1', 'num_tokens: 8\nnum_tokens: 16\n')
    expect(getFindings('settings/repeated-key', repeatedKey).map(({ severity }) => severity)).toEqual(['warning'])
    expect(
      getFindings(
        'settings/repeated-key',
        `${repeatedKey}#- jvm-server.options\n-Dcassandra.allow_duplicate_config_keys=false\n`,
      ).map(({ severity }) => severity),
    ).toEqual(['error'])
  })
})

describe('settings that pass validation but prevent startup are errors', () => {
  test.each(['', 'storage_compatibility_mode: CASSANDRA_4\n'])(
    'reports an SSTable format that the compatibility mode forbids: %j',
    mode => {
      const findings = getFindings('settings', withVersion('5.0', `${mode}sstable:\n  selected_format: bti\n`))
      expect(findings.map(({ rule, effect }) => [rule, effect])).toEqual([['settings/startup-conflict', 'never-works']])
    },
  )
})

describeFixturesAndCorpus('default files', collection => {
  test.each(readDefaultYamlFiles(collection))(
    '$path of $version has no errors or warnings',
    ({ version, path, text }) => {
      const findings = getFindings('settings', `#- cassandra: ${version}\n#- ${path}\n${text}`)
      expect(findings.filter(({ severity }) => severity === 'error' || severity === 'warning')).toEqual([])
    },
  )
})

describe('removing a key removes nothing else', () => {
  test.each([
    ['client_encryption_options: { zzz: 1, enabled: false }', 'client_encryption_options: { enabled: false }'],
    ['client_encryption_options: { enabled: false, zzz: 1 }', 'client_encryption_options: { enabled: false }'],
    ['client_encryption_options: {\n  zzz: 1, enabled: false }', 'client_encryption_options: {\n  enabled: false }'],
    ['client_encryption_options: {\n  zzz: 1,\n  enabled: false }', 'client_encryption_options: {\n  enabled: false }'],
    ['audit_zzz: |\n  text\nnum_tokens: 16', 'num_tokens: 16'],
    ['audit_zzz:\n  a: 1\n  b:\n# Few.\nnum_tokens: 16', '# Few.\nnum_tokens: 16'],
    ['audit_zzz:\n  - a\n\n# Few.\nnum_tokens: 16', '\n# Few.\nnum_tokens: 16'],
    ['audit_zzz:\n  -\nnum_tokens: 16', 'num_tokens: 16'],
    ['audit_zzz: 1 # why\nnum_tokens: 16', 'num_tokens: 16'],
  ])('%j', (before, after) => {
    checkFix('settings/unknown-key', withVersion('5.0', `${before}\n`), withVersion('5.0', `${after}\n`))
  })

  test('keeps the list dash for the next key', () => {
    const after = withVersion('5.0', '')
    checkFix('settings/repeated-key', after.replace('- seeds:', '- seeds: 10.0.0.9\n        seeds:'), after)
  })
})

describe('the fix for a missing setting uses the most common value', () => {
  const getFixTitle = (policies: readonly string[]) => {
    const lines = ['', ...policies.map(policy => `disk_failure_policy: ${policy}\n`)]
    const files = lines.map(
      (line, i) =>
        `#- db${1000 + i}/cassandra.yaml\ncluster_name: shop\nlisten_address: 10.0.${i >> 7}.${(i % 128) + 1}\n${line}${requiredSettings}`,
    )
    return listFixes(getFindings('disk/failures-ignored', files.join(''))[0]!)[0]!.title
  }
  test('counts all nodes', () => {
    const policies = Array.from({ length: 450 }, (_, i) => (i % 3 === 0 ? 'best_effort' : 'die'))
    expect(getFixTitle(policies)).toBe('Add disk_failure_policy: die')
  })
  test('ignores nodes that have the same problem', () => {
    expect(getFixTitle(['ignore', 'ignore'])).toBe('Add disk_failure_policy: stop')
  })
})

test('looks for misspellings among the first 500 unknown keys, and still reports a later one', () => {
  const getFixTitles = (count: number) => {
    const others = Array.from({ length: count }, (_, index) => `zzz${index}: 1\n`).join('')
    return getFindings('settings/unknown-key', withVersion('5.0', `${others}concurent_reads: 32\n`))
      .filter(({ message }) => message.includes('concurent_reads'))
      .flatMap(finding => listFixes(finding).map(({ title }) => title))
  }
  expect(getFixTitles(499)).toEqual(['Rename to concurrent_reads'])
  expect(getFixTitles(500)).toEqual(['Comment out concurent_reads'])
})
