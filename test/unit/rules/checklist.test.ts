/** Tests the checks of clocks, and where the small checks of the checklist stay silent. */
import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runOnFixture } from '../../support/run-fixture.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'

const cluster = '#- cluster: 1x3\n'
const patch = (settings: string) => `#- */*/cassandra.yaml (patch)\n${settings}\n`
const config = (text: string) => `#- foretell.yaml\n${text}\n`
const schema = (rest: string) =>
  `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n${rest}\n`
const describeFindings = (rule: string, fixture: string): string =>
  getFindings(rule, fixture).map(({ severity, message }) => `${severity} ${message}`)[0] ?? ''

describe('clocks', () => {
  test.each([
    [cluster + config('clockSkew: 2s'), /^warning .* 2 s behind has its writes dropped/],
    [cluster + config('clockSkew: 1999ms'), /^$/],
    [cluster + patch('read_request_timeout: 500ms') + config('clockSkew: 1s'), /reads dropped.*read_request_timeout/],
    [cluster + patch('internode_timeout: false') + config('clockSkew: 5s'), /^$/],
    [cluster + patch('cross_node_timeout: false') + config('clockSkew: 5s'), /^$/],
    [cluster + config('cassandra: "4.0"\nclockSkew: 5s'), /write_request_timeout_in_ms/],
    [cluster + config('cassandra: "3.11"\nclockSkew: 5s'), /^$/],
    [cluster + patch('cross_node_timeout: true') + config('cassandra: "3.11"\nclockSkew: 5s'), /^warning/],
    [`#- cluster: 1x1\n${config('clockSkew: 5s')}`, /^$/],
  ])('judges the skew of case %#', (fixture, pattern) => {
    expect(describeFindings('timeouts/clock-skew-beyond-timeout', fixture)).toMatch(pattern)
  })

  test.each([
    ['clock$0Skew: 200ms', /\n\nOf two writes to one cell less than 200 ms apart, the earlier can win\.$/],
    ['clockSkew: 20$00ms', /^Of two writes/],
    ['clockSkew: 5$0s', /^A node whose clock is 5 s behind has its writes dropped/],
  ])('explains %s', (text, pattern) => {
    const fixture = parseFixture(cluster + config(text))
    expect(getHover(buildSnapshot(fixture), 'foretell.yaml', fixture.cursor!.offset)?.markdown).toMatch(pattern)
  })

  test.each([
    'add-node --dc dc1 --new db4=10.20.1.14,r1',
    'replace-node --node db3',
    'add-datacenter --dc dc2 --new db4=10.20.2.11,r1',
  ])('plan %s checks the clock', async command => {
    const { output } = await runOnFixture(`plan ${command}`, cluster + schema(''))
    expect(output).toContain('The clock of each new node is synchronized. Check with `chronyc tracking`')
  })
})

