/** Tests which edits `diff` stops, which it lets pass in silence, and which it leaves to a reviewer. */
import { describe, expect, test } from 'vitest'
import { findAll } from '../rules/rule-results.ts'
import { reviewFixture } from './review-fixture.ts'
import {
  ansible,
  bitnamiValues,
  cassOperator,
  compose,
  k8ssandra,
  k8ssandraValues,
  schema,
  statefulSet,
} from './workspaces.ts'

/** A replacement, or text to append. */
type Edit = readonly [from: string | RegExp, to: string] | string

function applyEdit(files: string, edit: Edit): string {
  const edited = typeof edit === 'string' ? files + edit : files.replace(edit[0], edit[1])
  expect(edited).not.toBe(files)
  return edited
}

function review(files: string, edit: Edit) {
  const { report, text } = reviewFixture(`${files}#- edit\n${applyEdit(files, edit)}`)
  return {
    text,
    problems: report.added
      .filter(({ severity }) => severity === 'error' || severity === 'warning')
      .map(({ severity, rule }) => `${severity} ${rule.replace('change/', '')}`),
    notAnalyzed: report.coverage.notAnalyzed.map(({ reason }) => reason),
  }
}

const inService = (line: string): Edit => ['  db3:\n', `  db3:\n    ${line}\n`]
const inRole = (task: string): string => `- ${task}\n`
const inPlay = (task: string): Edit => ['  tasks:\n', `  tasks:\n    - ${task}\n`]
const migration = (statement: string): string => `#- schema/V2__change.cql\n${statement}\n`
const job = (command: string): string => `#- k8s/job.yaml
apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec: { template: { spec: { containers: [{ name: once, image: "cassandra:4.1.8", command: ${command} }] } } }
`
const claimPolicy = (policy: string): Edit => [
  '  replicas: 3\n',
  `$&  persistentVolumeClaimRetentionPolicy: ${policy}\n`,
]
const operatorContainer = (field: string) =>
  `  podTemplateSpec: { spec: { containers: [{ name: cassandra, ${field} }] } }\n`
const podLabel: Edit = ['labels: { app: db, tier: data', '$&, team: shop']
const withEmptyDir = statefulSet.replace(/ {2}volumeClaimTemplates.*/, '      volumes: [{ name: data, emptyDir: {} }]')
const withoutVolumes = compose.replace(/ {4}volumes.*\n/g, '')
const withoutPersistence = bitnamiValues.replace('enabled: true', 'enabled: false')
const withoutBootstrap = ansible.replace('num_tokens: 16\n', '$&auto_bootstrap: false\n')
const operatorWithoutBootstrap = `${cassOperator}  config: { cassandra-yaml: { auto_bootstrap: false } }\n`
const newHost: Edit = ['#- site.yml', 'db4 ansible_host=10.0.0.4\n$&']
const client = (host: string) => `${ansible}#- app/src/main/resources/application.properties
spring.cassandra.contact-points=${host}
spring.cassandra.local-datacenter=datacenter1
spring.cassandra.keyspace-name=shop
spring.cassandra.request.consistency=local_quorum
`
const teamPolicy = `#- k8s/policy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: teams }
spec: { podSelector: { matchExpressions: [{ key: team, operator: Exists }] } }
`
const appliedDrop = compose + migration('ALTER TABLE shop.orders DROP note;')

