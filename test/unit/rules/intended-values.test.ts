/** A fix gives a value that someone could have meant, and help does not hide that a protection is off. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildPlanReport } from '../../../server/src/core/plans/output/plan-report.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { compose } from '../deployments/container-fixtures.ts'
import { createClusterState, requirePlan } from '../plans/plan-fixtures.ts'

const withSetting = (line: string) => `#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${line}\n`
const listOwnFixes = (rule: string, fixture: string) =>
  getFindings(rule, fixture).flatMap(finding => listFixes(finding))
const listNewTexts = (rule: string, fixture: string) =>
  listOwnFixes(rule, fixture).map(({ edits }) => edits[0]!.newText)
const listMessages = (rule: string, fixture: string) =>
  getFindings(rule, fixture).map(({ severity, message }) => `${severity}: ${message}`)
const matching = (...patterns: RegExp[]) => patterns.map(pattern => expect.stringMatching(pattern))

describe('a bare number', () => {
  test.each([
    ['max_hint_window: 6', ['6h']],
    ['max_hint_window: 30', ['30m', '30h']],
    ['max_hint_window: 10800000', ['3h']],
    ['read_request_timeout: 10', ['10s']],
    ['read_request_timeout: 600000', ['10m']],
    ['commitlog_total_space: 4096', ['4GiB']],
    ['commitlog_segment_size: 33554432', ['32MiB']],
    ['batch_size_warn_threshold: 640', ['640KiB']],
    ['compaction_throughput: 0', ['0B/s']],
  ])('%s becomes %j', (line, values) => {
    expect(listNewTexts('settings/wrong-unit', withSetting(line))).toEqual(values)
  })
})

describe('a tiny duration', () => {
  test.each([
    ['max_hint_window: 6ms', ['6h']],
    ['max_hint_window: 0ms', ['3h']],
    ['write_request_timeout: 20ms', ['20s']],
    ['write_request_timeout: 21ms', []],
    ['read_request_timeout_in_ms: 10', ['10000']],
    ['internode_tcp_user_timeout: 30ms', ['30s']],
    ['internode_tcp_user_timeout: 0ms', []],
    ['slow_query_log_timeout: 1ms', []],
  ])('%s becomes %j', (line, values) => {
    expect(listNewTexts('settings/duration-too-short', withSetting(line))).toEqual(values)
  })
})

describe('an unknown datacenter', () => {
  const fixture = (names: readonly string[], factors: string) =>
    [
      `#- cluster: ${names.length}x1`,
      ...names.map((name, i) => `#- dc${i + 1}/db${i + 1}/cassandra-rackdc.properties\ndc=${name}\nrack=r1`),
      `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`,
    ].join('\n')

  test.each([
    [['fra', 'hel'], "'frankfurt': 1, 'helsinki': 1", ["'fra'", "'hel'"]],
    [['us-east-1', 'us-west-1'], "'US_EAST': 1", ["'us-east-1'"]],
    [['fra', 'hel'], "'fra': 1, 'north': 1", ["'hel'"]],
    [['fra', 'hel'], "'north': 1", []],
    [['eu-east', 'us-east'], "'east': 1", []],
    [['dc1', 'dc2'], "'dc3': 1", []],
  ])('among %j, {%s} gets %j', (names, factors, values) => {
    expect(listNewTexts('replication/unknown-datacenter', fixture(names, factors))).toEqual(values)
  })
})

describe('a duplicate AllowedIPs entry', () => {
  const keys = [
    'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=',
    '3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=',
    'oY34ZBUo3J754T8vEHVmaSJ3fbOlSEZz07fZGKYIUhA=',
  ]
  /** A mesh of three hosts without private keys. The arguments are what db1 allows for db2 and db3. */
  const mesh = (...allowed: string[]) =>
    [1, 2, 3]
      .flatMap(host => [
        `#- db${host}/wg0.conf\n[Interface]\nAddress = 10.0.0.${host}/16\nListenPort = 51820`,
        'PostUp = wg set %i private-key /etc/wireguard/private.key',
        ...[1, 2, 3]
          .filter(peer => peer !== host)
          .map(peer => {
            const ips = host === 1 ? allowed[peer - 2] : `10.0.0.${peer}/32`
            return `[Peer]\nPublicKey = ${keys[peer - 1]}\nEndpoint = 192.0.2.${peer}:51820\nAllowedIPs = ${ips}`
          }),
      ])
      .join('\n')
  const listResults = (fixture: string) =>
    listOwnFixes('wireguard/stolen-prefix', fixture).map(({ edits }) =>
      [...applyEdits(edits[0]!.span.file, edits).matchAll(/AllowedIPs = (.*)/g)].map(([, ips]) => ips).join(' | '),
    )

  test('of a copied section becomes the address of its peer, which is not missing', () => {
    const fixture = mesh('10.0.0.2/32', '10.0.0.2/32')
    expect(listResults(fixture)).toEqual(['10.0.0.2/32 | 10.0.0.3/32'])
    expect(getFindings('mesh/one-sided-peer', fixture)).toEqual([])
  })

  test('stays with the host that has the address', () => {
    expect(listResults(mesh('10.0.0.2/32', '10.0.0.3/32, 10.0.0.2/32'))).toEqual(['10.0.0.2/32 | 10.0.0.3/32'])
  })

  test('is removed from a list with spaces, as systemd-networkd allows', () => {
    const peers = [2, 3].map(
      peer => `[WireGuardPeer]\nPublicKey = ${keys[peer - 1]}\nAllowedIPs = 10.0.${peer}.0/24 10.0.8.0/24`,
    )
    const fixture = ['#- wg0.netdev\n[NetDev]\nName=wg0\nKind=wireguard\n[WireGuard]', ...peers].join('\n')
    expect(listResults(fixture).toSorted()).toEqual([
      '10.0.2.0/24 10.0.8.0/24 | 10.0.3.0/24',
      '10.0.2.0/24 | 10.0.3.0/24 10.0.8.0/24',
    ])
  })

  test('of a network can stay with either peer', () => {
    expect(listResults(mesh('10.0.8.0/24, 10.0.0.2/32', '10.0.0.3/32\nAllowedIPs = 10.0.8.0/24'))).toEqual([
      '10.0.8.0/24, 10.0.0.2/32 | 10.0.0.3/32',
      '10.0.0.2/32 | 10.0.0.3/32 | 10.0.8.0/24',
    ])
  })
})

