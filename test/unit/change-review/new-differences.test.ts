/** A line on which hosts already differ is still watched in `diff`. */

import { describe, expect, test } from 'vitest'
import { type Finding, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { analyzeFixture, buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const rule = 'change/new-difference'

/** Replaces one text in the files of a fixture, and checks whether the first fix of each new finding undoes that. */
function review(committed: string, from: string | RegExp, to: string) {
  const { files: before, ...fixture } = parseFixture(committed)
  const files = before.map(file => ({ ...file, text: file.text.replace(from, to) }))
  expect(files).not.toEqual(before)

  const restores = (finding: Finding) => {
    const edits = listFixes(finding, 'all')[0]?.edits ?? []
    return files.every((file, index) => applyEdits(file, edits) === before[index]!.text)
  }
  const { findings } = analyzeFixture({ ...fixture, files, before })
  return findings.map(finding => ({ rule: finding.rule, path: finding.span.file.path, restores: restores(finding) }))
}

const withLines = (...lines: readonly string[]): string =>
  `#- cluster: 1x${lines.length}\n${lines.map((line, index) => `#- dc1/db${index + 1}/cassandra.yaml (patch)\n${line}\n`).join('')}`
const withValues = (key: string, ...values: readonly (string | number)[]): string =>
  withLines(...values.map(value => `${key}: ${value}`))

const threeSizes = withValues('concurrent_writes', 48, 128, 256)

test('a value that no host had gets one finding, whose fix is the committed value', () => {
  expect(review(threeSizes, '256', '25')).toEqual([{ rule, path: 'dc1/db3/cassandra.yaml', restores: true }])
  expect(review(withValues('concurrent_writes', 128, 256), '256', '25')).toMatchObject([{ rule, restores: true }])
})

test('so does a line that is added where the others differ', () => {
  const committed = withLines('concurrent_reads: 64', 'concurrent_reads: 96', 'trickle_fsync: false')
  expect(review(committed, /^(?=trickle_fsync)/m, 'concurrent_reads: 9\n')).toMatchObject([{ rule, restores: true }])
})

test('so does the heap variable of one host, where all had agreed', () => {
  const scripts = [1, 2].map(host => `#- dc1/db${host}/cassandra-env.sh\nMAX_HEAP_SIZE="12G" # db${host}\n`)
  const committed = `#- cassandra: 5.0\n#- cluster: 1x2\n${scripts.join('')}`
  expect(review(committed, '12G" # db2', '1G" # db2')).toMatchObject([{ rule, restores: true }])
})

test.each<[string, string, string | RegExp, string]>([
  ['the value of a neighbor', withValues('concurrent_writes', 48, 128, 256, 512), '512', '256'],
  ['a value that all hosts get', threeSizes, /(?<=concurrent_writes: )\d+/, '96'],
  ['a line on which all had agreed', withValues('concurrent_writes', 64, '64 # canary', 64), '64 #', '6 #'],
  ['an address', withValues('rpc_address', '10.9.0.1', '10.9.0.1', '10.9.0.3'), '10.9.0.3', '10.9.0.33'],
  [
    'the keystore of a host',
    withValues('client_encryption_options', ...['a', 'b', 'c'].map(name => `{ keystore: /etc/${name}.p12 }`)),
    'c.p12',
    'd.p12',
  ],
  [
    'a password',
    withValues('client_encryption_options', ...['one1', 'one1', 'two2'].map(word => `{ keystore_password: ${word} }`)),
    'two2',
    'two3',
  ],
  [
    'a command',
    withValues(
      'audit_logging_options',
      ...['a', 'a', 'b'].map(word => `{ archive_command: "ship --to ${word} %path" }`),
    ),
    '--to b',
    '--to c',
  ],
])('%s gets none', (_, committed, from, to) => {
  expect(review(committed, from, to).map(finding => finding.rule)).not.toContain(rule)
})

test('a node without files does not count as different', () => {
  const committed = `${withValues('concurrent_writes', 64)}#- dc1/db1/jvm-server.options
-Xms8G
-Xmx8G
#- foretell.yaml
datacenters:
  dc1: { nodes: 3 }
`
  expect(buildTracedSnapshot(parseFixture(committed)).clusters[0]!.nodes.length).toBeGreaterThan(1)
  for (const [from, to] of [
    [/writes: 64/g, 'writes: 96'],
    [/8G/g, '12G'],
  ] as const)
    expect(review(committed, from, to).map(finding => finding.rule)).not.toContain(rule)
})

test('a flag that has taken the place of another is not just removed', () => {
  const flags = ['-XX:ConcGCThreads=4', '-XX:ConcGCThreads=8', '-XX:ParallelGCThreads=12']
  const options = flags.map((flag, index) => `#- dc1/db${index + 1}/jvm-server.options\n-Xms8G\n-Xmx8G\n${flag}\n`)
  const { files: before, ...fixture } = parseFixture(`#- cluster: 1x3\n${options.join('')}`)
  const files = before.map(file => ({ ...file, text: file.text.replace('ParallelGC', 'ConcGC') }))

  const { findings } = analyzeFixture({ ...fixture, files, before })
  expect(findings.map(finding => [finding.rule, listFixes(finding)])).toEqual([[rule, []]])
})

test('a change that has another finding gets no second one', () => {
  const twins = withValues('concurrent_writes', 128, 128, 128, 128, 256, '256 # second')
  expect(review(twins, '256 #', '25 #').map(finding => finding.rule)).toEqual(['drift/differs-in-datacenter'])

  const disks = withValues('hints_directory', '/var/hints', '/var/hints', '/mnt/disk/hints')
  expect(review(disks, 'disk/hints', 'disk/hnts').map(finding => finding.rule)).toEqual(['change/directory-moved'])
})

describe('in Ansible', () => {
  const hosts = [1, 2, 3, 4, 5, 6].map(
    host => `db${host} ansible_host=10.20.1.1${host} dc=${host > 3 ? 'west' : 'east'}`,
  )
  const templates = ['cassandra.yaml', 'cassandra-rackdc.properties', 'jvm-server.options']
  const site = `#- cassandra: 5.0
#- hosts.ini
[cassandra]
${hosts.join('\n')}
#- site.yml
- hosts: cassandra
  tasks:
${templates.map(name => `    - template: { src: ${name}.j2, dest: /etc/cassandra/${name} }`).join('\n')}
#- templates/cassandra.yaml.j2
${parseFixture('#- cluster: 1x3')
  .files.find(({ path }) => path.endsWith('db1/cassandra.yaml'))!
  .text.replace(/(?<=_address: ).*/g, '{{ ansible_host }}')}
stream_throughput_outbound: {{ stream_mib }}MiB/s
#- templates/cassandra-rackdc.properties.j2
dc={{ dc }}
rack=r1
#- templates/jvm-server.options.j2
-Xms{{ heap_gb }}G
-Xmx{{ heap_gb }}G
#- group_vars/all.yml
heap_gb: 12
stream_mib: 48
#- host_vars/db2.yml
heap_gb: 24
#- host_vars/db3.yml
heap_gb: 24 # a later machine
stream_mib: 96
`

  test.each([
    ['heap_gb: 24 #', 'heap_gb: 2 #', 'host_vars/db3.yml'],
    ['stream_mib: 96', 'stream_mib: 9', 'host_vars/db3.yml'],
    ['stream_mib: 48', 'stream_mib: 4', 'group_vars/all.yml'],
  ])('the finding and the fix for "%s" are on the variable', (from, to, path) => {
    expect(review(site, from, to)).toEqual([{ rule, path, restores: true }])
  })

  test('a large heap is on the variable, and its entry in a baseline of 0.13.0 still covers it', () => {
    const findings = buildTracedSnapshot(parseFixture(site)).findings.filter(
      finding => finding.rule === 'jvm/large-heap',
    )
    expect(findings[0]!.occurrences.map(({ span }) => span.file.path)).toEqual([
      'host_vars/db2.yml',
      'host_vars/db3.yml',
    ])

    const text = JSON.stringify({ version: 2, findings: ['jvm/large-heap node:prod/db2'] })
    expect(applyBaseline(findings, { path: 'known.json', text })).toEqual({ shown: [], unused: [] })
  })
})
