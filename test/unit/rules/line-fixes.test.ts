/** Fixes that edit a line of YAML or CQL, and the text around it that they must respect. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { ruleById } from '../../../server/src/core/findings/rule-by-id.ts'
import { getFindings } from '../../support/check.ts'
import { patchNodes, tryFirstFix } from './first-fix.ts'

describe('a key that no version has', () => {
  const fix = (lines: string) =>
    tryFirstFix('settings/unknown-key', `#- cassandra: 4.1\n#- cluster: 1x1\n${patchNodes(lines)}`)

  test.each([
    ['wan_mode: fast # why', ['# wan_mode: fast # why']],
    ['read_repair_chance: 0.1', ['# read_repair_chance: 0.1']],
    ['wan_mode:\n  #why\n\n  links:\n    - a\n  burst: 2', ['# wan_mode:', '# links:', '# - a', '# burst: 2']],
  ])('is commented out: %j', (lines, written) => {
    expect(fix(lines)).toMatchObject({ lines: written, safe: false, replacesLeftover: true })
  })

  test.each([
    ['is about a protection', 'Firewall_Zone: inner'],
    ['is about logins', 'admin_user: ops'],
    ['belongs in another file', 'max_heap_size: 8G'],
    ['belongs in a block', 'roll_cycle: HOURLY'],
    ['belongs at the top', 'full_query_logging_options:\n  concurrent_reads: 64'],
    ['nearly exists in another version', 'storage_compatibility_mod: NONE'],
    ['repeats a setting', 'num_tokenz: 4'],
    ['is of another product', 'nodesync: { rate_in_kb: 1024 }'],
    ['shares its line', 'full_query_logging_options: { wan_mode: fast }'],
    ['is followed by a comma', 'full_query_logging_options: {\n  wan_mode: fast,\n  block: true }'],
  ])('is removed only as a guess if it %s', (_, lines) => {
    expect(fix(lines)).toMatchObject({ title: expect.stringMatching(/^Remove /), safe: false, caution: 'guess' })
  })
})

test.each([
  ['concurrent_raeds: 64', ['concurrent_reads: 64']],
  ['seeds: db1', undefined],
])('a key whose value is needed elsewhere is not removed: %s', (line, written) => {
  expect(tryFirstFix('settings/unknown-key', `#- cluster: 1x1\n${patchNodes(line)}`)?.lines).toEqual(written)
})

test('a chosen value is not replaced with the shipped one of the other nodes', () => {
  const fixture = `#- cluster: 1x3\n${patchNodes('write_request_timeout: 2000ms')}${patchNodes('write_request_timeout: 9s', 'dc1/db3')}`
  expect(tryFirstFix('drift/differs-in-datacenter', fixture)).toBeUndefined()
})

describe('a second contact point', () => {
  const fix = (path: string, text: string) =>
    tryFirstFix('client/fragile-contact-points', `#- cluster: 1x2\n#- ${path}\n${text}`)?.lines
  const spring = (points: string) => `spring: { cassandra: { contact-points: ${points}, local-datacenter: dc1 } }`
  const compose = (environment: string) => `services:\n  app:\n    image: example/app\n    environment: ${environment}`
  const key = 'SPRING_CASSANDRA_CONTACT_POINTS'

  test.each([
    ['[ 10.20.1.11 ]', '[ 10.20.1.11,10.20.1.12 ]'],
    ['[10.20.1.11]', '[10.20.1.11,10.20.1.12]'],
    ['[ "10.20.1.11" ]', '[ "10.20.1.11", "10.20.1.12" ]'],
    ['"10.20.1.11"', '"10.20.1.11,10.20.1.12"'],
    ['10.20.1.11', '"10.20.1.11,10.20.1.12"'],
  ])('turns %s into %s', (value, written) => {
    expect(fix('app/application.yml', spring(value))).toEqual([spring(written)])
  })

  test.each([
    [`[${key}=10.20.1.11]`, `environment: ["${key}=10.20.1.11,10.20.1.12"]`],
    [`\n      ${key}: 10.20.1.11`, `${key}: 10.20.1.11,10.20.1.12`],
    [`\n      ${key}: \${HOSTS:-10.20.1.11}`, `${key}: \${HOSTS:-10.20.1.11,10.20.1.12}`],
    [`\n      ${key}_0: 10.20.1.11`, undefined],
  ])('in the environment %j', (environment, line) => {
    expect(fix('compose.yaml', compose(environment))?.[0]).toBe(line)
  })

  test('is not added to a value on a line of its own', () => {
    const file = 'spring.cassandra:\n  local-datacenter: dc1\n  contact-points:\n    10.20.1.11'
    expect(fix('app/application.yml', file)).toBeUndefined()
  })

  test('is an item of its own in HOCON', () => {
    const file = (points: string) => `datastax-java-driver.basic.contact-points = [${points}]`
    const local = 'datastax-java-driver.basic.load-balancing-policy.local-datacenter = dc1'
    expect(fix('app/application.conf', `${file('\n"10.20.1.11:9042"')}\n${local}`)).toEqual([
      '"10.20.1.11:9042", "10.20.1.12:9042"]',
    ])
  })
})

test.each([
  ["'dc1: 3", "'dc1': 3"],
  ["dc1': 3", "'dc1': 3"],
])('a statement on several lines gets the quote that %s lacks', (written, meant) => {
  const script = `CREATE KEYSPACE shop\nWITH replication = {\n  'class': 'NetworkTopologyStrategy',\n  ${written}\n};`
  expect(tryFirstFix('syntax/cql-unreadable', `#- schema.cql\n${script}`)).toMatchObject({
    title: 'Insert the missing quote',
    lines: [meant],
  })
})

test.each([
  ['a key that is indented too far', 'num_tokens: 16\n  rpc_address: db1', 'not indented like the other keys'],
  ['two keys on a line', 'num_tokens: 16 rpc_address: db1', 'colon'],
  ['a key below a value on a line of its own', 'cdc_raw_directory:\n  /cdc\n  rpc_address: db1', 'colon'],
  ['a colon in a list', 'data_file_directories:\n  - /data\n    rpc_address: db1', 'colon'],
  [
    'a key that is not indented enough',
    'audit_logging_options:\n  block: true\nenabled: true\n  roll_cycle: DAILY',
    'indent',
  ],
  ['a missing space above the error', 'num_tokens:16\nrpc_address: db1', 'colon followed by a space'],
  ['a missing quote above the error', 'rpc_address: "db1\nlisten_address: "db1"', 'of a syntax error'],
])('%s is called that', (_, lines, problem) => {
  const [finding] = getFindings('syntax/yaml-unreadable', `#- cassandra.yaml\ncluster_name: prod\n${lines}`)
  expect(finding!.headline).toContain(problem)
})

test.each([
  ['  rpc_address: db1', 'Correct the indentation'],
  ['rpc_address:db1', 'Insert the missing space'],
  ['\u00a0\u00a0- /data', 'Correct the indentation'],
])('the fix of the line %j is "%s"', (line, title) => {
  const above = line.endsWith('data') ? 'data_file_directories:\n  - /first' : 'num_tokens: 16'
  const fixture = `#- cassandra.yaml\n${above}\n${line}\ncluster_name: prod`
  expect(listFixes(getFindings('syntax', fixture)[0]!)[0]!.title).toContain(title)
})

test('a wrong indentation is reported on its own line, although the parser notices the next', () => {
  const fixture = '#- cassandra.yaml\n  cluster_name: prod\nnum_tokens: 16\nrpc_address: db1'
  expect(getFindings('syntax/yaml-unreadable', fixture)).toMatchObject([
    { headline: 'Cassandra will not start because this line has the wrong indentation', span: { start: 0 } },
  ])
})

test('a bracket at the start of a line is no indentation', () => {
  expect(tryFirstFix('wireguard', '#- wg0.conf\nInterface]\nListenPort = 51820')).toMatchObject({
    title: expect.stringMatching(/^Insert the missing/),
    lines: ['[Interface]'],
  })
})

test.each([
  'drift/differs-in-datacenter',
  'mesh/route-without-peer',
  'mesh/slow-keepalive',
  'security/role-without-login',
])('--fix leaves the fix of %s to a person', rule => {
  expect(tryFirstFix(rule, ruleById.get(rule)!.invalid)?.safe).toBe(false)
})

test('a route is given to a peer by the name in its comment', () => {
  const fixture = ruleById.get('mesh/route-without-peer')!.invalid.replace('[Peer]', '# oslo\n[Peer]')
  expect(tryFirstFix('mesh/route-without-peer', fixture)?.title).toBe('Route 192.168.20.0/24 to peer oslo')
})