describe('stops', () => {
  test.each<readonly [string, string, Edit, string]>([
    ['a new host without bootstrap', withoutBootstrap, newHost, 'error bootstrap-skipped'],
    ['a new pod without bootstrap', operatorWithoutBootstrap, ['size: 3', 'size: 4'], 'error bootstrap-skipped'],
    [
      'a new replica with the system property',
      statefulSet.replace('env: [', '$&{ name: JVM_EXTRA_OPTS, value: -Dcassandra.auto_bootstrap=false }, '),
      ['replicas: 3', 'replicas: 4'],
      'error bootstrap-skipped',
    ],
    [
      'a short probe period',
      statefulSet,
      ['periodSeconds: 30', 'periodSeconds: 3'],
      'warning aggressive-liveness-probe',
    ],
    [
      'a probe that gives up during the start',
      statefulSet,
      ['initialDelaySeconds: 90, periodSeconds: 30', 'periodSeconds: 10'],
      'warning aggressive-liveness-probe',
    ],
    [
      'a short timeout for nodetool',
      bitnamiValues,
      'livenessProbe: { timeoutSeconds: 1 }\n',
      'warning aggressive-liveness-probe',
    ],
    [
      "a stricter probe than the operator's",
      cassOperator,
      operatorContainer('livenessProbe: { httpGet: { port: 8080 }, failureThreshold: 1 }'),
      'warning aggressive-liveness-probe',
    ],
    ['a stopped K8ssandra datacenter', k8ssandra, '        stopped: true\n', 'warning datacenter-stopped'],
    ['a stopped CassandraDatacenter', cassOperator, '  stopped: true\n', 'warning datacenter-stopped'],
    ['a StatefulSet without replicas', statefulSet, ['replicas: 3', 'replicas: 0'], 'warning datacenter-stopped'],
    ['Reaper removed from K8ssandra', k8ssandra, [/ {2}reaper.*\n/, ''], 'warning repair-scheduler-removed'],
    ['Reaper without schedules', k8ssandra, [/reaper.*/, 'reaper: {}'], 'warning repair-scheduler-removed'],
    ['Reaper disabled in a chart', k8ssandraValues, 'reaper: { enabled: false }\n', 'warning repair-scheduler-removed'],
    ['a removed Reaper service', compose, [/ {2}reaper:\n.*\n/, ''], 'warning repair-scheduler-removed'],
    ['a suspended CronJob', statefulSet, '  suspend: true\n', 'warning repair-scheduler-removed'],
    ['a deleted CronJob', statefulSet, '#- removed: k8s/repair.yaml\n', 'warning repair-scheduler-removed'],
    ['a removed cron entry', ansible, ['-pr }', '-pr, state: absent }'], 'warning repair-scheduler-removed'],
    [
      'a schema action',
      client('10.0.0.1,10.0.0.2'),
      'spring.cassandra.schema-action=recreate-drop-unused\n',
      'error schema-action-drops-tables',
    ],
    [
      'a new TTL',
      compose,
      migration('ALTER TABLE shop.orders WITH default_time_to_live = 60;'),
      'warning ttl-shortened',
    ],
    [
      'a shorter TTL',
      compose,
      migration('ALTER TABLE shop.carts WITH default_time_to_live = 60;'),
      'warning ttl-shortened',
    ],
    ['claims deleted on a scale-down', statefulSet, claimPolicy('{ whenScaled: Delete }'), 'warning claims-deleted'],
    ['claims that an operator no longer keeps', cassOperator, [/ {2}annotations.*\n/, ''], 'warning claims-deleted'],
    ['TRUNCATE in a Job', statefulSet, job('[cqlsh, db, -e, "TRUNCATE shop.orders"]'), 'error data-dropped'],
    [
      'DROP in a Job without nodes',
      schema('dc1'),
      job(`[sh, -c, "cqlsh db -e 'DROP TABLE shop.orders'"]`),
      'error data-dropped',
    ],
    [
      'TRUNCATE added to a Job',
      statefulSet + job('[cqlsh, db, -e, "TRUNCATE shop.carts"]'),
      ['TRUNCATE shop.carts', '$&; TRUNCATE shop.orders'],
      'error data-dropped',
    ],
    [
      'TRUNCATE in a service',
      compose,
      `  reset:\n    image: cassandra:4.1.8\n    command: cqlsh db1 -e "TRUNCATE shop.orders"\n`,
      'error data-dropped',
    ],
    [
      'TRUNCATE in a task',
      ansible,
      inRole('ansible.builtin.shell: cqlsh -e "TRUNCATE shop.orders"'),
      'error data-dropped',
    ],
    [
      'a task that deletes the data',
      ansible,
      inRole('file: { path: /srv/db, state: absent }'),
      'warning data-files-deleted',
    ],
    [
      'a task that recreates a table',
      ansible,
      inRole('shell: cqlsh -e "DROP TABLE shop.orders; CREATE TABLE shop.orders (id int PRIMARY KEY)"'),
      'error data-dropped',
    ],
    ['rm in a task', ansible, inPlay('shell: sudo rm -rf /var/lib/cassandra/*'), 'warning data-files-deleted'],
    [
      'rm in the rescue of a block',
      ansible,
      inPlay('{ block: [{ ping: {} }], rescue: [{ shell: rm -rf /var/lib/cassandra/data }] }'),
      'warning data-files-deleted',
    ],
    ['a dropped role', compose, migration('DROP ROLE app;'), 'warning role-dropped'],
    [
      'a column that exists',
      compose,
      migration('ALTER TABLE shop.orders ADD total bigint;'),
      'error statement-rejected',
    ],
    [
      'a table that exists',
      compose,
      migration('CREATE TABLE shop.orders (id int PRIMARY KEY);'),
      'error statement-rejected',
    ],
    [
      'an index on no column',
      compose,
      migration('CREATE INDEX ON shop.orders (nothing);'),
      'warning statement-rejected',
    ],
    ['SAI on 4.1', compose, migration("CREATE INDEX ON shop.orders (note) USING 'sai';"), 'error cql/schema-rejected'],
    [
      'SAI by its class on 4.1',
      compose,
      migration("CREATE CUSTOM INDEX ON shop.orders (note) USING 'StorageAttachedIndex';"),
      'error cql/schema-rejected',
    ],
    [
      'a vector on 4.1',
      compose,
      migration('ALTER TABLE shop.orders ADD v vector<float, 3>;'),
      'error syntax/cql-unreadable',
    ],
    ['a renamed service', compose, ['  db3:', '  east3:'], 'warning service-renamed'],
    ['a label on pods with emptyDir', withEmptyDir, podLabel, 'warning recreated-without-data'],
    [
      'a label in a chart without persistence',
      withoutPersistence,
      'podLabels: { team: shop }\n',
      'warning recreated-without-data',
    ],
    [
      'a health check without a volume',
      withoutVolumes,
      inService('healthcheck: { test: nodetool status }'),
      'warning recreated-without-data',
    ],
  ])('%s', (_, files, edit, problem) => {
    const { problems, notAnalyzed } = review(files, edit)
    expect(problems).toEqual([problem])
    // The other keys of a service that is added or removed are still listed.
    expect(notAnalyzed.filter(reason => !/^`(?:image`|services >)/.test(reason))).toEqual([])
  })

  test('a scale-up without bootstrap, and recommends no cleanup', () => {
    const { report } = reviewFixture(
      '#- cluster: 1x4\n#- removed: dc1/db4\n#- edit\n#- cluster: 1x4\n#- dc1/db4/cassandra.yaml (patch)\nauto_bootstrap: false\n',
    )
    expect(report.added.map(({ rule }) => rule)).toContain('change/bootstrap-skipped')
    expect(report.procedures).toEqual([])
  })

  test('a stopped datacenter, and names the keyspace that has no other replicas', () => {
    expect(review(k8ssandra, '        stopped: true\n').text).toContain('west, leaving keyspace shop with no running')
  })
})

