/**
 * Tests the drift rules, which compare settings between nodes: effective values, outlier detection, and settings that
 * are never compared.
 */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { checkFix, getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

const listMessages = (text: string, group = 'drift') =>
  getFindings(group, text).map(({ rule, severity, message }) => `${severity}[${rule}] ${message}`)
type Settings = Readonly<Record<string, string | undefined>>
const threeNodes = (db1: Settings, db2: Settings, db3: Settings, files = '') =>
  exampleCluster('1x3', { 'dc1/db1': db1, 'dc1/db2': db2, 'dc1/db3': db3 }, files)

describe('drift in a cluster', () => {
  test('reports a guardrail that one node lacks', () => {
    const guardrail = { tables_fail_threshold: '150' }
    expect(listMessages(`#- cassandra: 5.0\n${threeNodes(guardrail, guardrail, {})}`)).toEqual([
      'warning[drift/differs-in-cluster] tables_fail_threshold is -1 (the default) on node db3, but 150 on nodes db1 and db2. Requests will behave differently depending on the node that handles them. Use the same value on all nodes.',
    ])
  })
  test('treats an explicit default as equal to an omitted setting', () => {
    expect(
      listMessages(
        `#- cassandra: 5.0\n${threeNodes({ tables_fail_threshold: '-1', hinted_handoff_enabled: 'true' }, {}, {})}`,
      ),
    ).toEqual([])
    expect(
      listMessages(
        threeNodes(
          { authenticator: 'AllowAllAuthenticator' },
          {},
          { authenticator: 'org.apache.cassandra.auth.AllowAllAuthenticator' },
        ),
      ),
    ).toEqual([])
  })
  test('treats the old and new name as the same setting', () => {
    expect(
      listMessages(
        `#- cassandra: 4.1\n${threeNodes({ enable_materialized_views: 'true' }, { materialized_views_enabled: 'true' }, { materialized_views_enabled: 'true' })}`,
      ),
    ).toEqual([])
    expect(
      listMessages(
        `#- cassandra: 4.1\n${threeNodes({ enable_materialized_views: 'false' }, { materialized_views_enabled: 'true' }, { materialized_views_enabled: 'true' })}`,
      ),
    ).toHaveLength(1)
  })
  test('reports client encryption without showing its passwords', () => {
    const encrypted = { client_encryption_options: '{ enabled: true, keystore_password: one }' }
    const [message] = listMessages(
      `#- cassandra: 4.1\n${threeNodes(encrypted, encrypted, { client_encryption_options: '{ enabled: false, keystore_password: two }' })}`,
      'drift/differs-in-cluster',
    )
    expect(message).toContain('client_encryption_options.enabled is false on node db3, but true on nodes db1 and db2')
    expect(message).not.toContain('two')
  })
  test('the fix sets the guardrail of the other nodes', () => {
    const guardrail = { tables_fail_threshold: '150' }
    checkFix(
      'drift/differs-in-cluster',
      `#- cassandra: 4.1\n${threeNodes(guardrail, guardrail, { tables_fail_threshold: '300' })}`,
      `#- cassandra: 4.1\n${threeNodes(guardrail, guardrail, guardrail)}`,
    )
  })
})

test.each<[Settings, Settings]>([
  [{ authenticator: 'AllowAllAuthenticator' }, { authenticator: 'PasswordAuthenticator' }],
  [{ authenticator: 'PasswordAuthenticator' }, { authenticator: 'AllowAllAuthenticator' }],
  [
    { authenticator: 'PasswordAuthenticator', authorizer: 'AllowAllAuthorizer' },
    { authenticator: 'PasswordAuthenticator', authorizer: 'CassandraAuthorizer' },
  ],
  [{ cdc_enabled: 'false' }, { cdc_enabled: 'true' }],
  [{ paxos_variant: 'v1' }, { paxos_variant: 'v2' }],
  [{ tables_fail_threshold: '150' }, { tables_warn_threshold: '200', tables_fail_threshold: '300' }],
  [{ commitlog_sync: 'batch', commitlog_sync_period: undefined }, { commitlog_sync: 'periodic' }],
  [{ native_transport_port: '9042' }, { native_transport_port: '9142' }],
  [{ disk_failure_policy: 'best_effort' }, { disk_failure_policy: 'stop' }],
])('offers no fix that copies %o to a node with %o', (majority, outlier) => {
  const findings = getFindings('drift', `#- cassandra: 4.1\n${threeNodes(majority, majority, outlier)}`)
  expect(findings).not.toEqual([])
  expect(findings.flatMap(finding => listFixes(finding))).toEqual([])
})

describe('drift in a datacenter', () => {
  const phi = (value: string) => ({ phi_convict_threshold: value })
  test('treats equal amounts in different units as equal', () => {
    expect(
      listMessages(
        `#- cassandra: 4.1\n${threeNodes({ read_request_timeout: '10s' }, { read_request_timeout: '10000ms' }, { read_request_timeout_in_ms: '10000' })}`,
      ),
    ).toEqual([])
  })
  test('reports nothing without a majority', () => {
    expect(listMessages(threeNodes(phi('8'), phi('10'), phi('12')))).toEqual([])
  })
  test('reports nothing for two nodes', () => {
    expect(listMessages(exampleCluster('1x2', { 'dc1/db1': phi('12'), 'dc1/db2': phi('8') }))).toEqual([])
  })
  test('never compares addresses, tokens or directories', () => {
    expect(
      listMessages(
        threeNodes(
          { num_tokens: '8', commitlog_directory: '/a' },
          { commitlog_directory: '/b' },
          { saved_caches_directory: '/c' },
        ),
      ),
    ).toEqual([])
  })
  test('does not assume defaults for a file with a rejected line', () => {
    const period = { commitlog_sync_period: '5s' }
    const misspelled = { commitlog_sync_period: undefined, commitlog_sync_perido: '5s' }
    expect(listMessages(`#- cassandra: 4.1\n${threeNodes(period, period, misspelled)}`)).toEqual([])
  })
  test('does not compare a default that depends on the machine', () => {
    expect(listMessages(threeNodes({ concurrent_compactors: '4' }, { concurrent_compactors: '4' }, {}))).toEqual([])
  })
  test('does not compare a placeholder', () => {
    expect(listMessages(threeNodes(phi('12'), phi('12'), phi('"{{ phi }}"')))).toEqual([])
  })
  test('reports a node with a different heap size', () => {
    const heap = (node: string, size: string) => `#- dc1/${node}/jvm-server.options\n-Xms${size}\n-Xmx${size}\n`
    const messages = listMessages(
      `#- cassandra: 4.1\n${threeNodes({}, {}, {}, `${heap('db1', '8G')}${heap('db2', '8G')}${heap('db3', '4G')}`)}`,
    )
    expect(messages).toEqual([
      'info[drift/differs-in-datacenter] The heap size is 4 GiB on node db3, but 8 GiB on nodes db1 and db2. Use the same value on all nodes of datacenter dc1.',
    ])
  })
})

describe('a file that only one node lacks', () => {
  const withoutRackdc = (extra = '') => `#- cluster: 1x3\n#- dc1/db4/cassandra.yaml
cluster_name: prod
num_tokens: 16
listen_address: 10.20.1.14
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
${extra}`
  test('is reported', () => {
    expect(listMessages(withoutRackdc(), 'drift/file-missing')).toEqual([
      'warning[drift/file-missing] Node db4 has no cassandra-rackdc.properties, but the other 3 nodes have one. Add the file, or declare the datacenter and rack of the node in foretell.yaml.',
    ])
  })
  test('is not reported if foretell.yaml provides its values', () => {
    expect(
      listMessages(
        withoutRackdc('#- foretell.yaml\nnodes: { db4: { datacenter: dc1, rack: r4 } }\n'),
        'drift/file-missing',
      ),
    ).toEqual([])
  })
})