describe('small checks', () => {
  const passwords = patch('authenticator: PasswordAuthenticator')
  const seeds = (size: number, count: number) =>
    `#- cluster: 1x${size}\n${patch(`seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${Array.from({ length: count }, (_, i) => `10.20.1.${11 + i}`)}"`)}`
  const load = (version: string, size: string) =>
    config(`cassandra: "${version}"\ndatacenters: { dc1: { load: ${size} } }`)
  const status = `#- status.txt
Datacenter: dc1
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  1 TiB    16      100.0%            ...      r1
UN  10.20.1.12  6.2 TiB  16      100.0%            ...      r2
UN  10.20.1.13  1 TiB    16      100.0%            ...      r3
`
  const timeWindows =
    "CREATE TABLE shop.log (id int PRIMARY KEY) WITH compaction = {'class': 'TimeWindowCompactionStrategy'};"
  const tables = (count: number) =>
    schema(Array.from({ length: count }, (_, i) => `CREATE TABLE shop.t${i} (id int PRIMARY KEY);`).join('\n'))

  test.each([
    [
      'security/grant-without-authorizer',
      `${cluster + passwords + schema('')}#- roles.cql\nrevoke all permissions on all keyspaces from app;`,
      /^warning .* REVOKE/,
    ],
    ['security/grant-without-authorizer', cluster + passwords + schema('GRANT reader TO app;'), /^$/],
    ['security/grant-without-authorizer', schema('GRANT SELECT ON KEYSPACE shop TO app;'), /^$/],
    [
      'security/grant-without-authorizer',
      cluster + patch('authorizer: "{{ class }}"') + schema('GRANT SELECT ON shop.t TO app;'),
      /^$/,
    ],
    ['security/login-without-authorizer', cluster + passwords, /^info /],
    ['security/login-without-authorizer', cluster + passwords + schema('GRANT SELECT ON KEYSPACE shop TO app;'), /^$/],
    ['security/login-without-authorizer', cluster, /^$/],
    ['security/tunnel-without-certificates', '#- cluster: 2x1\n', /^$/],
    [
      'disk/failures-ignored',
      cluster + patch('disk_failure_policy: stop\ncommit_failure_policy: ignore'),
      /^info .*commit log/,
    ],
    ['disk/failures-ignored', cluster + patch('disk_failure_policy: stop\ncommit_failure_policy: stop_commit'), /^$/],
    ['seeds/too-many', seeds(7, 5), /^$/],
    ['seeds/too-many', seeds(12, 6), /^$/],
    ['seeds/too-many', seeds(7, 7), /^$/],
    ['disk/much-data-on-node', cluster + status, /^info Node db2 holds 6.2 TiB.* takes at least/],
    ['disk/much-data-on-node', status, /^info .* holds 6.2 TiB/],
    ['disk/much-data-on-node', cluster + load('4.1', '3TiB'), /^info Each node of dc1/],
    ['disk/much-data-on-node', cluster + load('5.0', '3TiB'), /^$/],
    ['disk/much-data-on-node', cluster + status + schema(timeWindows), /^$/],
    ['cql/too-many-tables', cluster + tables(200), /^$/],
    ['cql/too-many-tables', tables(201), /^info .* 201 tables/],
  ])('%s, case %#', (rule, fixture, pattern) => {
    expect(describeFindings(rule, fixture)).toMatch(pattern)
  })

  test('a host name as an endpoint is reported on a gateway, and not on a laptop', () => {
    const files = readSampleFiles('site-gateways')
      .map(({ path, text }) => `#- ${path}\n${text}`)
      .join('')
    const named = files.replace(/^Endpoint = [\d.]+/m, 'Endpoint = gw.prod.net')
    const laptop = `#- laptop/wg0.conf
[Interface]
Address = 10.99.0.2/32
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.99.0.1/32
Endpoint = office.prod.net:51820
`
    expect(describeFindings('wireguard/named-endpoint', named)).toMatch(/^warning wg resolves gw.prod.net only once/)
    expect(describeFindings('wireguard/named-endpoint', files + laptop)).toBe('')
  })
})

test('SARIF doubles the braces of a message', async () => {
  const { output } = await runOnFixture(
    'check --format sarif',
    cluster + config('assertions: ["{a} survives any 1 node"]') + schema(''),
  )
  const results: readonly { message: { text: string } }[] = JSON.parse(output).runs[0].results
  expect(results.map(({ message }) => message.text).join()).toContain('no keyspace "{{a}}"')
})

test('an assertion keeps a keyspace, its fixes and its plans out of a datacenter', async () => {
  const files = `#- cluster: 2x3\n${schema('')}${config('assertions: [shop is stored only in dc1]')}`
  expect(describeFindings('replication/datacenter-left-out', files)).toBe('')
  expect(describeFindings('assertions/failed', files.replace("'dc1': 3", "'dc2': 3"))).toContain(
    '3 replicas are in dc2',
  )
  expect((await runOnFixture('plan change-factor --keyspace shop --dc dc2 --to 3', files)).status).toBe(2)
})