test.each<readonly [string, string, Edit]>([
  ['a label of a service', compose, inService('labels: [com.example.team=shop]')],
  ['a health check', compose, inService('healthcheck: { test: [CMD, nodetool, status], interval: 10s }')],
  ['a CPU reservation', compose, inService('deploy: { resources: { reservations: { cpus: "2" } } }')],
  ['a label of pods', statefulSet, podLabel],
  ['an annotation', statefulSet, ['  name: db\n', '$&  annotations: { example.com/owner: shop }\n']],
  ['a label of a Service', statefulSet, ['{ name: db }', '{ name: db, labels: { team: shop } }']],
  ['a readiness probe', statefulSet, ['periodSeconds: 15', 'periodSeconds: 2']],
  ['a liveness probe that stays patient', statefulSet, ['periodSeconds: 30', 'periodSeconds: 20']],
  ['a CPU request', statefulSet, ['cpu: 2', 'cpu: 4']],
  ['claims that are kept', statefulSet, claimPolicy('{ whenDeleted: Retain }')],
  ['a label outside the pods with emptyDir', withEmptyDir, ['  name: db\n', '$&  labels: { team: shop }\n']],
  [
    'pods with emptyDir that are not rolled out',
    withEmptyDir.replace('  replicas', '  updateStrategy: { type: OnDelete }\n$&'),
    podLabel,
  ],
  [
    'values for labels and probes',
    bitnamiValues,
    'podAnnotations: { prometheus.io/scrape: "true" }\nreadinessProbe: { periodSeconds: 5 }\n',
  ],
  ['a CPU request in values', bitnamiValues, ['cpu: 2', 'cpu: 4']],
  ['a label of a K8ssandraCluster', k8ssandra, ['  name: shop\n', '$&  labels: { team: shop }\n']],
  ['a CPU request of a K8ssandraCluster', k8ssandra, ['cpu: 2', 'cpu: 4']],
  ['a datacenter that starts again', `${cassOperator}  stopped: true\n`, ['stopped: true', 'stopped: false']],
  [
    "the readiness probe of an operator's pods",
    cassOperator,
    operatorContainer('readinessProbe: { periodSeconds: 5 }'),
  ],
  ['a package in a play', ansible, inPlay('{ name: Install sysstat, ansible.builtin.apt: { name: sysstat } }')],
  ['another package', ansible, ['name: htop', 'name: [htop, iotop]']],
  ['a file of another program', ansible, inRole('copy: { content: Hello, dest: /etc/motd }')],
  ['a role with harmless tasks', ansible, ['[cassandra]\n  tasks', '[cassandra, monitoring]\n  tasks']],
  ['a new host that bootstraps', ansible, newHost],
  [
    'a schema action that only creates',
    client('10.0.0.1,10.0.0.2'),
    'spring.cassandra.schema-action=create_if_not_exists\n',
  ],
  ['a schema action on localhost', client('localhost'), 'spring.cassandra.schema-action=recreate\n'],
  ['a longer TTL', compose, migration('ALTER TABLE shop.carts WITH default_time_to_live = 7200;')],
  [
    'a TTL on a new table',
    compose,
    migration('CREATE TABLE shop.t (id int PRIMARY KEY) WITH default_time_to_live = 60;'),
  ],
  [
    'a column that is added if it is missing',
    compose,
    migration('ALTER TABLE shop.orders ADD IF NOT EXISTS total int;'),
  ],
  ['a column that was dropped before', appliedDrop, '#- schema/V3__note.cql\nALTER TABLE shop.orders ADD note text;\n'],
  ['SAI on 5.0', compose.replaceAll('4.1.8', '5.0.4'), migration("CREATE INDEX ON shop.orders (note) USING 'sai';")],
])('lets %s pass', (_, files, edit) => {
  const { problems, notAnalyzed } = review(files, edit)
  expect({ problems, notAnalyzed }).toEqual({ problems: [], notAnalyzed: [] })
})

