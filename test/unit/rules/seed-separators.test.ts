/** Tests seed lists with spaces or semicolons, in cassandra.yaml and in the deployments that generate it. */
import { describe, expect, test } from 'vitest'
import { formatMessage } from '../../../server/src/core/findings/finding.ts'
import { applyEachFix, findAll, listProblems } from './rule-results.ts'

const rule = 'seeds/wrong-separator'

const cassandraYaml = (address: string, seeds: string) => `cluster_name: billing
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
listen_address: ${address}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: ${seeds}
`

const cluster = (seeds: string, version = '5.0') =>
  `#- cassandra: ${version}\n${[1, 2, 3, 4].map(n => `#- prod/db${n}/cassandra.yaml\n${cassandraYaml(`10.4.0.${n}`, seeds)}`).join('')}`

function expectFix(workspace: string, fixedText: string): void {
  const [fixed] = applyEachFix(rule, workspace)
  expect(fixed?.text).toContain(fixedText)
  expect(listProblems(fixed!.findings)).toEqual([])
}

describe('in cassandra.yaml', () => {
  describe.each(['3.11', '4.0', '4.1', '5.0', '6.0'])('Cassandra %s', version => {
    test('will not start without a usable seed', () => {
      const findings = findAll(cluster('"10.4.0.1 10.4.0.2"', version))
      expect(listProblems(findings)).toEqual([`error ${rule}`])
      expect(formatMessage(findings.find(finding => finding.rule === rule)!)).toContain(
        'The seed provider lists no seeds',
      )
    })
  })

  test.each([
    ['"10.4.0.1 10.4.0.2"', '"10.4.0.1,10.4.0.2"'],
    ['"10.4.0.1; 10.4.0.2;"', '"10.4.0.1,10.4.0.2"'],
    ["'10.4.0.1\t10.4.0.2'", "'10.4.0.1,10.4.0.2'"],
    ['10.4.0.1;10.4.0.2', 'seeds: 10.4.0.1,10.4.0.2\n'],
    ['"10.4.0.1:7000 10.4.0.2:7000"', '"10.4.0.1:7000,10.4.0.2:7000"'],
    ['"10.4.0.1:7000 10.4.0.2"', '"10.4.0.1:7000,10.4.0.2"'],
    ['"10.4.0.1 10.4.0.2:7000"', '"10.4.0.1,10.4.0.2:7000"'],
    ['"db1.internal db2.internal"', '"db1.internal,db2.internal"'],
    ['\n          10.4.0.1\n          10.4.0.2', '10.4.0.1,10.4.0.2\n'],
    ['|\n          10.4.0.1\n          10.4.0.2', 'seeds: "10.4.0.1,10.4.0.2"\n'],
  ])('%j is one error with a fix', (seeds, fixed) => {
    expect(listProblems(findAll(cluster(seeds)))).toEqual([`error ${rule}`])
    expectFix(cluster(seeds), fixed)
  })

  test('IPv6 addresses keep their brackets', () => {
    const workspace = `#- cassandra: 5.0\n#- cassandra.yaml\n${cassandraYaml('fd00::1', '"[fd00::1]:7000 [fd00::2]:7000"')}`
    expect(listProblems(findAll(workspace))).toEqual([`error ${rule}`])
    expectFix(workspace, '"[fd00::1]:7000,[fd00::2]:7000"')
  })

  test('one malformed entry beside a usable seed is a warning', () => {
    const workspace = cluster('"10.4.0.1, 10.4.0.2 10.4.0.3"')
    const findings = findAll(workspace)
    expect(listProblems(findings)).toEqual([`warning ${rule}`])
    expect(formatMessage(findings.find(finding => finding.rule === rule)!)).toContain(
      'will use only 10.4.0.1 as a seed',
    )
    expectFix(workspace, '"10.4.0.1, 10.4.0.2,10.4.0.3"')
  })

  test('an invalid port stops the node even if another seed is usable', () => {
    expect(listProblems(findAll(cluster('"10.4.0.1,10.4.0.2:7000 10.4.0.3"')))).toEqual([`error ${rule}`])
  })

  test('3.11 starts with a trailing comma as its only seed', () => {
    const workspace = cluster('"10.4.0.1 10.4.0.2,"', '3.11')
    expect(listProblems(findAll(workspace))).toEqual([`warning ${rule}`])
    expectFix(workspace, '"10.4.0.1,10.4.0.2"')
  })

  test.each(['" 10.4.0.1 , 10.4.0.2 "', '"{{ first_seed }} {{ other_seeds }}"', '"<seed addresses>"'])(
    '%s is not reported',
    seeds => expect(findAll(cluster(seeds)).map(finding => finding.rule)).not.toContain(rule),
  )
})

