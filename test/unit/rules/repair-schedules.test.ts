/** Tests how repair schedules are read, and when they keep the repair rules silent. */
import { expect, it } from 'vitest'
import { computeLongestGap, listCronTimes } from '../../../server/src/core/model/repair/cron-times.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

it.each([
  [['@weekly'], 7],
  [['0 2 * * 1', '0 2 * * thu'], 4],
  [['0 2 1,15 * *'], 17],
  [['0 2 31 * *'], 61],
  [['0 2 1-7 * 0'], 7],
])('finds the longest gap of %j', (schedules, days) => {
  expect(computeLongestGap(schedules.map(schedule => listCronTimes(schedule)!))).toBe(days * 86_400_000)
})

it.each(['@reboot', '0 2 */2 * 1', '0 2 1/2 * *', '0 2 * * {{day}}', '0 2 30 2 *'])('leaves %s unknown', schedule => {
  expect(listCronTimes(schedule)).toBeUndefined()
})

type Files = Record<string, string>

const nodeYaml = (address: string, settings = '') => `cluster_name: shop\nlisten_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch\ncommitlog_sync: batch\npartitioner: Murmur3Partitioner\nseed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters: [{ seeds: "10.0.0.1" }]\n${settings}`
const schema = (
  factors: string,
) => `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};
CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 432000;`

function describeRepairs(files: Files): string {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  const findings = workspace.snapshot().findings.filter(({ rule }) => rule.startsWith('repair/'))
  return findings.map(({ headline }) => headline).join('\n')
}

/** Three nodes in east, and the rest in west. */
function cluster(size = 3, settings = ''): Files {
  const nodes = Array.from({ length: size }, (_, i) => [
    [`db${i + 1}/cassandra.yaml`, nodeYaml(`10.0.0.${i + 1}`, settings)],
    [`db${i + 1}/cassandra-rackdc.properties`, `dc=${i < 3 ? 'east' : 'west'}\nrack=r1`],
  ])
  const factors = size > 3 ? "'east': 3, 'west': 2" : "'east': 3"
  return { ...Object.fromEntries(nodes.flat()), 'schema.cql': schema(factors), 'foretell.yaml': 'cassandra: "6.0"' }
}

const weekly = '0 2 * * 1 nodetool repair -pr'
const cronJob = (command: string, schedule = '@weekly') => ({
  'job.yaml': `apiVersion: batch/v1\nkind: CronJob\nmetadata: { name: job }\nspec:\n  schedule: "${schedule}"
  jobTemplate: { spec: { template: { spec: { containers: [{ command: [sh, -c, "${command}"] }] } } } }`,
})
const reaper = (variables: string) => ({
  'compose.yaml': `services: { reaper: { image: thelastpickle/cassandra-reaper, environment: [${variables}] } }`,
})
const automatic = 'REAPER_AUTO_SCHEDULING_ENABLED=true'
const reaperResource = (scheduling: string) => ({
  'reaper.yaml': `apiVersion: reaper.k8ssandra.io/v1alpha1\nkind: Reaper\nmetadata: { name: r }\nspec: { autoScheduling: { ${scheduling} } }`,
})

