/** Tests that a finding is on the line that was typed, and is no more certain than the files allow. */
import { expect, test } from 'vitest'
import { getLineText, offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { buildSnapshot, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const listLines = (rule: string, fixture: string): readonly string[] =>
  getFindings(rule, fixture).map(
    ({ severity, span: { file, start } }) =>
      `${severity} ${getLineText(file, offsetToPosition(file, start).line).trim()}`,
  )
const patch = (lines: string) => `#- cluster: 1x1\n#- dc1/db1/cassandra.yaml (patch)\n${lines}\n`

test.each([
  '- seeds:"10.20.1.11"',
  'seeds: "10.20.1.11"',
  '-seeds: "10.20.1.11"',
  '- seeds=10.20.1.11',
  '- 10.20.1.11',
])('blames the line %s', line => {
  const provider = `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      ${line}`
  expect(listLines('settings/wrong-type', patch(provider))).toEqual([`error ${line}`])
})

test.each([
  ['Adress = {{ address }}', true],
  ['Listen_Port=<%= port %>', true],
  ['{{ name }} = {{ value }}', false],
  ['Post{{ phase }} = true', false],
  ['{{ more_lines }}', false],
])('reports %s in a WireGuard template: %s', (line, isReported) => {
  const template = `#- templates/wg0.conf.j2\n[Interface]\nPrivateKey = {{ key }}\n${line}\n`
  expect(listLines('wireguard/refused-line', template)).toEqual(isReported ? [`warning ${line}`] : [])
})

test('blames a client and a script that misspell the datacenter of SimpleSnitch alike', () => {
  const fixture = `#- compose.yaml
services: { db: { image: 'cassandra:5.0', ports: ['9042:9042'] } }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacentre1': 1};
#- application.properties
spring.cassandra.contact-points=localhost
spring.cassandra.local-datacenter=datacentre1
`
  const errors = buildSnapshot(parseFixture(fixture)).findings.filter(({ severity }) => severity === 'error')
  expect(errors.map(({ span }) => span.file.path).sort()).toEqual(['application.properties', 'schema.cql'])
})

test.each(['1x1', '1x3'])('leads from a refused client to rpc_address in a cluster of %s', async shape => {
  const { files } = parseFixture(patch('rpc_address: localhost').replace('1x1', shape))
  const error =
    "NoHostAvailable: ('Unable to connect to any servers', {'10.20.1.11:9042': ConnectionRefusedError(111)})"
  const { output } = await runCommand(
    ['explain', error],
    files.map(({ path, text }) => [path, text] as const),
  )
  expect(output).toMatch(/cassandra.yaml:4: [^.]*rpc_address/)
  expect(output).not.toContain('listen_address:')
})

test.each([
  ['5.0.99', 'moon_phase_guard: true', 'warning'],
  ['6.0.0', 'moon_phase_guard: true', 'warning'],
  ['5.0.2', 'moon_phase_guard: true', 'error'],
  ['5.0.99', 'concurent_reads: 8', 'error'],
  ['5.0.99', 'start_rpc: false', 'error'],
  ['5.0.4', 'paxos_repair_race_wait: true', 'error'],
  ['5.0.5', 'paxos_repair_race_wait: true', undefined],
])('in release %s, %s is: %s', (release, line, severity) => {
  expect(listLines('settings', `#- cassandra: ${release}\n${patch(line)}`)).toEqual(
    severity ? [`${severity} ${line}`] : [],
  )
})

const install = '- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }'

test.each([
  ['', 'warning'],
  [`# ${install}`, 'warning'],
  [install, 'error'],
])('with the task `%s`, a typo in the template of a role is: %s', (task, severity) => {
  const fixture = `#- hosts.ini
[cassandra]
10.20.1.11
#- site.yml
- { hosts: cassandra, roles: [store] }
#- roles/store/tasks/main.yml
- package: { name: cassandra }
${task}
#- roles/store/templates/cassandra.yaml.j2
${parseFixture(patch('concurent_reads: 8')).files[0]!.text}`
  for (const files of [fixture, `${fixture}\n#- removed: site.yml\n`])
    expect(listLines('settings/unknown-key', files)).toEqual([`${severity} concurent_reads: 8`])
})

test.each([
  ['repair', []],
  ['repair.sh', [expect.stringContaining('dot in its name')]],
])('says whether cron may skip cron.weekly/%s', (name, reasons) => {
  const { coverage } = buildSnapshot(parseFixture(`#- cluster: 1x3\n#- cron.weekly/${name}\nnodetool repair -pr\n`))
  expect(coverage.notAnalyzed.map(({ reason }) => reason)).toEqual(reasons)
})

test.each([
  ['verify-hostname', 0],
  ['verify-hostnam', 1],
])('knows whether Spring Boot reads ssl.%s', (name, count) => {
  const properties = `spring.cassandra.contact-points=10.20.1.11\nspring.cassandra.ssl.${name}=false\n`
  expect(
    getFindings('client/setting-ignored', `#- cluster: 1x1\n#- application.properties\n${properties}`),
  ).toHaveLength(count)
})