test.each<readonly [string, string, Edit]>([
  ['a label that a policy selects', statefulSet + teamPolicy, podLabel],
  [
    'an annotation for a service mesh',
    statefulSet,
    ['      labels:', '      annotations: { sidecar.istio.io/inject: "true" }\n$&'],
  ],
  [
    'an annotation for the operator',
    k8ssandra,
    ['  name: shop\n', '$&  annotations: { k8ssandra.io/rebuild-dc: west }\n'],
  ],
  [
    'a removed readiness probe',
    statefulSet.replace('  replicas', '  minReadySeconds: 60\n$&'),
    [/ +readinessProbe.*\n/, ''],
  ],
  ['a new version of Reaper', compose, ['reaper:3.7.0', 'reaper:3.8.0']],
  ['a CPU limit', k8ssandra, ['requests: { cpu: 2 }', '$&, limits: { cpu: 2 }']],
  [
    'a health check that restarts the node',
    compose,
    inService('labels: [autoheal=true]\n    healthcheck: { test: "true" }'),
  ],
  ['another repair schedule', statefulSet, ['0 2 * * 0', '0 3 * * 1']],
  ['a new Java', ansible, inPlay('apt: { name: openjdk-17-jre }')],
  ['a package that was Java', ansible.replace('htop', 'openjdk-11-jre'), ['openjdk-11-jre', 'htop']],
  ['an upgrade of all packages', ansible, inPlay('apt: { upgrade: dist }')],
  ['a package that a variable names', ansible, inPlay('apt: { name: "{{ packages }}" }')],
  ['a task that restarts the node', ansible, inPlay('{ apt: { name: sysstat }, notify: restart cassandra }')],
  ['a new owner of the data', ansible, inRole('file: { path: /srv/db/tables, owner: root }')],
  ['deleted snapshots', ansible, inRole('shell: rm -rf /srv/db/tables/*/*/snapshots')],
])('leaves %s to a reviewer', (_, files, edit) => {
  const { problems, notAnalyzed } = review(files, edit)
  expect(problems).toEqual([])
  expect(notAnalyzed).not.toEqual([])
})

test('reports a repair schedule that becomes too rare', () => {
  expect(review(statefulSet, ['0 2 * * 0', '0 2 1 * *']).problems).toEqual(['warning repair/interval-beyond-gc-grace'])
})

describe('check', () => {
  const listSeverities = (files: string, id: string) =>
    findAll(files).flatMap(({ rule, severity }) => (rule === id ? severity : []))

  test.each([
    ['seeds that are names', withoutBootstrap.replace('10.0.0.1,10.0.0.2', 'a.example.org,b.example.org'), ['warning']],
    [
      'a name for every node',
      withoutBootstrap.replace('10.0.0.1,10.0.0.2', 'a.example.org,b.example.org,c.example.org'),
      [],
    ],
    ['an operator', operatorWithoutBootstrap, ['warning']],
  ])('auto_bootstrap: false with %s', (_, files, severities) => {
    expect(listSeverities(files, 'seeds/auto-bootstrap-off')).toEqual(severities)
  })

  const withOneClaim = withEmptyDir.replace('emptyDir: {}', 'persistentVolumeClaim: { claimName: db }')
  test.each([
    ['one volume', compose.replace('db3-data', 'db2-data'), ['error']],
    ['one claim', withOneClaim, ['error']],
    ['one claim in a chart', bitnamiValues.replace('enabled: true', 'existingClaim: db'), ['error']],
    ['a folder each', withOneClaim.replace('mountPath:', 'subPathExpr: $(POD_NAME), $&'), []],
    ['a folder of each worker', withEmptyDir.replace('emptyDir: {}', 'hostPath: { path: /data }'), []],
  ])('nodes on %s', (_, files, severities) => {
    expect(listSeverities(files, 'deploy/data-directory-shared')).toEqual(severities)
  })
})