it.each<[Files, string]>([
  [{ crontab: weekly }, 'every 7 days'],
  [
    { 'cron.d/repair': 'MAILTO=ops\n@weekly cassandra /usr/bin/nodetool repair shop carts >> repair.log 2>&1' },
    'every 7 days',
  ],
  [{ 'cron.monthly/repair': '#!/bin/sh\nnodetool repair -pr\n' }, 'every 31 days'],
  [{ crontab: '@weekly nodetool repair $KEYSPACE' }, 'every 7 days'],
  [{ 'db1/crontab': weekly, 'db2/crontab': '0 2 * * 4 nodetool repair -pr', 'db3/crontab': weekly }, 'every 7 days'],
  [{ crontab: `${weekly}\n@daily nodetool repair shop other` }, 'every 7 days'],
  [{ crontab: `${weekly}\n@daily nodetool repair --preview` }, 'every 7 days'],
  [cronJob('nodetool -h db1 repair'), 'every 7 days'],
  [
    { 'repair.yml': '- hosts: db\n  tasks:\n    - cron: name=r dow=0 hour=1 job="nodetool repair -pr"' },
    'every 167 hours',
  ],
  [
    { 'repair.yml': '- hosts: db\n  tasks:\n    - cron: { special_time: weekly, job: nodetool repair }' },
    'every 7 days',
  ],
  [reaper(automatic), 'every 7 days'],
  [reaper(`${automatic}, REAPER_SCHEDULE_DAYS_BETWEEN=14`), 'every 14 days'],
  [reaperResource('enabled: true'), 'every 7 days'],
  [
    { 'cassandra-reaper.yaml': 'repairIntensity: 0.9\nscheduleDaysBetween: 9\nautoScheduling: { enabled: true }' },
    'every 9 days',
  ],
  [{ 'db1/etc/cron.d/repair': '@daily root nodetool repair -pr' }, 'nodes db2 and db3 are never'],
  [
    { crontab: '@daily ssh ops@db1 "nodetool repair -pr"\n@daily nodetool -h 10.0.0.2 repair -pr' },
    'node db3 are never',
  ],
  [cronJob('kubectl exec -n prod db2 -- nodetool repair -pr', '@daily'), 'nodes db1 and db3 are never'],
  [{ crontab: '@daily nodetool repair --pr' }, 'no option --pr'],
  [{ 'db1/crontab': '@daily nodetool repair -dc west' }, "node's own datacenter"],
  [{ crontab: '@daily nodetool repair -dc east -dc west' }, 'no node is in datacenter west'],
  [{ crontab: '@daily nodetool repair -pr shops' }, 'no file creates keyspace shops'],
  [{ crontab: '@daily nodetool repair -pr system_auth' }, 'No scheduled repair covers keyspace shop'],
  [{ crontab: '@daily nodetool repair -pl' }, 'two hosts'],
  [{ crontab: '@daily nodetool repair --force', 'foretell.yaml': 'cassandra: "3.11"' }, 'no option --force before 4.0'],
  [{ crontab: '@daily nodetool repair -pr >> repair-$(date +%F).log' }, 'cron ends'],
  [{ crontab: '@daily nodetool repair -pr >> "repair-`date +%F`.log"' }, 'cron ends'],
  [{ crontab: '@daily (nodetool repair -pr; date +%F) >> out' }, 'cron ends'],
  [{ crontab: '@daily date +%F; nodetool repair -pr' }, 'cron ends'],
  [{ crontab: `${weekly}\n@daily /opt/repair.sh > out-$(date +%F)` }, 'every 7 days'],
  [{ 'repair.yml': '- hosts: db\n  tasks:\n    - cron:\n        job: nodetool repair > $(date +%F)' }, 'cron ends'],
  [{ crontab: `${weekly}\n@daily find /var/log -name 'repair*' -delete` }, 'every 7 days'],
  [{ crontab: `${weekly}\n@daily root /bin/gzip /srv/repair.out` }, 'every 7 days'],
  [{ crontab: `${weekly}\n@daily upload /var/log/cassandra/repair.txt` }, 'every 7 days'],
  [{ crontab: `${weekly}\n@daily /opt/rotate-repair-logs.sh` }, 'every 7 days'],
  [{ crontab: '@daily ssh -J db1 db2 nodetool repair -pr' }, 'nodes db1 and db3 are never'],
])('reports %j', (files, headline) => {
  expect(describeRepairs({ ...cluster(), ...files })).toContain(headline)
})

it('places a crontab in a node folder with a one-letter name on that node', () => {
  const files = Object.entries({ ...cluster(), 'db1/crontab': '@daily nodetool repair -pr' })
  const renamed = files.map(([path, text]) => [path.replace(/^db(\d)/, (_, digit) => 'abc'[digit - 1]!), text])
  expect(describeRepairs(Object.fromEntries(renamed))).toContain('nodes b and c are never')
})

it.each<Files>([
  {},
  { crontab: weekly, 'foretell.yaml': 'repair: { interval: 1d }' },
  { 'db1/crontab': weekly, 'foretell.yaml': 'repair: { interval: 1d }' },
  { crontab: `${weekly}\n0 2 * * 4 nodetool repair -pr` },
  { 'db1/crontab': `${weekly}\n@daily /opt/repair.sh` },
  { crontab: '@monthly /opt/repair-permissions.sh' },
  { crontab: '@monthly nodetool repair_admin list' },
  { crontab: `${weekly}\n@daily nodetool repair $KEYSPACE` },
  { crontab: '@daily nodetool repair -pr >> repair-$(date +\\%F).log' },
  { crontab: '@daily nodetool repair -pr; date +%F' },
  { crontab: '@daily nodetool repair -pr # 100% of the ring' },
  { 'cron.daily/repair': 'nodetool repair -pr >> repair-$(date +%F).log' },
  cronJob('nodetool repair -pr > $(date +%F)', '@daily'),
  { crontab: '@daily nodetool repair --force' },
  { crontab: '@daily nodetool repair -pr shop\n@daily nodetool repair -pr shop2' },
  { crontab: '@daily nodetool -h db1 repair' },
  { crontab: weekly, ...reaper('') },
  { crontab: '@daily nodetool repair -p 7199 -pr' },
  { crontab: `# ${weekly} -dc east` },
  { crontab: '@daily nodetool repair -pr -local' },
  { 'test/resources/crontab': weekly },
  reaper(`${automatic}, "REAPER_SCHEDULE_DAYS_BETWEEN=\${DAYS}"`),
  reaperResource('enabled: false'),
  reaperResource('enabled: true, excludedKeyspaces: [shop]'),
])('reports nothing for %j', files => {
  expect(describeRepairs({ ...cluster(), ...files })).toBe('')
})