describe('in CASSANDRA_SEEDS', () => {
  const compose = (image: string, environment: string) =>
    `#- compose.yaml\nservices:\n${['db1', 'db2', 'db3']
      .map(name => `  ${name}:\n    image: ${image}\n    environment:${environment}\n`)
      .join('')}`
  const seedProblems = (workspace: string) =>
    listProblems(findAll(workspace)).filter(text => /seeds|settings/.test(text))

  test.each(['cassandra:4.1', 'bitnami/cassandra:4.1', 'gcr.io/google-samples/cassandra:v13'])(
    'reports and fixes the list for the image %s',
    image => {
      const workspace = compose(image, '\n      - CASSANDRA_SEEDS=db1 db2')
      expect(seedProblems(workspace)).toEqual([`error ${rule}`])
      const [fixed] = applyEachFix(rule, workspace)
      expect(fixed!.text.match(/- CASSANDRA_SEEDS=db1,db2\n/g)).toHaveLength(3)
      expect(listProblems(fixed!.findings)).toEqual(
        listProblems(findAll(workspace)).filter(text => !text.includes(rule)),
      )
    },
  )

  test('an unknown entry point may convert the list', () => {
    expect(seedProblems(compose('acme/cassandra:4.1', '\n      - CASSANDRA_SEEDS=db1 db2'))).toEqual([])
  })

  test('no fix is offered where a comma would end the YAML value', () => {
    const workspace = compose('cassandra:4.1', ' [CASSANDRA_SEEDS=db1 db2]')
    expect(seedProblems(workspace)).toEqual([`error ${rule}`])
    expect(applyEachFix(rule, workspace)).toEqual([])
  })

  test('reports and fixes the list in a StatefulSet', () => {
    const workspace = `#- cassandra.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env:
            - name: CASSANDRA_SEEDS
              value: "db-0.db;db-1.db"
`
    expect(seedProblems(workspace)).toEqual([`error ${rule}`])
    expectFix(workspace, 'value: "db-0.db,db-1.db"')
  })
})

describe('in an Ansible role', () => {
  const playbook = (seeds: string, variable = '10.4.0.1 10.4.0.2') => `#- inventory.ini
[cassandra]
db1 ansible_host=10.4.0.1
db2 ansible_host=10.4.0.2
db3 ansible_host=10.4.0.3
db4 ansible_host=10.4.0.4
#- site.yml
- hosts: cassandra
  roles: [cassandra]
#- group_vars/cassandra.yml
cassandra_seeds: ${variable}
#- roles/cassandra/tasks/main.yml
- template:
    src: cassandra.yaml.j2
    dest: /etc/cassandra/cassandra.yaml
#- roles/cassandra/templates/cassandra.yaml.j2
${cassandraYaml('{{ ansible_host }}', seeds)}`
  const list = '[10.4.0.1, 10.4.0.2, 10.4.0.3]'

  test('the fix edits the variable', () => {
    const workspace = playbook('"{{ cassandra_seeds }}"')
    expect(listProblems(findAll(workspace))).toEqual([`error ${rule}`])
    expectFix(workspace, 'cassandra_seeds: 10.4.0.1,10.4.0.2\n')
  })

  test('a join of known addresses is an error', () => {
    const workspace = playbook(`"{{ cassandra_seeds | join(' ') }}"`, list)
    expect(listProblems(findAll(workspace))).toEqual([`error ${rule}`])
  })

  test.each([
    [
      `"{{ groups.cassandra | map('extract', hostvars, ['ansible_eth0', 'ipv4', 'address']) | join(' ') }}"`,
      "join(',')",
    ],
    [
      '"{% for host in groups.cassandra %}{{ hostvars[host].ansible_eth0.ipv4.address }}{% if not loop.last %};{% endif %}{% endfor %}"',
      'loop.last %},{% endif',
    ],
  ])('the template %s is a warning although its addresses are unknown', (seeds, fixed) => {
    expect(listProblems(findAll(playbook(seeds)))).toEqual([`warning ${rule}`])
    expectFix(playbook(seeds), fixed)
  })

  test('a join whose result is converted later is not reported', () => {
    expect(
      listProblems(findAll(playbook(`"{{ ansible_all_ipv4_addresses | join(' ') | replace(' ', ',') }}"`))),
    ).toEqual([])
  })

  test('a loop gets no fix that would leave a trailing comma', () => {
    const workspace = playbook('"{% for seed in cassandra_seeds %}{{ seed }} {% endfor %}"', list)
    expect(listProblems(findAll(workspace))).toEqual([`error ${rule}`])
    expect(applyEachFix(rule, workspace)).toEqual([])
  })
})
