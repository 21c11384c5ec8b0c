/** A file keeps its own mistakes, whatever keeps it from being a node. */
import { describe, expect, test } from 'vitest'
import { run } from '../../../support/joined-workspace.ts'

const settings = `cluster_name: taxi
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
endpoint_snitch: GossipingPropertyFileSnitch
auto_snapshot: false
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.0.1"
`
const writeFolder = (changes: Readonly<Record<string, string>> = {}) =>
  Object.entries({ 'cassandra.yaml': settings, 'cassandra-rackdc.properties': 'dc=oslo\nrack=a\n', ...changes })
    .map(([name, text]) => `#- conf/${name}\n${text}`)
    .join('')
const withSetting = (line: string) => writeFolder({ 'cassandra.yaml': `${settings}${line}\n` })

const dockerfile = (lines: string, base = 'cassandra:4.1') => `#- Dockerfile\nFROM ${base}\n${lines}\n`
const image = dockerfile('COPY conf/ /etc/cassandra/')
const compose = (name: string, more = '') =>
  `#- compose.yaml\nservices:\n  db:\n    image: ${name}\n    volumes: ["./conf:/etc/cassandra"]\n${more}`
const listInFolder = (fixture: string) =>
  run(fixture).findings.flatMap(({ file, severity, rule }) => (file.startsWith('conf/') ? `${severity} ${rule}` : []))

describe.each([
  ['an image', image, 'error'],
  ['an image of unknown version', dockerfile('COPY conf/* $CASSANDRA_CONF/', 'cassandra:${TAG}'), 'error'],
  ['an image that keeps it elsewhere', dockerfile('COPY conf /tmp/conf'), 'warning'],
  ['a Compose file with a syntax error', compose('cassandra:4.1', '   ports: [\n'), 'warning'],
])('a folder that only %s has', (_, user, severity) => {
  test('gets no advice', () => expect(listInFolder(user + writeFolder())).toEqual([]))

  test.each([
    ['settings/unknown-key', { 'cassandra.yaml': `${settings}concurent_writes: 8\n` }],
    ['settings/wrong-type', { 'cassandra.yaml': `${settings}commit_failure_policy: halt\n` }],
    ['settings/missing-key', { 'cassandra.yaml': settings.replace(/^partitioner.*\n/m, '') }],
    ['snitch/missing-dc-or-rack', { 'cassandra-rackdc.properties': 'dc=oslo\nRack=a\n' }],
    ['jvm/startup-refused', { 'jvm-server.options': '-Xss1MB\n' }],
    ['jvm/startup-refused', { 'cassandra-env.sh': 'JVM_OPTS="$JVM_OPTS -Xss1MB"\n' }],
  ])('keeps %s', (rule, changes) => {
    expect(listInFolder(user + writeFolder(changes))).toEqual([`${severity} ${rule}`])
  })

  test('may have any value where the entry point writes', () => {
    expect(listInFolder(user + withSetting('num_tokens: some'))).toEqual([])
  })
})

test('a file in a container of an unknown image keeps its mistake, without a safe fix', () => {
  const { findings } = run(compose('acme/cassandra:1') + withSetting('concurent_writes: 8'))
  expect(findings.filter(({ rule }) => rule === 'settings/unknown-key')).toMatchObject([
    { severity: 'warning', headline: expect.stringContaining('if a node uses this file'), fixes: [{ safe: false }] },
  ])
})

test('the file of a retired node keeps its mistake', () => {
  const retired = `#- cluster: 1x3\n#- retired/db9/cassandra.yaml\n${settings.replace('taxi', 'prod')}concurent_writes: 8\n`
  expect(run(retired).problems).toEqual(['warning settings/unknown-key'])
})

test('an image gives its version to the file, and one without that entry point replaces nothing', () => {
  expect(listInFolder(image + withSetting('start_rpc_server: true\nrpc_port: 9160'))).toContain(
    'error settings/key-from-another-version',
  )
  const custom = dockerfile(
    'COPY conf /etc/cassandra\nCOPY run.sh /\nCMD ["/run.sh"]\n#- run.sh\ncassandra -f',
    'debian',
  )
  expect(listInFolder(custom + withSetting('num_tokens: some'))).toContain('error settings/wrong-type')
})

describe('a script that edits the setting', () => {
  const script = (path: string, target: string) =>
    `#- ${path}\nsed -i 's/^commit_failure_policy:.*/commit_failure_policy: stop/' ${target}\n`
  const grade = (more: string) =>
    run(withSetting('commit_failure_policy: halt') + more).findings.find(({ rule }) => rule === 'settings/wrong-type')
      ?.severity

  test.each([
    ['tools/mine.sh', '"$HOME/cassandra/conf/cassandra.yaml"', 'error'],
    ['conf/mine.sh', '~/cassandra/conf/cassandra.yaml', 'error'],
    ['tools/mine.sh', '$CASSANDRA_HOME/conf/cassandra.yaml', 'error'],
    ['tools/mine.sh', '/etc/cassandra/cassandra.yaml', 'error'],
    ['tools/mine.sh', 'conf/cassandra.yaml', 'warning'],
    ['tools/mine.sh', '"$ROOT/conf/cassandra.yaml"', 'warning'],
    ['conf/start.sh', '/etc/cassandra/cassandra.yaml', undefined],
  ])('in %s, of %s, leaves %s', (path, target, severity) => expect(grade(script(path, target))).toBe(severity))

  test('excuses the file of an image only if it is in that image', () => {
    const edit = script('tools/start.sh', '/etc/cassandra/cassandra.yaml')
    expect(grade(image + edit)).toBe('error')
    expect(grade(`${image}COPY tools /opt/tools\n${edit}`)).toBeUndefined()
  })
})

describe.each([
  ['Cassandra 2', 'multithreaded_compaction: false\nin_memory_compaction_limit_in_mb: 64'],
  ['DataStax Enterprise', 'tpc_cores: 4'],
])('in a file for %s', (_, keys) => {
  test.each([
    ['concurent_writes: 8', ['warning settings/unknown-key']],
    ['server_encryption_options: {internode_encription: all}', ['warning settings/unknown-key']],
    ['memtable_flush_queu_size: 4', ['warning settings/unknown-key']],
    ['spark_worker_share: 2', []],
    ['column_index_size_in_mb: 1', []],
  ])('%s gets %j', (line, expected) => {
    for (const user of ['', dockerfile('COPY conf /etc/cassandra\nCMD ["/run.sh"]', 'debian')])
      expect(run(user + withSetting(`${keys}\n${line}`)).problems.filter(name => name.includes('settings/'))).toEqual(
        expected,
      )
  })
})

test('a part of a cassandra.yaml gets a warning for a near miss only', () => {
  const part = '#- cassandra-tuning.yaml\nconcurrent_reads: 8\nconcurrent_compactors: 2\n'
  expect(run(`${part}retry_delay: 3\n`).problems).toEqual([])
  expect(run(`${part}concurent_writes: 8\n`).problems).toEqual(['warning settings/unknown-key'])
})