describe('a protection that stays off', () => {
  const rule = 'deploy/variable-without-effect'
  const mounted = (authenticator: string) => `#- cassandra.yaml\ncluster_name: shop\nauthenticator: ${authenticator}\n`
  const volumes = ['./cassandra.yaml:/etc/cassandra/cassandra.yaml']
  const credentials = { CASSANDRA_USER: 'shop', CASSANDRA_PASSWORD: 'hunter2' }

  test.each([
    [{ CASSANDRA_AUTHENTICATOR: 'PasswordAuthenticator', ...credentials }, /without a password.*PasswordAuthenticator/],
    [credentials, /CASSANDRA_USER and CASSANDRA_PASSWORD, so anyone can log in/],
    [{ CASSANDRA_AUTHORIZER: 'CassandraAuthorizer' }, /full access.*CassandraAuthorizer/],
    [{ CASSANDRA_ENABLE_SSL: 'true' }, /client traffic is not encrypted.*client_encryption_options/],
    [{ CASSANDRA_INTERNODE_ENCRYPTION: 'all' }, /between nodes is not encrypted.*server_encryption_options/],
  ])('is one warning for %j', (environment, pattern) => {
    const messages = listMessages(rule, compose({ db1: { environment } }))
    expect(messages).toEqual(matching(new RegExp(`^warning: .*${pattern.source}`)))
    expect(messages[0]).not.toContain('hunter2')
  })

  test('is not claimed for variables of other tools, or for an image that reads them', () => {
    const environment = { CASSANDRA_JMX_PASSWORD: 'a', CASSANDRA_ENABLE_USER_DEFINED_FUNCTIONS: 'true' }
    expect(listMessages(rule, compose({ db1: { environment } }))).toEqual([])
    expect(listMessages(rule, compose({ db1: { image: 'bitnami/cassandra:4.1', environment: credentials } }))).toEqual(
      [],
    )
  })

  test('needs the plan in a cluster', () => {
    const [message] = listMessages(
      rule,
      compose({ db1: { environment: credentials }, db2: { environment: { CASSANDRA_SEEDS: 'db1' } } }),
    )
    expect(message).toContain('foretell plan login')
  })

  test('is not claimed if a mounted file turns it on', () => {
    const environment = { CASSANDRA_AUTHENTICATOR: 'PasswordAuthenticator', ...credentials }
    const messages = listMessages(rule, mounted('PasswordAuthenticator') + compose({ db1: { environment, volumes } }))
    expect(messages.toSorted()).toEqual(matching(/^info: /, /^warning: .*creates no role/))
  })

  test('is named if Bitnami does not edit a mounted file', () => {
    const db1 = {
      image: 'bitnami/cassandra:4.1',
      environment: { CASSANDRA_AUTHENTICATOR: 'PasswordAuthenticator' },
      volumes: ['./cassandra.yaml:/bitnami/cassandra/conf/cassandra.yaml'],
    }
    expect(listMessages(rule, mounted('AllowAllAuthenticator') + compose({ db1 }))).toEqual(
      matching(/anyone can log in/),
    )
  })

  test('is named for an unknown key of cassandra.yaml', () => {
    expect(listMessages('settings/unknown-key', withSetting('enable_ssl: true'))).toEqual(matching(/not encrypted/))
  })
})

describe('more replicas of system_auth', () => {
  const cluster = (authenticator: string) =>
    `#- cluster: 1x3\n#- dc1/*/cassandra.yaml (patch)\nauthenticator: ${authenticator}\n`
  const auth = (rf: number) =>
    `#- auth.cql\nALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};\n`
  const notice = /requests can fail until the repair ends/

  test.each([
    ['PasswordAuthenticator', auth(1), true],
    ['PasswordAuthenticator', '', true],
    ['AllowAllAuthenticator', auth(1), false],
    ['AllowAllAuthenticator', '', false],
  ])('in a diff with %s and %j', (authenticator, before, isExpected) => {
    const messages = listMessages('change/replicas-moved', `${cluster(authenticator)}${before}#- edit\n${auth(3)}`)
    expect(notice.test(messages.join())).toBe(isExpected)
  })

  test('in a plan', () => {
    const state = createClusterState(parseFixture(cluster('PasswordAuthenticator') + auth(2)).files)
    const plan = requirePlan('change-factor', { keyspace: 'system_auth', to: '3' }, state)
    const index = plan.steps.findIndex(({ hasCaution }) => hasCaution)
    expect(buildPlanReport(plan).steps[index]!.outOfOrder).toMatch(notice)
  })
})
