/** The exceptions of the rules about truststores, roles and their caches. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, patchNodes, topology } from './first-fix.ts'

const node = (lines: string, version = '5.0') => `#- cassandra: ${version}\n#- cluster: 1x1\n${patchNodes(lines)}`
const listHeadlines = (rule: string, fixture: string) => getFindings(rule, fixture).map(({ headline }) => headline)
const passwords = 'authenticator: PasswordAuthenticator'

const keystore = 'keystore: node.p12, keystore_password: x'
const internode = (more: string) => `server_encryption_options: { internode_encryption: all, ${more} }`
const clients = (more: string) => `client_encryption_options: { enabled: true, ${keystore}, ${more} }`

describe('a truststore', () => {
  const stores = `${keystore}, truststore: trust.p12`
  const unset = ['TLS between nodes needs a truststore, but none is set']
  const locked = ['The truststore has no password, so nodes may fail to connect to each other']
  const pem = 'ssl_context_factory: { class_name: org.apache.cassandra.security.PEMBasedSslContextFactory }'

  test.each([
    ['is missing beside a keystore', internode(keystore), '4.0', unset],
    ['may be at its default path, like the keystore', internode('keystore_password: x'), '4.0', []],
    ['needs a password there too', internode('keystore_password: x'), '4.1', locked],
    ['may be set by a template', internode(`${keystore}, truststore: "{{ path }}"`), '4.0', []],
    ['is not needed by PEM', internode(`${keystore}, ${pem}`), '4.1', []],
    ['is not needed without TLS', internode(keystore).replace('all', 'none'), '4.1', []],
    ['needs a password as PKCS12', internode(`${stores}, store_type: pkcs12`), '4.1', locked],
    ['needs none as JKS', internode(`${stores}, store_type: JKS`), '4.1', []],
    ['may be JKS in a template', internode(`${stores}, store_type: "{{ type }}"`), '4.1', []],
    ['has its password', internode(`${stores}, truststore_password: x`), '4.1', []],
    ['has its password in a file', internode(`${stores}, truststore_password_file: x`), '6.0', []],
    ['is not needed by clients without certificates', clients('require_client_auth: false'), '5.0', []],
    [
      'is missing for client certificates',
      clients('require_client_auth: true'),
      '5.0',
      ['Client certificates need a truststore, but none is set'],
    ],
    [
      'needs a password for client certificates',
      clients('require_client_auth: REQUIRED, truststore: trust.p12'),
      '6.0',
      ['The truststore has no password, so client certificates may be rejected'],
    ],
  ])('%s', (_, lines, version, headlines) => {
    expect(listHeadlines('security/unusable-truststore', node(lines, version))).toEqual(headlines)
  })

  test('may have the default password of 4.0 if the version is unknown', () => {
    const lines = `commitlog_sync_period_in_ms: 10000\n${internode(stores)}`
    const fixture = `#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)\n${lines}`
    expect(listHeadlines('security/unusable-truststore', fixture)).toEqual([])
  })
})

test.each([
  ['no proof at all', clients('optional: false'), 1],
  ['a password', `${passwords}\n${clients('optional: false')}`, 0],
  ['a certificate', clients('optional: false, require_client_auth: true'), 0],
  ['no TLS', clients('optional: true'), 0],
])('client certificates are advised if clients need %s: %#', (_, lines, count) => {
  expect(getFindings('security/mutual-tls-off', node(lines))).toHaveLength(count)
})

describe('a role with a password', () => {
  const list = (statements: string) =>
    getFindings(
      'security/role-without-login',
      `${node(passwords)}#- schema.cql\n${createKeyspace(`${topology}, 'dc1': 1`)}${statements}`,
    )
  const role = "CREATE ROLE app WITH PASSWORD = 'x';\n"

  test.each([
    ["ALTER ROLE app WITH PASSWORD = 'y';", 1],
    ['ALTER ROLE other WITH LOGIN = true;', 1],
    ['ALTER ROLE app WITH LOGIN = true;', 0],
    ['ALTER ROLE {{ name }} WITH LOGIN = true;\nDROP ROLE other;', 0],
    ['GRANT other TO app;', 1],
    ['GRANT app TO other;\nDROP ROLE third;', 0],
    ['DROP TABLE app;', 1],
    ['DROP ROLE app;', 0],
    ['DROP USER IF EXISTS app;', 0],
    ['LIST ROLES OF app;\nCREATE ROLE IF NOT EXISTS app;', 1],
  ])('before %j gets %i findings', (statements, count) => {
    expect(list(role + statements)).toHaveLength(count)
  })

  test.each([
    ['CREATE ROLE app WITH PASSWORD = {{ password }};', [true]],
    ["CREATE ROLE login WITH PASSWORD = 'x';", [true]],
    ["CREATE ROLE app WITH LOGIN = false AND PASSWORD = 'x';", [false]],
    ["CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'x';", []],
    ["CREATE ROLE app WITH PASSWORD = 'x' AND {{ options }};", []],
    ["CREATE ROLE {{ name }} WITH PASSWORD = 'x';", []],
    ['CREATE ROLE app WITH SUPERUSER = false;', []],
    ["CREATE USER app WITH PASSWORD 'x';", []],
    ["ALTER ROLE app WITH PASSWORD = 'x';", []],
  ])('%s has findings with a fix: %j', (statement, fixes) => {
    expect(list(statement).map(finding => listFixes(finding).length > 0)).toEqual(fixes)
  })
})

describe('a cache of system_auth', () => {
  const active = `${passwords}\nroles_validity: 2h\nroles_cache_active_update: true\nroles_update_interval:`

  test.each([
    [`${passwords}\nroles_validity: 60m`, 0],
    [`${passwords}\nroles_validity: 61m`, 1],
    ['roles_validity: 61m', 0],
    [`${passwords}\npermissions_validity: 61m`, 0],
    [`${passwords}\nauthorizer: CassandraAuthorizer\npermissions_validity: 61m`, 1],
    [`${passwords}\nauthorizer: CassandraAuthorizer\npermissions_validity: 60m`, 0],
    [`${passwords}\nroles_validity: 2h\nroles_update_interval: 1m`, 1],
    [`${passwords}\nroles_validity: 2h\nroles_cache_active_update: "{{ active }}"`, 0],
    [`${passwords}\nroles_validity: 2h\nroles_cache_active_update: true`, 1],
    [`${active} 60m`, 0],
    [`${active} 61m`, 1],
    [`${active} "{{ interval }}"`, 0],
  ])('with %j gets %i findings', (lines, count) => {
    expect(getFindings('settings/safeguard-disabled', node(lines))).toHaveLength(count)
  })
})