it.each([
  ['-pr -local', true],
  ['-dc east', true],
  ['-dc east -dc west', false],
  ['-pr', false],
])('decides whether `repair %s` keeps two datacenters apart', (options, isApart) => {
  const headlines = describeRepairs({ ...cluster(5), crontab: `@daily nodetool repair ${options}` })
  expect(headlines).toBe(isApart ? 'No repair compares all datacenters of keyspace shop' : '')
})

it.each(['for h in db1 db2 db3; do ssh $h nodetool repair -pr; done', 'pssh -H db1 -H db2 nodetool repair -pr'])(
  'says that the hosts of `%s` are not understood',
  command => {
    const headlines = describeRepairs({ ...cluster(), crontab: `@daily ${command}` })
    expect(headlines).toBe('Foretell cannot tell on which nodes this repair runs')
  },
)

it.each([
  [['db1'], /^Part of keyspace shop is never repaired, because repairs run only on node db1$/],
  [['db1', 'db3'], /^$/],
])('decides whether repairs without -pr on %j cover a ring with RF 2', (hosts, expected) => {
  const crontab = hosts.map((host, hour) => `0 ${hour} * * * nodetool -h ${host} repair`).join('\n')
  expect(describeRepairs({ ...cluster(), 'schema.cql': schema("'east': 2"), crontab })).toMatch(expected)
})

it.each([
  ['-Xss256k', /will repair nothing because.*every 7 days/s],
  ['-Dcassandra.autorepair.enable=false', /will repair nothing because.*every 7 days/s],
  ['-Dcassandra.autorepair.enable=true', /^$/],
])('counts auto_repair in 5.0 with %s only if it runs', (option, expected) => {
  const headlines = describeRepairs({
    ...cluster(3, 'auto_repair: { enabled: true, repair_type_overrides: { full: { enabled: true } } }'),
    ...Object.fromEntries([1, 2, 3].map(number => [`db${number}/jvm-server.options`, option])),
    'foretell.yaml': 'cassandra: "5.0"',
    crontab: weekly,
  })
  expect(headlines).toMatch(expected)
})

it('reads auto_repair only if it is enabled', () => {
  const types = 'repair_type_overrides: { full: { enabled: true, min_repair_interval: 14d } }'
  expect(describeRepairs(cluster(3, `auto_repair: { enabled: true, ${types} }`))).toContain('every 14 days')
  expect(describeRepairs(cluster(3, `auto_repair: { enabled: false, ${types} }`))).toBe('')
})

it.each(['400.5h', '14D'])('does not judge the auto_repair interval %s, which Cassandra rejects', interval => {
  const types = `repair_type_overrides: { full: { enabled: true, min_repair_interval: ${interval} } }`
  expect(describeRepairs(cluster(3, `auto_repair: { enabled: true, ${types} }`))).toBe('')
})

it.each([
  ['weekday: "{{ day }}"', '', /^Deleted rows .* every 7 days, but gc_grace_seconds is 5 days$/],
  ['weekday: "{{ 6 | random(seed=inventory_hostname) }}"', '', /^$/],
  ['weekday: "{{ day }}"', 'when: day == 5', /^$/],
  ['weekday: "{{ day }}", state: absent', '', /^$/],
  ['day: "*"', 'run_once: true', /^The primary ranges of nodes db2 and db3 are never repaired$/],
  ['day: "*"', "when: inventory_hostname != 'db3'", /^The primary ranges of node db3 are never repaired$/],
  ['day: "*"', 'vars: { options: -pr -inc }', /^This repair will always fail, because nodetool has no option -inc$/],
])('evaluates an Ansible cron task with %s and %j', (fields, keyword, expected) => {
  const headlines = describeRepairs({
    hosts: '[cassandra]\ndb1 ip=10.0.0.1\ndb2 ip=10.0.0.2\ndb3 ip=10.0.0.3',
    'site.yml': '- hosts: cassandra\n  roles: [cassandra]',
    'repair.yml': '- hosts: cassandra\n  roles: [maintenance]',
    'roles/cassandra/tasks/main.yml':
      '- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }\n- copy: { content: "dc=east\\nrack=r1", dest: /etc/cassandra/cassandra-rackdc.properties }',
    'roles/cassandra/templates/cassandra.yaml.j2': nodeYaml('{{ ip }}'),
    'roles/maintenance/defaults/main.yml': 'day: 0\noptions: -pr',
    'roles/maintenance/tasks/main.yml': `- cron: { name: r, minute: 0, hour: 2, job: "nodetool repair {{ options }}", ${fields} }\n  ${keyword}`,
    'schema.cql': schema("'east': 3"),
  })
  expect(headlines).toMatch(expected)
})
